/** Invariants of the recipes, which hold under any fault. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { defineWorkOrderInvariant } from './work-in-order.ts';

/** Reader process -> the zxid of the newest configuration that it has read. */
type NewestZxids = Map<string, bigint>;

export const invariants = {
  'one-master': defineWorkOrderInvariant(
    'A master never completes a job after a later master has completed one',
    'master-worked',
  ),
  'one-holder': defineWorkOrderInvariant(
    'A lock holder never does work after a later holder has',
    'lock-used',
  ),
  'one-writer': defineWorkOrderInvariant(
    'A writer never writes under the shared lock after a later writer has',
    'shared-written',
  ),

  'readers-undisturbed': defineInvariant({
    summary: 'Nothing is written while a reader holds the shared lock',
    start: () => undefined,
    on: {
      'shared-read'(_, { host, data: { first, last } }, fail) {
        if (first !== last)
          fail(msg`[reads-then-under] ${host} reads ${first}, then ${last}, under one shared lock`);
      },
    },
  }),

  'names-unique': defineInvariant({
    summary: 'No name is issued twice',
    start: () => new Map<string, string>(),
    on: {
      named(owners, { host, data }, fail) {
        const { name } = data;
        const owner = owners.get(name);
        if (owner !== undefined)
          fail(msg`[gets-name] ${host} gets the name ${name}, which ${owner} has`);
        owners.set(name, host);
      },
    },
  }),

  'configuration-moves-on': defineInvariant<NewestZxids>({
    summary: 'No reader reverts to an older configuration',
    start: () => new Map(),
    on: {
      'config-read'(newest, { host, pid, data }, fail) {
        const reader = `${host}-${pid}`;
        const { zxid } = data;
        if (zxid < (newest.get(reader) ?? 0n))
          fail(msg`[returns-older-configuration] ${reader} returns to an older configuration`);
        newest.set(reader, zxid);
      },
    },
  }),

  'messages-in-order': defineInvariant({
    summary: 'Each listener receives every message exactly once, in order',
    start: () => new Map<string, number>(),
    on: {
      heard(last, { host, pid, data }, fail) {
        const listener = `${host}-${pid}`;
        const { message } = data;
        const before = last.get(listener) ?? -1;
        if (message !== before + 1)
          fail(msg`[hears-message-after] ${listener} hears message ${message} after ${before}`);
        last.set(listener, message);
      },
    },
  }),

  'missed-are-gone': defineInvariant({
    summary: 'A member is reported missing only after its session has ended',
    start: () => new Set<bigint>(),
    on: {
      'zookeeper/session-closed'(closed, { data }) {
        closed.add(data.session);
      },
      'member-missed'(closed, { host, data: { member, session } }, fail) {
        if (!closed.has(session))
          fail(msg`[misses-whose-session] ${host} misses ${member}, whose session lives`);
      },
    },
  }),

  'progress-grows': defineInvariant({
    summary: "A worker's progress never decreases within a session",
    start: () => new Map<string, number>(),
    on: {
      'progress-seen'(seen, { host, pid, data: { member, session, percent } }, fail) {
        const key = `${host}-${pid} ${member} ${session}`;
        const before = seen.get(key) ?? 0;
        if (percent < before)
          fail(msg`[falls-from] ${member} falls from ${before} to ${percent} %`);
        seen.set(key, percent);
      },
    },
  }),
};
