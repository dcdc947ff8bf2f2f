/** What the report of an exploration says, as blocks. */

import type { Block } from '../../report/blocks/block.ts';
import { count, duration } from '../../report/units.ts';
import type { Counts, Coverage, Exploration, Finding } from '../exploration.ts';

export function verdictOf({
  findings,
  storms,
  failed,
  interrupted,
  wallTimeMs,
}: Exploration): string {
  const open = findings.filter(({ accepted }) => accepted === undefined).length;
  const accepted = findings.length - open;
  return [
    `${open > 0 ? count(open, 'finding') : 'nothing found'} in ${count(storms, 'storm')}`,
    ...(failed > 0 && storms > 0 ? [`${failed} failed`] : []),
    ...(accepted > 0 ? [count(accepted, 'accepted cause')] : []),
    `${interrupted ? 'stopped after ' : ''}${duration(wallTimeMs)}`,
  ].join(', ');
}

export function summary({ findings, notes }: Exploration): Block[] {
  const rows = findings.map(({ cause, storms, first, accepted, scenario }) => [
    { text: cause, isBad: accepted === undefined, scenario: scenario?.file },
    { text: `${storms}` },
    { text: `${first}` },
    { text: scenario ? `${scenario.steps}` : 'accepted' },
  ]);
  const head = ['Cause', 'Storms', 'First', 'Steps'].map((text) => ({ text }));
  return [
    ...(notes.length > 0 ? [{ heading: 'Notes', level: 2 } as const, { list: notes }] : []),
    ...(rows.length > 0
      ? [{ heading: 'Findings', level: 2 } as const, { table: [head, ...rows], hasHead: true }]
      : []),
  ];
}

export function story(finding: Finding): Block[] {
  const { cause, title, faults, reasons, why, cure, isCured, accepted, scenario } = finding;
  const heading = { heading: `${scenario ? '✗' : '✓'} ${cause}`, level: 2 } as const;
  if (!scenario) return [heading, { text: `Accepted: ${accepted}` }];
  const needs =
    faults.length === 1 ? 'It needs this step:' : `It needs each of these ${faults.length} steps:`;
  const tried = isCured
    ? ' The scenario passes with it.'
    : ' The scenario then fails in another way.';
  return [
    heading,
    {
      text: `${title[0]!.toUpperCase()}${title.slice(1)}. ${faults.length > 0 ? needs : 'It needs no fault.'}`,
    },
    ...(faults.length > 0 ? [{ quote: faults }] : []),
    { text: why ?? 'The run says:' },
    { quote: reasons },
    ...(cure ? [{ text: `Cure: ${cure}${isCured === undefined ? '' : tried}` }] : []),
    {
      table: [
        [{ text: 'Replay' }, { text: `quorate run ${scenario.file}`, scenario: scenario.file }],
      ],
      hasHead: false,
    },
  ];
}

/** `isWhole`: also what was reached, with its counts. */
export function coverage(
  { states, transitions, kinds, pairs }: Coverage,
  isWhole: boolean,
): Block[] {
  const names = (counts: Counts, isReached: boolean) =>
    Object.keys(counts).filter((name) => counts[name]! > 0 === isReached);
  const share = (counts: Counts) =>
    `${names(counts, true).length} of ${Object.keys(counts).length}`;
  const counted = (counts: Counts) =>
    names(counts, true)
      .map((name) => `${name} (${counts[name]})`)
      .join(', ');
  const roles = Object.keys(states);
  const rows = roles.map((role) => [role, share(states[role]!), share(transitions[role] ?? {})]);
  const missed = [
    ...roles.map((role) => {
      const never = names(states[role]!, false);
      // What leads to or from a state that was not reached says nothing more.
      const ways = names(transitions[role] ?? {}, false).filter(
        (way) => !way.split(' → ').some((state) => never.includes(state)),
      );
      return [role, [...never, ...ways].join(', ')];
    }),
    ['faults', names(kinds, false).join(', ')],
  ];
  const reached = [
    ...roles.map((role) => [role, counted({ ...states[role], ...transitions[role] })]),
    ['faults', counted(kinds)],
  ];
  const listed = (heading: string, pairs: readonly string[][]): Block[] => {
    const table = pairs.filter(([, text]) => text).map((row) => row.map((text) => ({ text })));
    return table.length > 0
      ? [
          { heading, level: 3 },
          { table, hasHead: false },
        ]
      : [];
  };
  const table = [['Role', 'States', 'Transitions'], ...rows].map((row) =>
    row.map((text) => ({ text })),
  );
  return [
    { heading: 'Coverage', level: 2 },
    {
      text: `${share(kinds)} kinds of faults struck, in ${count(Object.keys(pairs).length, 'pair')} of fault and state.`,
    },
    { table, hasHead: true },
    ...listed('Not reached', missed),
    ...(isWhole ? listed('Reached, in so many storms', reached) : []),
  ];
}
