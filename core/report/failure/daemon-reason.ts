/** Says why a daemon does not work: its state or how it ended, and its error. */

import { compact, unique } from '../../base/util/lists.ts';
import type { BrokenDaemon, DaemonEnding, SignalSender } from '../../scenario/result.ts';

/**
 * Completes a sentence about `count` like daemons: `was stopped by line 10`, or `is looking`.
 * A step in `file` is named by its line alone.
 */
export function describeCondition(
  { state, error, ending }: BrokenDaemon,
  file: string,
  count = 1,
): string {
  const condition = ending
    ? describeEnding(ending, file, count)
    : `${count > 1 ? 'are' : 'is'} ${state}`;
  return error === undefined ? condition : `${condition}: ${error}`;
}

function describeEnding(
  { code, signal, sender = {} }: DaemonEnding,
  file: string,
  count: number,
): string {
  if (signal === undefined) return `exited with status ${code}`;
  if (signal === 'POWER') return 'died in a power failure';
  return describeSignal(signal, describeSender(sender, file), count);
}

/** Such as `were killed by lines 7 and 8`, if several steps of `file` ended all these daemons with the same signal. */
export function describeEndingBySteps(
  daemons: readonly BrokenDaemon[],
  file: string,
): string | undefined {
  const signal = daemons[0]?.ending?.signal;
  const isAlike = ({ ending }: BrokenDaemon) =>
    ending?.signal === signal && ending?.sender?.step?.file === file;
  const lines = unique(compact(daemons.map(({ ending }) => ending?.sender?.step?.line)));
  if (signal === undefined || lines.length < 2 || !daemons.every(isAlike)) return undefined;
  lines.sort((a, b) => a - b);
  const agent = `lines ${lines.slice(0, -1).join(', ')} and ${lines.at(-1)}`;
  return describeSignal(signal, agent, daemons.length);
}

function describeSignal(signal: string, agent: string | undefined, count: number): string {
  const was = count > 1 ? 'were' : 'was';
  if (signal === 'KILL') return `${was} killed by ${agent ?? 'SIGKILL'}`;
  if (signal === 'TERM') return `${was} stopped by ${agent ?? 'SIGTERM'}`;
  return `${was} ended by SIG${signal}${agent ? ` from ${agent}` : ''}`;
}

function describeSender({ command, daemon, step }: SignalSender, file: string): string | undefined {
  const place = step && (step.file === file ? `line ${step.line}` : `${step.file}:${step.line}`);
  const owner = daemon ? `${daemon.role} on ${daemon.host}` : place;
  if (command === undefined) return owner;
  if (owner === undefined) return `\`${command}\``;
  return daemon ? `${owner}, which ran \`${command}\`` : `\`${command}\` in ${owner}`;
}

/** Whether the reason is news to the author, who knows what the scenario's own steps do. */
export function hasUnplannedReason({ error, ending }: BrokenDaemon): boolean {
  return error !== undefined || ending?.sender?.daemon !== undefined;
}
