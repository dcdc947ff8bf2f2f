/** Reads the parts of a diagnosis that come from the logs of programs, and chooses which logs to quote. */

import type { DaemonHealth, LogQuote, OwnEvent } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { OutageResult } from '../../../core/result/outage.ts';
import type { Diagnosis } from '../causes/cause-analyzer.ts';
import type { FailureContext } from '../context.ts';
import { eventsOf } from '../events/explainer.ts';
import type { HostProgram } from '../events/trace-index.ts';
import { isAboutScenario, isFailedCheck, isLivelock } from '../failure-kinds.ts';
import { daemonHealth } from '../now/broken-daemons.ts';
import { ownEvents } from '../timeline/own-events.ts';
import { firstLines, type LogSource, quoteLog } from './log-quote.ts';
import { errorsOfDaemons } from './logged-errors.ts';

export interface LogEvidence {
  readonly childLog: LogQuote | undefined;
  readonly userEvents: readonly OwnEvent[];
  readonly loggedErrors: readonly CauseLink[];
  readonly daemons: DaemonHealth;
  readonly log: LogQuote | undefined;
}

export async function readLogEvidence(
  context: FailureContext,
  diagnosis: Diagnosis | undefined,
  outages: readonly OutageResult[],
): Promise<LogEvidence> {
  const { draft, timelineRun, explainer, hostRecords, relevantPlugins } = context;
  const { startedAt } = timelineRun;

  const childLog = await quote(failedChildLog(context, outages), context, firstLines);
  const userEvents = isFailedCheck(draft) ? await ownEvents(explainer, hostRecords, startedAt) : [];
  const errors = isFailedCheck(draft)
    ? await errorsOfDaemons(hostRecords, startedAt, relevantPlugins)
    : [];
  const daemons = await daemonHealth(timelineRun, hostRecords, context.command);
  const log =
    (await quote(workloadLogs(context), context)) ??
    (await quote(daemonLogs(context, diagnosis), context));

  const userSentences = new Set(userEvents.map(({ sentence }) => sentence));
  const loggedErrors = errors.filter(({ sentence }) => !userSentences.has(sentence));
  return { childLog, userEvents, loggedErrors, daemons, log };
}

function quote(
  logs: readonly LogSource[],
  { coordinator, names, outcome }: FailureContext,
  selectLines?: (lines: readonly string[]) => string[],
): Promise<LogQuote | undefined> {
  return quoteLog(coordinator, names, logs, outcome.end, selectLines);
}

/** Selects the logs of workloads that exited early or did not stop. */
function workloadLogs({ draft, timelineRun }: FailureContext): LogSource[] {
  if (!isFailedCheck(draft) || draft.kind !== 'expectation') return [];

  return timelineRun.workloads.failedProcesses.map(({ host, program }) => ({
    lane: timelineRun.timeline.laneOf(host),
    program,
    since: 0,
  }));
}

/**
 * If operations fail for good with a long error, selects the log of the last role that failed and is no daemon of any
 * host, such as the master of a job.
 */
function failedChildLog(
  { timelineRun, reader, explainer }: FailureContext,
  outages: readonly OutageResult[],
): LogSource[] {
  if (!outages.some(({ saidFurther }) => saidFurther)) return [];

  const { traceIndex } = explainer;
  const daemons = new Set(timelineRun.scenario.cluster.hosts.flatMap(({ roles }) => roles));
  const isChild = (program: string) =>
    timelineRun.registry.roles.has(program) && !daemons.has(program);
  const exit = reader.trace.findLast(
    (record) => traceIndex.exitedWithError(record) && isChild(traceIndex.programOf(record)),
  );
  if (!exit) return [];

  const start = reader.trace.find(({ lane, pid }) => lane === exit.lane && pid === exit.pid)!;
  return [{ ...traceIndex.actorOf(exit), since: start.time, until: exit.time }];
}

/** Selects the log of a livelocked process, else of a daemon that exited with an error, else of the stuck daemons. */
function daemonLogs(context: FailureContext, diagnosis: Diagnosis | undefined): LogSource[] {
  const { draft, timelineRun } = context;
  const { traceIndex } = context.explainer;

  const failedEvent = diagnosis?.parts[0]?.events[0];
  if (failedEvent && isLivelock(draft)) return [{ ...traceIndex.actorOf(failedEvent), since: 0 }];
  if (!isFailedCheck(draft) || !timelineRun.mode.endsWithTimeline || isAboutScenario(draft))
    return [];

  const exit = eventsOf(diagnosis?.parts).find((record) => traceIndex.exitedWithError(record));
  if (exit) return [{ ...traceIndex.actorOf(exit), since: 0, until: exit.time }];

  const failedStep = timelineRun.steps.find(({ path }) => path === draft.step);
  const since = (failedStep?.startMs ?? 0) * 1_000;
  return possiblyStuck(context, diagnosis).map(({ lane, program }) => ({ lane, program, since }));
}

/** Without a diagnosis, any daemon may be what an expectation has waited for. */
function possiblyStuck(
  { draft, timelineRun }: FailureContext,
  diagnosis: Diagnosis | undefined,
): readonly HostProgram[] {
  if (diagnosis) return diagnosis.stuck ?? [];
  if (draft.kind !== 'expectation') return [];

  return timelineRun.scenario.cluster.hosts.flatMap(({ index, roles }) =>
    roles.map((program) => ({ lane: index, program })),
  );
}
