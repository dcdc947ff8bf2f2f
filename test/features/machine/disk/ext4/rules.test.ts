/** What a power failure leaves under the rules of ext4 and POSIX, case by case. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { unique } from '../../../../../core/base/util/lists.ts';
import type { ClusterModel } from '../../../../../core/scenario/model.ts';
import { ModelDisk } from './model.ts';
import { type Call, type DiskState, drawProgram } from './programs.ts';

type Options = Partial<ClusterModel['disk']>;

const POSIX = { fileSystem: 'posix' } as const;
const OLD = { f: '1×9' };
/** Its write is call 3. */
const REPLACE: Call[] = [
  ['write', 'tmp', 0, 9],
  ['rename', 'tmp', 'f'],
];
const REPLACE_SYNCED: Call[] = [REPLACE[0]!, ['fsync', 'tmp'], REPLACE[1]!];

function withFile(length = 9, options: Options = {}, seed = 1): ModelDisk {
  return new ModelDisk(options, seed).run(['write', 'f', 0, length], ['syncfs']);
}

/** All that 200 seeds leave. */
function tornStates(length: number, calls: readonly Call[], options: Options = {}): DiskState[] {
  return Array.from({ length: 200 }, (_, seed) =>
    withFile(length, options, seed)
      .run(...calls)
      .stateAfterCut(true),
  );
}

describe('names', () => {
  test.each<[string, Call[], DiskState, DiskState?]>([
    ['a creation', [['write', 'g', 0, 9]], OLD],
    ['a removal', [['unlink', 'f']], OLD],
    ['a link', [['link', 'f', 'g']], OLD],
    ['a rename', REPLACE_SYNCED, { ...OLD, tmp: '3×9' }, OLD],
    ['a rename and a sync of its directory', [...REPLACE_SYNCED, ['fsync', '.']], { f: '3×9' }],
    ['a rename and an fsync of its file', [...REPLACE_SYNCED, ['fsync', 'f']], { f: '3×9' }, OLD],
    [
      'a rename and an fdatasync of its file',
      [...REPLACE_SYNCED, ['fdatasync', 'f']],
      { ...OLD, tmp: '3×9' },
      OLD,
    ],
    [
      'a new file and its fdatasync',
      [
        ['write', 'g', 0, 9],
        ['fdatasync', 'g'],
      ],
      { ...OLD, g: '3×9' },
      OLD,
    ],
    [
      'a sync of another directory',
      [
        ['mkdir', 'd'],
        ['unlink', 'f'],
        ['fsync', 'd'],
      ],
      { d: 'directory' },
      OLD,
    ],
    [
      'an append to another file',
      [
        ['mkdir', 'd'],
        ['write O_DSYNC', 'f', 'end', 1],
      ],
      { f: '1×9 4×1', d: 'directory' },
      { f: '1×9 4×1' },
    ],
    [
      'an overwrite and an fdatasync',
      [['mkdir', 'd'], ['pause'], ['write O_DSYNC', 'f', 0, 9]],
      { f: '5×9' },
    ],
    [
      'an overwrite and an fsync',
      [['mkdir', 'd'], ['pause'], ['write O_SYNC', 'f', 0, 9]],
      { f: '5×9', d: 'directory' },
      { f: '5×9' },
    ],
    [
      'the same within one tick',
      [
        ['mkdir', 'd'],
        ['write O_SYNC', 'f', 0, 9],
      ],
      { f: '4×9' },
    ],
    [
      'a truncation and a commit',
      [
        ['write O_TRUNC', 'f', 9],
        ['fsync', '.'],
      ],
      { f: '0×9' },
      OLD,
    ],
  ])('after %s', (_, calls, onExt4, onPosix = onExt4) => {
    expect(
      withFile()
        .run(...calls)
        .stateAfterCut(),
    ).toEqual(onExt4);
    expect(
      withFile(9, POSIX)
        .run(...calls)
        .stateAfterCut(),
    ).toEqual(onPosix);
  });

  test.each<[Options, number, DiskState]>([
    [{}, 4_900, OLD],
    [{}, 5_100, {}],
    [{ writeBack: 1e6 }, 1_100, {}],
    [{ writeBack: 'never' }, 5_100, {}],
    [{ ...POSIX, writeBack: 'never' }, 1e6, OLD],
    [POSIX, 34_000, OLD],
    [POSIX, 36_000, {}],
  ])('with %o, a removal %i ms ago leaves %o', (options, ms, state) => {
    expect(withFile(9, options).run(['unlink', 'f']).wait(ms).stateAfterCut()).toEqual(state);
  });

  test('a hung disk commits nothing', () => {
    const model = withFile().run(['unlink', 'f']);
    model.disk.setFault({ kind: 'hung' }, 'id');
    expect(model.wait(60_000).run(['syncfs']).stateAfterCut()).toEqual(OLD);
  });

  test('with `from: rename`, it hangs only after a rename', () => {
    const { disk } = withFile();
    const model = withFile();
    for (const { faults } of [disk, model.disk])
      faults.set({ kind: 'hung', from: 'rename' }, 'id', 0);
    model.run(...REPLACE_SYNCED).wait(60_000);

    expect([disk.faults.has('hung'), model.disk.faults.has('hung')]).toEqual([false, true]);
    expect(model.stateAfterCut()).toEqual({ ...OLD, tmp: '3×9' });
  });

  test('ext4 loses them from the end, and POSIX in any order', () => {
    const calls: Call[] = [
      ['mkdir', 'a'],
      ['mkdir', 'b'],
    ];
    const survivors = (options: Options) =>
      unique(
        tornStates(9, calls, options).map((state) => Object.keys(state).sort().join('')),
      ).sort();

    expect(survivors({})).toEqual(['abf', 'af', 'f']);
    expect(survivors(POSIX)).toEqual(['abf', 'af', 'bf', 'f']);
  });

  test('on ext4, an append never survives without an earlier rename', () => {
    const states = tornStates(9, [
      ['rename', 'f', 'g'],
      ['write', 'g', 'end', 5_000],
    ]);
    expect(unique(states.flatMap(({ f }) => f ?? []))).toEqual(['1×9']);
  });
});

