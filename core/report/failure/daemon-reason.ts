/** Says why a daemon does not work: its state or how it ended, and its error. */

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
  const was = count > 1 ? 'were' : 'was';
  const agent = describeSender(sender, file);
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
