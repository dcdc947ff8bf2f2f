/** The flags of `quorate shell`, as `command.ts` parses them. */

import type { RunFlags } from '../../flags/run-flags.ts';

export interface ShellFlags extends Pick<RunFlags, 'color' | 'seed' | 'param' | 'allowCommands'> {
  readonly config?: string | boolean;
  readonly start?: string;
  readonly executor: 'threads' | 'inline';
  /** The control URL of a running `quorate serve` to attach to. */
  readonly attach?: string;
  readonly token?: string;
}