test.each<[string, Call[], boolean]>([
  ['a delayed block', [['write', 'f', 'end', 5_000]], true],
  [
    'a preallocated block',
    [
      ['fallocate', 'f', 5_000],
      ['write', 'f', 4_096, 9],
    ],
    true,
  ],
  ['an old block', [['write', 'f', 'end', 9]], false],
])('an fdatasync of %s that was written before the last commit', (_, calls, commits) => {
  const model = withFile().run(...calls, ['fsync', '.'], ['mkdir', 'd'], ['fdatasync', 'f']);
  expect('d' in model.stateAfterCut()).toBe(commits);
});

describe('`auto_da_alloc`', () => {
  test.each<[string, Call[]]>([
    ['rename', REPLACE],
    ['truncation', [['write O_TRUNC', 'f', 9]]],
  ])('saves a file that a %s has replaced, unless a commit overtakes it', (_, calls) => {
    const replaced = () => withFile().run(...calls);
    expect(replaced().wait(5_100).stateAfterCut()).toEqual({ f: '3×9' });
    expect(replaced().run(['pause'], ['fsync', '.']).stateAfterCut()).toEqual({ f: '3×9' });
    expect(replaced().run(['fsync', '.']).stateAfterCut()).toEqual({ f: '0×9' });
  });

  const PREALLOCATE: Call = ['fallocate', 'tmp', 9];
  const RECYCLE: Call[] = [REPLACE[0]!, ['fsync', 'tmp']];

  test.each<[string, Call[], string]>([
    ['preallocated', [PREALLOCATE, ...REPLACE], '0×9'],
    ['preallocated without a size', [['fallocate KEEP_SIZE', 'tmp', 9], ...REPLACE], ''],
    ['allocated after the write', [REPLACE[0]!, PREALLOCATE, REPLACE[1]!], ''],
    ['truncated and preallocated', [['write O_TRUNC', 'f', 9, 9]], '0×9'],
    ['recycled', [...RECYCLE, ...REPLACE], '3×9'],
    ['extended within its block', [...RECYCLE, ['write', 'tmp', 'end', 9], REPLACE[1]!], '3×9'],
  ])('does not save a file that was %s, since it has no delayed blocks', (_, calls, f) => {
    const model = withFile().run(...calls, ['pause'], ['fsync', '.']);
    expect(model.stateAfterCut()).toEqual({ f });
  });

  test.each<[string, Call[], string]>([
    ['has outgrown its space', [PREALLOCATE, ['write', 'tmp', 0, 5_000]], '4×5000'],
    ['has given it back', [PREALLOCATE, ['truncate', 'tmp', 0], REPLACE[0]!], '5×9'],
  ])('saves all of a preallocated file that %s', (_, calls, f) => {
    const model = withFile().run(...calls, REPLACE[1]!, ['pause'], ['fsync', '.']);
    expect(model.stateAfterCut()).toEqual({ f });
  });

  test('does not save a file of zeros whose overwrite an earlier power failure has lost', () => {
    const model = withFile().run(['write', 'tmp', 9, 1], ['fsync', 'tmp'], ['truncate', 'tmp', 9]);
    model.run(['fsync', 'tmp'], REPLACE[0]!).stateAfterCut();
    expect(model.run(...REPLACE, ['pause'], ['fsync', '.']).stateAfterCut()).toEqual({ f: '0×9' });
  });

  test('does not save a file that replaces none', () => {
    const model = withFile().run(['write', 'tmp', 0, 9], ['rename', 'tmp', 'g']);
    expect(model.wait(5_100).stateAfterCut()).toEqual({ ...OLD, g: '' });
  });
});

