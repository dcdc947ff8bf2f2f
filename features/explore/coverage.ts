/** Counts the states, transitions, events, kinds of faults and points that storms have reached. */

import { unique } from '../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { ENDED_STATE, type RunCoverage, STARTING_STATE } from '../../core/trace/coverage.ts';
import { pointName } from './chain/link.ts';
import type { Counts, Coverage, EventCounts, PointCounts } from './exploration.ts';
import { customEvents } from './storm/event-crashes.ts';
import { CRASHES } from './storm/round.ts';
import { drawnFaults, type Storm, type StormAction, stormFaults } from './storm/storm.ts';
import type { ScenarioUnderTest } from './subject.ts';

type StormLink = NonNullable<StormAction['link']>;
type Tree = { readonly [key: string]: number | Tree };

export function zeros(names: readonly string[]): Counts {
  return Object.fromEntries(names.map((name) => [name, 0]));
}

/** Returns a coverage with every declared item at 0. */
export function emptyCoverage(subject: ScenarioUnderTest): Coverage {
  const { cluster, registry, kinds } = subject;
  const roles = [...registry.roles].filter(([role]) =>
    cluster.hosts.some(({ roles }) => roles.includes(role)),
  );
  const transitions = roles.map(([role, { definition }]) => {
    const { states, next } = definition;
    const transitionsFrom = (state: string) => {
      const successors = next ? (next[state] ?? []) : states;
      return [...successors, ENDED_STATE]
        .filter((to) => to !== state)
        .map((to) => `${state} → ${to}`);
    };
    return [
      role,
      zeros([`${STARTING_STATE} → ${ENDED_STATE}`, ...states.flatMap(transitionsFrom)]),
    ];
  });

  return {
    states: Object.fromEntries(
      roles.map(([role, { definition }]) => [role, zeros(definition.states)]),
    ),
    transitions: Object.fromEntries(transitions),
    kinds: zeros(kinds),
    pairs: {},
    points: {},
    events: eventCoverage(subject, { events: [], daemonEvents: [] }, []),
  };
}

export function stormCoverage(
  storm: Storm,
  subject: ScenarioUnderTest,
  result: ScenarioResult,
  coverage: RunCoverage,
): Coverage {
  const { actions } = storm;
  const effective = effectiveActions(storm, result, coverage);

  // A point is hit only if each step of its link did its part: the point came, and the fault struck.
  const links = unique(actions.flatMap(({ link }) => link ?? []));
  const hitLinks = links.filter((link) =>
    actions.every((action) => action.link !== link || effective.includes(action)),
  );

  const combination = storm.kind === 'chain' ? storm.combination : undefined;
  const isCombinationTried =
    hitLinks.at(-1) === links.at(-1) && effective.includes(stormFaults(storm).at(-1)!);
  const struckOpenings = drawnFaults(storm)
    .filter((fault) => effective.includes(fault) && !fault.isPreparation)
    .flatMap(({ item }) =>
      storm.kind === 'opening' ? (storm.items?.[item!] ?? storm).opening : [],
    );

  return {
    states: onesByRole(coverage.states),
    transitions: onesByRole(coverage.transitions),
    kinds: ones(effective.flatMap(({ kind }) => kind ?? [])),
    pairs: ones(coverage.pairs),
    tears: ones(coverage.tears ?? []),
    points: pointCoverage(coverage, hitLinks),
    events: eventCoverage(subject, coverage, crashedPoints(effective, hitLinks)),
    opening: ones(hitLinks.length === links.length ? struckOpenings : []),
    combinations: ones(combination && isCombinationTried ? [combination] : []),
  };
}

/** The faults that struck, and the other actions that were not skipped. */
function effectiveActions(
  { actions }: Storm,
  { steps }: ScenarioResult,
  { struck }: RunCoverage,
): StormAction[] {
  return actions.filter(({ step }, index) => {
    const stepPath = `${index + 1}`;
    if (step.fault) return struck.includes(stepPath);
    return !steps.some(({ path, skipped }) => path === stepPath && skipped);
  });
}

