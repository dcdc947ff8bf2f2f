/** The user and group ids that a user namespace can have beside the user's own, so that a container can have several. */

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { promisify } from 'node:util';
import { findProgram } from '../tools/programs.ts';

/** Images use ids up to that of `nobody`. */
const MIN_ID_COUNT = 65_535;

/** A line of /proc/PID/uid_map. */
type IdRange = readonly [inside: number, outside: number, count: number];

export interface IdMaps {
  readonly uid: readonly IdRange[];
  readonly gid: readonly IdRange[];
}

/** Undefined if the user has no subordinate ids, or the machine lacks the tools that grant them. */
export function findIdMaps(): IdMaps | undefined {
  if (process.platform !== 'linux' || !findProgram('setpriv')) return undefined;

  const [uid, gid] = [rangesOf('uid', process.getuid!()), rangesOf('gid', process.getgid!())];
  const maps = { uid, gid };
  return idCountOf(maps) >= MIN_ID_COUNT ? maps : undefined;
}

/** How many ids there are, from 0 on. */
export function idCountOf({ uid, gid }: IdMaps): number {
  const countOf = (ranges: readonly IdRange[]) =>
    ranges.reduce((end, [inside, , count]) => (inside === end ? end + count : end), 0);
  return Math.min(countOf(uid), countOf(gid));
}

/** Resolves with false if that is not permitted. @param pid a process in a new user namespace */
export async function applyIdMaps(pid: number, maps: IdMaps): Promise<boolean> {
  try {
    for (const kind of ['uid', 'gid'] as const) {
      const ranges = maps[kind];
      if (isRoot())
        writeFileSync(
          `/proc/${pid}/${kind}_map`,
          ranges.map((range) => range.join(' ')).join('\n'),
        );
      else
        await promisify(execFile)(
          findProgram(`new${kind}map`)!,
          [pid, ...ranges.flat()].map(String),
        );
    }
    return true;
  } catch {
    return false;
  }
}

function isRoot(): boolean {
  return process.getuid!() === 0;
}

/** Root keeps all ids as they are. Any other user becomes 0, and the subordinate ids follow. */
function rangesOf(kind: keyof IdMaps, ownId: number): IdRange[] {
  if (isRoot()) {
    const own = fieldsOf(`/proc/self/${kind}_map`, /\s+/).map((fields) => fields.map(Number));
    return own
      .map(([first, , count]): IdRange => [first!, first!, count!])
      .sort(([a], [b]) => a - b);
  }

  const owners = [String(process.getuid!()), userName()];
  const [, first, count] =
    fieldsOf(`/etc/sub${kind}`, /:/).find(
      ([owner, , length]) => owners.includes(owner) && Number(length) >= MIN_ID_COUNT,
    ) ?? [];
  if (first === undefined || !findProgram(`new${kind}map`)) return [];
  return [
    [0, ownId, 1],
    [1, Number(first), Number(count)],
  ];
}

/** Undefined for an id without an account. */
function userName(): string | undefined {
  try {
    return userInfo().username;
  } catch {
    return undefined;
  }
}

function fieldsOf(path: string, separator: RegExp): string[][] {
  try {
    const lines = readFileSync(path, 'utf8').trim().split('\n');
    return lines.map((line) => line.trim().split(separator));
  } catch {
    return [];
  }
}
