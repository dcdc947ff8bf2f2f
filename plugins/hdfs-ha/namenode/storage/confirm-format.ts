/** `Storage.confirmFormat`: asks an interactive user whether existing data may be erased. */

import type { System } from '../../../../core/plugin/index.ts';
import { confirmPrompt } from '../../../hadoop-common/api.ts';
import type { FormatPrompt } from '../startup/startup-option.ts';

export interface Formattable {
  /** The name shown in the confirmation prompt. */
  toString(): string;
  hasSomeData(): boolean | Promise<boolean>;
}

/** @throws JavaException if the check for existing data fails */
export async function confirmFormat(
  sys: System,
  items: readonly Formattable[],
  options: FormatPrompt,
): Promise<boolean> {
  for (const item of items) {
    if (!(await item.hasSomeData())) continue;

    if (options.force) {
      sys.stderr.write(`Data exists in ${item}. Formatting anyway.\n`);
    } else if (!options.interactive) {
      sys.stderr.write(
        `Running in non-interactive mode, and data appears to exist in ${item}. Not formatting.\n`,
      );
      return false;
    } else if (!(await confirmPrompt(sys, `Re-format filesystem in ${item} ?`))) {
      sys.stderr.write(`Format aborted in ${item}\n`);
      return false;
    }
  }

  return true;
}
