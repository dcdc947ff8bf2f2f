/** Names scenarios whose matrix values or parameters put a secret into their name. */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';

/** Tells apart the cells of a matrix whose names differ only in a secret. `-t` accepts it. */
export function cellLabel(index: number): string {
  return `(cell ${index + 1})`;
}

export function publicName({ name, cell }: ScenarioModel, index: number, mask: SecretMask): string {
  const masked = mask.inTitle(name, Object.values(cell));
  return masked === name || Object.keys(cell).length === 0
    ? masked
    : `${masked} ${cellLabel(index)}`;
}
