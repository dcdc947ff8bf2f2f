/** The calls of databases on an isolated disk. Python makes those that Node lacks. */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  readdirSync,
  readFileSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import type { DiskFault } from '../../../../core/simulator/host/disk/faults.ts';
import { lacksDisks, mountDisk } from './support.ts';

const PRELUDE = `
import ctypes, errno, fcntl, mmap, os, signal, socket, sys, time
os.chdir(sys.argv[1])
libc = ctypes.CDLL(None, use_errno=True)
def create(flags=0, name='f'): return os.open(name, os.O_RDWR | os.O_CREAT | flags)
def attempt(call, *args):
    try: print(call(*args))
    except OSError as error: print(errno.errorcode[error.errno])
`;
const PATIENTLY = { timeout: 60_000 };

function python(root: string, script: string): string[] {
  const output = execFileSync('python3', ['-c', PRELUDE + script, root], { encoding: 'utf8' });
  return output.split('\n').slice(0, -1);
}

/** Resolves when the script's main thread waits for the file server. */
async function startBlocked(root: string, script: string, name = 'f') {
  const child = spawn('python3', [
    '-uc',
    `${PRELUDE}f = create(name='${name}')\nprint()\n${script}`,
    root,
  ]);
  let output = '';
  child.stdout.on('data', (bytes) => {
    output += bytes;
  });
  const ended = once(child, 'close').then(([, signal]) => signal ?? output.trim());

  await once(child.stdout, 'data');
  await vi.waitFor(
    () => expect(readFileSync(`/proc/${child.pid}/wchan`, 'utf8')).toMatch(/request|fuse/),
    PATIENTLY,
  );
  return { child, ended };
}

const textIn = (root: string, name = 'f') => readFileSync(join(root, name), 'latin1');
const setFault = (fault: DiskFault | null) => ({ verb: 'disk', fault }) as const;

