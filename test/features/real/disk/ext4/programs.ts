/** Small seeded programs of file system calls, which run both on a real ext4 and on the model of the isolated disk. */

import { RandomStream } from '../../../../../core/simulator/kernel/random.ts';

/** Each call opens its file and closes it again. A write fills its range with the number of the call, counted from 1. */
export type Call =
  | readonly [
      'write' | 'write O_SYNC' | 'write O_DSYNC',
      path: string,
      offset: number | 'end',
      length: number,
    ]
  | readonly ['write O_TRUNC' | 'truncate' | 'fallocate', path: string, size: number]
  | readonly ['rename' | 'link', path: string, newPath: string]
  | readonly [
      'unlink' | 'mkdir' | 'fsync' | 'fdatasync' | 'msync' | 'sync_file_range',
      path: string,
    ]
  | readonly ['sync' | 'syncfs' | 'pause'];

/** By path: `directory`, or a file's content as runs of equal bytes, such as `3×100 0×20`. */
export type DiskState = Record<string, string>;

export interface Recording {
  readonly seed: number;
  readonly state: DiskState;
}

export const PAUSE_MS = 60;
const PATHS = ['a', 'b', 'c', 'd/a', 'e/a'];
const SET_UP: readonly Call[] = [
  ['write', 'a', 0, 9_000],
  ['write', 'b', 0, 100],
  ['mkdir', 'd'],
  ['syncfs'],
];

export function drawProgram(seed: number): Call[] {
  const random = new RandomStream(seed, 'ext4 program');
  const tree = {
    files: new Map([
      ['a', {}],
      ['b', {}],
    ]),
    directories: ['.', 'd'],
  };
  const calls = Array.from({ length: random.int(3, 10) }, () => drawCall(tree, random));
  return [...SET_UP, ...calls];
}

interface Tree {
  /** Two paths of one file have the same object. */
  readonly files: Map<string, object>;
  readonly directories: string[];
}

/** Every call succeeds and has an effect, since `tree` follows the names. */
function drawCall(tree: Tree, random: RandomStream): Call {
  const { files, directories } = tree;
  const possiblePaths = PATHS.filter((path) => path !== 'e/a' || directories.includes('e'));
  const [path, old] = [random.pick(possiblePaths), random.pick([...files.keys()])];
  const length = random.pick([50, 700, 5_000]);
  const offset = random.pick(['end', 'end', 0, 4_096, 8_000] as const);
  const size = random.pick([0, 30, 4_096, 12_000]);
  const syncedWrite = random.pick(['write O_SYNC', 'write O_DSYNC'] as const);

  const choices: Call[] = [
    ['write', path, offset, length],
    ['write', old, offset, length],
    ['write', old, 0, 50],
    [syncedWrite, old, offset, length],
    ['write O_TRUNC', path, length],
    ['truncate', old, size],
    ['fallocate', old, 12_000],
    ['fsync', old],
    ['fdatasync', old],
    ['fsync', random.pick(directories)],
    ['sync_file_range', old],
    ['pause'],
    random.pick<Call>([['sync'], ['syncfs'], ['msync', old], ['msync', old]]),
  ];
  if (files.get(path) !== files.get(old))
    choices.push(['rename', old, path], ['rename', old, path]);
  if (!files.has(path)) choices.push(['link', old, path]);
  if (files.size > 1) choices.push(['unlink', old]);
  if (!directories.includes('e')) choices.push(['mkdir', 'e']);

  const call = random.pick(choices);
  if (call[0] === 'mkdir') directories.push('e');
  if (call[0] === 'rename' || call[0] === 'link') files.set(path, files.get(old)!);
  if (call[0] === 'rename' || call[0] === 'unlink') files.delete(old);
  if (call[0].startsWith('write') && !files.has(call[1]!)) files.set(call[1]!, {});
  return call;
}
