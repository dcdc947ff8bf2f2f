/** Tells a subject that is rightly absent, such as a deleted znode, from a misspelt one. */

import { unqualifiedName } from '../../plugin/loading/registry.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { isMonitorKeyword } from '../../scenario/monitors.ts';
import { type Check, leaves } from '../../scenario/step-parts.ts';

const WORD_SEPARATORS = /[\s'"<>;|&(),=]+/;

/** Whether a step or a workload of the scenario names the subject of the check too, as a whole word. */
export function isSubjectNamedElsewhere(check: Check, scenario: ScenarioModel): boolean {
  const { setup, timeline, eventually, workloads } = scenario;
  const words = new Set(wordsIn([setup, timeline, eventually, workloads]));
  return leaves([check]).some(({ expectation, options }) => {
    const subject = options[unqualifiedName(expectation)];
    return typeof subject === 'string' && wordsIn(subject).every((word) => words.has(word));
  });
}

function wordsIn(value: unknown): string[] {
  if (typeof value === 'string') return value.split(WORD_SEPARATORS);
  if (typeof value !== 'object' || value === null) return [];
  const titleKeys = 'verb' in value ? ['title', 'subject'] : ['title'];
  // A watched check must not vouch for itself.
  return Object.entries(value).flatMap(([key, item]) =>
    isMonitorKeyword(key) || titleKeys.includes(key) ? [] : wordsIn(item),
  );
}