describe.skipIf(lacksDisks)('after a power failure', () => {
  const MAPPED =
    'f = create(); os.write(f, b"old"); os.fsync(f); m = mmap.mmap(f, 3); m[:] = b"new"';
  const DIRECT =
    'f = create(os.O_DIRECT | FLAG); m = mmap.mmap(-1, 512); m[:] = b"x" * 512; os.write(f, m)';

  test.each([
    ['a write', 'os.write(create(), b"new")', ''],
    ['fsync', 'f = create(); os.write(f, b"a"); os.fsync(f); os.write(f, b"b")', 'a'],
    ['fdatasync by another descriptor', 'os.write(create(), b"a"); os.fdatasync(create())', 'a'],
    ['O_SYNC', 'os.write(create(os.O_SYNC), b"new")', 'new'],
    ['O_DSYNC', 'os.write(create(os.O_DSYNC), b"new")', 'new'],
    ['O_DIRECT', DIRECT.replace('FLAG', '0'), ''],
    ['O_DIRECT with O_DSYNC', DIRECT.replace('FLAG', 'os.O_DSYNC'), 'x'.repeat(512)],
    ['mmap', MAPPED, 'old'],
    ['msync', `${MAPPED}; m.flush()`, 'new'],
    [
      'fallocate',
      'f = create(); os.posix_fallocate(f, 0, 3); os.fsync(f); os.write(f, b"a")',
      '\0\0\0',
    ],
    ['an extension', 'os.ftruncate(create(), 9)', ''],
    ['a truncation', 'f = create(); os.write(f, b"old"); os.fsync(f); os.ftruncate(f, 0)', 'old'],
    [
      'a rename with the sync of its directory alone',
      'os.write(create(name="new"), b"a"); os.rename("new", "f"); os.fsync(os.open(".", os.O_RDONLY))',
      '',
    ],
  ])('%s leaves what it guarantees', async (_, script, expected) => {
    const { root, cut } = await mountDisk();
    python(root, script);
    // This fills the kernel's cache with the data that may be lost.
    textIn(root);

    await cut();

    expect(statSync(join(root, 'f')).size).toBe(expected.length);
    expect(textIn(root)).toBe(expected);
    if (expected)
      expect(python(root, 'print(mmap.mmap(create(), 0)[:].hex())')).toEqual([
        Buffer.from(expected).toString('hex'),
      ]);
  });

  test.each(['os.O_DSYNC', 'os.O_SYNC'])(
    "with ext4's rules, %s syncs only its own pages",
    async (flag) => {
      const { root, cut } = await mountDisk({ fileSystem: 'ext4' });
      const writes = `os.pwrite(f, b"b", 4096); os.write(create(${flag}), b"c")`;
      python(root, `f = create(); os.write(f, b"a" * 4097); os.fsync(f); ${writes}`);
      await cut();
      expect(textIn(root)).toBe(`c${'a'.repeat(4_096)}`);
    },
  );

  test.each([
    ['fsync', ['g']],
    ['fdatasync', ['f']],
  ])("with ext4's rules, a rename and %s leave %j", async (call, names) => {
    const { root, cut } = await mountDisk({ fileSystem: 'ext4' });
    python(root, `f = create(); os.fsync(f); os.rename("f", "g"); os.${call}(f)`);
    await cut();
    expect(readdirSync(root)).toEqual(names);
  });

  test('a removed name returns, although the kernel has cached its absence', async () => {
    const { root, cut } = await mountDisk({ fileSystem: 'ext4' });
    python(root, 'os.fsync(create()); os.remove("f")');
    expect(existsSync(join(root, 'f'))).toBe(false);

    await cut();
    expect(existsSync(join(root, 'f'))).toBe(true);
  });

  test('the death of a process in a power failure does not start `auto_da_alloc`', async () => {
    const { root, perform } = await mountDisk({ fileSystem: 'ext4' });
    const script = 'f = create(); os.ftruncate(f, 0); os.write(f, b"a" * 9000); print(); input()';
    const child = spawn('python3', ['-uc', PRELUDE + script, root]);
    await once(child.stdout, 'data');

    await perform({ verb: 'halt' });
    child.kill('SIGKILL');
    const outcome = await perform({ verb: 'cut', tears: true, isSynced: false });

    expect(outcome!.losses).toMatchObject([{ path: 'f' }]);
  });

  test('the outcome says which files have lost how much', async () => {
    const { root, cut } = await mountDisk();
    python(
      root,
      'os.mkdir("d"); os.write(create(name="d/é"), b"12345"); os.write(create(os.O_SYNC), b"a")',
    );
    expect(await cut()).toEqual({ losses: [{ path: 'd/é', lostBytes: 5 }], tears: [] });
  });

  test('`torn` keeps half of the last append, and all before it', async () => {
    const { root, cut } = await mountDisk();
    python(root, 'f = create(); os.write(f, b"first,"); os.write(f, b"second")');
    expect((await cut({ tears: true })).tears).toEqual([{ file: 'f', outcome: 'torn' }]);
    expect(textIn(root)).toBe('first,sec');
  });

  test.each(['', 'os.pwrite(f, b"b", 0); '])(
    '`torn` halves a record that the kernel has split at a page, after %j',
    async (overwrite) => {
      const { root, cut } = await mountDisk();
      python(
        root,
        `f = create(); os.write(f, b"a" * 4000); os.fsync(f); ${overwrite}os.write(f, b"b" * 100)`,
      );
      await cut({ tears: true });
      expect(textIn(root)).toHaveLength(4_050);
    },
  );

  test('`settle` has written back the mapped pages of a running process', async () => {
    const { root, perform, cut } = await mountDisk();
    const script = 'f = create(); os.ftruncate(f, 2**23); m = mmap.mmap(f, 0); m[:] = b"n" * 2**23';
    const child = spawn('python3', ['-uc', `${PRELUDE}${script}; print(); input()`, root]);
    await once(child.stdout, 'data');

    await perform({ verb: 'settle' });
    child.kill('SIGKILL');
    await cut();

    expect(textIn(root).replaceAll('\0', '').length).toBe(2 ** 23);
  });

  test('data of the age for write-back survive', async () => {
    const { root, cut } = await mountDisk({ writeBack: 0 });
    writeFileSync(join(root, 'f'), 'old');
    expect((await cut()).losses).toEqual([]);
  });

  test('`synced` keeps the mapped pages of a killed process', async () => {
    const { root, cut } = await mountDisk();
    python(root, `${MAPPED}; os._exit(0)`);
    await cut({ isSynced: true });
    expect(textIn(root)).toBe('new');
  });

  test('an fsync that was under way has not completed', async () => {
    const { root, perform, cut } = await mountDisk();
    writeFileSync(join(root, 'f'), 'new');
    await perform({ verb: 'halt' });
    const { child, ended } = await startBlocked(root, 'os.fsync(f)');

    child.kill('SIGKILL');
    await Promise.all([ended, cut()]);

    expect(textIn(root)).toBe('');
  });

  test('a process that has escaped the kill cannot write', async () => {
    const { root, cut } = await mountDisk();
    const script = `${PRELUDE}f = create(); print(); input(); os.write(f, b"late")`;
    const child = spawn('python3', ['-uc', script, root]);
    await once(child.stdout, 'data');

    await cut();
    child.stdin.end('\n');
    await once(child, 'close');

    expect(textIn(root)).toBe('');
  });
});

