/** Finds what last changed the znode of a failed check, or one of its children: a request, or the end of a session. */

import { concat, msg, render, type Text, withRemark } from '../../../core/base/errors/message.ts';
import { maxBy } from '../../../core/base/util/lists.ts';
import { nearestStrictly } from '../../../core/plugin/values/names.ts';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import { formatPlainSeconds } from '../../../core/simulator/kernel/time.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { hexId } from '../../../core/stdlib/java/index.ts';
import { EPHEMERAL_PREFIX } from '../../../core/zookeeper/events.ts';
import { parentOf } from '../../../core/zookeeper/tree/path.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { LINK, type Subject } from './subjects.ts';

export interface ZnodeChange {
  readonly link: CauseLink;
  /** The process whose ephemeral znode is gone. */
  readonly owner?: Subject;
}

const WRITES = ['create', 'delete', 'setData', 'setACL', 'multi'];

export function lastChangeOf(
  znode: string,
  calls: readonly LoggedCall[],
  traceIndex: TraceIndex,
  endUs: number,
): ZnodeChange | undefined {
  const isAffected = (path: string) => path === znode || (parentOf(path) || '/') === znode;
  const allWrites = calls.filter(
    ({ protocol, method, outcome }) =>
      protocol === 'zookeeper' && WRITES.includes(method) && outcome === 'answered',
  );
  const writes = allWrites.filter(({ paths }) => paths.some(isAffected));

  const write = maxBy(writes, ({ endMs = 0 }) => endMs);
  const closed = traceIndex.sources.trace.findLast(
    (record) => record.time < endUs && deletedBy(record).some(isAffected),
  );
  if (closed && closed.time / 1_000 >= (write?.startMs ?? 0))
    return endOfSession(closed, deletedBy(closed).find(isAffected)!, writes, traceIndex);
  if (!write) return misspelledCreate(znode, allWrites);

  const { method, paths } = write;
  const sentence = msg`[last-write] last acknowledged write to the checked znode: ${method} ${paths.join(' ')}`;
  return { link: linkToWrite(write, sentence) };
}

function misspelledCreate(znode: string, writes: readonly LoggedCall[]): ZnodeChange | undefined {
  const siblings = writes.filter(
    ({ method, paths: [path = '/'] }) => method === 'create' && parentOf(path) === parentOf(znode),
  );
  const nameOf = (path = '') => path.slice(path.lastIndexOf('/') + 1);
  const name = nearestStrictly(
    nameOf(znode),
    siblings.map(({ paths }) => nameOf(paths[0])),
  );
  const create = siblings.findLast(({ paths }) => nameOf(paths[0]) === name);
  // Numbered siblings, such as `node1` and `node2`, are no misspellings of each other.
  const withoutDigits = (text = '') => text.replace(/\d+/g, '');
  if (!create || withoutDigits(name) === withoutDigits(nameOf(znode))) return undefined;

  const sentence = msg`[similar-znode] created ${create.paths[0]}, not ${znode}`;
  return { link: linkToWrite(create, sentence) };
}

/** Returns the ephemeral znodes that the end of a session deleted. The event lists them in `awaits`, with a prefix. */
function deletedBy({ kind, awaits }: TraceRecord): string[] {
  if (kind !== 'zookeeper/session-closed') return [];
  return awaits.map((note) => note.slice(EPHEMERAL_PREFIX.length));
}

function linkToWrite({ from, startMs, place }: LoggedCall, sentence: Text): CauseLink {
  const who = { host: from.host, process: from.role ?? '' };
  return { timeMs: startMs, ...who, ...render({ sentence }), key: undefined, place };
}

/**
 * Attributes the deletion of `path` to the process that held the session, and to the line that created the znode. If
 * that process still runs, it is also returned as a stuck `owner`, so that the report can show where it waits.
 */
function endOfSession(
  closed: TraceRecord,
  path: string,
  writes: readonly LoggedCall[],
  traceIndex: TraceIndex,
): ZnodeChange {
  const { trace, cluster } = traceIndex.sources;
  const { session } = closed.data;
  const hasExpired = trace.some(
    ({ kind, data }) => kind === 'zookeeper/session-expired' && data.session === session,
  );
  const holder = traceIndex.disturbances.holderOf(hexId(session as bigint));
  const timeout = holder && formatPlainSeconds(Number(holder.data.timeoutMs) * 1_000);
  const granted = timeout ? concat` ${msg`[report-granted] (granted: ${timeout})`}` : '';
  const sentence = hasExpired
    ? withRemark(msg`[expiry-deleted] its session expired, which deleted ${path}`, granted)
    : msg`[close-deleted] its session was closed, which deleted ${path}`;
  const link = { timeMs: closed.time / 1_000, ...render({ sentence }), key: undefined };
  if (!holder) return { link: { ...link, host: '', process: 'a client' } };

  const host = hostOfLane(cluster.hosts, holder.lane)?.name ?? '';
  const role = traceIndex.programOf(holder);

  // The path of a sequential znode begins with the one in its request.
  const create = writes.findLast(
    ({ from, method, paths: [requested = ''] }) =>
      method === 'create' &&
      from.host === host &&
      from.pid === holder.pid &&
      path.startsWith(requested),
  );
  const isRunning = !trace.some(
    ({ kind, lane, pid }) =>
      kind === EVENT_KIND.exited && lane === holder.lane && pid === holder.pid,
  );

  return {
    link: { ...link, host, process: role, place: create?.place },
    ...(isRunning && {
      owner: { host, role, link: LINK.needed, isStuck: true, createdMs: create?.endMs },
    }),
  };
}
