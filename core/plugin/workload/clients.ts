/** The clients of the shared workload, which draw operations until the timeline ends. */

import type { Random } from '../../simulator/host/system.ts';
import { isCollectionName } from '../history/collections/types.ts';
import { readBack } from './final-reads.ts';
import type { OperationKind } from './operations.ts';
import type { Client, Requests } from './requests.ts';

/** Reads of a set or list become rarer once an answer has more values than this. */
const LONG_ANSWER = 100;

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
  await readBack(requests, unpinnedClients[0]!);
}

async function runClient(
  requests: Requests,
  client: Client,
  servers: readonly string[],
): Promise<void> {
  const { service, everyMs } = requests.settings;
  const random = requests.sys.random(`client ${client.number}`);

  let answerLength = 0;
  while (await requests.operations.pause(everyMs)) {
    const operation = drawOperation(service.operations, answerLength, random);
    const key = random.pick(requests.keysOf(operation));
    // Tries the servers in random order, so that clients also hit one that is partitioned without knowing it.
    const answer = await requests.tryServers(client, { operation, key }, random.shuffle(servers));
    if (operation.isFinal && isCollectionName(service.model))
      answerLength = (answer?.output as unknown[] | undefined)?.length ?? 0;
  }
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