describe.skipIf(lacksDisks)('without a fault', () => {
  test.each([
    [
      'locks',
      `f = create(); fcntl.flock(f, fcntl.LOCK_EX); fcntl.lockf(f, fcntl.LOCK_EX)
if os.fork() == 0:
    for lock in fcntl.flock, fcntl.lockf: attempt(lock, create(), fcntl.LOCK_EX | fcntl.LOCK_NB)
else: os.wait()`,
      ['EAGAIN', 'EAGAIN'],
    ],
    [
      'sockets and pipes',
      `server = socket.socket(socket.AF_UNIX); server.bind("s"); server.listen()
attempt(socket.socket(socket.AF_UNIX).connect, "s")
os.mkfifo("p"); p = os.open("p", os.O_RDWR); os.write(p, b"a"); print(os.read(p, 1))`,
      ['None', "b'a'"],
    ],
    [
      'owners and modes',
      `create(); os.chown("f", os.getuid(), os.getgid()); os.chmod("f", 0o640)
print(os.stat("f").st_uid == os.getuid(), oct(os.stat("f").st_mode), oct(os.stat(".").st_mode))
print(os.access("f", os.X_OK))`,
      ['True 0o100640 0o40700', 'False'],
    ],
    [
      'holes',
      `f = create(); os.write(f, b"abcd"); size = ctypes.c_int64
libc.fallocate(f, 3, size(1), size(2)); libc.fallocate(f, 1, size(0), size(99)); print(os.pread(f, 99, 0).hex())
os.ftruncate(f, 2 ** 40); os.fsync(f); os.ftruncate(f, 1); print(os.pread(f, 99, 0))`,
      ['61000064', "b'a'"],
    ],
    ['the limit of size', 'attempt(os.pwrite, create(), b"x", 2 ** 44 - 10)', ['EFBIG']],
    [
      'an exchange of names',
      `os.write(create(), b"f"); os.write(create(name="g"), b"g")
libc.renameat2(-100, b"f", -100, b"g", 2); print(open("f").read(), open("g").read())`,
      ['g f'],
    ],
    [
      'a file without a name',
      'f = os.open(".", os.O_TMPFILE | os.O_RDWR); os.write(f, b"a"); print(os.pread(f, 1, 0), os.listdir())',
      ["b'a' []"],
    ],
    [
      'more files than descriptors',
      `for n in range(1500):
    with open(str(n), "w") as f: f.write(str(n))
print(len(os.listdir()), os.read(os.open("0", os.O_RDONLY | os.O_DIRECT), 512))`,
      ["1500 b'0'"],
    ],
  ])('%s', async (_, script, expected) => {
    expect(python((await mountDisk()).root, script)).toEqual(expected);
  });

  test('a removed file frees its space and its blobs', async () => {
    const { disks, root } = await mountDisk({ capacityBytes: 409_600 });
    python(root, 'os.write(create(), b"x" * 8192)');
    expect(statfsSync(root).bfree).toBe(98);

    python(root, 'os.unlink("f")');
    await vi.waitFor(() => expect(statfsSync(root).bfree).toBe(100), PATIENTLY);
    expect(readdirSync(join(dirname(disks.mountPointOf('h')), 'store', 'h'))).toEqual([]);
  });

  test('an unsupported call gets a note', async () => {
    const { disks, root, perform } = await mountDisk();
    expect(python(root, 'create(); attempt(os.setxattr, "f", "user.a", b"")')).toEqual(['ENOTSUP']);

    // Its answer comes after the report of the call.
    await perform({ verb: 'write-back' });
    expect(disks.notesOnUnsupportedCalls({} as ScenarioModel)).toMatchObject([
      { code: 'check/unsupported-disk-call' },
    ]);
  });
});

