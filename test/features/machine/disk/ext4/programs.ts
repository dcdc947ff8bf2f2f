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
  | readonly ['write O_TRUNC', path: string, length: number, preallocatedSize?: number]
  | readonly ['truncate' | 'fallocate' | 'fallocate KEEP_SIZE', path: string, size: number]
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
  /** The distinct results of several runs. */
  readonly states: readonly DiskState[];
}

export const PAUSE_MS = 60;
const PATHS = ['a', 'b', 'c', 'd/a', 'e/a'];
const LENGTHS = [50, 700, 5_000];
const RESERVED_SIZES = [4_096, 12_000, 20_000];
const FALLOCATES = ['fallocate', 'fallocate', 'fallocate KEEP_SIZE'] as const;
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
  const drawCalls = (count: number) => Array.from({ length: count }, () => drawCall(tree, random));
  if (seed % 2 === 1) return [...SET_UP, ...drawCalls(random.int(3, 10))];

  // Independent calls rarely add up to a replacement, so every other program is built around one.
  return [
    ...SET_UP,
    ...drawCalls(random.int(0, 2)),
    ...drawReplacement(tree, random),
    ...drawCalls(random.int(0, 2)),
  ];
}

interface Tree {
  /** Two paths of one file have the same object. */
  readonly files: Map<string, object>;
  readonly directories: string[];
}

/** Replaces a file with one that is new, preallocated or recycled. A commit may follow. */
function drawReplacement(tree: Tree, random: RandomStream): Call[] {
  const { files } = tree;
  const target = random.pick([...files.keys()]);
  const others = [...files.keys()].filter((path) => files.get(path) !== files.get(target));
  const source = random.pick(['tmp', random.pick(['tmp', ...others])]);
  const [length, reserved] = [random.pick(LENGTHS), random.pick(RESERVED_SIZES)];
  const write: Call = ['write', source, random.pick([0, 0, 'end'] as const), length];
  const reserve: Call = [random.pick(FALLOCATES), source, reserved];
  const sync: Call = [random.pick(['fsync', 'fdatasync'] as const), source];
  const rename: Call = ['rename', source, target];

  const replacement = random.pick<Call[]>([
    [write, rename],
    [reserve, write, rename],
    [reserve, sync, write, rename],
    [write, reserve, rename],
    [write, sync, write, rename],
    [write, ['fsync', '.'], write, rename],
    [['write O_TRUNC', source, length], write, rename],
    [['write O_TRUNC', target, length, reserved]],
  ]);
  for (const call of replacement) follow(tree, call);

  const commit = random.pick<Call[]>([
    [['pause'], ['fsync', '.']],
    [['pause'], ['fsync', '.']],
    [['fsync', '.']],
    [['pause']],
  ]);
  return [...replacement, ...commit];
}

/** Every call succeeds and has an effect, since `tree` follows the names. */
function drawCall(tree: Tree, random: RandomStream): Call {
  const { files, directories } = tree;
  const possiblePaths = PATHS.filter((path) => path !== 'e/a' || directories.includes('e'));
  const [path, old] = [random.pick(possiblePaths), random.pick([...files.keys()])];
  const length = random.pick(LENGTHS);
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
    [random.pick(FALLOCATES), random.pick([path, old]), random.pick(RESERVED_SIZES)],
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
  follow(tree, call);
  return call;
}

function follow({ files, directories }: Tree, call: Call): void {
  if (call[0] === 'mkdir') directories.push(call[1]);
  if (call[0] === 'rename' || call[0] === 'link') files.set(call[2], files.get(call[1])!);
  if (call[0] === 'rename' || call[0] === 'unlink') files.delete(call[1]);

  const mayCreate = call[0].startsWith('write') || call[0].startsWith('fallocate');
  if (mayCreate && !files.has(call[1]!)) files.set(call[1]!, {});
}
