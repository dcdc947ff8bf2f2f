/**
 * The standard streams of a command: builtins write to them directly, children inherit them. A
 * redirection opens (creates or truncates) its file once; all later writes append.
 */

import type {
  Pipe,
  SpawnOptions,
  StreamSource,
  StreamTarget,
  System,
} from '../../../core/plugin/index.ts';

export type Sink =
  | { readonly to: 'stdout' }
  | { readonly to: 'stderr' }
  | { readonly to: 'null' }
  | { readonly to: 'file'; readonly path: string }
  | { readonly to: 'pipe'; readonly pipe: Pipe }
  /** Read by the shell itself, for `$(…)`. */
  | { readonly to: 'collect'; readonly collect: (bytes: Uint8Array) => void };

export type Source =
  | { readonly from: 'stdin' }
  | { readonly from: 'null' }
  | { readonly from: 'pipe'; readonly pipe: Pipe }
  /** A file or here-document. `read` consumes lines from it, and children get the rest. */
  | { readonly from: 'text'; readonly text: TextInput };

export interface Streams {
  readonly stdin: Source;
  readonly stdout: Sink;
  readonly stderr: Sink;
}

export const OWN_STREAMS: Streams = {
  stdin: { from: 'stdin' },
  stdout: { to: 'stdout' },
  stderr: { to: 'stderr' },
};

/** An input buffer with a read position. Child processes get a copy of the unread data and do not advance it. */
export class TextInput {
  remaining: Uint8Array;

  constructor(data: string | Uint8Array) {
    this.remaining = typeof data === 'string' ? new TextEncoder().encode(data) : data;
  }

  readLine(): string | undefined {
    if (this.remaining.length === 0) return undefined;
    const newline = this.remaining.indexOf(10);
    const end = newline < 0 ? this.remaining.length : newline;
    const line = new TextDecoder().decode(this.remaining.subarray(0, end));
    this.remaining = this.remaining.subarray(end + 1);
    return line;
  }
}

/** Thrown when the shell itself writes to a pipe, which only a child process can do. */
export class NeedsFork extends Error {}

/** Writes the output of a builtin. @throws SystemError ENOSPC */
export function writeTo(sys: System, sink: Sink, text: string): void {
  if (sink.to === 'stdout') sys.stdout.write(text);
  else if (sink.to === 'stderr') sys.stderr.write(text);
  else if (sink.to === 'file') sys.disk.append(sink.path, text);
  else if (sink.to !== 'null') throw new NeedsFork();
}

export async function readLineFrom(sys: System, source: Source): Promise<string | undefined> {
  if (source.from === 'stdin') return sys.stdin.readLine();
  return source.from === 'text' ? source.text.readLine() : undefined;
}

export function childStreams(
  sys: System,
  { stdin, stdout, stderr }: Streams,
): Pick<SpawnOptions, 'stdin' | 'stdout' | 'stderr'> {
  if (stdout.to === 'stderr' && stderr.to === 'stderr') {
    return { stdin: childSource(stdin), stdout: 'stderr', stderr: 'inherit' };
  }
  const together = isSame(stdout, stderr);
  return {
    stdin: childSource(stdin),
    stdout: childTarget(sys, stdout, 'stdout'),
    stderr: together ? 'stdout' : childTarget(sys, stderr, 'stderr'),
  };
}

function isSame(a: Sink, b: Sink): boolean {
  if (a.to === 'file') return b.to === 'file' && a.path === b.path;
  if (a.to === 'pipe') return b.to === 'pipe' && a.pipe === b.pipe;
  return a.to === b.to;
}

function childTarget(sys: System, sink: Sink, channel: 'stdout' | 'stderr'): StreamTarget {
  switch (sink.to) {
    case 'null':
      return 'null';
    case 'file':
      return { file: sink.path, append: true };
    case 'pipe':
      return { pipe: sink.pipe };
    case 'collect':
      return { collect: sink.collect };
    default:
      if (sink.to === channel) return 'inherit';
      return { collect: (bytes) => sys[sink.to].write(bytes) };
  }
}

function childSource(source: Source): StreamSource {
  if (source.from === 'stdin') return 'inherit';
  if (source.from === 'null') return 'null';
  return source.from === 'pipe' ? { pipe: source.pipe } : { text: source.text.remaining };
}
