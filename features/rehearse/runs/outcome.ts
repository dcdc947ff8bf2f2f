/** Analyses a trial run per plan step: timing, outages, running daemons and problems. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CommandResult, StepResult } from '../../../core/result/step.ts';
import { isHistoryUndecided } from '../../../core/result/verdict.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { outputLines } from '../../trials/facts.ts';
import { fatalAbort, type Harm } from '../../trials/harm.ts';
import { countLosses, type DaemonSpan, daemonSpans } from '../../trials/measurements.ts';
import { servicesWithFailedClients } from '../../trials/services.ts';
import { describeExpiry, workloadOfSession } from '../../trials/sessions.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { OperatorLine, PlanStep, TrialDaemon } from '../plan/plan.ts';
import type { RehearsalProblem, ServiceOutage } from '../rehearsal.ts';
import { commandStoppedAt, isBlock, outputOfLast } from '../runbook/script.ts';
import { LEAD_IN_STEP_COUNT, type RehearsalTrial } from './trial.ts';

export interface StepTime {
  /** The step's number in the plan. */
  readonly number: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** The results of the step's finished commands. */
  readonly commands: readonly StepResult[];
}

export interface TimedOutage extends ServiceOutage {
  readonly step: number | undefined;
}

export interface ProcessEvent extends TrialDaemon {
  readonly atMs: number;
  readonly isStart: boolean;
}

const MAX_LOG_LINES = 4;
const MAX_LOG_COLUMNS = 300;
const INFO_OR_STACK_FRAME = /\bINFO\b|^\s+at /;
const HOST_VARIABLE = /"\$host"|\$\{?host\}?/g;
/** An outage that begins up to this long before a step is blamed on the step, which stalled a request in flight. */
const GRACE_MS = 1_000;
const SLEEP_COMMAND = /^sleep \S+$/;

/**
 * Returns the start and end times of each plan step that the trial reached.
 *
 * This relies on the layout of `scenarioOf` in trial.ts: the lead-in steps, then one top-level group per plan step.
 * Paths count from 1, so the commands of `script.steps[0]` have the paths `3.1`, `3.2` and so on. The steps of
 * `script.stage` run during setup and are not returned, but they count towards `number`.
 */
export function stepTimes({ result, script }: RehearsalTrial): StepTime[] {
  const timeline = result.steps.filter(({ setup }) => !setup);
  const topLevelSteps = timeline.filter(({ depth }) => depth === 0);

  return script.steps.flatMap((_, at) => {
    const previous = topLevelSteps[LEAD_IN_STEP_COUNT + at - 1];
    if (!previous?.passed) return [];

    const prefix = `${LEAD_IN_STEP_COUNT + at + 1}.`;
    return {
      number: (script.stage?.length ?? 0) + at + 1,
      fromMs: previous.endMs,
      toMs: topLevelSteps[LEAD_IN_STEP_COUNT + at]?.endMs ?? result.virtualTimeMs,
      commands: timeline.filter(({ path, depth }) => depth === 1 && path.startsWith(prefix)),
    };
  });
}

export function daemonsRunningAt(trial: RehearsalTrial, timeMs: number): DaemonSpan[] {
  return daemonSpans(trial.chart).filter(({ fromMs, toMs }) => fromMs < timeMs && timeMs <= toMs);
}

/** Returns the starts and exits of daemon processes, in time order. */
export function processEvents(trial: RehearsalTrial): ProcessEvent[] {
  const events = (trial.chart?.hosts ?? []).flatMap(({ name: host, bands }) =>
    bands.flatMap(({ role, spans }) =>
      spans.flatMap(({ fromMs, toMs }, at) => {
        // A span is one state. Adjoining spans are a change of state, and only a gap is an exit and a start.
        const starts = spans[at - 1]?.toMs !== fromMs;
        const exits = spans[at + 1]?.fromMs !== toMs && toMs !== trial.chart!.endMs;
        return compact([
          starts && { host, role, atMs: fromMs, isStart: true },
          exits && { host, role, atMs: toMs, isStart: false },
        ]);
      }),
    ),
  );
  return events.sort((a, b) => a.atMs - b.atMs);
}

