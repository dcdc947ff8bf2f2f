/** The clients of the shared workload, which draw operations until the timeline ends. */

import type { Random } from '../../simulator/host/system.ts';
import { isCollectionName } from '../history/collections/types.ts';
import { readBack } from './final-reads.ts';
import { NO_MODEL, type OperationKind } from './operations.ts';
import type { Client, Requests, Task } from './requests.ts';

/** Reads of a set or list become rarer once an answer has more values than this. */
const LONG_ANSWER = 100;
/** These limits keep the history of a fast client small, and leave a slow one time to read. */
const BURST = { maxWrites: 20, maxMs: 500 };

/** Runs `count` clients that ask any server, and one that is pinned to each of `pinnedTo`. Then reads the final state. */
export async function runClients(
  requests: Requests,
  count: number,
  pinnedTo: readonly string[],
): Promise<void> {
  const unpinnedClients = Array.from({ length: count }, () =>
    requests.addClient({ isPinned: false }),
  );
  await Promise.all([
    ...unpinnedClients.map((client) => runClient(requests, client, requests.settings.servers)),
    ...pinnedTo.map((server) =>
      runClient(requests, requests.addClient({ isPinned: true }), [server]),
    ),
  ]);
  if (requests.settings.service.model !== NO_MODEL) await readBack(requests, unpinnedClients[0]!);
}

async function runClient(
  requests: Requests,
  client: Client,
  servers: readonly string[],
): Promise<void> {
  const { service, everyMs, hasBursts } = requests.settings;
  const random = requests.sys.random(`client ${client.number}`);

  const reads = service.operations.filter(({ isFinal }) => isFinal);

  let answerLength = 0;
  let mustRead = false;
  while (await requests.operations.pause(everyMs)) {
    const operation: OperationKind = mustRead
      ? random.pick(reads)
      : drawOperation(service.operations, answerLength, random);
    const key = random.pick(requests.keysOf(operation));
    // Tries the servers in random order, so that clients also hit one that is partitioned without knowing it.
    const answer = await requests.tryServers(client, { operation, key }, random.shuffle(servers));
    if (operation.isFinal && isCollectionName(service.model))
      answerLength = (answer?.output as unknown[] | undefined)?.length ?? 0;
    if (!hasBursts) continue;

    // After a failure, the client reads first, because a write would hide that the previous value is lost.
    mustRead = answer === undefined;
    if (answer && !operation.isFinal)
      mustRead = !(await writeBurst(requests, client, { operation, key }, answer.server));
  }
}

/** Repeats a write with new values, and returns whether all succeeded. It stops at a failure, so an outage causes no flood. */
async function writeBurst(
  requests: Requests,
  client: Client,
  task: Task,
  server: string,
): Promise<boolean> {
  const { sys, operations } = requests;
  const endMs = sys.clock.monotonic() + BURST.maxMs;

  for (let count = 0; count < BURST.maxWrites; count++) {
    if (operations.stopping || sys.clock.monotonic() >= endMs) break;
    const { end } = await requests.attempt(client, task, server);
    if (end !== 'acknowledged') return false;
  }
  return true;
}

/**
 * Each read of a set returns all its values, so with a fixed share of reads, a history would grow with the square of its
 * length. Instead, the share falls as the answers grow: after an answer with 1,000 values, nine of ten reads become writes.
 * A failed read restores the full share, so that the end of an outage is seen soon.
 */
function drawOperation(
  operations: readonly OperationKind[],
  answerLength: number,
  random: Random,
): OperationKind {
  const mustWrite = answerLength > LONG_ANSWER && random.int(1, answerLength) > LONG_ANSWER;
  return random.pick(mustWrite ? operations.filter(({ isFinal }) => !isFinal) : operations);
}
