/** Extracts structured facts about a failure from the result of a run. */

import { compact } from '../../core/base/util/lists.ts';
import { mapValues } from '../../core/base/util/records.ts';
import type { FailureFacts, FaultFacts } from '../../core/plugin/declarations/failure-mode.ts';
import type { Violation } from '../../core/plugin/matchers/world.ts';
import type { OutageResult } from '../../core/result/outage.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { CommandResult } from '../../core/result/step.ts';
import { isHistoryUndecided } from '../../core/result/verdict.ts';
import type { Plain } from './yaml-text.ts';

/** When a scenario checks that the service works. */
export type Phase = NonNullable<FailureFacts['noRecovery']>;

/** `noRecovery` is the phase of the step that failed, if that step checks the service. */
export function extractFailureFacts(
  result: ScenarioResult,
  faults: readonly FaultFacts[],
  noRecovery?: Phase,
): FailureFacts {
  const { failure, steps, workloads, measures, warnings = [] } = result;
  const { violations = [], outages = [], timeouts = [] } = failure ?? {};
  const causes = failure?.causes ?? [];
  const step = steps.find(({ path, passed }) => path === failure?.step && !passed)?.name;
  const [daemon] = violationsOfKind(violations, 'daemon');
  // A workload that is slower than the user's `always` allows has not failed.
  const failedWorkload =
    failure?.kind === 'always' ? undefined : findFailedWorkload(workloads, violations);
  const isClusterDown = noRecovery && violations.some(isOfCluster);
  const factsOfOutages = outageFacts(outages);

  return {
    service: undefined,
    noRecovery,
    isOverLimit: false,
    workload: isClusterDown ? undefined : failedWorkload?.workload,
    daemon: daemon && { role: daemon.role, state: daemon.state },
    leaderless: violationsOfKind(violations, 'no-leader').map(({ role }) => role),
    harms: noRecovery ? [] : violatedDataMeasures(violations, failedWorkload?.name),
    isUnverified: violationsOfKind(violations, 'stuck-workload').length > 0,
    invariant: failure?.kind === 'invariant' ? failure.by : undefined,
    step,
    measures: mapValues(measures, ({ value }) => value),
    timeouts: [...factsOfOutages.timeouts, ...timeouts.flatMap(keysIn)],
    untimedMs: factsOfOutages.untimedMs,
    programs: compact([...causes, failure?.log]).map(({ process }) => process),
    logs: [...factsOfOutages.logs, ...warnings],
    faults,
  };
}

/** Returns the workload that is stuck, or whose measure is out of bounds. */
function findFailedWorkload(
  workloads: ScenarioResult['workloads'],
  violations: readonly Violation[],
) {
  const [stuck] = violationsOfKind(violations, 'stuck-workload');
  const [missed] = violationsOfKind(violations, 'measure');
  return workloads.find(
    ({ name }) => name === stuck?.workload || missed?.measure.startsWith(`${name}.`),
  );
}

/** A workload's measure loses its prefix, so `append.lost` becomes `lost`. A plugin's measure keeps its full name. */
function violatedDataMeasures(
  violations: readonly Violation[],
  workloadName: string | undefined,
): string[] {
  const measure = findOnlyDataViolation(violations)?.measure;
  if (measure === undefined) return [];

  const prefix = workloadName === undefined ? '' : `${workloadName}.`;
  return [measure.slice(prefix.length)];
}

export function outageFacts(
  outages: readonly OutageResult[],
): Pick<FailureFacts, 'timeouts' | 'untimedMs' | 'logs'> {
  const untimedMs = ({ fromMs, toMs, spent }: OutageResult) =>
    spent.length === 0 ? 0 : spent.reduce((rest, { ms }) => rest - ms, toMs - fromMs);
  return {
    timeouts: outages.flatMap(({ spent }) => spent.flatMap(({ key = '' }) => keysIn(key))),
    untimedMs: Math.max(0, ...outages.map(untimedMs)),
    logs: outages.flatMap(({ said }) => said ?? []),
  };
}

/** Returns why the simulator aborted a run, for example on a watchdog or resource limit. Such a run is inconclusive. */
export function unfinishedReason({ failure }: ScenarioResult): string | undefined {
  // An ordinary failure has exit code 1. These kinds also count as results of the run, whatever their exit code.
  const isResult = failure?.kind === 'machine/program-threw' || isHistoryUndecided(failure);
  return failure && failure.exit !== 1 && !isResult ? failure.message : undefined;
}

/** Returns the lines that a command printed. */
export function outputLines(command: CommandResult | undefined): string[] {
  const printed = command?.output.filter(({ stream }) => stream !== 'typed') ?? [];
  return printed.flatMap(({ text }) => text.trim().split('\n'));
}

/** Describes a fault step. For an operator's command, pass the command's kind as `kind`. */
export function faultFacts(step: Plain, kind = String(step.fault)): FaultFacts {
  const [process] = [step.process].flat();
  return {
    kind,
    variant: step.is as string | undefined,
    role: typeof process === 'string' ? process.split(' ').at(-1) : undefined,
    isTemporary: step.for !== undefined,
  };
}

export function violationsOfKind<K extends Violation['kind']>(
  violations: readonly Violation[],
  ...kinds: readonly K[]
): Extract<Violation, { kind: K }>[] {
  return violations.filter((violation): violation is Extract<Violation, { kind: K }> =>
    kinds.includes(violation.kind as K),
  );
}

/** Returns the violation if there is exactly one and it is a must-be-zero measure, such as `lost`. */
export function findOnlyDataViolation([first, second]: readonly Violation[]) {
  const isHarm = !second && first?.kind === 'measure' && first.mustBeZero;
  return isHarm && first.value !== undefined ? first : undefined;
}

function isOfCluster({ kind }: Violation): boolean {
  return kind !== 'measure';
}

/** Returns the configuration keys in a timeout formula such as `syncLimit * tickTime`. */
export function keysIn(formula: string): string[] {
  return formula.match(/[A-Za-z][\w.-]*/g) ?? [];
}
