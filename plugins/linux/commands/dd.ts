/**
 * dd: copies blocks. With `oflag=dsync` it waits for the disk after each block, which operators use
 * to measure whether a disk is fast enough for ZooKeeper.
 */

import type { System } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { readDevice, readSize } from '../lib/devices.ts';
import { CommandError, NotModelled, strerror, UsageError } from '../lib/errors.ts';
import { scale } from '../lib/file-format.ts';
import { readBytes } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';

const OPERANDS = ['if', 'of', 'bs', 'count', 'skip', 'status', 'conv', 'oflag'];
const CACHED_START_SECONDS = 0.0001;
const CACHED_BYTES_PER_SECOND = 1e9;

const FLAGS = ['direct', 'dsync', 'sync', 'fdatasync', 'fsync'];
export const dd = rawCommand({
  name: 'dd',
  summary: 'Copies blocks, and reports how long it took',
  usage:
    'dd [if=FILE] [of=FILE] [bs=BYTES] [count=BLOCKS] [skip=BLOCKS] [oflag=dsync] [conv=fsync] [status=none]',
  async main(sys, args) {
    const given = readOperands(args);
    const flags = `${given.get('conv') ?? ''},${given.get('oflag') ?? ''}`.split(',');
    const unknown = flags.find((flag) => flag !== '' && !FLAGS.includes(flag));
    if (unknown !== undefined) throw new NotModelled(`flag ${unknown}`);

    const block = sizeOf(given.get('bs') ?? '512');
    const count = given.has('count') ? sizeOf(given.get('count')!) : Infinity;
    const [from = '-', to] = [given.get('if'), given.get('of')];

    let input: Uint8Array;
    try {
      input = readDevice(sys, from, block * count) ?? (await readBytes(sys, from));
    } catch (error) {
      return sys.fail(1, `dd: failed to open '${from}': ${strerror(error)}`);
    }

    const start = sizeOf(given.get('skip') ?? '0') * block;
    const bytes = input.subarray(start, start + block * count);
    const startedMs = sys.clock.monotonic();

    try {
      await write(sys, to, bytes, flags.includes('dsync') || flags.includes('sync') ? block : 0);
      const isSynced = flags.includes('fsync') || flags.includes('fdatasync');
      if (isSynced && to !== undefined) await sys.disk.fsync(resolvePath(sys.cwd, to));
    } catch (error) {
      const reason = strerror(error);
      const verb = reason === 'No space left on device' ? 'error writing' : 'failed to open';
      return sys.fail(1, `dd: ${verb} '${to}': ${reason}`);
    }
    if (given.get('status') === 'none') return 0;

    const records = `${Math.floor(bytes.length / block)}+${Number(bytes.length % block > 0)} records`;
    sys.stderr.write(`${records} in\n${records} out\n`);
    if (given.get('status') === 'noxfer') return 0;

    const seconds = (sys.clock.monotonic() - startedMs) / 1_000;
    return sys.fail(0, `${copiedText(bytes.length)} copied, ${rateText(bytes.length, seconds)}`);
  },
});

function readOperands(args: readonly string[]): Map<string, string> {
  const given = new Map<string, string>();
  for (const arg of args) {
    const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(arg) ?? [];
    if (['ibs', 'obs', 'cbs', 'seek', 'iflag'].includes(name)) {
      throw new NotModelled(`operand ${name}`);
    }
    if (!OPERANDS.includes(name)) throw new UsageError(`unrecognized operand ‘${arg}’`);
    given.set(name, value);
  }
  return given;
}

function sizeOf(text: string): number {
  const size = readSize(text, { c: 1, w: 2 });
  if (size === undefined) throw new CommandError(`invalid number: ‘${text}’`);
  return size;
}

/** @param block the number of bytes between fsyncs; 0 disables syncing */
async function write(sys: System, to: string | undefined, bytes: Uint8Array, block: number) {
  if (to === undefined) return sys.stdout.write(bytes);
  const path = resolvePath(sys.cwd, to);
  if (path === '/dev/null') return;
  if (block === 0) return sys.disk.write(path, bytes);
  sys.disk.write(path, '');
  for (let at = 0; at < bytes.length; at += block) {
    sys.disk.append(path, bytes.slice(at, at + block));
    await sys.disk.fsync(path);
  }
}

function copiedText(bytes: number): string {
  if (bytes < 1_000) return `${bytes} bytes`;
  return `${bytes} bytes (${scaled(bytes, 1_000, 10)}B, ${scaled(bytes, 1_024, 10)}B)`;
}

/** A copy into the page cache takes no virtual time, so it gets the usual speed of one. */
function rateText(bytes: number, measuredSeconds: number): string {
  const seconds = measuredSeconds || CACHED_START_SECONDS + bytes / CACHED_BYTES_PER_SECOND;
  return `${Number(seconds.toPrecision(6))} s, ${scaled(bytes / seconds, 1_000, 100)}B/s`;
}

/** Formats a size such as `2.1 M` or `2.0 Mi`, with one decimal if it is less than `decimalsBelow`. */
function scaled(value: number, base: 1_000 | 1_024, decimalsBelow: number): string {
  const [rest, unit] = scale(value, base, 4);
  const letter = (base === 1_000 ? ['', 'k', 'M', 'G', 'T'] : ['', 'Ki', 'Mi', 'Gi', 'Ti'])[unit]!;
  return `${rest.toFixed(unit > 0 && rest < decimalsBelow ? 1 : 0)} ${letter}`;
}
