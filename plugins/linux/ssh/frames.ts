/**
 * The protocol between this ssh and sshd: frames of a letter, a length and a payload, in place of
 * the real, encrypted protocol. Only this folder uses it.
 *   h  server  the greeting, as soon as a connection is accepted
 *   x  client  run a command: JSON {@link ExecRequest}
 *   o, e       its standard output and standard error
 *   q  server  it has ended: JSON {@link ExitReply}
 *   f  client  one file operation: JSON {@link FileRequest}; content, if any, follows as `d`
 *   r  server  its reply: JSON {@link FileReply}; content, if any, follows as `d`
 *   d          the content of a file
 */

import type { Connection, FileStat } from '../../../core/plugin/index.ts';
import { joinBytes } from '../../../core/plugin/internal.ts';
import type { Attributes } from '../lib/attributes.ts';

export type FrameKind = 'h' | 'x' | 'o' | 'e' | 'q' | 'f' | 'r' | 'd';

export interface Frame {
  readonly kind: FrameKind;
  readonly payload: Uint8Array;
}

/** Credentials, sent with a connection's first request. The client resends the request if the login is refused. */
export interface Login {
  readonly user: string;
  /** The ids of the keys that the client can sign with. Default: only the installed key. */
  readonly keys?: readonly string[];
  readonly hasPassword?: true;
}

export interface ExecRequest extends Login {
  /** Undefined for a login shell that reads commands from its input. */
  readonly command: string | undefined;
  /** All of standard input, which is read to the end before the command is sent. */
  readonly stdin: string;
  /** Set if the input is no UTF-8. Each character of `stdin` is then one byte. */
  readonly isBinary?: true;
}

type Input = Pick<ExecRequest, 'stdin' | 'isBinary'>;

export function encodeInput(bytes: Uint8Array): Input {
  try {
    return { stdin: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch {
    return {
      stdin: Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''),
      isBinary: true,
    };
  }
}

export function decodeInput({ stdin, isBinary }: Input): string | Uint8Array {
  return isBinary ? Uint8Array.from(stdin, (character) => character.charCodeAt(0)) : stdin;
}

interface Refusal {
  /** Set after a refused login if the user exists, so that a password may help. */
  readonly mayRetry?: true;
}

export interface ExitReply extends Refusal {
  /** Undefined if the user may not log in. */
  readonly code?: number;
  readonly signalled?: boolean;
  /** What the command lacked. Only the client's host knows whether a daemon's script has sent it. */
  readonly missing?: readonly string[];
  /** Whether the command has started a shell that found no commands in its input. */
  readonly wantedCommands?: boolean;
}

export type FileRequest =
  | ({ readonly op: 'login' } & Login)
  | {
      readonly op: 'stat' | 'list' | 'read' | 'mkdir' | 'remove' | 'readlink';
      readonly path: string;
    }
  | { readonly op: 'setstat'; readonly path: string; readonly attributes: Attributes }
  | { readonly op: 'symlink'; readonly path: string; readonly target: string }
  | {
      readonly op: 'write';
      readonly path: string;
      readonly executable: boolean;
      /** Sent only for a file that is not world-readable. */
      readonly mode?: number;
    };

export interface FileReply extends Refusal {
  /** `strerror` of the error. */
  readonly error?: string;
  readonly stat?: FileStat;
  readonly names?: readonly string[];
  /** The target of a symbolic link. */
  readonly target?: string;
}

const HEADER = 5;

export function encodeFrame(kind: FrameKind, payload: Uint8Array | string): Uint8Array {
  const body = typeof payload === 'string' ? new TextEncoder().encode(payload) : payload;
  const bytes = new Uint8Array(HEADER + body.length);
  bytes[0] = kind.charCodeAt(0);
  new DataView(bytes.buffer).setUint32(1, body.length);
  bytes.set(body, HEADER);
  return bytes;
}

export function decodeJson<T>(frame: Frame): T {
  return JSON.parse(new TextDecoder().decode(frame.payload)) as T;
}

export class FrameReader {
  private buffered: Uint8Array = new Uint8Array(0);

  push(bytes: Uint8Array): Frame[] {
    const joined = joinBytes([this.buffered, bytes]);
    const view = new DataView(joined.buffer);

    const frames: Frame[] = [];
    let start = 0;
    while (joined.length - start >= HEADER) {
      const end = start + HEADER + view.getUint32(start + 1);
      if (joined.length < end) break;
      const kind = String.fromCharCode(joined[start] ?? 0) as FrameKind;
      frames.push({ kind, payload: joined.slice(start + HEADER, end) });
      start = end;
    }

    this.buffered = joined.slice(start);
    return frames;
  }
}

/** The name under which both sides report the gaps of a session. */
export function sessionName(client: Connection['local']): string {
  return `${client.address}:${client.port}`;
}
