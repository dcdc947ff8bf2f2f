/** The parts of the report that show what the storms have reached, and what they have missed. */

import { type Block, pairsBlock } from '../../../report/document/document.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { Counts, Coverage } from '../exploration.ts';

type Pair = readonly [label: string, text: string];

export function coverageBlocks(
  coverage: Coverage,
): Record<'overview' | 'missed' | 'reached', Block[]> {
  return {
    overview: overviewBlocks(coverage),
    missed: missedBlocks(coverage),
    reached: reachedBlocks(coverage),
  };
}

function overviewBlocks({ states, transitions, kinds, pairs }: Coverage): Block[] {
  const text = `${describeShare(kinds)} fault types were injected, covering ${pluralize(Object.keys(pairs).length, 'combination')} of a fault and a daemon state.`;
  const rows = Object.entries(states).map(([role, stateCounts]) => [
    { text: role },
    { text: describeShare(stateCounts) },
    { text: describeShare(transitions[role] ?? {}) },
  ]);

  if (rows.length === 0) return [{ text }];
  return [{ text }, { head: ['', 'states', 'transitions'], rows }];
}

function missedBlocks(coverage: Coverage): Block[] {
  const { states, kinds, opening = {} } = coverage;
  return pairsBlock([
    ...Object.keys(states).map((role): Pair => [role, describeMissedStates(role, coverage)]),
    ...pointPairs(coverage, (hits) => missedNames(hits).sort().join(', ')),
    ['faults', missedNames(kinds).join(', ')],
    ['opening', missedNames(opening).join(', ')],
  ]);
}

function reachedBlocks(coverage: Coverage): Block[] {
  const { states, transitions, kinds } = coverage;
  return pairsBlock([
    ...Object.keys(states).map(
      (role): Pair => [role, describeReached({ ...states[role], ...transitions[role] })],
    ),
    ...pointPairs(coverage, describeReached),
    ['faults', describeReached(kinds)],
  ]);
}

function describeMissedStates(role: string, { states, transitions }: Coverage): string {
  const missedStates = missedNames(states[role]!);
  // Omit transitions to or from an unreached state, since the state itself is already listed.
  const missedTransitions = missedNames(transitions[role] ?? {}).filter(
    (transition) => !transition.split(' → ').some((state) => missedStates.includes(state)),
  );
  return [...missedStates, ...missedTransitions].join(', ');
}

function pointPairs({ states, points = {} }: Coverage, describe: (hits: Counts) => string): Pair[] {
  const roles = Object.keys(states).filter((role) => points[role]);
  return roles.map((role) => {
    const hits = Object.entries(points[role]!).map(([name, { hit }]) => [name, hit]);
    return [`points of ${role}`, describe(Object.fromEntries(hits))];
  });
}

function describeShare(counts: Counts): string {
  return `${reachedNames(counts).length} of ${Object.keys(counts).length}`;
}

function describeReached(counts: Counts): string {
  return reachedNames(counts)
    .map((name) => `${name} (${counts[name]})`)
    .join(', ');
}

function reachedNames(counts: Counts): string[] {
  return Object.keys(counts).filter((name) => counts[name]! > 0);
}

function missedNames(counts: Counts): string[] {
  return Object.keys(counts).filter((name) => !counts[name]);
}
