/** The outcome of a simulated or real run, without its logs: the data that `compare` works on. */

import { codesIn, messageAt } from '../../core/base/errors/message.ts';
import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import { describeMeasure } from '../../core/plugin/matchers/measurement.ts';
import type { Failure } from '../../core/result/failure.ts';
import type { DaemonErrors, MeasureResult, ScenarioResult } from '../../core/result/result.ts';
import type { CommandResult, StepResult } from '../../core/result/step.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';

export interface OutcomeDifference {
  readonly step: string;
  readonly what: 'result' | 'exit code' | 'output' | 'time' | 'daemons' | 'lost writes' | 'measure';
  /** The name of the measure, if `what` is `lost writes` or `measure`. */
  readonly measure?: string;
  readonly simulated: readonly string[];
  readonly real: readonly string[];
  /** True if the real side took longer or missed a time limit, which a slow machine can explain. */
  readonly isLate?: boolean;
  /** For durations: true if the real one is longer by no more than a daemon's JVM was slower to start. */
  readonly isSlowStart?: boolean;
  /** For durations: true if the wait ended on one side only. */
  readonly isUnending?: boolean;
}

export interface ComparedOutcome {
  readonly passed: boolean;
  /** The step that failed and its messages. Set even if the failure was expected. */
  readonly failure?: {
    readonly step: string;
    readonly said: readonly string[];
    /** Whether the step ran out of time. */
    readonly isLate?: boolean;
    /** Set if the simulation violated an invariant, which real runs do not check. */
    readonly isInvariant?: boolean;
    /** The metrics that the failed check found wrong. Absent in outcomes from 0.1.7 and earlier. */
    readonly wrongMeasures?: readonly string[];
    /** Set if the check of a metric was the only failure. */
    readonly measured?: { readonly measure: string; readonly value: number } | undefined;
    /** Set if an `always` or `never` check failed. `step` is then merely the last one that had ended. */
    readonly monitor?: FailedMonitor | undefined;
  };
  /** The outcome of each step. The first entry summarizes all setup steps before the timeline. */
  readonly steps: readonly ComparedStep[];
  /** Maps each measure's name, such as `writer.lost`, to its value as formatted in reports. */
  readonly measures: Readonly<Record<string, string>>;
  /** Of a real run: the last errors since the timeline began, or since the start if that failed. Times are as in `steps`. */
  readonly errors?: readonly DaemonErrors[];
  readonly wallTimeMs: number;
}

export interface FailedMonitor {
  /** Such as `always cluster: led`. */
  readonly check: string;
  /** Milliseconds since the start of the timeline. Outcomes from 0.1.7 and earlier lack it, and `during`. */
  readonly atMs?: number;
  /** The steps that were running. */
  readonly during?: readonly ComparedStep[];
}

export interface ComparedStep {
  /** `start`, a position such as `2.3`, or `end.1` for the first check of `eventually`. */
  readonly path: string;
  readonly title: string;
  readonly verb: string;
  readonly passed: boolean;
  /** Milliseconds since the start of the timeline. */
  readonly startMs: number;
  readonly endMs: number;
  /** The daemon states at the end of the step, such as `m1 NameNode active`. Absent if none changed. */
  readonly states?: readonly string[];
  readonly restartsDaemon?: boolean;
  readonly commands?: readonly CommandOutcome[];
}

export interface CommandOutcome {
  readonly host: string;
  readonly exit: number;
  readonly stdout?: readonly string[];
  readonly stderr?: readonly string[];
  /** The last lines of each stream that was cut off. Absent in outcomes from 0.1.7 and earlier. */
  readonly tail?: readonly string[];
}

export interface Duration {
  readonly ms: number;
  /** True if the wait was still in progress when the run ended. */
  readonly isOpen: boolean;
}

/** The simulated values that the verdict on a duration rests on. */
export interface SimulatedRange {
  readonly measure: string;
  /** One for each seed that was run. Seeds are added only until the range is near the real value. */
  readonly values: readonly SeededDuration[];
}

