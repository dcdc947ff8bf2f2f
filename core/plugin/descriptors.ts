/** Lets the built-in shell and tools open files once, and share them with children as file descriptors. */

import { HeldFile } from '../simulator/host/disk/held-file.ts';
import { sinkOf } from '../simulator/host/process/process-streams.ts';
import type { ProcessSystem } from '../simulator/host/process/process-system.ts';
import {
  BytePipe,
  fileSource,
  type OpenFile,
  ProcessOutput,
  textSource,
} from '../simulator/host/process/streams.ts';
import type { Connection, Pipe, StreamTarget, System } from '../simulator/host/system.ts';

/** The descriptors with which the process was started. */
export function descriptorsOf(sys: System): ReadonlyMap<number, OpenFile> {
  const { stdin, stdout, stderr, others = [] } = (sys as ProcessSystem).streams;
  return new Map([[0, { source: stdin }], [1, { sink: stdout }], [2, { sink: stderr }], ...others]);
}

/** Whether the standard output goes to a pipe, a command substitution or a file, which a program may read later. */
export function isOutputReadByProgram(sys: System): boolean {
  const { stdout } = (sys as ProcessSystem).streams;
  return stdout instanceof BytePipe || stdout.isCaptured === true || stdout.held !== undefined;
}

export function openText(text: string | Uint8Array): OpenFile {
  return { source: textSource(text) };
}

/** @throws SystemError */
export function openInput(sys: System, path: string): OpenFile {
  const { disk } = (sys as ProcessSystem).machine;
  const content = sys.disk.read(path);
  const isStored = disk.fileAt(path) !== undefined;
  return { source: isStored ? fileSource(new HeldFile(disk, path)) : textSource(content), path };
}

/** @throws SystemError */
export function openOutput(sys: System, target: StreamTarget): OpenFile {
  const { machine, process } = sys as ProcessSystem;
  const path = typeof target === 'object' && 'file' in target ? target.file : undefined;
  return { sink: sinkOf(machine, process, target), path };
}

export function openPipeForReading(pipe: Pipe): OpenFile {
  return { source: pipe as BytePipe };
}

/** The readers see no end of input until `close` has been called, or this process has ended. */
export function openPipeForWriting(sys: System, pipe: Pipe): OpenFile & { close(): void } {
  const sink = pipe as BytePipe;
  let isOpen = true;
  const close = () => {
    if (isOpen) sink.close();
    isOpen = false;
  };
  sink.addWriter();
  (sys as ProcessSystem).process.onExit.push(close);
  return { sink, close };
}

/** Takes over the callbacks of an open connection. What others write goes through this process, which owns it. */
export function openSocket(sys: System, connection: Connection): OpenFile {
  const received = new BytePipe();
  let hasEnded = false;
  const end = () => {
    if (!hasEnded) received.close();
    hasEnded = true;
  };
  received.addWriter();
  connection.onData = (bytes) => received.write(bytes);
  connection.onEnd = end;
  connection.onError = end;

  const { machine, process } = sys as ProcessSystem;
  const send = (data: string | Uint8Array) => {
    if (connection.state === 'open') connection.write(data);
  };
  const write = (data: string | Uint8Array) =>
    machine.lane.current === process ? send(data) : machine.post(process, () => send(data));
  return { source: received, sink: { write, close: () => {} } };
}

/** @throws SystemError */
export function writeOpenFile(sys: System, { sink }: OpenFile, text: string | Uint8Array): void {
  if (sink) new ProcessOutput((sys as ProcessSystem).process, sink).write(text);
}

/** Waits until a read would not block. @returns false if the time ran out first */
export function waitForInput(
  sys: System,
  { source }: OpenFile,
  timeoutMs?: number,
): Promise<boolean> {
  const { machine, process } = sys as ProcessSystem;
  return sys.promise((resolve) => {
    const timer = timeoutMs === undefined ? undefined : sys.timer(timeoutMs, () => resolve(false));
    const wake = () => {
      timer?.cancel();
      resolve(true);
    };
    source?.onReady(() => machine.post(process, wake), process);
  });
}

/** Whether the readers left so much unread that a real writer would have been waiting, and died of SIGPIPE. */
export function isPipeOverfull(pipe: Pipe): boolean {
  return (pipe as BytePipe).isOverfull;
}

/** Gives the readers an end of input if no process has got the pipe, as in `a > file | b`. */
export function endUnusedPipe(pipe: Pipe): void {
  const sink = pipe as BytePipe;
  if (sink.hasHadWriter) return;
  sink.addWriter();
  sink.close();
}
