/** Reads the final state from every server, since any one of them may have lost data. */

import { unique } from '../../base/util/lists.ts';
import { isCollectionName } from '../history/collections/types.ts';
import { MODEL_OPERATIONS, type Outcome } from './operations.ts';
import type { Client, Requests, Task } from './requests.ts';
import { withTimeout } from './timeout.ts';

/** The clients give up on a server after this long without an answer. */
const MAX_SILENCE_MS = 30_000;
/** How many times a refused read is tried, since the server may be in the middle of an election. */
const ATTEMPTS = 3;
const RETRY_MS = 500;
/** How long the clients go on asking for a set or list that no server has returned. */
const COLLECTION_RETRY_LIMIT_MS = 60_000;
/** Slow servers must not keep the workload from ending within the five minutes that it has. */
const LIMIT_MS = 240_000;

interface FinalRead extends Task {
  readonly answeredBy: Set<string>;
}

/**
 * Runs the workload's `isFinal` operations for every key. Sets and lists are left to `readCollections`. Other models
 * have two phases: each read is repeated until some server answers it, and then, for a built-in model, the remaining
 * servers get a brief chance to answer it too.
 */
export async function readBack(requests: Requests, client: Client): Promise<void> {
  const { sys, settings } = requests;
  const reads = settings.service.operations
    .filter(({ isFinal }) => isFinal)
    .flatMap((operation) => requests.keysOf(operation).map((key) => ({ operation, key })))
    .map((task): FinalRead => ({ ...task, isFinal: true, answeredBy: new Set() }));
  if (isCollectionName(settings.service.model)) return readCollections(requests, reads);

  const deadlineMs = sys.clock.monotonic() + LIMIT_MS;
  for (const read of reads) await askAnyServer(requests, client, read);
  // The final operations of a custom model may write, and must not be repeated.
  if (settings.servers.length === 1 || !(settings.service.model in MODEL_OPERATIONS)) return;

  requests.operations.beginVerification?.();
  const leftMs = Math.max(0, deadlineMs - sys.clock.monotonic());
  const asked = settings.servers.map((server) => askBriefly(requests, server, reads));
  await withTimeout(sys, leftMs, Promise.all(asked));
}

/**
 * Sends one server the reads that it has not answered. It may be starting up, so reads are retried, but the checks
 * under `eventually` are waiting. Failed attempts and pauses (`wastedMs`) may therefore add up to only about one
 * timeout. Successful reads do not count towards that limit.
 */
async function askBriefly(
  requests: Requests,
  server: string,
  reads: readonly FinalRead[],
): Promise<void> {
  const { sys, settings } = requests;
  const client = requests.addClient({ isPinned: true });
  // Do not retry a dequeue whose outcome is unknown: each such attempt could hide one lost value from the checker.
  const mayRetry = (outcome: Exclude<Outcome, { end: 'acknowledged' }>) =>
    outcome.isUnsent || (outcome.end === 'unknown' && settings.service.model !== 'queue');
  const unanswered = reads.filter(({ answeredBy }) => !answeredBy.has(server));

  let wastedMs = 0;
  while (unanswered.length > 0 && wastedMs < settings.timeoutMs) {
    const read = unanswered.shift()!;
    const startMs = sys.clock.monotonic();
    const outcome = await requests.attempt(client, read, server);
    if (outcome.end === 'acknowledged') continue;
    wastedMs += Math.ceil(sys.clock.monotonic() - startMs);
    if (!mayRetry(outcome) || wastedMs + RETRY_MS >= settings.timeoutMs) continue;
    unanswered.push(read);
    wastedMs += RETRY_MS;
    await sys.sleep(RETRY_MS);
  }
}

/**
 * A value that a final read lacks counts as lost, so a replica needs time to catch up first. That pause is of no use to a
 * server that is down. If one answers only after a retry, the pause and all reads are therefore repeated once, and the
 * checker takes each server's last answer. With a pause of 10 s, a replica that listens after 12 s is read again at 22 s.
 */
async function readCollections(requests: Requests, reads: readonly FinalRead[]): Promise<void> {
  const { sys, settings } = requests;
  requests.operations.beginVerification?.();
  await sys.sleep(settings.catchUpMs);

  const deadlineMs = sys.clock.monotonic() + COLLECTION_RETRY_LIMIT_MS;
  let neededRetry = await askEveryServer(requests, reads);
  while (reads.some(({ answeredBy }) => answeredBy.size === 0)) {
    if (sys.clock.monotonic() > deadlineMs) return;
    neededRetry = true;
    await askEveryServer(requests, reads);
  }
  if (!neededRetry) return;

  await sys.sleep(settings.catchUpMs);
  for (const { answeredBy } of reads) answeredBy.clear();
  await askEveryServer(requests, reads);
}

/** Repeats a read until a server answers. For a queue, dequeues until the answer is `null`, which means empty. */
async function askAnyServer(requests: Requests, client: Client, read: FinalRead): Promise<void> {
  const { service, servers, everyMs } = requests.settings;
  // More dequeues than operations sent would mean a duplicate, so the loop can stop there.
  let readsLeft = service.model === 'queue' ? requests.sent + 1 : 1;
  while (readsLeft > 0) {
    // Prefer the server that last responded: each dequeue with an unknown outcome could hide one lost value.
    const answer = await requests.tryServers(
      client,
      read,
      unique([...read.answeredBy, ...servers]),
    );
    if (answer) {
      read.answeredBy.clear();
      read.answeredBy.add(answer.server);
      readsLeft = answer.output === null ? 0 : readsLeft - 1;
    } else await requests.sys.sleep(everyMs);
  }
}

/** Returns whether a server has answered only after a retry. */
async function askEveryServer(requests: Requests, reads: readonly FinalRead[]): Promise<boolean> {
  const asked = requests.settings.servers.map((server) => askServer(requests, server, reads));
  return (await Promise.all(asked)).includes(true);
}

/**
 * Sends the reads that this server has not answered yet. A server whose outcome is unknown may still be starting, so it
 * gets more attempts than one that rejects the read.
 */
async function askServer(
  requests: Requests,
  server: string,
  reads: readonly FinalRead[],
): Promise<boolean> {
  const { sys } = requests;
  const client = requests.addClient({ isPinned: true });
  const unanswered = () => reads.filter(({ answeredBy }) => !answeredBy.has(server));

  let lastAnswerMs = sys.clock.monotonic();
  let neededRetry = false;
  let hasUnknown = false;
  for (let round = 0; (round < ATTEMPTS || hasUnknown) && unanswered().length > 0; round++) {
    hasUnknown = false;
    if (round > 0) await sys.sleep(RETRY_MS);

    for (const read of unanswered()) {
      const { end } = await requests.attempt(client, read, server);
      hasUnknown ||= end === 'unknown';
      if (end === 'acknowledged') {
        read.answeredBy.add(server);
        neededRetry ||= round > 0;
        lastAnswerMs = sys.clock.monotonic();
      } else if (sys.clock.monotonic() - lastAnswerMs > MAX_SILENCE_MS) return neededRetry;
    }
  }

  return neededRetry;
}