/** Returns a function that maps a time to the last step begun by then, ignoring steps that only wait. */
function createStepLookup(trial: RehearsalTrial): (timeMs: number) => number | undefined {
  const times = stepTimes(trial);
  const onlyWaits = ({ wait, expect, run = '' }: Plain) =>
    wait !== undefined || (expect !== undefined && run === '') || SLEEP_COMMAND.test(String(run));
  const actingSteps = times.filter((_, at) => !trial.script.steps[at]!.commands.every(onlyWaits));
  return (timeMs) => (actingSteps.findLast(({ fromMs }) => fromMs <= timeMs) ?? times[0])?.number;
}

export function outagesByStep(trial: RehearsalTrial): TimedOutage[] {
  const stepAt = createStepLookup(trial);
  const startMs = stepTimes(trial)[0]?.fromMs ?? Infinity;
  return trial.services.flatMap(({ name: service, handle }) => {
    const { outages = [] } = trial.result.workloads.find(({ name }) => name === handle) ?? {};
    return outages.flatMap(({ fromMs, toMs, isOpen }) =>
      toMs > startMs
        ? { service, ms: toMs - fromMs, isOpen, step: stepAt(Math.max(startMs, fromMs + GRACE_MS)) }
        : [],
    );
  });
}

/** Returns the longest outage of each service. */
export function longestOutagePerService(outages: readonly ServiceOutage[]): ServiceOutage[] {
  const byService = new Map<string, ServiceOutage>();
  for (const { service, ms, isOpen } of outages)
    if (ms > (byService.get(service)?.ms ?? 0)) byService.set(service, { service, ms, isOpen });
  return [...byService.values()];
}

/** Whether the cluster started and its clients worked, so that the steps could begin. */
export function hasTrialStarted({ result }: RehearsalTrial): boolean {
  return result.steps.some(({ setup, passed }) => !setup && passed);
}

/** Returns the problems of a trial, ordered by step. */
export function findTrialProblems(trial: RehearsalTrial, limitMs: number): RehearsalProblem[] {
  const { failure, caveats = [] } = trial.result;
  const stepAt = createStepLookup(trial);
  const bugs = caveats
    .filter(({ isCertain }) => isCertain)
    .map(
      ({ name, text, atMs }): RehearsalProblem => ({
        step: stepAt(atMs),
        kind: 'known-bug',
        of: name,
        reason: text,
        log: [],
      }),
    );

  const tooLong = trial.script.isTolerant
    ? []
    : [...outageProblems(trial, limitMs), ...expiryProblems(trial)];
  const losses = lossProblems(trial);
  // The run's own failure is omitted if it proves nothing, or if a final check (step `end`) failed and an outage, an
  // expiry or a loss is reported anyway.
  const isExplained =
    isHistoryUndecided(failure) || (failure?.step === 'end' && tooLong.length + losses.length > 0);
  const runProblems = failure && !isExplained ? [problemOf(failure, trial)] : [];
  return sortProblemsByStep([...runProblems, ...losses, ...bugs, ...tooLong]);
}

/** Whether the problem damages data, rather than availability. */
export function isDataProblem({ kind }: Pick<RehearsalProblem, 'kind'>): boolean {
  return kind === 'loss' || kind === 'invariant';
}

export function sortProblemsByStep(problems: readonly RehearsalProblem[]): RehearsalProblem[] {
  const rank = ({ step }: RehearsalProblem) => step ?? Number.MAX_SAFE_INTEGER;
  return problems.toSorted((a, b) => rank(a) - rank(b));
}

/** Reports at most one outage per service: the longest one in the first step that exceeds the limit. */
function outageProblems(trial: RehearsalTrial, limitMs: number): RehearsalProblem[] {
  const tooLong = outagesByStep(trial).filter(({ ms }) => ms > limitMs);
  return trial.services.flatMap(({ name, handle }) => {
    const serviceOutages = tooLong.filter(({ service }) => service === name);
    const step = Math.min(...serviceOutages.map((outage) => outage.step ?? 0));
    const [outage] = longestOutagePerService(
      serviceOutages.filter((candidate) => candidate.step === step),
    );
    if (!outage) return [];
    const { said } =
      trial.result.failure?.outages?.find(({ workload }) => workload === handle) ?? {};
    const waited = `${outage.isOpen ? 'more than ' : ''}${humanDuration(outage.ms)}`;
    const reason = `clients of ${name} wait ${waited}${describeUnreadyDaemon(trial, step)}`;
    return { step, kind: 'outage', reason, log: clipped(said ? [said] : []) };
  });
}

