/** Durability: every later leader has all committed transactions, under the same zxids. */

import { msg } from '../../../core/plugin/internal.ts';
import type { EventOf, EventWith } from '../trace.ts';
import { type Fail, hex, zxidOf } from './history.ts';
import { defineWithLedger, type Ledger, type LedgerFactory } from './ledger.ts';
import { SurvivalCheck } from './survival.ts';

interface Committed {
  readonly survival: SurvivalCheck;
  readonly digests: Ledger<string>;
  hasHadLeader?: boolean;
  /** By host, after `accept-loss`: the last zxid that its standalone server must keep. */
  standalone?: Map<string, number>;
}

/** A standalone server has no epochs, so a loss shows only in the zxid with which it starts to serve. */
function checkStandalone({ standalone }: Committed, event: EventOf<'serving'>, fail: Fail): void {
  const required = standalone?.get(event.host);
  if (required === undefined || event.data.mode !== 'standalone') return;
  const zxid = zxidOf(event);
  standalone?.set(event.host, zxid);
  if (zxid < required)
    fail(
      msg`[recovered-without] ${event.host} restarted at ${hex(zxid)}, without ${hex(required)}`,
    );
}

function checkSameContents(
  { digests }: Committed,
  event: EventWith<'zxid' | 'digest'>,
  fail: Fail,
): void {
  const zxid = zxidOf(event);
  const committed = digests.get(zxid);
  if (digests.isDropped(zxid)) {
    fail(
      msg`[applied-everywhere-gives] ${hex(zxid)} was applied everywhere, and ${event.host} gives it away again`,
    );
  } else if (committed !== undefined && committed !== event.data.digest) {
    fail(
      msg`[committed-something-else] ${hex(zxid)} was committed, and is something else on ${event.host}`,
    );
  }
}

export const durability = defineWithLedger({
  summary: 'a committed transaction is never lost, and its zxid is never reused',
  start: (open: LedgerFactory): Committed => ({ survival: new SurvivalCheck(), digests: open() }),
  afterLoss(state, hosts) {
    state.standalone = new Map(hosts.map((host) => [host, 0]));
  },
  on: {
    serving: checkStandalone,
    delivered: ({ standalone }, event) => {
      if (standalone?.has(event.host)) standalone.set(event.host, zxidOf(event));
    },
    established: (state, event, fail) => {
      state.survival.established(event, fail);
      // After `accept-loss`, no commit of the restored history has been seen, yet it must survive.
      if (!state.hasHadLeader) state.survival.requireSurvival(zxidOf(event), fail);
      state.hasHadLeader = true;
    },
    committed: (state, event, fail) => {
      checkSameContents(state, event, fail);
      state.digests.set(zxidOf(event), event.data.digest);
      state.survival.requireSurvival(zxidOf(event), fail);
    },
    proposed: checkSameContents,
  },
});
