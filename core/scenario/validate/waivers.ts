/** Reads the entries of `without` that waive notes. */

import { unknownNameHint } from '../../plugin/values/names.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { RULES } from '../../rules/catalogue.ts';
import { unknownForAWhile } from '../../rules/vacuous/unknown.ts';
import type { Waiver } from '../../rules/waiver.ts';
import type { Scope } from './scope.ts';
import { readExemptions } from './shape.ts';

/** @param owner the scenario, step or check that may have `without` */
export function readWaivers(owner: MapNode, scope: Scope): Waiver[] {
  return readExemptions(owner, 'warning', unknownForAWhile.code, scope).flatMap(
    ({ name: { text, at }, because }) => {
      if (Object.hasOwn(RULES, text)) return { code: text, because, at };
      const hint = unknownNameHint(text, Object.keys(RULES), 'warnings');
      return scope.report('cluster/unknown-warning', { name: text }, at, hint) ?? [];
    },
  );
}
