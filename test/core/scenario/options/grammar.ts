/** Lists every option of every step from the grammar and the built-in faults, each with its case. */

import type { Registry } from '../../../../core/plugin/loading/registry.ts';
import { RESULT_KEYWORDS } from '../../../../core/scenario/grammar/value-words.ts';
import { VERB_NAMES, verbDefinition } from '../../../../core/scenario/verbs/index.ts';
import { TRIGGER_KEYWORDS } from '../../../../core/scenario/verbs/trigger.ts';
import type { Case } from './case.ts';
import { FAULT_CASES, SHOWN_BY_SCENARIOS } from './fault-cases.ts';
import { VERB_CASES } from './verb-cases.ts';

export interface GrammarOption {
  /** The verb, or the name of the fault. */
  readonly owner: string;
  readonly option: string;
  readonly found: Case | undefined;
}

/** The options whose value is a map of further options. */
const NESTED: Readonly<Record<string, object>> = {
  'run expect': RESULT_KEYWORDS,
  'fault before': TRIGGER_KEYWORDS,
  'fault after': TRIGGER_KEYWORDS,
};

export function grammarOptions(registry: Registry): GrammarOption[] {
  const ofVerbs = VERB_NAMES.flatMap((owner) =>
    Object.keys(verbDefinition(owner).beside)
      .flatMap((key) => [
        key,
        ...Object.keys(NESTED[`${owner} ${key}`] ?? {}).map((inner) => `${key}.${inner}`),
      ])
      .map((option) => ({ owner, option, found: VERB_CASES[owner]?.[option] })),
  );
  const ofFaults = [...registry.faults]
    .filter(([owner]) => !(owner in SHOWN_BY_SCENARIOS))
    .flatMap(([owner, { definition }]) =>
      Object.keys(definition.options).map((option) => ({
        owner,
        option,
        found: FAULT_CASES[owner]?.[option],
      })),
    );
  return [...ofVerbs, ...ofFaults];
}
