/**
 * NameNodes that have applied the same transactions have the same namespace. The sum of digests
 * is stored for every prefix of the edits, so the edits between two prefixes can be compared.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { type Fail, Namespaces, TRACK_NAMENODES, TRACK_REPLAYS } from './namespaces.ts';

const MODULUS = 2 ** 32;

interface Prefix {
  readonly digest: number;
  readonly host: string;
}

/** Prefixes of the edit log, by their last transaction id. */
type Prefixes = Map<number, Prefix>;

function extend(
  namespaces: Namespaces<Prefixes>,
  event: EventWith<'first' | 'last' | 'digest'>,
  fail: Fail,
): void {
  const prefixes = namespaces.ofNameNode(event);
  if (!prefixes) return;

  // After a restore, the history begins with the restored image.
  if (prefixes.size === 0) prefixes.set(event.data.first - 1, { digest: 0, host: '' });
  const before = prefixes.get(event.data.first - 1);
  // Skips a NameNode that started from an image whose edits are not in the trace.
  if (!before) return;

  const digest = (before.digest + event.data.digest) % MODULUS;
  const { last } = event.data;
  const known = prefixes.get(last);
  if (!known) prefixes.set(last, { digest, host: event.host });
  else if (known.digest !== digest) {
    const range = msg`[range] ${event.data.first} to ${last}`;
    fail(msg`[edits-not-those] the edits ${range} on ${event.host} are not those on ${known.host}`);
  }
}

export const sameHistory = defineInvariant({
  summary: 'NameNodes that have applied the same transactions have the same namespace',
  start: () => new Namespaces<Prefixes>(() => new Map([[0, { digest: 0, host: '' }]])),
  dataOf: 'NameNode',
  afterLoss: (namespaces: Namespaces<Prefixes>, hosts) =>
    namespaces.beginAgain(hosts, () => new Map()),
  background: TRACK_REPLAYS,
  on: {
    ...TRACK_NAMENODES,
    'journalnode/edits-durable': extend,
    'edits-applied': extend,
  },
});
