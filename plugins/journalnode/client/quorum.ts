/**
 * Sends a call to all JournalNodes, and waits until enough have answered.
 *
 * After 30% of its time limit, a wait is logged every second; after 70%, as a warning. If the whole
 * process was paused for more than 30% of the limit, that time does not count, except in old releases.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import {
  type HadoopKey,
  JavaException,
  releaseName,
  resultOrException,
} from '../../hadoop-common/api.ts';
import { journalKeys } from '../keys.ts';
import { COUNTS_OWN_PAUSE } from '../releases.ts';
import { type JournalLink, type JournalWriter, QJM_LOGGER } from './journal-link.ts';

const REMINDER_MS = 1_000;

/** Each JournalNode's reply, in order of arrival. */
export type Replies<R> = readonly (readonly [JournalLink, R])[];

interface QuorumCall<R> {
  /** The call's name in log messages. */
  readonly name: string;
  readonly limit: HadoopKey<number>;
  ask(link: JournalLink): Promise<R>;
}

interface Tally<R> {
  readonly good: [JournalLink, R][];
  readonly bad: [JournalLink, JavaException][];
}

/** The progress of one call to all JournalNodes. */
export interface Poll {
  readonly tally: Tally<unknown>;
  readonly silent: ReadonlySet<JournalLink>;
  readonly needed: number;
  readonly startMs: number;
  readonly timeoutKey: string;
  readonly limitMs: number;
}

export class Quorum {
  readonly majority: number;
  readonly running = new Set<Poll>();
  /** The last call that ended, if too few JournalNodes accepted it. */
  failed: Poll | undefined;

  constructor(
    readonly writer: JournalWriter,
    readonly links: readonly JournalLink[],
  ) {
    this.majority = Math.floor(links.length / 2) + 1;
    const { sys } = writer;
    if (sys.release.behaviours.includes(COUNTS_OWN_PAUSE))
      sys.onPause((pausedMs) => this.noteDangerousPause(pausedMs));
  }

  /** @throws JavaException if fewer than `needed` JournalNodes succeed */
  async ofMajority<R>(question: QuorumCall<R>, needed = this.majority): Promise<Replies<R>> {
    const { majority, links, writer } = this;
    const tally = await this.poll(question, needed, majority);
    if (!tally) {
      const ms = writer.conf.read(question.limit);
      throw ioError(`Timed out waiting ${ms}ms for a quorum of nodes to respond.`);
    }
    if (tally.good.length >= needed) return [...tally.good];
    const size = `${majority}/${links.length}`;
    throw quorumException(`Got too many exceptions to achieve quorum size ${size}`, tally);
  }

  /** @throws JavaException as soon as any JournalNode fails */
  async ofAll<R>(question: QuorumCall<R>, late: string, failed: string): Promise<Replies<R>> {
    const tally = await this.poll(question, this.links.length, 0);
    if (!tally) throw ioError(late);
    if (tally.bad.length > 0) throw quorumException(failed, tally);
    return tally.good;
  }

