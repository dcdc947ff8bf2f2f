/** Finds the error behind a failure: one that ended a daemon, one that keeps it from its work, or a client's. */

import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { CommandResult, StepResult } from '../../../core/result/step.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { LogWarning } from '../../../core/simulator/host/records/log-warnings.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import {
  type ErrorText,
  errorInOutput,
  isOfSilentPeer,
  lastError,
  lastWarning,
  shortened,
  timesOf,
  withMessageBesideClass,
} from '../errors/error-text.ts';
import { eventsOf } from '../events/explainer.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';
import type { Diagnosis } from './cause-analyzer.ts';
import type { RecordedChange } from './changes.ts';
import type { Usage } from './usage.ts';

export interface Symptom extends ErrorText {
  /** `exit` ended a daemon, `attempt` comes from a running daemon, and `client` from a command or a workload. */
  readonly kind: 'exit' | 'attempt' | 'client';
  readonly actor: HostProgram;
  /** The event of the chain that the error explains. A command has none. */
  readonly effect?: TraceRecord;
  /** True for a mere warning, or an error about an unresponsive peer. Neither is reported as a cause. */
  readonly isVague?: boolean;
  /** The line of the user's code that threw. */
  readonly place?: CauseLink['place'];
}

export interface FailedCommand {
  readonly lane: number;
  readonly hasExited: boolean;
  readonly startedAt: number;
  /** The programs that started on the command's host while it ran. `peers` are the daemons that they tried to reach. */
  readonly programs: readonly HostProgram[];
  readonly peers: readonly HostProgram[];
  readonly error: ErrorText | undefined;
}

export interface SymptomSources {
  readonly traceIndex: TraceIndex;
  readonly usage: Usage;
  /** What the user's configuration and the steps have written, oldest first. */
  readonly changes: readonly RecordedChange[];
  /** The time of the failure, in microseconds. */
  readonly end: number;
  isWaiting(daemon: HostProgram): boolean;
  readLog(actor: HostProgram): Promise<readonly LogWarning[]>;
  /** Returns the exceptions that the program has logged below level WARN. */
  readMinorExceptions(actor: HostProgram): Promise<readonly LogWarning[]>;
  placeOf(stack: string): CauseLink['place'];
}

/** An error this long before an exit or a change of state does not explain it. */
const MAX_DELAY_US = 5_000_000;
const ERROR_LEVEL = /\b(?:ERROR|FATAL)\b/;

export function failedCommand(
  step: StepResult | undefined,
  traceIndex: TraceIndex,
  usage: Usage,
): FailedCommand | undefined {
  const { cluster, trace } = traceIndex.sources;
  const command = step?.commands.at(-1);
  const lane = cluster.hosts.find(({ name }) => name === command?.host)?.index;
  if (!command || lane === undefined) return undefined;

  const startedAt = Math.round(command.startMs * 1_000);
  const starts = trace.filter(
    (record) =>
      record.kind === EVENT_KIND.started && record.lane === lane && record.time >= startedAt,
  );
  const programs = uniqueBy(starts, ({ data }) => data.program).map((start) =>
    traceIndex.actorOf(start),
  );
  const output = command.exit === 0 ? '' : printedBy(command);

  return {
    lane,
    hasExited: command.exit !== undefined,
    startedAt,
    programs,
    peers: programs.flatMap((actor) => usage.peersOf(actor, startedAt)),
    error: errorInOutput(output, Math.round((step?.endMs ?? 0) * 1_000)),
  };
}

export function printedBy({ output }: CommandResult): string {
  return output.map(({ stream, text }) => (stream === 'typed' ? '' : text)).join('');
}

/** The errors that may explain the failure, the one nearest to its root first. */
export async function findSymptoms(
  diagnosis: Diagnosis | undefined,
  command: FailedCommand | undefined,
  sources: SymptomSources,
): Promise<Symptom[]> {
  const events = eventsOf(diagnosis?.parts);

  return compact([
    await oldestErrorAtExit(events, sources),
    ...(diagnosis ? await errorsOfWaitingDaemons(diagnosis, sources) : []),
    errorOfOperation(events[0], sources),
    command && errorOfCommand(command),
  ]);
}

/** The oldest exit may be the orderly half of a restart, which has no error, so later ones are tried too. */
async function oldestErrorAtExit(
  chain: readonly TraceRecord[],
  sources: SymptomSources,
): Promise<Symptom | undefined> {
  for (const event of chain.toReversed()) {
    const error = endedByItself(event, sources.traceIndex) && (await errorAtExit(event, sources));
    if (error) return error;
  }
  return undefined;
}

async function errorsOfWaitingDaemons(
  { parts, stuck = [] }: Diagnosis,
  sources: SymptomSources,
): Promise<Symptom[]> {
  const { traceIndex } = sources;
  const errors: (Symptom | undefined)[] = [];

  for (const part of parts.toReversed()) {
    const [change] = part.events;
    if (!change || !traceIndex.changes.has(change)) continue;

    const daemon = traceIndex.actorOf(change);
    if (!sources.isWaiting(daemon)) continue;

    for (const actor of [daemon, ...stuck])
      errors.push(await errorOfAttempt(actor, change, sources));
  }

  return compact(errors);
}