interface SeededDuration extends Duration {
  readonly seed: number;
}

/** A wait after a fault that counts as the same only because a real JVM had to start. */
export interface SlowStart {
  readonly step: string;
  readonly simulatedMs: number;
  readonly realMs: number;
}

/** A check of throughput that the real clients met late or not at all, although they were working. */
export interface SlowClients {
  readonly step: string;
  readonly measure: string;
  /** Set if they did not meet it, so that the real run ended there. */
  readonly reached?: number;
}

export interface ComparedRuns {
  readonly simulated: ComparedOutcome;
  readonly real: ComparedOutcome;
  readonly slackMs: number;
  /** Runs the simulation with another seed, to find out whether a difference in timing is due to chance. */
  rerun?(seed: number): Promise<ComparedOutcome>;
  /** Simulates a variant of the scenario, to find out which output depends on the speed of its workloads. */
  simulate?(variant: ScenarioModel): Promise<ComparedOutcome>;
}

/** What a comparison of two outcomes has found. */
export interface RunComparison {
  readonly differences: readonly OutcomeDifference[];
  readonly ranges: readonly SimulatedRange[];
  readonly slowStarts?: readonly SlowStart[] | undefined;
  readonly slowClients?: SlowClients | undefined;
}

export const STAGE_PATH = 'start';
/** In place of the exit code of a command that has not ended. */
export const STILL_RUNNING = -1;

/** The codes of the messages for a missed time limit. */
const OUT_OF_TIME = ['time-limit', 'timed-out', 'came-too-late'];
/** The codes of the messages for an `always` check that became false, and a `never` check that became true. */
const MONITOR_FAILED = ['no-longer-holds', 'happened'];
const DURATION = /^(at least )?([\d.]+) (us|ms|s)$/;
const UNIT_MS: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1_000 };
const MAX_LINES = 200;
const MAX_FAILURE_LINES = 6;
const MAX_ERRORS = 3;
const MAX_LINE_LENGTH = 400;
/** Matches a date, ZooKeeper's optional `[myid:…]`, the level and the message. */
const LOG_LINE =
  /^[\d/-]{8,10}[ T][\d:,.]{8,12} (?:\[myid:.*?\] - )?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +(.*)/;
const STACK_FRAME = /^\s+(at \S+\(.*\)|\.\.\. \d+ (more|common frames omitted))$/;
const CONTINUATION = /^(\s|Caused by: |[\w.$]+(Exception|Error)\b)/;

/** @param result must come from a run with the collector `states` */
export function outcomeOf(result: ScenarioResult): ComparedOutcome {
  const stage = result.steps.filter(({ setup }) => setup);
  const zeroMs = stage.at(-1)?.endMs ?? 0;
  const start: ComparedStep = {
    path: STAGE_PATH,
    title: `start: ${result.start}`,
    verb: STAGE_PATH,
    passed: stage.every(({ passed }) => passed),
    startMs: -Math.round(zeroMs),
    endMs: 0,
    states: stage.at(-1)?.states ?? [],
  };

  const steps = [start, ...timelineSteps(result, start, zeroMs)];
  const failure = result.failure ?? result.expectedFailure;
  const errors = errorsSince(result.real?.errors ?? [], start.passed ? zeroMs : 0, zeroMs);

  return {
    passed: result.passed,
    ...(failure && { failure: failureOf(failure, steps, zeroMs) }),
    steps,
    measures: measuresOf(result),
    ...(errors.length > 0 && { errors }),
    wallTimeMs: Math.round(result.wallTimeMs),
  };
}

function timelineSteps(
  result: ScenarioResult,
  start: ComparedStep,
  zeroMs: number,
): ComparedStep[] {
  const steps: ComparedStep[] = [];
  let previousStates = start.states;
  let finalCheckCount = 0;

  for (const step of result.steps) {
    if (step.setup || step.skipped !== undefined) continue;

    const { states } = step;
    const haveStatesChanged = String(states) !== String(previousStates);
    const path = step.path === 'end' ? `end.${++finalCheckCount}` : step.path;
    steps.push({ ...stepOf(step, zeroMs), path, ...(haveStatesChanged && { states }) });
    previousStates = states;
  }

  return steps;
}

