/**
 * Reads packets from a client connection. Reading pauses during the handshake and while the server
 * is overloaded. A malformed packet closes only its own connection.
 */

import type { Connection, System } from '../../simulator/host/system.ts';
import { FrameAssembler, type FrameHandlers } from '../protocol/frame.ts';
import { JuteError } from '../protocol/jute.ts';

export interface PacketHandlers extends FrameHandlers {
  /** @throws JuteError if the bytes are not a valid packet */
  frame(bytes: Uint8Array): void;
  unreadable(error: JuteError): void;
}

export class PacketReader {
  private readonly frames: FrameAssembler;
  /** Packets received while paused. */
  private held: Uint8Array[] = [];
  private paused = false;
  private throttled = false;

  constructor(
    private readonly sys: System,
    private readonly tcp: Connection,
    private readonly handlers: PacketHandlers,
    maxBytes: number,
  ) {
    const frame = (bytes: Uint8Array) => this.arrived(bytes);
    this.frames = new FrameAssembler({ ...handlers, frame }, maxBytes);
    tcp.onData = (bytes) => this.frames.push(bytes);
  }

  /** Delivers no packets until {@link resume}. */
  pause(): void {
    this.paused = true;
  }

  /** Stops reading from the socket until {@link resume}, so that TCP flow control blocks the client. */
  throttle(): void {
    if (!this.throttled) this.tcp.pause();
    this.throttled = true;
    this.paused = true;
  }

  /** Resumes reading. Buffered packets are delivered after the current event. */
  resume(): void {
    if (!this.paused) return;
    this.paused = false;
    if (this.throttled) this.tcp.resume();
    this.throttled = false;
    if (this.held.length > 0) this.sys.soon(() => this.drain());
  }

  /** Delivers no more packets, including those already received. */
  end(): void {
    this.frames.end();
    this.held = [];
  }

  private arrived(bytes: Uint8Array): void {
    if (this.paused || this.held.length > 0) this.held.push(bytes);
    else this.handle(bytes);
  }

  private drain(): void {
    while (!this.paused) {
      const bytes = this.held.shift();
      if (bytes === undefined) return;
      this.handle(bytes);
    }
  }

  private handle(bytes: Uint8Array): void {
    try {
      this.handlers.frame(bytes);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.handlers.unreadable(error);
    }
  }
}
