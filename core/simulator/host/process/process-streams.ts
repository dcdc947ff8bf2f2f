/** Targets of a child's standard streams: inherited, none, a file, a pipe or a callback. */

import { DiskAccess } from '../disk/access.ts';
import { HeldFile } from '../disk/held-file.ts';
import type { Host, ProcessStreams, StartOptions } from '../host.ts';
import type { GapOwner } from '../records/gaps.ts';
import {
  OutputError,
  type SpawnOptions,
  type StreamSource,
  type StreamTarget,
  SystemError,
} from '../system.ts';
import type { Process } from './process.ts';
import {
  BytePipe,
  joinBytes,
  NULL_SINK,
  type OpenFile,
  type Sink,
  type Source,
  textSource,
  toBytes,
  writeIgnoringErrors,
} from './streams.ts';

export interface DescriptorOptions extends SpawnOptions {
  /** Replaces the inherited descriptors above 2. Entries for 0 to 2 take precedence over `stdin`, `stdout` and `stderr`. */
  readonly descriptors?: ReadonlyMap<number, OpenFile>;
  /** For sshd, which runs commands for others. */
  readonly gapOwner?: GapOwner;
}

export function standardStreams(terminal: StartOptions['terminal']): ProcessStreams {
  if (!terminal) return { stdin: textSource(''), stdout: NULL_SINK, stderr: NULL_SINK };
  return {
    stdin: terminal.source,
    stdout: terminal.sink('stdout'),
    stderr: terminal.sink('stderr'),
  };
}

export function childStreams(
  machine: Host,
  parent: Process,
  inherited: ProcessStreams,
  options: DescriptorOptions,
): ProcessStreams {
  const { stdout = 'inherit', stderr = 'inherit', stdin = 'inherit', descriptors } = options;
  const resolve = (target: StreamTarget, inherited: Sink): Sink =>
    target === 'inherit' ? inherited : sinkOf(machine, parent, target);
  const early = stdout === 'stderr' ? undefined : resolve(stdout, inherited.stdout);
  const errors = stderr === 'stdout' ? early! : resolve(stderr, inherited.stderr);
  const { logStream = 'stdout' } = options;
  const logTarget = options[logStream];

  return {
    stdin: descriptors?.get(0)?.source ?? sourceOf(machine, inherited, stdin),
    stdout: descriptors?.get(1)?.sink ?? early ?? errors,
    stderr: descriptors?.get(2)?.sink ?? errors,
    others: descriptors ? new Map([...descriptors].filter(([fd]) => fd > 2)) : inherited.others,
    logFile: typeof logTarget === 'object' && 'file' in logTarget ? logTarget.file : undefined,
    logStream,
  };
}

export function attachStreams(
  machine: Host,
  process: Process,
  streams: ProcessStreams,
  { terminal }: StartOptions,
): void {
  const sinks = new Set([streams.stdout, streams.stderr]);
  const sources = [streams.stdin];
  for (const { sink, source, lock } of streams.others?.values() ?? []) {
    lock?.hold(process);
    if (sink) sinks.add(sink);
    if (source) sources.push(source);
  }
  const readPipes = sources.filter((source) => source instanceof BytePipe);

  for (const pipe of readPipes) pipe.addReader();
  for (const sink of sinks) if (sink instanceof BytePipe) sink.addWriter();
  for (const { held } of sinks) {
    if (!held) continue;
    if (process.program.kind !== 'command') held.file.isDisposable = true;
    held.hold();
    process.files.add(held);
  }
  process.outputs.stdout = streams.stdout;
  process.outputs.stderr = streams.stderr;
  process.logFile = streams.logFile;
  if (streams.logFile) process.log = streams[streams.logStream ?? 'stdout'].held;
  if (streams.logFile) machine.table.logs.set(process.program.name, streams.logFile);
  process.writeStderr = (text) => writeIgnoringErrors(streams.stderr, text);
  process.onExit.push((status) => {
    const hasFailed = status.code !== 0 && !status.signal;
    if (hasFailed && streams.logFile && process.program.kind === 'role')
      machine.logWarnings.recordFailedExit(streams.logFile, machine.lane.now);
    for (const pipe of readPipes) pipe.removeReader(machine.lane.now);
    for (const sink of sinks) sink.close();
    terminal?.shellEnded(status.code);
  });
}

export function sinkOf(machine: Host, parent: Process, target: StreamTarget): Sink {
  if (typeof target === 'string') return NULL_SINK;
  if ('pipe' in target) return target.pipe as BytePipe;
  if ('collect' in target) {
    const { collect, isCaptured } = target;
    return {
      isCaptured,
      write(data) {
        this.onWrite?.();
        machine.post(parent, () => collect(joinBytes([toBytes(data)])));
      },
      close: () => {},
    };
  }

  const { file } = target;
  const access = new DiskAccess(machine.disk, parent.user);
  access.checkWrite(file);

  const open = () => (target.append ? machine.disk.append(file, '') : machine.disk.write(file, ''));
  machine.audit.change(parent, file, 'written', () =>
    access.createAsUser(file, parent.launchContext.umask, open),
  );
  const held = new HeldFile(machine.disk, file);

  return {
    held,
    write: (data) => {
      held.file.markOutput(machine.lane.now);
      appendOutput(held, data, machine.lane.current as Process | undefined);
      machine.logWarnings.recordFileWrite(file, machine.lane.now, data);
      machine.checkDiskLimit();
    },
    close: () => {},
  };
}

function appendOutput(
  held: HeldFile,
  data: string | Uint8Array,
  writer: Process | undefined,
): void {
  try {
    // Daemons go on logging on a full disk, since reports and checks of logs need their last lines.
    held.append(data, writer?.program.kind !== 'command');
  } catch (error) {
    throw error instanceof SystemError ? new OutputError(error.code) : error;
  }
}

function sourceOf(machine: Host, inherited: ProcessStreams, source: StreamSource): Source {
  if (source === 'inherit') return inherited.stdin;
  if (source === 'null') return textSource('');
  if ('text' in source) return textSource(source.text);
  if ('file' in source) return textSource(machine.disk.read(source.file));
  return source.pipe as BytePipe;
}
