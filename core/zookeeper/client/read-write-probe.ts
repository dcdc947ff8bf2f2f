/**
 * Looks for a read-write server while the client is connected to a read-only one: sends `isro` to
 * each server in turn, with exponential backoff up to a minute.
 */
import type { Connection, System, Timer } from '../../simulator/host/system.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/jute.ts';
import type { HostList } from './host-list.ts';

const PAUSE_MIN_MS = 100;
const PAUSE_MAX_MS = 60_000;
/** The read time-out for the reply to `isro`. */
const ANSWER_MS = 1000;

export class ReadWriteProbe {
  private pauseMs = PAUSE_MIN_MS;
  private lastMs: number;
  private pause: Timer | undefined;
  private connection: Connection | undefined;
  private limit: Timer | undefined;

  constructor(
    private readonly sys: System,
    private readonly hosts: HostList,
    /** Called to reconnect to the server that was found. */
    private readonly found: () => void,
  ) {
    this.lastMs = sys.clock.monotonic();
  }

  /** Starts probing. Called when the client has connected to a read-only server. */
  start(): void {
    const delayMs = this.lastMs + this.pauseMs - this.sys.clock.monotonic();
    this.pause = this.sys.timer(Math.max(0, delayMs), () => this.probe());
  }

  stop(): void {
    this.pause?.cancel();
    this.disconnect();
  }

  private probe(): void {
    this.lastMs = this.sys.clock.monotonic();
    this.pauseMs = Math.min(2 * this.pauseMs, PAUSE_MAX_MS);

    const { host, port } = this.hosts.advance();
    const connection = this.sys.net.connect(host, port);
    let answer = '';
    const finish = () => this.answered(answer);

    this.connection = connection;
    connection.onOpen = () => {
      connection.write(encodeUtf8('isro'));
      this.limit = this.sys.timer(ANSWER_MS, finish);
    };
    connection.onData = (bytes) => {
      answer += decodeUtf8(bytes);
    };
    connection.onEnd = finish;
    connection.onError = finish;
  }

  private answered(answer: string): void {
    this.disconnect();
    if (answer.trimEnd() !== 'rw') return this.start();
    this.pauseMs = PAUSE_MIN_MS;
    this.hosts.keepCurrent();
    this.found();
  }

  private disconnect(): void {
    this.limit?.cancel();
    this.connection?.close();
    this.connection = undefined;
  }
}
