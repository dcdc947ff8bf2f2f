/** Where the per-user cache is, and what eviction deletes from it. */

import {
  chownSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { evictBytecode } from '../../../core/workers/bytecode-eviction.ts';
import { type CacheUser, userCacheDirectory } from '../../../core/workers/user-cache.ts';
import { createDirectoryOnce } from '../../../features/machine/tools/cache.ts';
import { folderWith } from '../../features/import/support.ts';

describe('the cache directory', () => {
  const locate = (home: string, user: Partial<CacheUser> = {}) =>
    userCacheDirectory('x', { platform: 'linux', env: {}, home: () => home, ...user });

  test.each([
    ['linux', '.cache/quorate/x'],
    ['darwin', 'Library/Caches/quorate/x'],
    ['win32', 'AppData/Local/quorate/Cache/x'],
  ])('on %s is ~/%s, unless XDG_CACHE_HOME is an absolute path', (platform, path) => {
    const home = folderWith({});
    expect(locate(home, { platform, env: { XDG_CACHE_HOME: 'here' } })).toBe(join(home, path));
    expect(locate('', { platform, env: { XDG_CACHE_HOME: home } })).toBe(join(home, 'quorate/x'));
  });

  test('follows LOCALAPPDATA on Windows', () => {
    const env = { LOCALAPPDATA: folderWith({}) };
    expect(locate('', { platform: 'win32', env })).toBe(join(env.LOCALAPPDATA, 'quorate/Cache/x'));
  });

  test('does not exist for a user without a home', () => {
    const home = () => {
      throw new Error('no such user');
    };
    expect(locate('', { home })).toBeUndefined();
    expect(locate('.')).toBeUndefined();
    expect(locate(join(folderWith({}), 'missing'))).toBeUndefined();
  });

  test.skipIf(!process.getuid)("is never in another user's home, as under sudo", () => {
    const home = folderWith({});
    if (statSync(home).uid === 0) chownSync(home, 1000, 1000);
    expect(locate(home, { uid: statSync(home).uid })).toBeDefined();
    expect(locate(home, { uid: 0 })).toBeUndefined();
  });
});

describe('eviction', () => {
  const [A, B, C] = ['v8-0000000a', 'v8-0000000b', 'v8-0000000c'] as const;

  function addEntry(directory: string, usedAtSeconds: number, files = ['a.cjs.v8']): void {
    mkdirSync(directory);
    for (const file of files) writeFileSync(join(directory, file), Buffer.alloc(100));
    utimesSync(directory, usedAtSeconds, usedAtSeconds);
  }

  test('removes the least recently used entries, with abandoned drafts, until the rest fit', () => {
    const root = folderWith({});
    addEntry(join(root, A), 2);
    addEntry(join(root, B), 1, ['a.cjs.v8', 'b.cjs.v8.12-0']);
    addEntry(join(root, C), 3);
    evictBytecode(root, 400);
    expect(readdirSync(root)).toEqual([A, B, C]);
    evictBytecode(root, 399);
    expect(readdirSync(root)).toEqual([A, C]);
  });

  test('leaves foreign files and directories alone, and follows no link', () => {
    const root = folderWith({});
    addEntry(join(root, A), 2, ['a.cjs.v8', 'notes.cjs']);
    addEntry(join(root, 'backup'), 1);
    symlinkSync(join(root, 'backup'), join(root, B), 'junction');
    addEntry(join(root, C), 1);
    evictBytecode(root, 0);
    expect(readdirSync(root)).toEqual(['backup', A, B]);
    expect(readdirSync(join(root, A))).toEqual(['notes.cjs']);
    expect(readdirSync(join(root, 'backup'))).toEqual(['a.cjs.v8']);
  });
});

test.skipIf(process.platform === 'win32')('only its owner may enter a new cache', async () => {
  const cache = join(folderWith({}), '.cache');
  await createDirectoryOnce(join(cache, 'quorate/real/x'), async () => {});
  expect(statSync(cache).mode & 0o777).toBe(0o700);
});
