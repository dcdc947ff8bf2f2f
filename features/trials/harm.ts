/** Finds the harm in the result of a run: broken invariants, lost or wrong data, and crashes. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import { type MeasureSpec, STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { AbortResult, ScenarioResult } from '../../core/result/result.ts';
import { measuresThatMustBeZero } from './services.ts';

export interface Harm {
  /** An `abort` is a daemon's exit in response to a fault, such as a lost quorum. A `crash` has no such reason. */
  readonly kind: 'invariant' | 'loss' | 'crash' | 'abort';
  /** The invariant, the measure (`append.lost`) or the program. Two harms are the same if `kind` and `of` are. */
  readonly of: string;
  /** The value of the measure. 1 for the other kinds. */
  readonly amount: number;
  /** One sentence, in lower case and without a full stop. */
  readonly text: string;
  /** What the measure counts, in words. */
  readonly counts?: string;
}

/** An upper bound on the delay until the timeline sees an event, which is the network's minimum latency. */
const NOTICE_MS = 1_000;
/** The verbs of steps that leave the cluster alone. */
const PASSIVE_VERBS = ['wait', 'expect'];

export function harmId({ kind, of }: Pick<Harm, 'kind' | 'of'>): string {
  return `${kind} ${of}`;
}

/** Like its `text`, but says what a measure counts instead of naming it. */
export function describeHarm({ text, counts, amount }: Harm): string {
  return counts ? `${counts}: ${amount}` : text;
}

/** Whether the harm makes a run fail. An abort is only reported. */
export function isSevere({ kind }: Harm): boolean {
  return kind !== 'abort';
}

/** Whether `others` has the same harm, and at least as much of it. */
export function isCoveredBy(harm: Harm, others: readonly Harm[]): boolean {
  return others.some((other) => harmId(other) === harmId(harm) && other.amount >= harm.amount);
}

/** Keeps the largest harm of each kind. */
export function largestHarms(harms: readonly Harm[]): Harm[] {
  return uniqueBy(
    harms.toSorted((a, b) => b.amount - a.amount),
    harmId,
  );
}

/**
 * Reads the harms from the raw result. The run's checks are not enough: they stop at the first failure, and a scenario
 * may have none.
 */
export function findHarms(
  result: ScenarioResult,
  registry: Pick<Registry, 'workloads' | 'measures'>,
): Harm[] {
  const workloadLosses = result.workloads.flatMap(({ name, workload, measures }) => {
    const declaredMeasures = registry.workloads.get(workload)?.definition.measures;
    const specs: Readonly<Record<string, MeasureSpec>> = {
      ...STANDARD_MEASURES,
      ...declaredMeasures,
    };
    return measuresThatMustBeZero(declaredMeasures).flatMap((measure) =>
      lossOf(`${name}.${measure}`, specs[measure]!.about, measures[measure]?.value),
    );
  });

  const pluginLosses = [...registry.measures].flatMap(([name, { definition }]) =>
    definition.isHarm ? lossOf(name, definition.about, result.measures[name]?.value) : [],
  );
  const exits = (result.aborts ?? []).flatMap((abort) => harmOfAbort(abort, result));
  return largestHarms([...harmOfFailure(result), ...workloadLosses, ...pluginLosses, ...exits]);
}

/** Returns the abort that ended the run, because a `never` forbids it. */
export function fatalAbort({ failure, aborts }: ScenarioResult): AbortResult | undefined {
  if (failure?.kind !== 'never') return undefined;
  return aborts?.find(({ atMs }) => Math.abs(failure.atMs - atMs) <= NOTICE_MS);
}

function lossOf(measure: string, counts: string, amount = 0): Harm[] {
  return amount > 0
    ? [{ kind: 'loss', of: measure, amount, text: `\`${measure}\` is ${amount}`, counts }]
    : [];
}

function harmOfFailure({ failure }: ScenarioResult): Harm[] {
  if (failure?.kind === 'machine/program-threw') {
    const of = String(failure.messages?.message?.facts.process ?? failure.kind);
    return [{ kind: 'crash', of, amount: 1, text: failure.message }];
  }
  if (failure?.kind !== 'invariant') return [];
  const text = `the rule "${failure.expected}" is broken: ${failure.actual ?? failure.message}`;
  return [{ kind: 'invariant', of: failure.by, amount: 1, text }];
}

/**
 * Classifies a daemon's exit. It is a `crash`, which fails the run, if a `never` forbids it, or if it came after the
 * setup but before any step had disturbed the cluster. Otherwise it is an `abort`, which is only reported.
 */
function harmOfAbort(abort: AbortResult, result: ScenarioResult): Harm[] {
  const { host, role, atMs } = abort;
  const { steps } = result;
  const isInSetup = steps.some(({ setup, endMs }) => setup && atMs <= endMs);
  // Ignore exits during a successful setup. Its steps also run these programs as commands, and check their exit codes.
  if (isInSetup && steps.every(({ setup, passed }) => passed || !setup)) return [];
  const isDisturbed = steps.some(
    ({ setup, verb, startMs }) => !setup && startMs <= atMs && !PASSIVE_VERBS.includes(verb),
  );
  const isUnprovoked = !isInSetup && !isDisturbed;
  const isCrash = abort === fatalAbort(result) || isUnprovoked;
  const text = `${role} on ${host} aborts${isUnprovoked ? ' without a fault' : ''}`;
  return [{ kind: isCrash ? 'crash' : 'abort', of: role, amount: 1, text }];
}
