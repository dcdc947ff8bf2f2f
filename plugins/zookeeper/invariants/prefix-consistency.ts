/**
 * Prefix consistency: of any two histories, one is a prefix of the other. Servers at the same zxid
 * must therefore have the same tree, however they obtained it.
 */

import { msg } from '../../../core/plugin/internal.ts';
import type { EventWith } from '../trace.ts';
import { epochOf, type Fail, hex, ServerHistories, zxidOf } from './history.ts';
import { defineWithLedger, type Ledger, type LedgerFactory } from './ledger.ts';

interface Trees {
  /** By zxid: the first tree seen there. */
  readonly seen: Ledger<{ readonly tree: number; readonly host: string }>;
  readonly servers: ServerHistories;
}

function compare({ seen, servers }: Trees, event: EventWith<'zxid' | 'tree'>, fail: Fail): void {
  const zxid = zxidOf(event);
  // Skips epoch 0, which is the empty tree or the history of a standalone server.
  if (epochOf(zxid) === 0 || servers.isAlone(event)) return;
  const { host } = event;
  const { tree } = event.data;
  const first = seen.get(zxid);
  if (first === undefined) seen.set(zxid, { tree, host });
  else if (first.tree !== tree) {
    fail(msg`[another-tree-than] ${host} has another tree at ${hex(zxid)} than ${first.host} had`);
  }
}

export const prefixConsistency = defineWithLedger({
  summary: 'for any two histories, one is a prefix of the other; equal zxids imply equal trees',
  start: (open: LedgerFactory): Trees => ({ seen: open(), servers: new ServerHistories() }),
  on: {
    recovered: compare,
    truncated: compare,
    'snapshot-installed': compare,
    established: compare,
    delivered: compare,
    serving: (trees, event, fail) => {
      trees.servers.recordMode(event);
      compare(trees, event, fail);
    },
  },
});