function failureOf(
  failure: Failure,
  steps: readonly ComparedStep[],
  zeroMs: number,
): ComparedOutcome['failure'] {
  const failedStep = steps.find(({ passed }) => !passed) ?? steps.at(-1)!;
  const lines = [failure.message, ...comparableLines(failure.actual ?? '')];
  const wrongMeasures = (failure.violations ?? []).flatMap((violation) =>
    violation.kind === 'measure' ? violation.measure : [],
  );

  return {
    step: failedStep.path,
    said: lines.slice(0, MAX_FAILURE_LINES),
    isLate: hasCode(failure, OUT_OF_TIME),
    ...(failure.kind === 'invariant' && { isInvariant: true }),
    wrongMeasures,
    measured: measuredIn(failure),
    monitor: monitorIn(failure, zeroMs),
  };
}

function measuresOf(result: ScenarioResult): ComparedOutcome['measures'] {
  const stored: Record<string, string> = {};
  for (const workload of result.workloads) {
    for (const [name, value] of Object.entries(workload.measures))
      stored[`${workload.name}.${name}`] = storedMeasure(value);
  }
  for (const [name, value] of Object.entries(result.measures)) stored[name] = storedMeasure(value);
  return stored;
}

function hasCode(failure: Failure, codes: readonly string[]): boolean {
  return codesIn(messageAt(failure, 'message')).some((code) => codes.includes(code));
}

function measuredIn({ violations = [], otherFailures = [] }: Failure) {
  const [violation] = violations;
  if (violations.length > 1 || otherFailures.length > 0) return undefined;
  if (violation?.kind !== 'measure' || violation.value === undefined) return undefined;
  return { measure: violation.measure, value: violation.value };
}

function monitorIn(failure: Failure, zeroMs: number): FailedMonitor | undefined {
  if (!hasCode(failure, MONITOR_FAILED)) return undefined;
  const { expected = '', atMs, during = [] } = failure;
  return {
    check: expected,
    atMs: Math.round(atMs - zeroMs),
    during: during.map((step) => stepOf(step, zeroMs)),
  };
}

/** The format of saved files, which {@link parseMeasuredDuration} reads. */
function storedMeasure({ value, unit, isOpen }: MeasureResult): string {
  return `${isOpen ? 'at least ' : ''}${describeMeasure(value, unit)}`;
}

function errorsSince(
  daemons: readonly DaemonErrors[],
  fromMs: number,
  zeroMs: number,
): DaemonErrors[] {
  return daemons.flatMap((daemon) => {
    const recent = daemon.entries.filter(({ atMs }) => atMs >= fromMs);
    const severe = recent.filter(({ level }) => level !== 'WARN');
    const entries = (severe.length > 0 ? severe : recent)
      .slice(-MAX_ERRORS)
      .map((entry) => ({ ...entry, atMs: Math.round(entry.atMs - zeroMs) }));
    return entries.length > 0 ? { ...daemon, entries } : [];
  });
}

/**
 * Whether two runs ended alike. Ordinary failures must be at the same step and have the same reason. An `always` or
 * `never` check (a monitor) can fail during any step, depending on timing, so there the same check must have failed
 * after the same number of faults.
 */
