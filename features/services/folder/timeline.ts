/** Words the faults, commands and changes of state of a run, with the times of day that the servers' logs use. */

import type { Band, RunChart } from '../../../core/result/chart.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { CommandResult } from '../../../core/result/step.ts';
import { timeOfDayAt } from '../../../core/result/wall-clock.ts';

interface Entry {
  readonly atMs: number;
  readonly text: string;
}

export function timeOf({ realProcesses }: ScenarioResult, atMs: number): string {
  return realProcesses?.clock ? timeOfDayAt(realProcesses.clock, atMs) : secondsOf(atMs);
}

/** `14:05:09.120 to 14:05:12.300: killed Redis on r1 with SIGKILL` */
export function faultLines(result: ScenarioResult): string[] {
  return (result.realProcesses?.faults ?? []).map(({ effect, startMs, endMs }) => {
    const until = endMs === undefined ? ' onwards' : ` to ${timeOf(result, endMs)}`;
    return `${timeOf(result, startMs)}${until}: ${effect}`;
  });
}

export function timelineLines(result: ScenarioResult, chart: RunChart | undefined): string[] {
  const entries = [
    ...faultEntries(result),
    ...commandEntries(result),
    ...(chart ? memberEntries(result, chart) : []),
    { atMs: result.virtualTimeMs, text: 'the run ended' },
  ];

  return entries
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, text }) => `${timeOf(result, atMs)} ${secondsOf(atMs).padStart(9)}  ${text}`);
}

function faultEntries({ realProcesses }: ScenarioResult): Entry[] {
  return (realProcesses?.faults ?? []).flatMap(({ kind, hosts, effect, startMs, endMs }) => {
    const start = { atMs: startMs, text: `FAULT: ${effect}` };
    if (endMs === undefined) return start;
    return [start, { atMs: endMs, text: `END OF FAULT: ${kind} of ${hosts.join(', ')}` }];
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
    const hasExited = toMs < (spans[index + 1]?.fromMs ?? endMs);
    return hasExited ? [change, { atMs: toMs, text: `${role} on ${host}: exited` }] : change;
  });
}

function secondsOf(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
