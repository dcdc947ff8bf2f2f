/** Describes the broken daemons for a failure report: their states or how they exited, and their errors. */

import { concat, english, msg, type Text, term } from '../../../core/base/errors/message.ts';
import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { omit } from '../../../core/base/util/records.ts';
import type { BrokenDaemon, DaemonEnding, SignalSender } from '../../../core/result/failure.ts';
import type { ReportFact } from './fact.ts';
import { eachRoleOn, roleOn } from './wording.ts';

/** Errors are cut at different points, so only their beginnings are compared. */
const SHAPE_LENGTH = 60;
const PATH_OR_ID = /\S*[\d/]\S*/g;

const POWERED_OFF = 'powered off';

/** Returns one fact for all daemons with the same role and description. Steps in `file` are cited by line only. */
export function daemonFacts(broken: readonly BrokenDaemon[], file: string): ReportFact[] {
  const keyOf = (daemon: BrokenDaemon) => `${shownRole(daemon)} ${english(describe(daemon, file))}`;
  const failedFirst = broken.toSorted((a, b) => Number(hasFailed(b)) - Number(hasFailed(a)));

  return groupBy(failedFirst, keyOf).map((alike) => {
    const daemon = alike[0]!;
    const hosts = unique(alike.map(({ host }) => host));
    const text = describeOnHosts(daemon, hosts, file);
    const isRestarting = daemon.nextStart === 'pending' && alike.length === 1;
    const note = isRestarting ? msg`[report-restarting] (about to start again)` : undefined;
    if (!repeatsEarlierError(daemon, broken)) return { kind: 'daemon', text, note };

    const withoutError = describe(omit(daemon, ['error']), file);
    const gist = english(concat`${eachRoleOn(daemon.role, hosts)} ${withoutError}`);
    return { kind: 'daemon', text, gist };
  });
}

/** A powered-off host is reported once, without a role, however many daemons it has. */
function shownRole({ role, state }: BrokenDaemon): string {
  return state === POWERED_OFF ? '' : role;
}

function describeOnHosts(daemon: BrokenDaemon, hosts: readonly string[], file: string): Text {
  if (daemon.state === POWERED_OFF && hosts.length > 1)
    return msg`[report-are-off] ${roleOn('', hosts)} are powered off`;
  return concat`${eachRoleOn(shownRole(daemon), hosts)} ${describe(daemon, file)}`;
}

/** Whether an earlier daemon has the same error, apart from paths and ids, as when several die of one cause. */
function repeatsEarlierError(daemon: BrokenDaemon, broken: readonly BrokenDaemon[]): boolean {
  if (!daemon.error) return false;

  const shape = shapeOf(daemon.error);
  const earlier = broken.slice(0, broken.indexOf(daemon));
  return earlier.some(({ error }) => error && shapeOf(error) === shape);
}

function shapeOf(error: string): string {
  return error.replace(PATH_OR_ID, '').slice(0, SHAPE_LENGTH);
}

/** Such daemons come before those that the scenario stopped, which the timeline shows too. */
function hasFailed({ error, ending, hasDefect }: BrokenDaemon): boolean {
  const isUnplanned = ending && (ending.signal === undefined || ending.sender?.daemon);
  return Boolean(error || hasDefect || isUnplanned);
}

function describe({ state, error, ending }: BrokenDaemon, file: string): Text {
  const condition = ending ? describeEnding(ending, file) : msg`[report-is] is ${term(state)}`;
  return error === undefined || state === POWERED_OFF ? condition : concat`${condition}: ${error}`;
}

export function describeEnding({ code, signal, sender = {} }: DaemonEnding, file = ''): Text {
  if (!signal) return msg`[report-exited] exited with status ${code}`;
  if (signal === 'POWER') return msg`[report-lost-power] died in a power failure`;
  const agent = describeSender(sender, file);
  if (signal === 'KILL') return msg`[report-killed] was killed by ${agent ?? 'SIGKILL'}`;
  if (signal === 'TERM') return msg`[report-stopped] was stopped by ${agent ?? 'SIGTERM'}`;
  const ended = msg`[report-signalled] was ended by SIG${signal}`;
  return agent ? msg`[report-signal-from] ${ended} from ${agent}` : ended;
}

function describeSender({ command, daemon, step }: SignalSender, file: string): Text | undefined {
  const place =
    step &&
    (step.file === file ? msg`[report-line] line ${step.line}` : `${step.file}:${step.line}`);
  const owner = daemon ? roleOn(daemon.role, [daemon.host]) : place;
  if (command === undefined) return owner;
  if (owner === undefined) return `\`${command}\``;
  return daemon
    ? msg`[report-which-ran] ${owner}, which ran \`${command}\``
    : msg`[report-command-in] \`${command}\` in ${owner}`;
}