export function haveSameResult(outcome: ComparedOutcome, other: ComparedOutcome): boolean {
  if (outcome.passed !== other.passed) return false;
  const [monitor, otherMonitor] = [outcome.failure?.monitor, other.failure?.monitor];
  const isAtSameStep = outcome.failure?.step === other.failure?.step;
  if (!monitor && !otherMonitor) return isAtSameStep && haveSameReason(outcome, other);
  if (!monitor || !otherMonitor) return false;
  // A saved outcome lacks its secrets, so the text of its check may match no other.
  if ((monitor.check + otherMonitor.check).includes(SECRET_MASK)) return isAtSameStep;
  if (monitor.check !== otherMonitor.check) return false;
  if (isAtSameStep && !(monitor.during && otherMonitor.during)) return true;
  // If one side survived until a later fault, it tolerates more.
  const faults = (side: ComparedOutcome) => begunSteps(side).filter(({ verb }) => verb === 'fault');
  return faults(outcome).length === faults(other).length;
}

/** Tells apart failures at the same step. An older outcome without `wrongMeasures` matches any reason. */
function haveSameReason(
  { failure }: ComparedOutcome,
  { failure: otherFailure }: ComparedOutcome,
): boolean {
  if (!failure?.wrongMeasures || !otherFailure?.wrongMeasures) return true;
  return (
    failure.isInvariant === otherFailure.isInvariant &&
    String(failure.wrongMeasures) === String(otherFailure.wrongMeasures)
  );
}

/** Includes the steps that a failed `always` or `never` check interrupted. */
export function begunSteps({ steps, failure }: ComparedOutcome): ComparedStep[] {
  return [...steps, ...(failure?.monitor?.during ?? [])];
}

/** Parses a value of {@link ComparedOutcome.measures}, which saved files store as text. */
export function parseMeasuredDuration(text: string): Duration | undefined {
  const [, atLeast, number, unit] = DURATION.exec(text) ?? [];
  if (unit === undefined) return undefined;
  return { ms: Number(number) * UNIT_MS[unit]!, isOpen: atLeast !== undefined };
}

/**
 * The daemon states after the first `count` steps. Searches backwards, since a step stores them only if they changed.
 */
export function statesAfter({ steps }: ComparedOutcome, count = steps.length): readonly string[] {
  return steps.slice(0, count).findLast(({ states }) => states)?.states ?? [];
}

function stepOf(step: StepResult, zeroMs: number): ComparedStep {
  const { path, title, verb, passed, commands, restartsDaemon } = step;
  const [startMs, endMs] = [Math.round(step.startMs - zeroMs), Math.round(step.endMs - zeroMs)];

  return {
    path,
    title,
    verb,
    passed,
    startMs,
    endMs,
    ...(restartsDaemon && { restartsDaemon }),
    ...(commands.length > 0 && { commands: commands.map(commandOf) }),
  };
}

function commandOf({ host, exit = STILL_RUNNING, output }: CommandResult): CommandOutcome {
  const streams = (['stdout', 'stderr'] as const).map((stream) => {
    const parts = output.filter((part) => part.stream === stream);
    return { stream, lines: comparableLines(parts.map(({ text }) => text).join('')) };
  });
  const heads = streams.flatMap(({ stream, lines }) =>
    lines.length > 0 ? [[stream, lines.slice(0, MAX_LINES)] as const] : [],
  );
  // Commands such as `fsck` print their verdict last.
  const tail = streams.flatMap(({ lines }) => lines.slice(MAX_LINES).slice(-MAX_LINES));
  return { host, exit, ...Object.fromEntries(heads), ...(tail.length > 0 && { tail }) };
}

/** Drops blank lines, stack frames, and log lines below ERROR, which all depend on retries and timing. */
export function comparableLines(text: string): string[] {
  const lines: string[] = [];
  let isSkipping = false;
  for (const line of text.split('\n').map((untrimmed) => untrimmed.trimEnd())) {
    if (line === '' || STACK_FRAME.test(line)) continue;
    const [, level, message] = LOG_LINE.exec(line) ?? [];
    if (level !== undefined) isSkipping = level !== 'ERROR' && level !== 'FATAL';
    else isSkipping &&= CONTINUATION.test(line);
    if (!isSkipping) lines.push((level ? `${level} ${message}` : line).slice(0, MAX_LINE_LENGTH));
  }
  return lines;
}
