/** Words the faults, commands and changes of state of a run, with the times of day that the servers' logs use. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { ProgramPlan } from '../../../core/plugin/declarations/programs.ts';
import type { Band, RunChart } from '../../../core/result/chart.ts';
import type { LostValue } from '../../../core/result/history-result.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { CommandResult } from '../../../core/result/step.ts';
import { timeOfDayAt, undoneMs } from '../../../core/result/wall-clock.ts';

const KILLING_FAULTS = ['kill', 'power-off', 'replace'];
/** From then on, a repeated request could have reached the restarted server. */
const FIRST_RETRANSMISSION_MS = 1_000;

interface Entry {
  readonly atMs: number;
  readonly text: string;
}

export function timeOf({ realProcesses }: ScenarioResult, atMs: number): string {
  return realProcesses?.clock ? timeOfDayAt(realProcesses.clock, atMs) : secondsOf(atMs);
}

/**
 * A response that was on its way when its server was killed is read only after the fault has been applied. Its time of
 * day would then suggest that a dead server has answered.
 */
export function acknowledgementTimeOf(
  result: ScenarioResult,
  { server, sentMs = Infinity, acknowledgedMs }: LostValue,
): string {
  const kill = result.realProcesses?.faults?.find(({ kind, hosts, startMs }) => {
    const hitsServer = KILLING_FAULTS.includes(kind) && (!server || hosts.includes(server));
    const wasInFlight = sentMs <= startMs && startMs < acknowledgedMs;
    return hitsServer && wasInFlight && acknowledgedMs < startMs + FIRST_RETRANSMISSION_MS;
  });
  if (!kill) return timeOf(result, acknowledgedMs);
  return `${timeOf(result, kill.startMs)} (as the fault struck)`;
}

/** `14:05:09.120 to 14:05:12.300: killed Redis on r1 with SIGKILL` */
export function faultLines(result: ScenarioResult): string[] {
  return faultPeriods(result).map(({ text }) => text);
}

function faultPeriods(result: ScenarioResult): Entry[] {
  return (result.realProcesses?.faults ?? []).map(({ effect, startMs, endMs }) => {
    const until = endMs === undefined ? ' onwards' : ` to ${timeOf(result, undoneMs(endMs))}`;
    return { atMs: startMs, text: `${timeOf(result, startMs)}${until}: ${effect}` };
  });
}

/** The faults with the commands and edits after the setup, since any of them may have done the damage. */
export function faultAndActionLines(
  result: ScenarioResult,
  programs: readonly ProgramPlan[],
): string[] {
  const commands = result.steps
    .flatMap((step) => (step.setup ? [] : step.commands))
    .map((typed) => ({ atMs: typed.startMs, text: describeCommand(typed, result, programs) }));
  const actions = [...editEntries(result), ...commands, ...changedStartEntries(result)].map(
    ({ atMs, text }) => ({ atMs, text: `${timeOf(result, atMs)}: ${text}` }),
  );

  return [...actions, ...faultPeriods(result)]
    .sort((a, b) => a.atMs - b.atMs)
    .flatMap(({ text }) => text.replaceAll('\n', '\n    ').split('\n'));
}

/** `Wipe = rm -r ${{ data }}`, for a program that has a `command`. */
export function describeAlias({ name, command, args = [] }: ProgramPlan): string {
  const words = [...(command!.image?.entrypoint ?? []), command!.line.trim(), ...args];
  return `${name} = ${compact(words).join(' ') || `the command of ${command!.image?.reference}`}`;
}

/** Only a client's first few distinct commands are recorded. For the others, its declaration is shown. */
function describeCommand(
  { host, text, startMs, endMs }: CommandResult,
  { realProcesses, workloads }: ScenarioResult,
  programs: readonly ProgramPlan[],
): string {
  // On a workload's host, a recorded command may be the workload's own.
  const isShared = workloads.some(({ hosts }) => hosts.includes(host));
  const started = (isShared ? [] : (realProcesses?.commands ?? [])).filter(
    (real) => real.host === host && real.atMs > startMs && real.atMs < endMs,
  );

  const words = text.split(/[^\w.-]+/);
  const details = programs
    .filter(({ name, command }) => command && words.includes(name))
    .flatMap((plan) => {
      const starts = started.filter(({ program }) => program === plan.name);
      return starts.length > 0
        ? starts.map(({ command }) => `which ran: ${command}`)
        : `where ${describeAlias(plan)}`;
    });
  return [`${host}$ ${text.trimEnd()}`, ...details].join('\n');
}

