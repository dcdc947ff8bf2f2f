/** Replaces values that a cluster file would refuse as mistakes, but with which the real daemons run. */

import { type Assumption, stated } from '../../core/plugin/declarations/assumption.ts';
import type { ImportInput } from '../source-files/input.ts';
import { type SourceContents, withText } from './reading.ts';
import type { PluginCatalog } from './systems.ts';
import { assume } from './wordings.ts';

export function withAcceptedValues(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): SourceContents {
  const assumptions: Assumption[] = [...(reading.assumptions ?? [])];
  const copies = reading.copies.map((copy) => {
    let { text } = copy;
    for (const { key, value } of new Map(
      systems.keysIn(copy.name, text).map((entry) => [entry.key, entry]),
    ).values()) {
      const usual = systems.defaultInsteadOf(copy.name, key, value);
      if (usual === undefined) continue;
      text = systems.withKey(copy.name, text, key, usual);
      const statement = assume('not-a-boolean', { key, usual });
      assumptions.push(stated(statement));
    }

    return withText(input, copy, text);
  });
  return { ...reading, copies, assumptions };
}