function errorOfOperation(
  event: TraceRecord | undefined,
  { traceIndex }: SymptomSources,
): Symptom | undefined {
  if (event?.kind !== WORKLOAD_KIND.ended) return undefined;

  const error = errorInOutput(String(event.data.why), event.time);
  return error && { ...error, kind: 'client', actor: traceIndex.actorOf(event), effect: event };
}

/** What a command has printed while it still runs is not why it has failed. */
function errorOfCommand({ error, hasExited, lane }: FailedCommand): Symptom | undefined {
  if (!error || !hasExited) return undefined;
  return { ...error, kind: 'client', actor: { lane, program: '' } };
}

/** The error that ended a daemon, or the one that it still repeats. */
export async function lastErrorOf(
  daemon: HostProgram,
  sources: SymptomSources,
): Promise<Symptom | undefined> {
  const change = sources.traceIndex.changesOf(daemon).at(-1);
  if (!change) return undefined;
  if (endedByItself(change, sources.traceIndex)) return errorAtExit(change, sources);
  return errorOfAttempt(daemon, change, sources);
}

/** The properties that the user has set on the daemon's host, latest first. */
export function editedKeys({ lane }: HostProgram, { changes }: SymptomSources): string[] {
  return changes.flatMap((change) => (change.lane === lane && change.key) || []).reverse();
}

/** Whether a daemon exited without being killed. Exit code 0 counts too, since some daemons give up with it. */
function endedByItself(record: TraceRecord, traceIndex: TraceIndex): boolean {
  const isClean = record.kind === EVENT_KIND.exited && record.data.code === 0;
  return traceIndex.exitedWithError(record) || (isClean && traceIndex.isDaemon(record));
}

async function errorAtExit(
  exit: TraceRecord,
  sources: SymptomSources,
): Promise<Symptom | undefined> {
  const { traceIndex, usage } = sources;
  const { time } = exit;
  const commonFields = { kind: 'exit', actor: traceIndex.actorOf(exit), effect: exit } as const;

  const uncaught = usage.audits.get(exit.lane)?.uncaught.find(({ pid }) => pid === exit.pid);
  if (uncaught) {
    const { text, stack } = uncaught;
    const message = shortened(withMessageBesideClass(text).split('\n')[0] ?? '');
    return { ...commonFields, time, text, message, place: sources.placeOf(stack) };
  }

  const log = (await logOfProcess(exit, time, sources)).filter(
    ([loggedUs]) => loggedUs >= time - MAX_DELAY_US,
  );
  // A daemon that is shut down in good order may warn of all sorts of exceptions on its way.
  const hasFailed =
    traceIndex.exitedWithError(exit) || log.some(([, text]) => ERROR_LEVEL.test(text));
  const error = hasFailed ? lastError(log, editedKeys(commonFields.actor, sources)) : undefined;
  return error && { ...error, ...commonFields };
}

/** The error of a running daemon, if it still repeats it or has just logged it. */
async function errorOfAttempt(
  actor: HostProgram,
  effect: TraceRecord,
  sources: SymptomSources,
): Promise<Symptom | undefined> {
  const { traceIndex, end } = sources;
  const change = traceIndex.changesOf(actor).at(-1);
  if (change?.kind !== EVENT_KIND.state && change?.kind !== EVENT_KIND.started) return undefined;

  const log = await logOfProcess(change, end, sources);
  const isCurrent = (error: ErrorText) =>
    isStillRepeated([timesOf(error, log).at(-2) ?? error.time, error.time], end);
  const commonFields = { kind: 'attempt', actor, effect } as const;

  const error = lastError(log, editedKeys(actor, sources));
  if (error && isCurrent(error))
    return { ...error, ...commonFields, isVague: isOfSilentPeer(error.message) };

  const warning = lastWarning(log);
  return warning && isCurrent(warning) ? { ...warning, ...commonFields, isVague: true } : undefined;
}

/** Whether an error at these times would be due again at `endUs`, even if the pauses between attempts double. */
export function isStillRepeated(timesUs: readonly number[], endUs: number): boolean {
  const lastUs = timesUs.at(-1) ?? 0;
  const pausesUs = timesUs.map((timeUs, at) => timeUs - (timesUs[at - 1] ?? timeUs));
  return endUs - lastUs <= 2 * Math.max(...pausesUs) + MAX_DELAY_US;
}

/** Returns the log without the entries that a healthy cluster logs too, according to any plugin's `routineErrors`. */
export function unusualEntries(log: readonly LogWarning[], sources: SymptomSources) {
  const { plugins } = sources.traceIndex.sources.registry;
  const routine = plugins.flatMap(({ routineErrors = [] }) => routineErrors);
  return log.filter(([, text]) => !routine.some((part) => text.includes(part)));
}

/** What the process of this event has logged, without the entries of earlier and later processes. */
async function logOfProcess(event: TraceRecord, untilUs: number, sources: SymptomSources) {
  const actor = sources.traceIndex.actorOf(event);
  const sinceUs =
    sources.traceIndex.changesOf(actor).find(({ pid }) => pid === event.pid)?.time ?? 0;
  const log = unusualEntries(await sources.readLog(actor), sources);
  return log.filter(([time]) => time >= sinceUs && time <= untilUs);
}