/** Blames each expiry on the step in which its clients lost their connection for the longest time. */
function expiryProblems(trial: RehearsalTrial): RehearsalProblem[] {
  return (trial.sessions ?? []).flatMap((session): RehearsalProblem[] => {
    if (session.expired !== true) return [];
    const { outages = [] } = workloadOfSession(trial.result, session.requestedMs) ?? {};
    const [longest] = outages.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
    const step = longest && createStepLookup(trial)(longest.fromMs);
    const timeouts = `${session.requestedMs}/${session.grantedMs ?? session.requestedMs}`;
    return [{ step, kind: 'session', of: timeouts, reason: describeExpiry(session), log: [] }];
  });
}

/** Returns a message suffix that names a daemon which was not yet ready when the step began, as a likely cause. */
function describeUnreadyDaemon(trial: RehearsalTrial, step: number): string {
  const time = stepTimes(trial).find(({ number }) => number === step);
  const starting = daemonsRunningAt(trial, time?.fromMs ?? 0).filter(
    ({ standing }) => standing === 'seeks',
  );
  const names = starting.map(({ role, host, state }) => `${role} on ${host} is still ${state}`);
  return names.length > 0 ? `; the step begins while ${names[0]}` : '';
}

function lossProblems({ services, harms }: RehearsalTrial): RehearsalProblem[] {
  const ownerOf = ({ of }: Harm) => services.find(({ handle }) => of.startsWith(`${handle}.`));
  const losses = harms.filter(({ kind }) => kind === 'loss');
  return groupBy(losses, (harm) => ownerOf(harm)?.name ?? '').map((serviceLosses) => {
    const owner = ownerOf(serviceLosses[0]!);
    const what = serviceLosses.map(({ text }) => text).join(', ');
    const reason = `clients${owner ? ` of ${owner.name}` : ''} lose data or get wrong answers (${what})`;
    return { step: undefined, kind: 'loss', reason, log: [], harms: serviceLosses };
  });
}

/**
 * Converts the run's failure to a problem. The first case that applies wins, so a daemon's abort is reported rather
 * than the command that failed after it.
 */
function problemOf(failure: Failure, trial: RehearsalTrial): RehearsalProblem {
  if (failure.kind === 'invariant') return invariantProblem(failure, trial);

  const crash = crashProblem(failure, trial);
  if (crash) return crash;

  const failedStep = trial.result.steps.find(({ passed }) => !passed);
  const clientsNeverWorked = !hasTrialStarted(trial) && !failedStep?.setup;
  if (clientsNeverWorked) return clientsProblem(failure, trial);

  if (failedStep?.commands.length) return commandProblem(failedStep, failure, trial);

  const step = stepRunningAt(trial, failure.atMs);
  const reason = describeFailedCheck(failedStep, failure, trial);
  return { step, kind: step === undefined ? 'unfinished' : 'command', reason, log: logOf(failure) };
}

function invariantProblem(
  { message, atMs, expected, actual }: Failure,
  trial: RehearsalTrial,
): RehearsalProblem {
  return {
    step: createStepLookup(trial)(atMs),
    kind: 'invariant',
    reason: `the rule "${expected}" is broken: ${actual ?? message}`,
    log: [],
    harms: trial.harms.filter(({ kind }) => kind === 'invariant'),
  };
}

/** Returns undefined unless a simulated program threw, or a daemon aborted. */
function crashProblem(failure: Failure, trial: RehearsalTrial): RehearsalProblem | undefined {
  const log = logOf(failure);
  const harms = trial.harms.filter(({ kind }) => kind === 'invariant' || kind === 'crash');
  if (failure.kind === 'machine/program-threw') {
    const step = stepRunningAt(trial, failure.atMs);
    return { step, kind: 'crash', reason: failure.message, log, harms };
  }

  const abort = fatalAbort(trial.result);
  if (!abort) return undefined;

  const causes = failure.causes.filter(({ process }) => process === abort.role);
  return {
    step: createStepLookup(trial)(abort.atMs),
    kind: 'crash',
    reason: `${abort.role} on ${abort.host} aborts`,
    log: log.length > 0 ? log : clipped(causes.map(({ sentence }) => sentence).reverse()),
    harms,
  };
}

