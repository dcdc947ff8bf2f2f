/** `Shuffle`: a reduce task fetches its part of the output of every map. */

import { type Condition, publishCondition } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { briefReason, httpGet, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { parseTaskAttemptId } from '../ids.ts';
import type { CompletionEvent } from '../protocols/mr-client-protocol.ts';
import type { TaskProcess } from './task-process.ts';

const LOG = 'reduce.Fetcher';
const EVENTS_AT_ONCE = 10_000;
const POLL_MS = 1_000;
/** `mapreduce.reduce.shuffle.connect.timeout` and `mapreduce.reduce.shuffle.read.timeout` */
const TIMEOUT_MS = 180_000;
/** Exponential backoff after a failed fetch. */
const PENALTY = { firstMs: 10_000, growth: 1.3, mostMs: 60_000 } as const;

interface Source {
  readonly event: CompletionEvent;
  failures: number;
  /** The earliest monotonic time for the next fetch. */
  notBefore: number;
  /** Why the last fetch failed. */
  error?: JavaException;
}

/** The copy phase's share of a reduce task's progress. */
export const COPY_PHASE = 1 / 3;

/** Returns the parts in the order of the maps. */
export async function fetchMapOutputs(task: TaskProcess): Promise<readonly Uint8Array[]> {
  const { sys } = task.process;
  const { maps } = task.spec;

  /** Map outputs still to be fetched, keyed by map attempt id. */
  const sources = new Map<string, Source>();
  const fetched = new Map<number, Uint8Array>();
  publishCondition(
    sys,
    'mapreduce/fetch-failed',
    () => fetched.size < maps && failedFetch(sources),
  );

  for (let from = 0; fetched.size < maps;) {
    const events = await task.umbilical.getMapCompletionEvents({ from, max: EVENTS_AT_ONCE });
    from += events.length;

    for (const event of events) {
      if (event.status === 'SUCCEEDED') {
        sources.set(event.attemptId, { event, failures: 0, notBefore: 0 });
      } else sources.delete(event.attemptId);
    }

    const now = sys.clock.monotonic();
    const due = [...sources.values()].filter(({ notBefore }) => notBefore <= now);
    for (const source of due) {
      const { number } = parseTaskAttemptId(source.event.attemptId);
      const bytes = fetched.get(number) ?? (await fetchFrom(task, source));
      if (!bytes) continue;
      fetched.set(number, bytes);
      sources.delete(source.event.attemptId);
      task.progress = (COPY_PHASE * fetched.size) / maps;
    }
    if (fetched.size < maps) await sys.sleep(POLL_MS);
  }

  return Array.from({ length: maps }, (_, map) => fetched.get(map) as Uint8Array);
}

function failedFetch(sources: ReadonlyMap<string, Source>): Condition | false {
  const source = [...sources.values()].find(({ error }) => error);
  if (!source?.error) return false;
  const address = source.event.shuffleAddress;
  return {
    message: msg`[task-fetch-failed] cannot fetch map output from ${address}: ${briefReason(source.error)}`,
    facts: { address, failures: source.failures },
  };
}

/** Fetches one map's output. On failure, notifies the ApplicationMaster and returns undefined. */
async function fetchFrom(task: TaskProcess, source: Source): Promise<Uint8Array | undefined> {
  const { process, attemptId, id } = task;
  const { attemptId: map, shuffleAddress } = source.event;
  const url = `http://${shuffleAddress}/mapOutput?job=${id.jobId}&reduce=${id.number}&map=${map}`;
  const options = {
    connectTimeoutMs: TIMEOUT_MS,
    readTimeoutMs: TIMEOUT_MS,
    timeoutKey: 'mapreduce.reduce.shuffle.read.timeout',
  };

  try {
    const { status, reason, body } = await httpGet(process.sys, url, options);
    if (status === 200) return body;
    throw new JavaException(JAVA.io, `Got invalid response code ${status}: ${reason}`);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    process.log.warn(LOG, `Failed to connect to ${shuffleAddress} with 1 map outputs`, error);
    const pause = PENALTY.firstMs * PENALTY.growth ** source.failures;
    source.failures++;
    source.error = error;
    source.notBefore = process.sys.clock.monotonic() + Math.min(pause, PENALTY.mostMs);
    await task.umbilical.reportFetchFailure({ attemptId, mapAttemptId: map });
    return undefined;
  }
}
