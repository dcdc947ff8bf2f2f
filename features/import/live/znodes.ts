/** Encodes and decodes a minimal ZooKeeper session, which reads one znode and closes. */

import type { NoAnswer, Question } from '../../../core/plugin/declarations/published.ts';

const OPCODES = { data: 4, children: 8, closeSession: -11 } as const;
const SESSION_TIMEOUT_MS = 10_000;
const PASSWORD_BYTES = 16;
/** The length, the xid, the zxid and the error code of a reply. */
const REPLY_HEADER_BYTES = 20;
const NO_NODE = -101;
const NO_AUTH = -102;

export function znodeRequests({ kind, text }: Question): { handshake: Buffer; requests: Buffer } {
  const path = Buffer.from(text);
  const opcode = kind === 'data' ? OPCODES.data : OPCODES.children;

  // Protocol version, last zxid, time-out, session id, password, and "a read-only server will do". The zxid and the
  // session id have 64 bits, so each takes two zeros.
  const handshake = frame(
    ints(0, 0, 0, SESSION_TIMEOUT_MS, 0, 0, PASSWORD_BYTES),
    Buffer.alloc(PASSWORD_BYTES),
    Buffer.of(1),
  );
  const noWatch = Buffer.of(0);
  // Each request starts with its xid: 1 for the read, 2 for the close.
  const read = frame(ints(1, opcode, path.length), path, noWatch);
  return { handshake, requests: Buffer.concat([read, frame(ints(2, OPCODES.closeSession))]) };
}

/** @param received all that the server sent @throws RangeError if that is no answer of ZooKeeper */
export function znodeAnswer({ kind }: Question, received: Buffer): string | NoAnswer {
  // Skip the response to the handshake: a 4-byte length, and that many bytes.
  const reply = received.subarray(4 + received.readInt32BE(0));
  const error = reply.readInt32BE(REPLY_HEADER_BYTES - 4);
  if (error === NO_NODE) return { failure: 'missing' };
  if (error === NO_AUTH) return { failure: 'login' };
  if (error !== 0) return { failure: 'invalid' };

  let at = REPLY_HEADER_BYTES;
  const nextLength = () => {
    at += 4;
    return Math.max(0, reply.readInt32BE(at - 4));
  };

  const nextText = () => {
    const length = nextLength();
    at += length;
    return reply.toString('latin1', at - length, at);
  };

  if (kind === 'data') return nextText();
  const children: string[] = [];
  for (let left = nextLength(); left > 0; left--) children.push(nextText());
  return `[${children.join(', ')}]`;
}

function ints(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeInt32BE(value, 4 * at);
  return bytes;
}

function frame(...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([ints(body.length), body]);
}
