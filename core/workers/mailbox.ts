/**
 * Shared memory for exchanging look-ahead window requests and results between the coordinator and a host thread.
 * It wakes the other thread twice as fast as `postMessage`, and bypasses that thread's event loop.
 */

import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';

export interface MailboxParts {
  readonly shared: SharedArrayBuffer;
  /** The fallback channel for messages that do not fit in the shared buffer. */
  readonly port: MessagePort;
}

const CAPACITY_BYTES = 16_384;
const MAX_SLEEP_MS = 10;

/** Indexes of the header's 32-bit words. Both threads wait on `turn`. */
const WORD = { turn: 0, length: 1, closed: 2 } as const;
const HEAD_BYTES = 12;
const TURN = { run: 0, hosts: 1, none: 2 } as const;
/** A sentinel length, meaning that the message was too large and went through the `MessagePort`. */
const IN_PORT = -1;

class Mailbox {
  protected readonly words: Int32Array;
  private readonly bytes: Uint8Array;
  private readonly port: MessagePort;

  constructor({ shared, port }: MailboxParts) {
    this.words = new Int32Array(shared, 0, HEAD_BYTES / 4);
    this.bytes = new Uint8Array(shared, HEAD_BYTES);
    this.port = port;
  }

  protected put(message: Uint8Array, next: number): void {
    const fits = message.length <= this.bytes.length;
    if (fits) this.bytes.set(message);
    else this.port.postMessage(message);
    this.words[WORD.length] = fits ? message.length : IN_PORT;
    Atomics.store(this.words, WORD.turn, next);
    Atomics.notify(this.words, WORD.turn);
  }

  /** Reads the pending message. Returns a copy, since `TextDecoder` cannot decode shared memory. */
  protected take(): Uint8Array {
    const length = this.words[WORD.length]!;
    if (length !== IN_PORT) return this.bytes.slice(0, length);
    return (receiveMessageOnPort(this.port) as { readonly message: Uint8Array }).message;
  }
}

/** The coordinator's end of the mailbox. It can wait for an answer without blocking its event loop. */
export class CoordinatorMailbox extends Mailbox {
  static memory(): SharedArrayBuffer {
    const shared = new SharedArrayBuffer(HEAD_BYTES + CAPACITY_BYTES);
    new Int32Array(shared, 0, 1)[WORD.turn] = TURN.hosts;
    return shared;
  }

  request(message: Uint8Array): void {
    this.put(message, TURN.hosts);
  }

  /**
   * Blocks until the answer arrives, which costs half as much as a turn of the event loop. Returns
   * undefined after a time-out, so that the caller can notice that the other thread has died.
   */
  soonAnswered(): Uint8Array | undefined {
    Atomics.wait(this.words, WORD.turn, TURN.hosts, MAX_SLEEP_MS);
    return Atomics.load(this.words, WORD.turn) === TURN.hosts ? undefined : this.take();
  }

  async answer(): Promise<Uint8Array> {
    // Loop, because a late `notify` for the previous message can end this wait early.
    while (Atomics.load(this.words, WORD.turn) === TURN.hosts) {
      const waiting = Atomics.waitAsync(this.words, WORD.turn, TURN.hosts);
      if (waiting.async) await waiting.value;
    }
    return this.take();
  }

  /** Closes the mailbox. The host thread still finishes its current look-ahead window. */
  close(): void {
    Atomics.store(this.words, WORD.closed, 1);
    Atomics.compareExchange(this.words, WORD.turn, TURN.run, TURN.none);
    Atomics.notify(this.words, WORD.turn);
  }
}

/** The host thread's end of the mailbox. The thread blocks between requests. */
export class HostsMailbox extends Mailbox {
  answer(message: Uint8Array): void {
    this.put(message, TURN.run);
  }

  /** Returns the next request, or undefined at the end of the run. */
  next(): Uint8Array | undefined {
    // Loop to handle spurious wake-ups, as in `CoordinatorMailbox.answer`.
    while (Atomics.load(this.words, WORD.turn) === TURN.run && !this.isClosed()) {
      Atomics.wait(this.words, WORD.turn, TURN.run);
    }
    return this.isClosed() ? undefined : this.take();
  }

  private isClosed(): boolean {
    return Atomics.load(this.words, WORD.closed) === 1;
  }
}
