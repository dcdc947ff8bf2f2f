/** Applies the same seeded operations to an isolated disk and to an ordinary directory. DISK_SEEDS=500 runs more. */

import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { lacksDisks, mountDisk } from './support.ts';

const SEEDS = Array.from({ length: Number(process.env.DISK_SEEDS ?? 10) }, (_, at) => at + 1);
const OPERATIONS = 600;
const NAMES = ['a', 'b', 'é', 'd', 'e', 'd/a', 'd/b', 'd/e', 'e/a', 'd/e/a', 'x'.repeat(256)];
const { O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_NOFOLLOW } = fs.constants;

/** One of the two file systems, with the files that the operations keep open. */
class Side {
  readonly descriptors: number[] = [];
  constructor(readonly root: string) {}

  closeAll(): void {
    for (const descriptor of this.descriptors.splice(0)) fs.closeSync(descriptor);
  }
}

type Operation = (side: Side) => unknown;

function drawOperation(random: RandomStream, onSync: (descriptor: number) => void): Operation {
  const [name, other] = [random.pick(NAMES), random.pick(NAMES)];
  const offset = random.pick([0, random.int(0, 5_000), random.int(0, 300_000)]);
  const length = random.pick([random.int(1, 100), random.int(1, 9_000), random.int(1, 200_000)]);
  const bytes = Buffer.alloc(length, random.bytes(7));
  const flags = O_RDWR | O_NOFOLLOW | random.pick([0, O_CREAT, O_CREAT, O_CREAT | O_EXCL]);
  const more = random.pick([0, 0, O_TRUNC, O_APPEND]);
  const mode = random.pick([0o700, 0o750, 0o777]);
  const slot = random.int(0, 1_000);

  const onPaths =
    (call: (path: string, otherPath: string) => unknown): Operation =>
    ({ root }) =>
      call(join(root, name), join(root, other));
  const onOpenFile =
    (call: (descriptor: number) => unknown): Operation =>
    ({ descriptors }) =>
      descriptors.length > 0 ? call(descriptors[slot % descriptors.length]!) : undefined;

  const open: Operation = ({ root, descriptors }) =>
    descriptors.push(fs.openSync(join(root, name), flags | more, mode));
  const write = onOpenFile((descriptor) => fs.writeSync(descriptor, bytes, 0, length, offset));

  return random.pick<Operation>([
    ...[open, open, open, write, write, write],
    ({ descriptors }) => descriptors.splice(slot % 4, 1).map((open) => fs.closeSync(open)),
    onOpenFile((descriptor) => fs.writeSync(descriptor, bytes)),
    onOpenFile((descriptor) => fs.ftruncateSync(descriptor, offset)),
    onOpenFile((descriptor) => contentOf(descriptor)),
    onOpenFile((descriptor) => fs.fstatSync(descriptor).nlink),
    onOpenFile((descriptor) => {
      (slot % 2 === 0 ? fs.fsyncSync : fs.fdatasyncSync)(descriptor);
      onSync(descriptor);
    }),
    onPaths((path) => fs.mkdirSync(path, mode)),
    onPaths((path) => fs.rmdirSync(path)),
    onPaths((path) => fs.unlinkSync(path)),
    onPaths((path, to) => fs.renameSync(path, to)),
    onPaths((path, to) => fs.linkSync(path, to)),
    onPaths((path) => fs.symlinkSync(other.slice(0, 9), path)),
    onPaths((path) => fs.chmodSync(path, mode)),
    onPaths((path) => {
      fs.utimesSync(path, offset, length + 0.5);
      return fs.statSync(path).mtimeMs;
    }),
  ]);
}

function attempt(operation: Operation, side: Side): unknown {
  try {
    return operation(side);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

function contentOf(descriptor: number): string {
  const bytes = Buffer.alloc(fs.fstatSync(descriptor).size);
  return bytes.toString('base64', 0, fs.readSync(descriptor, bytes, 0, bytes.length, 0));
}

/** @param read returns what to list as the content of a file */
function listTree(directory: string, read: (path: string) => string): unknown[] {
  return fs
    .readdirSync(directory, { withFileTypes: true })
    .sort((a, b) => a.name.localeCompare(b.name))
    .map((entry) => {
      const path = join(directory, entry.name);
      const { mode, nlink, uid } = fs.lstatSync(path);
      // File systems differ in the link count of a directory.
      if (entry.isDirectory()) return [entry.name, mode, listTree(path, read)];
      const content = entry.isFile() ? read(path) : fs.readlinkSync(path);
      return [entry.name, mode, nlink, uid, content];
    });
}

const readFile = (path: string) => fs.readFileSync(path, 'base64');

test.skipIf(lacksDisks).each(SEEDS)(
  'with seed %i, both agree, and a power failure leaves every name and what was synced',
  async (seed) => {
    const { root, cut } = await mountDisk();
    const disk = new Side(root);
    const ordinary = new Side(fs.mkdtempSync(join(tmpdir(), 'quorate-ordinary-')));
    onTestFinished(() => fs.rmSync(ordinary.root, { recursive: true }));

    // By the inode on the isolated disk, which never uses a number twice.
    const syncedContents = new Map<number, string>();
    const onSync = (descriptor: number) => {
      if (disk.descriptors.includes(descriptor))
        syncedContents.set(fs.fstatSync(descriptor).ino, contentOf(descriptor));
    };

    const random = new RandomStream(seed, 'operations');
    for (let count = 0; count < OPERATIONS; count++) {
      const operation = drawOperation(random, onSync);
      expect(attempt(operation, disk), `operation ${count}`).toEqual(attempt(operation, ordinary));
    }
    disk.closeAll();
    ordinary.closeAll();
    expect(listTree(disk.root, readFile)).toEqual(listTree(ordinary.root, readFile));

    const syncedTree = listTree(root, (path) => syncedContents.get(fs.statSync(path).ino) ?? '');
    await cut();
    expect(listTree(root, readFile)).toEqual(syncedTree);
  },
);

test.skipIf(lacksDisks).each(SEEDS)(
  "with seed %i and ext4's rules, the kernel forgets the names that a power failure has undone",
  async (seed) => {
    const { root, cut, perform } = await mountDisk({ fileSystem: 'ext4' });
    const disk = new Side(root);
    const random = new RandomStream(seed, 'operations');
    let hasSynced = false;
    const drawAndRun = () =>
      attempt(
        drawOperation(random, () => {
          hasSynced = true;
        }),
        disk,
      );
    // A power failure does not undo modes.
    const snapshot = () => JSON.stringify(listTree(root, readFile)).replace(/,\d{5},/g, ',');

    for (let round = 0; round < 40; round++) {
      await perform({ verb: 'write-back' });
      const before = snapshot();
      hasSynced = false;
      for (let count = 0; count < 15; count++) drawAndRun();
      disk.closeAll();
      // This fills the kernel's cache.
      snapshot();

      await cut();
      if (!hasSynced) expect(snapshot(), `round ${round}`).toEqual(before);
    }
  },
);