describe.skipIf(lacksDisks)('a disk that is', () => {
  test('full takes what fits, and writes to space that is allocated', async () => {
    const { root, perform } = await mountDisk();
    python(root, 'os.posix_fallocate(create(name="log"), 0, 100)');
    await perform(setFault({ kind: 'full', freeBytes: 3 }));

    const script = `f = create(); attempt(os.write, f, b"12345"); attempt(os.write, f, b"45")
attempt(os.posix_fallocate, f, 0, 4); attempt(os.write, create(name="log"), b"x" * 100)`;
    expect(python(root, script)).toEqual(['3', 'ENOSPC', 'ENOSPC', '100']);

    await perform(setFault(null));
    expect(python(root, 'attempt(os.write, create(), b"12345")')).toEqual(['5']);
  });

  test('full fails the msync of pages that do not fit', async () => {
    const { root, perform } = await mountDisk();
    await perform(setFault({ kind: 'full', freeBytes: 8_192 }));

    const script =
      'f = create(); os.ftruncate(f, 65536); m = mmap.mmap(f, 0); m[:] = b"x" * 65536; attempt(m.flush)';
    expect(python(root, script)).toEqual(['ENOSPC']);
    expect(textIn(root)).toMatch(/\0$/);
  });

  test('failing drops the writes of an fsync, although a second one succeeds', async () => {
    const { root, perform, cut } = await mountDisk();
    await perform(setFault({ kind: 'failing' }));
    const script =
      'f = create(); os.write(f, b"a"); attempt(os.fsync, f); attempt(os.rename, "f", "g")';
    expect(python(root, script)).toEqual(['EIO', 'EIO']);

    await perform(setFault(null));
    expect(python(root, 'attempt(os.fsync, create())')).toEqual(['None']);
    expect(textIn(root)).toBe('a');

    await cut();
    expect(textIn(root)).toBe('');
  });

  test('failing writes nothing back, not even later', async () => {
    const { root, perform, cut } = await mountDisk({ writeBack: 0 });
    await perform(setFault({ kind: 'failing' }));
    writeFileSync(join(root, 'f'), 'new');
    await perform(setFault(null));
    expect((await cut()).losses).toEqual([{ path: 'f', lostBytes: 3 }]);
  });

  test.each([2_000, 0])('slow prolongs an fsync of %i µs', async (fsync) => {
    const { root, perform } = await mountDisk({ fsync });
    await perform(setFault({ kind: 'slow', factor: 100 }));
    const script = 'start = time.monotonic(); os.fsync(create()); print(time.monotonic() - start)';
    expect(Number(python(root, script))).toBeGreaterThan(0.19);
  });

  test('hung holds an fsync despite a signal that is handled, until it is healed', async () => {
    const { root, perform } = await mountDisk();
    await perform(setFault({ kind: 'hung' }));
    const script = 'signal.signal(signal.SIGUSR1, lambda *_: None); print(libc.fsync(f))';
    const { child, ended } = await startBlocked(root, script);
    const other = await startBlocked(root, 'os.fsync(f)', 'g');

    // By the time that the later signal has had its effect, the server has seen the earlier one.
    child.kill('SIGUSR1');
    other.child.kill('SIGKILL');
    expect(await other.ended).toBe('SIGKILL');

    await perform(setFault(null));
    expect(await ended).toBe('0');
  });

  test('hung releases its callers when the server ends', async () => {
    const { disks, root, perform } = await mountDisk();
    await perform(setFault({ kind: 'hung' }));
    const { ended } = await startBlocked(root, 'attempt(os.fsync, f)');

    process.kill(disks.pid, 'SIGKILL');

    expect(await ended).toBe('ECONNABORTED');
    expect(await disks.lost).toMatchObject({ code: 'real/disk-lost' });
  });
});