function ones(names: readonly string[]): Counts {
  return Object.fromEntries(names.map((name) => [name, 1]));
}

function onesByRole(rows: readonly (readonly string[])[]): Record<string, Counts> {
  const counts: Record<string, Counts> = {};
  for (const [role = '', ...states] of rows)
    counts[role] = { ...counts[role], [states.join(' → ')]: 1 };
  return counts;
}

function eventCoverage(
  subject: ScenarioUnderTest,
  { events, daemonEvents }: Pick<RunCoverage, 'events' | 'daemonEvents'>,
  crashed: readonly string[],
): Record<string, EventCounts> {
  const countsOf = (event: string): EventCounts => ({
    seen: Number(events.includes(event)),
    seenInDaemon: Number(daemonEvents.includes(event)),
    crashed: Number(crashed.includes(event)),
  });
  return Object.fromEntries(customEvents(subject).map((event) => [event, countsOf(event)]));
}

/** The names of the points at which the daemon that reached them, and not its peer, was killed or lost power. */
function crashedPoints(effective: readonly StormAction[], hits: readonly StormLink[]): string[] {
  const crashes = effective.filter(({ kind }) => CRASHES.some((crash) => crash === kind));

  return crashes.flatMap(({ step, link, victims = [] }) => {
    if (step.after?.event) return step.after.event;
    if (!link || !hits.includes(link)) return [];
    return victims.some(({ hosts }) => hosts.includes(link.host!)) ? link.point : [];
  });
}

function pointCoverage(coverage: RunCoverage, hits: readonly StormLink[]) {
  const points: Record<string, Record<string, PointCounts>> = {};
  const mark = (role: string, name: string, hit: number) => {
    points[role] ??= {};
    points[role][name] = { seen: 1, hit };
  };
  for (const point of coverage.points ?? []) mark(point.role, pointName(point), 0);
  for (const { role, point } of hits) mark(role, point, 1);
  return points;
}

export function addCoverage(a: Coverage, b: Coverage): Coverage {
  return addTrees(a as unknown as Tree, b as unknown as Tree) as unknown as Coverage;
}

function addTrees(a: Tree, b: Tree): Tree {
  const sum = { ...a };
  for (const [key, value] of Object.entries(b)) {
    const subtotal = sum[key];
    sum[key] =
      typeof value === 'number'
        ? value + Number(subtotal ?? 0)
        : addTrees((subtotal ?? {}) as Tree, value);
  }
  return sum;
}

/**
 * Real storms are so slow that a search can end before each scenario of a matrix has had one. So their storms are
 * counted for each scenario, numbered from 1. This returns the initial counts.
 */
export function unstormed(subjects: readonly ScenarioUnderTest[]): Pick<Coverage, 'scenarios'> {
  if (subjects.length === 1 || !subjects.some(({ isReal }) => isReal)) return {};
  return { scenarios: zeros(subjects.map((_, index) => `${index + 1}`)) };
}

export function withStormIn(subject: number, coverage: Coverage): Coverage {
  const { scenarios = {} } = coverage;
  return { ...coverage, scenarios: { ...scenarios, [subject + 1]: scenarios[subject + 1]! + 1 } };
}

export function untestedScenario({ scenarios = {} }: Coverage): string | undefined {
  const number = Object.keys(scenarios).find((key) => scenarios[key] === 0);
  return number && `No storm ran in scenario ${number} of the matrix.`;
}

/** Returns why nothing was tested, or undefined if something was. A shard may leave some scenarios to the others. */
export function untestedReason(
  storms: number,
  coverage: Coverage,
  isShard = false,
): string | undefined {
  if (storms === 0) return 'No storm ran to completion.';
  if (!Object.values(coverage.kinds).some((count) => count > 0))
    return 'No fault could be injected. `-v` lists the steps that were skipped.';
  return isShard ? undefined : untestedScenario(coverage);
}
