/** All storages of a namespace have the same namespace, cluster and block pool ids. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import type { Fail } from './namespaces.ts';

interface Identity {
  readonly clusterId: string;
  /** Undefined until a NameNode or DataNode has reported, because JournalNodes store no block pool id. */
  poolId: string | undefined;
  readonly host: string;
}

/** By namespace. */
type State = Map<number, Identity>;

function compare(
  state: State,
  event: EventWith<'clusterId' | 'namespaceId'>,
  poolId: string | undefined,
  fail: Fail,
): void {
  const { host, data } = event;
  const id = event.data.namespaceId;
  const { clusterId } = data;
  const known = state.get(id);
  if (!known) return void state.set(id, { clusterId, poolId, host });

  const what = msg`[namespace] of namespace ${id} on ${host}`;
  if (known.clusterId !== clusterId) {
    fail(
      msg`[invariant-cluster] the cluster ${what} is ${clusterId}, and on ${known.host} it is ${known.clusterId}`,
    );
  }
  known.poolId ??= poolId;

  if (poolId !== undefined && known.poolId !== poolId) {
    fail(
      msg`[block-pool] the block pool ${what} is ${poolId}, and on ${known.host} it is ${known.poolId}`,
    );
  }
}

export const oneIdentity = defineInvariant({
  summary:
    'all storage directories in a namespace have the same namespace ID, cluster ID and block pool ID',
  start: (): State => new Map(),
  on: {
    'storage-ids': (state, event, fail) => compare(state, event, event.data.poolId, fail),
    'journalnode/formatted': (state, event, fail) => compare(state, event, undefined, fail),
  },
});
