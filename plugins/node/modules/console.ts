/** `console`, and the standard streams behind it. */

import { Console } from 'node:console';
import { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { withoutTraps } from '../../../core/plugin/guest.ts';
import type { OutputStream } from '../../../core/plugin/index.ts';
import type { Runtime } from '../runtime/runtime.ts';

export function createConsole(runtime: Runtime): object {
  const { stdout, stderr } = runtime.builtin<Record<'stdout' | 'stderr', Writable>>('process');
  const console = withoutTraps(() => new Console({ stdout, stderr, colorMode: false }));

  const started = new Map<string, number>();
  const timeLog = (label = 'default', ...more: unknown[]) => {
    const ms = runtime.loop.monotonic() - (started.get(label) ?? Number.NaN);
    const time = ms < 1_000 ? `${Number(ms.toFixed(3))}ms` : `${(ms / 1_000).toFixed(3)}s`;
    if (started.has(label)) console.log('%s: %s', label, time, ...more);
  };

  return Object.assign(console, {
    Console,
    // These only tell the inspector something.
    profile() {},
    profileEnd() {},
    timeStamp() {},
    context: () => console,
    createTask: () => ({ run: (task: () => unknown) => task() }),
    time: (label = 'default') => void started.set(label, runtime.loop.monotonic()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      started.delete(label);
    },
  });
}

/** Creates stdout or stderr. Writes are synchronous, like Node's writes to files and pipes. */
export function createOutputStream(
  { loop, launch }: Runtime,
  target: OutputStream,
  fd: number,
): Writable {
  const decoder = new StringDecoder();
  let partialLine = '';
  const stream = new Writable({
    write(chunk: Buffer, _encoding, done) {
      const bytes = new Uint8Array(chunk);
      const lines = (partialLine + decoder.write(chunk)).split(/\r?\n/);
      partialLine = lines.pop()!;
      loop.output(() => {
        target.write(bytes);
        for (const line of lines) launch.onLine(line);
      });
      loop.flush();
      done();
    },
  });
  return Object.assign(stream, { fd, _isStdio: true });
}

export function createInputStream({ sys, loop }: Runtime): Readable {
  let isWaiting = false;
  const keep = () => loop.keep(stream, isWaiting && !stream.isPaused() && !stream.destroyed);
  const stream = new Readable({
    read() {
      isWaiting = true;
      keep();

      const take = (line: string | undefined) => {
        isWaiting = false;
        keep();
        stream.push(line === undefined ? null : `${line}\n`);
      };

      void sys.stdin.readLine().then((line) => loop.run(() => take(line)));
    },
  });
  stream.on('pause', keep).on('resume', keep).on('close', keep);
  return Object.assign(stream, { fd: 0 });
}