describe('with `torn`', () => {
  const RECORD_THEN_HEADER: Call[] = [
    ['write', 'f', 4_096, 9],
    ['write', 'f', 0, 9],
  ];
  const contents = (states: readonly DiskState[]) => unique(states.map(({ f }) => f)).sort();

  test('any subset of the overwritten pages survives', () => {
    expect(contents(tornStates(5_000, RECORD_THEN_HEADER))).toEqual([
      '1×4096 3×9 1×895',
      '1×5000',
      '4×9 1×4087 3×9 1×895',
      '4×9 1×4991',
    ]);
  });

  test('the first cut of seed 1 keeps the header alone, or the size with half of the data', () => {
    expect(
      withFile(5_000)
        .run(...RECORD_THEN_HEADER)
        .stateAfterCut(true),
    ).toEqual({ f: '4×9 1×4991' });
    expect(withFile().run(['write', 'f', 'end', 6_000]).stateAfterCut(true)).toEqual({
      f: '1×9 3×2551 0×3449',
    });
  });

  test('appended data has a hole only under POSIX', () => {
    const hasHole = (options: Options) =>
      tornStates(9, [['write', 'f', 'end', 9_000]], options).some(({ f }) => /0×\d+ 3×/.test(f!));
    expect([hasHole({}), hasHole(POSIX)]).toEqual([false, true]);
  });
});

test('a write with O_DSYNC syncs only its own pages', () => {
  const calls: Call[] = [
    ['write', 'f', 4_096, 9],
    ['write O_DSYNC', 'f', 0, 9],
  ];
  for (const options of [{}, POSIX])
    expect(
      withFile(5_000, options)
        .run(...calls)
        .stateAfterCut(),
    ).toEqual({ f: '4×9 1×4991' });
});

test('under POSIX, it is kept even if an unsynced write has extended the file', () => {
  const model = withFile(9, POSIX).run(['write', 'f', 20_000, 9], ['write O_SYNC', 'f', 9, 9]);
  expect(model.stateAfterCut()).toEqual({ f: '1×9 4×9' });
});

describe.each([{}, POSIX])('with %o, a failed fsync', (options) => {
  test('keeps what O_SYNC has written', () => {
    const model = withFile(9, options).run(['write', 'f', 0, 9], ['write O_SYNC', 'f', 4_096, 9]);
    expect(model.failSync('f').stateAfterCut()).toEqual({ f: '1×9 0×4087 4×9' });
  });

  test('keeps a truncation', () => {
    const model = withFile(9, options).run(['truncate', 'f', 3], ['write', 'f', 'end', 2]);
    model.failSync('f').run(['write O_SYNC', 'f', 3, 1]);
    expect(model.stateAfterCut()).toEqual({ f: '1×3 5×1' });
  });
});

test('an append is not written back with an older one that has filled a page', () => {
  const model = withFile(4_000).run(['write', 'f', 'end', 96]).wait(34_900);
  model.run(['write', 'f', 'end', 500]).wait(200);
  expect(model.stateAfterCut()).toEqual({ f: '1×4000 3×96' });
});

test('a failed write with O_SYNC drops no other pages', () => {
  const model = withFile(5_000).run(['write', 'f', 0, 9], ['write', 'f', 4_096, 9]);
  model.failSync('f', { start: 4_096, end: 4_105 }).run(['fsync', 'f']);
  expect(model.stateAfterCut().f).toMatch(/^3×9 /);
});

