/** Of two NameNodes that claim to be active, a DataNode obeys the one with the higher transaction id. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';

interface AcceptedClaim {
  /** Host of the NameNode accepted as active. */
  active: string | undefined;
  /** The highest transaction id of an accepted claim. */
  txid: number;
}

/** By DataNode process and block pool. */
type State = Map<string, AcceptedClaim>;

function claimOf(state: State, { hostIndex, pid, data }: EventWith<'pool'>): AcceptedClaim {
  const key = `${hostIndex} ${pid} ${data.pool}`;
  const known = state.get(key) ?? { active: undefined, txid: -1 };
  state.set(key, known);
  return known;
}

export const newestClaimObeyed = defineInvariant({
  summary: 'a DataNode obeys only the NameNode with the newest claim to be active',
  start: (): State => new Map(),
  // A DataNode that runs on remembers the claims.
  afterLoss: () => {},
  on: {
    'active-claim': (state, event, fail) => {
      const { host, data } = event;
      const { nn } = data;
      const own = claimOf(state, event);
      if (data.outcome === 'refused') return;
      if (data.outcome === 'relinquished') {
        if (own.active === nn) own.active = undefined;
        return;
      }

      const { txid } = event.data;
      if (txid < own.txid) {
        fail(
          msg`[believes-claim-after] ${host} believes the claim of ${nn} at ${txid}, after one at ${own.txid}`,
        );
      }

      own.active = nn;
      own.txid = txid;
    },
    'command-executed': (state, event, fail) => {
      const { host, data } = event;
      const own = claimOf(state, event);
      own.txid = Math.max(own.txid, event.data.txid);
      if (data.accepted !== true || own.active === data.from) return;
      const active = own.active === undefined ? 'nobody' : own.active;
      fail(
        msg`[does-what-orders] ${host} does what ${data.from} orders (${data.action}), and takes ${active} for active`,
      );
    },
  },
});