  /** Sends the call to all JournalNodes and collects the replies. Returns undefined on timeout. */
  private async poll<R>(
    { name, limit, ask }: QuorumCall<R>,
    enoughGood: number,
    maxBad: number,
  ): Promise<Tally<R> | undefined> {
    const { conf, log, sys } = this.writer;
    const limitMs = conf.read(limit);
    const tally: Tally<R> = { good: [], bad: [] };

    const silent = new Set(this.links);
    let interrupt = () => {};
    for (const link of this.links) {
      void resultOrException(() => ask(link)).then((reply) => {
        silent.delete(link);
        if (reply instanceof JavaException) tally.bad.push([link, reply]);
        else tally.good.push([link, reply]);
        interrupt();
      });
    }

    const startMs = Math.floor(sys.clock.monotonic());
    const waited = () => Math.floor(sys.clock.monotonic()) - startMs;
    const poll: Poll = {
      tally,
      silent,
      needed: enoughGood,
      startMs,
      timeoutKey: limit.name,
      limitMs,
    };
    this.running.add(poll);

    const due = { reminder: 0.3 * limitMs, end: limitMs };
    while (silent.size > 0 && tally.good.length < enoughGood && tally.bad.length <= maxBad) {
      const ms = waited();
      if (ms > due.reminder) {
        const text = `Waited ${ms} ms (timeout=${limitMs} ms) for a response for ${name}${soFar(tally)}`;
        log.log(ms > 0.7 * limitMs ? 'WARN' : 'INFO', QJM_LOGGER, text);
        due.reminder = ms + REMINDER_MS;
      }

      if (ms >= due.end) {
        this.finish(poll);
        return undefined;
      }

      const untilMs = Math.max(ms + 1, Math.min(due.reminder, due.end));
      const timeOut = {
        label: 'no quorum of JournalNodes',
        description: msg`[awaits-journal-quorum] a quorum of JournalNodes`,
        key: limit.name,
        limitMs,
      };
      const origin =
        untilMs < due.end ? undefined : { ...timeOut, awaits: [...silent].map(String) };
      await sys.promise<void>((resolve) => {
        const timer = sys.timer(untilMs - ms, () => resolve(), origin);
        interrupt = () => {
          interrupt = () => {};
          timer.cancel();
          resolve();
        };
      });

      const frozenMs = waited() - untilMs;
      if (frozenMs <= 0.3 * limitMs || sys.release.behaviours.includes(COUNTS_OWN_PAUSE)) continue;

      due.end += frozenMs;
      log.info(
        QJM_LOGGER,
        `Pause detected while waiting for QuorumCall response; increasing timeout threshold by pause time of ${frozenMs} ms.`,
      );
    }

    this.finish(poll);
    return tally;
  }

  /** Such a pause is harmless between two edits, so a run that survives it was only lucky. */
  private noteDangerousPause(pausedMs: number): void {
    const { conf, epoch, isClosed, sys } = this.writer;
    const limitMs = conf.read(journalKeys['dfs.qjournal.write-txns.timeout.ms']);
    if (epoch === undefined || isClosed || pausedMs < limitMs) return;

    sys.caveat({
      bug: COUNTS_OWN_PAUSE,
      release: releaseName(sys),
      what: msg`[pause-ends-namenode] if such a pause begins during an edit, the NameNode times out waiting for the JournalNodes, and exits`,
      isPossible: true,
    });
  }

  private finish(poll: Poll): void {
    const { good, bad } = poll.tally;
    this.running.delete(poll);
    // Keeps a copy, because late replies still change the original.
    this.failed =
      good.length < poll.needed
        ? { ...poll, tally: { good: [...good], bad: [...bad] }, silent: new Set(poll.silent) }
        : undefined;
  }
}

function soFar<R>({ good, bad }: Tally<R>): string {
  const succeeded = good.length > 0 ? `. Succeeded so far: [${good.map(([link]) => link)}]` : '';
  const failed =
    bad.length > 0 ? `. Exceptions so far: [${bad.map(describeFailure).join(', ')}]` : '';
  return succeeded + failed || '. No responses yet.';
}

function quorumException<R>(text: string, { good, bad }: Tally<R>): JavaException {
  const replies = good.map(([link, reply]) => `${link}: ${textOf(reply)}\n`).join('');
  const successes = replies && `${good.length} successful responses:\n${replies}`;
  return new JavaException(
    'org.apache.hadoop.hdfs.qjournal.client.QuorumException',
    `${text}. ${successes}${bad.length} exceptions thrown:\n${bad.map(describeFailure).join('\n')}`,
  );
}

function describeFailure([link, { message, javaClass }]: readonly [
  JournalLink,
  JavaException,
]): string {
  return `${link}: ${message || javaClass}`;
}

/** The text format of protocol buffers, one field per line. */
function textOf(reply: unknown): string {
  if (reply === null || reply === undefined) return 'null [success]';
  if (typeof reply !== 'object') return String(reply);
  return Object.entries(reply)
    .map(([name, value]) => `${name}: ${typeof value === 'object' ? '{...}' : value}\n`)
    .join('');
}
