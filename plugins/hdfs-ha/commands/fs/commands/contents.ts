/** Commands that read files, truncate them or change their replication. */

import { msg } from '../../../../../core/plugin/internal.ts';
import { illegalArgument } from '../../../../../core/stdlib/java/index.ts';
import { pollPause } from '../../poll-pause.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import { type FileReader, streamFile } from '../file-system.ts';
import type { PathData } from '../path-data.ts';
import { isDirectory, pathIO } from '../path-exception.ts';

/** The number of bytes that `-head` and `-tail` show. */
const END_BYTES = 1024;
const POLL_MS = { tail: 5_000, truncate: 1_000, setrep: 10_000 };

export const cat: FsCommand = {
  flags: ['ignoreCrc'],
  ignored: { ignoreCrc: msg`[checksums-verified] checksums are verified` },
  run: (call) => call.walk(call.args, (item) => show(call, item, 0)),
};

export const text: FsCommand = {
  ...cat,
  run: (call) =>
    call.walk(call.args, (item) => {
      if (/\.(gz|bz2|deflate|lz4|snappy|zst|seq|avro)$/.test(item.path)) {
        const what = msg`[file-not-decoded] the file is not decoded`;
        call.sys.caveat({ notModelled: 'hdfs dfs -text', what });
      }
      return show(call, item, 0);
    }),
};

export const head: FsCommand = {
  max: 1,
  run: async (call) =>
    call.visit(await call.find(call.args, 'plain'), async (item) =>
      call.sys.stdout.write(await (await open(item)).read(0, END_BYTES)),
    ),
};

export const tail: FsCommand = {
  max: 1,
  flags: ['f'],
  valued: ['s'],
  run: async (call) =>
    call.visit(await call.find(call.args, 'plain'), async (item, { length }) => {
      for (let at = Math.max(length - END_BYTES, 0); ;) {
        at += await show(call, item, at);
        if (!call.has('f')) return;
        await call.sys.sleep(Number(call.line.values.get('s') ?? POLL_MS.tail));
      }
    }),
};

export const checksum: FsCommand = {
  flags: ['v'],
  run: (call) =>
    call.walk(call.args, async (item, status) => {
      if (item.isDirectory) throw isDirectory(item.text);
      const { algorithm, bytes } = await item.fs.checksum(item.path, status);
      const more = call.has('v') ? `\tBlockSize=${status.blockSize}` : '';
      call.sys.print(`${item.text}\t${algorithm}\t${bytes}${more}`);
    }),
};

export const truncate: FsCommand = {
  min: 2,
  flags: ['w'],
  async run(call) {
    const { sys } = call;
    const length = leadingNumber(call, 'length', 0);
    const done = ({ text }: PathData) => sys.print(`Truncated ${text} to length: ${length}`);

    const recovering: PathData[] = [];
    await call.walk(call.args.slice(1), async (item, status) => {
      if (item.isDirectory) throw isDirectory(item.text);
      if (status.length < length) {
        const sizes = `Current size: ${status.length}, truncate size: ${length}.`;
        throw illegalArgument(`Cannot truncate to a larger file size. ${sizes}`);
      }
      const isComplete = await item.fs.truncate(item.path, length);
      item.reportDeletion(sys);
      if (isComplete) return done(item);
      if (call.has('w')) return recovering.push(item);

      const advice = 'Wait for block recovery to complete before further updating this file.';
      return sys.print(`Truncating ${item.text} to length: ${length}. ${advice}`);
    });

    for (const item of recovering) {
      sys.print(`Waiting for ${item.text} ...`);
      while ((await item.fs.status(item.path))?.length !== length)
        await pollPause(sys, POLL_MS.truncate, {
          message: msg`[truncate-waits] is waiting for block recovery to truncate ${item.text} to ${length} bytes`,
          facts: { path: item.text, length },
        });
      done(item);
    }
  },
};

export const setrep: FsCommand = {
  min: 2,
  flags: ['R', 'w'],
  async run(call) {
    const { sys } = call;
    const wanted = leadingNumber(call, 'replication', 1);

    const changed: PathData[] = [];
    const change = async (item: PathData) => {
      const { fs, path, text, status } = item;
      if (status?.isDirectory) return;
      if (status?.ecPolicy) {
        return sys.print(
          `Did not set replication for: ${text}, because it's an erasure coded file.`,
        );
      }
      if (!(await fs.setReplication(path, wanted)))
        throw pathIO(text, `Could not set replication for: ${text}`);

      sys.print(`Replication ${wanted} set: ${text}`);
      changed.push(item);
    };

    await call.walk(call.args.slice(1), change, true);
    for (const { fs, path, text } of call.has('w') ? changed : []) {
      const odd = async () => (await fs.blockReplicas(path)).find((count) => count !== wanted);
      const warnings = [
        '\nWARNING: the waiting time may be long for DECREASING the number of replications.\n',
      ];
      sys.stdout.write(`Waiting for ${text} ...`);

      for (let count = await odd(); count !== undefined; count = await odd()) {
        if (count > wanted && warnings.length > 0) sys.stdout.write(warnings.pop()!);
        sys.stdout.write('.');
        await pollPause(sys, POLL_MS.setrep, {
          message: msg`[setrep-waits] is waiting for ${text} to reach replication ${wanted}; a block had ${count} at the last poll`,
          facts: { path: text, wanted, count },
        });
      }
      sys.stdout.write(' done\n');
    }
  },
};

/** @throws IllegalArgumentException */
function leadingNumber(call: FsInvocation, what: string, least: 0 | 1): number {
  const [word = ''] = call.args;
  if (!/^[+-]?\d+$/.test(word)) {
    call.warn(`Illegal ${what}, a ${least ? 'positive' : 'non-negative'} integer expected`);
    throw illegalArgument(`For input string: "${word}"`);
  }
  if (Number(word) < least) throw illegalArgument(`${what} must be >= ${least}`);
  return Number(word);
}

function open(item: PathData): Promise<FileReader> {
  if (item.isDirectory) throw isDirectory(item.text);
  return item.fs.open(item.path);
}

/** Prints a file from the offset `from`, and returns the number of bytes printed. */
async function show({ sys }: FsInvocation, item: PathData, from: number): Promise<number> {
  return streamFile(await open(item), (bytes) => sys.stdout.write(bytes), from);
}