test.each<[string, (model: ModelDisk) => unknown]>([
  ['a failed fsync', (model) => model.failSync('f')],
  ['early write-back', (model) => model.run(...Array(1_001).fill(['write', 'f', 'end', 1]))],
])('a truncation that survives by %s takes the earlier names with it', (_, makeDurable) => {
  const model = withFile().run(['mkdir', 'd'], ['truncate', 'f', 0]);
  makeDurable(model);
  expect(model.stateAfterCut()).toHaveProperty('d');
});

test('`relies-on-syncfs` keeps everything, even on a hung disk', () => {
  const model = withFile(9, { reliesOnSyncfs: true });
  model.disk.setFault({ kind: 'hung' }, 'id');
  expect(model.run(...REPLACE).stateAfterCut()).toEqual({ f: '3×9' });
});

test('`torn` does not cut an overwrite within a sector', () => {
  expect(withFile(48).run(['write', 'f', 24, 24]).stateAfterCut(true)).toEqual({ f: '1×24 3×24' });
});

test('a page that has lost an overwrite keeps its block, so the next one commits nothing', () => {
  const model = withFile().run(['write', 'f', 0, 9]);
  model.stateAfterCut();
  expect(model.run(['mkdir', 'd'], ['write O_DSYNC', 'f', 0, 9]).stateAfterCut()).toEqual({
    f: '5×9',
  });
});

describe('the outcome', () => {
  test('tells a tear that has kept everything from one that has found nothing', () => {
    expect(
      withFile()
        .run(...REPLACE)
        .disk.cut(true).hasKeptAll,
    ).toBe(true);
    expect(withFile().disk.cut(true).hasKeptAll).toBeUndefined();
  });

  test('names an undone truncation, and a rename that did not come', () => {
    const { disk } = withFile().run(['truncate', 'f', 0]);
    disk.setFault({ kind: 'hung', from: 'rename' }, 'id');
    expect(disk.cut(false)).toMatchObject({
      undone: [{ kind: 'truncation', path: 'f' }],
      limits: ['no-rename'],
    });
  });

  test('says that a failed fsync has dropped the data', () => {
    const { disk } = withFile().run(['write', 'f', 'end', 9]).failSync('f').run(['fsync', 'f']);
    expect(disk.cut(false).losses).toMatchObject([{ path: 'f', hasFailedSync: true }]);
  });

  test('names the undone changes, the lost pages, and what ext4 would have kept', () => {
    const { disk } = withFile(9, POSIX).run(
      ...REPLACE,
      ['pause'],
      ['mkdir', 'd'],
      ['fsync', 'd'],
      ['link', 'f', 'd/g'],
    );
    expect(disk.cut(false)).toMatchObject({
      undone: [
        { kind: 'link', path: 'd/g' },
        { kind: 'creation', path: 'd', isKeptByExt4: true },
        { kind: 'rename', path: 'tmp', newPath: 'f', isKeptByExt4: true },
        { kind: 'creation', path: 'tmp', isKeptByExt4: true },
      ],
      losses: [{ lostBytes: 9, pages: [{ first: 0, last: 0 }], isKeptByExt4: true }],
    });
  });

  test.each<[Options, Call[], string[] | undefined]>([
    [{}, [['write O_SYNC', 'g', 0, 9]], ['kept-by-ext4']],
    [
      {},
      [
        ['write O_SYNC', 'g', 0, 9],
        ['fsync', '.'],
      ],
      undefined,
    ],
    [{ fileSystem: undefined } as never, [['unlink', 'f']], ['names-survive']],
    [{ fileSystem: undefined } as never, [['write', 'f', 0, 9]], undefined],
    [{}, Array(1_001).fill(['write', 'f', 0, 1]), ['early-write-back']],
  ])('names only the limits that it has met (%#)', (options, calls, limits) => {
    expect(
      withFile(9, options)
        .run(...calls)
        .disk.cut(false).limits,
    ).toEqual(limits);
  });
});

test('after any program and power failure, the space adds up, no content leaks, and a second one changes nothing', async () => {
  const property = fc.property(
    fc.nat(),
    fc.constantFrom({}, POSIX),
    fc.boolean(),
    (seed, options, tears) => {
      const model = new ModelDisk(options, seed).run(...drawProgram(seed));
      const state = model.stateAfterCut(tears);
      expect(model.stateAfterCut()).toEqual(state);

      for (const [path, content] of Object.entries(state))
        if (content !== 'directory') model.run(['unlink', path]);
      model.run(['syncfs']);
      expect(model.disk.freeBytes).toBe(model.disk.totalBytes);
      expect(model.blobs.size).toBe(0);
    },
  );
  await fc.assert(property, { numRuns: 500, seed: 1 });
});