function clientsProblem(failure: Failure, trial: RehearsalTrial): RehearsalProblem {
  const clientError = failure.outages?.find((outage) => outage.isOpen && outage.said)?.said;
  return {
    step: undefined,
    kind: 'clients',
    reason: `clients that start with the new files get no service: ${unservedNames(failure, trial)}`,
    log: clientError ? clipped([clientError]) : logOf(failure),
  };
}

function commandProblem(
  failedStep: StepResult,
  failure: Failure,
  trial: RehearsalTrial,
): RehearsalProblem {
  const command = failedStep.commands.at(-1)!;

  // In a runbook block, the exit status tells which of the operator's lines failed. A block that never ends has none.
  const block = stepThatTyped(trial, command)?.typed ?? [];
  const stoppedAt = commandStoppedAt(block, command.exit);
  const failedLine = stoppedAt === undefined ? undefined : block[stoppedAt];

  const printed = failedLine ? outputOfLast(outputLines(command)) : outputLines(command);
  const output = clipped(printed.filter((line) => line && !INFO_OR_STACK_FRAME.test(line)));
  const quotesLog = output.length === 0 && failure.log?.host === command.host;

  return {
    step: stepRunningAt(trial, failure.atMs),
    kind: 'command',
    reason: describeFailedCommand(failedStep, failedLine, block),
    log: quotesLog ? logOf(failure) : output,
  };
}

/** @param block the operator's lines, if the command is a runbook block */
function describeFailedCommand(
  failedStep: StepResult,
  failedLine: OperatorLine | undefined,
  block: readonly OperatorLine[],
): string {
  const command = failedStep.commands.at(-1)!;
  const { run = command.text, note = failedStep.note, repeat, hosts, loop } = failedLine ?? {};
  const fails = repeat || command.attempts > 0 ? 'never succeeds' : 'fails';

  if (note) return `the check that ${withLoopHosts(note, loop)} ${fails}`;
  if (!failedLine && block.length > 0) return `the block ${fails} on ${command.host}`;

  const commandLine = withLoopHosts(run.trim().split('\n').join('; '), loop);
  const host = hosts?.length === 1 ? hosts[0] : command.host;
  return `\`${commandLine}\` ${fails} on ${host}`;
}

function withLoopHosts(text: string, loop: OperatorLine['loop']): string {
  return loop ? text.replace(HOST_VARIABLE, loop.names.join(' or ')) : text;
}

function describeFailedCheck(
  failedStep: StepResult | undefined,
  failure: Failure,
  trial: RehearsalTrial,
): string {
  const unserved = unservedNames(failure, trial);
  if (unserved) return `clients of ${unserved} do not recover`;

  const summary = failedStep?.name ? `the check that ${failedStep.name} fails` : failure.message;
  return failure.actual ? `${summary}: ${failure.actual.split('\n')[0]}` : summary;
}

function unservedNames(failure: Failure, { services }: RehearsalTrial): string {
  return servicesWithFailedClients(services, failure)
    .map(({ name }) => name)
    .join(', ');
}

/** Returns the number of the plan step, or undefined after the last one. */
function stepRunningAt(trial: RehearsalTrial, timeMs: number): number | undefined {
  return stepTimes(trial).find(({ toMs }) => timeMs <= toMs)?.number;
}

function logOf({ log }: Failure): string[] {
  return clipped(log?.lines ?? []);
}

/** Returns the step that contains this shell block. User plans and simulated pod replacements have no blocks. */
function stepThatTyped({ script }: RehearsalTrial, { text }: CommandResult): PlanStep | undefined {
  return [...(script.stage ?? []), ...script.steps].find(
    ({ commands }) => isBlock(text) && commands.some(({ run }) => run === text),
  );
}

function clipped(lines: readonly string[]): string[] {
  return lines.slice(0, MAX_LOG_LINES).map((line) => line.slice(0, MAX_LOG_COLUMNS));
}

/** Returns the services whose clients should have checked their data at the end, but did not. */
export function unverifiedServices({ services, result }: RehearsalTrial): string[] {
  return services.flatMap((service) =>
    service.harms.length > 0 && !countLosses(service, result) ? service.name : [],
  );
}