function editEntries({ steps }: ScenarioResult): Entry[] {
  return steps.flatMap(({ setup, hosts, title, startMs }) => {
    if (setup || !hosts?.length) return [];
    return {
      atMs: startMs,
      text: `on ${hosts.join(', ')}, ${title}`,
    };
  });
}

/** A member's command is recorded again only if it has changed, as it does after `configure`. */
function changedStartEntries({ realProcesses }: ScenarioResult): Entry[] {
  const members = realProcesses?.commands?.filter(({ isMember }) => isMember) ?? [];
  return groupBy(members, ({ host, program }) => `${host} ${program}`)
    .flatMap((starts) => starts.slice(1))
    .map(({ host, program, atMs, command }) => ({
      atMs,
      text: `started ${program} on ${host} with a changed command:\n${command}`,
    }));
}

export function timelineLines(result: ScenarioResult, chart: RunChart | undefined): string[] {
  const entries = [
    ...editEntries(result),
    ...faultEntries(result),
    ...commandEntries(result),
    ...(chart ? memberEntries(result, chart) : []),
    { atMs: result.virtualTimeMs, text: "the test's steps ended" },
  ];

  return entries
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, text }) => `${timeOf(result, atMs)} ${secondsOf(atMs).padStart(9)}  ${text}`);
}

function faultEntries({ realProcesses }: ScenarioResult): Entry[] {
  return (realProcesses?.faults ?? []).flatMap(({ kind, hosts, effect, startMs, endMs }) => {
    const start = { atMs: startMs, text: `FAULT: ${effect}` };
    if (endMs === undefined) return start;
    return [start, { atMs: undoneMs(endMs), text: `END OF FAULT: ${kind} of ${hosts.join(', ')}` }];
  });
}

function commandEntries({ steps, realProcesses }: ScenarioResult): Entry[] {
  // The setup starts the members with simulated commands, which would mean nothing to the reader.
  const setupEndMs = steps.findLast(({ setup }) => setup)?.endMs ?? 0;
  const starts =
    realProcesses?.commands?.filter(({ isMember, atMs }) => isMember && atMs <= setupEndMs) ?? [];
  const isAfterStarts = ({ host, startMs }: CommandResult) =>
    starts.every((start) => start.host !== host || start.atMs < startMs);

  return steps
    .flatMap(({ commands }) => commands.filter(isAfterStarts))
    .flatMap(({ host, text, startMs }) =>
      text.split('\n').map((line) => ({ atMs: startMs, text: `${host}$ ${line}` })),
    );
}

function memberEntries({ realProcesses }: ScenarioResult, { hosts, endMs }: RunChart): Entry[] {
  const members = realProcesses?.commands?.filter(({ isMember }) => isMember) ?? [];
  return hosts.flatMap(({ name, bands }) =>
    bands
      .filter(({ role }) => members.some(({ host, program }) => host === name && program === role))
      .flatMap((band) => stateEntries(name, band, endMs)),
  );
}

function stateEntries(host: string, { role, spans }: Band, endMs: number): Entry[] {
  return spans.flatMap(({ state, paused, fromMs, toMs }, index) => {
    const change = {
      atMs: fromMs,
      text: `${role} on ${host}: ${paused ? 'frozen' : state || 'running'}`,
    };
    // A poll that times out changes the state of a member that is still frozen.
    const previous = spans[index - 1];
    const changes = paused && previous?.paused && previous.toMs === fromMs ? [] : [change];

    const hasExited = toMs < (spans[index + 1]?.fromMs ?? endMs);
    return hasExited ? [...changes, { atMs: toMs, text: `${role} on ${host}: exited` }] : changes;
  });
}

function secondsOf(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
