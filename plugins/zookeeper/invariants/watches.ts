/**
 * Watches: a client receives an event for each change that it watches, and no others, in order, and
 * before it sees the result of the change. A client that reconnects immediately receives the events
 * it missed.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from '../trace.ts';
import type { TracedRequest } from '../workloads/wire/operations.ts';
import { connectionOf, messageKeyOf } from './client-events.ts';
import { HeldWatches } from './held-watches.ts';
import { type Fail, hex, zxidOf } from './history.ts';
import { ReferenceModel, TRACK_REFERENCE } from './reference/reference.ts';
import { expectedRestoredWatches } from './set-watches.ts';

/** Event types of the protocol. */
const EVENT_TYPES: Readonly<Record<number, string>> = {
  1: 'created',
  2: 'deleted',
  3: 'changed',
  4: 'children',
};
const NO_NODE = -101;
const NO_WATCHER = -121;
/** The watches that each type of removeWatches removes. */
const REMOVED = { 1: ['children'], 2: ['data'], 3: ['data', 'children'] } as const;

interface Connection {
  readonly held: HeldWatches;
  /** Events received while setWatches is in progress, as `TYPE PATH`. */
  catchingUp: string[] | undefined;
}

interface WatchState {
  readonly reference: ReferenceModel;
  readonly connections: Map<string, Connection>;
  readonly waiting: Map<string, TracedRequest>;
}

/** Updates the watches that the server holds after this reply. */
function register({ held }: Connection, asked: TracedRequest, err: number, fail: Fail): void {
  const { op, path = '', watch, type } = asked;
  if (op === 'addWatch' && err === 0)
    addPersistent(held, path, type === 0 ? 'persistent' : 'recursive');
  else if (op === 'removeWatches') remove(held, asked, err, fail);
  else if (watch !== true) return;
  else if (err === 0) held.watch(op === 'getChildren2' ? 'children' : 'data', path);
  else if (err === NO_NODE && op === 'exists') held.watch('data', path);
}

function addPersistent(held: HeldWatches, path: string, mode: 'persistent' | 'recursive'): void {
  held.watch('data', path, mode);
  held.watch('children', path, mode);
}

function remove(
  held: HeldWatches,
  { path = '', type }: TracedRequest,
  err: number,
  fail: Fail,
): void {
  const isThere = held.unwatch(REMOVED[type as keyof typeof REMOVED], path);
  if (isThere && err === NO_WATCHER)
    fail(msg`[no-watch-found] no watch of ${path} is found, where there is one`);
  if (!isThere && err === 0)
    fail(msg`[watch-removed-where] a watch of ${path} is removed, where there is none`);
}

function checkSetWatches(
  state: WatchState,
  connection: Connection,
  asked: TracedRequest,
  zxid: number,
  fail: Fail,
): void {
  const { held } = connection;
  const received = connection.catchingUp ?? [];
  connection.catchingUp = undefined;

  const expected = expectedRestoredWatches(state.reference.tree, asked, zxid);
  if (received.join() !== expected.events.join()) {
    fail(
      msg`[setwatches-told-where] setWatches at ${hex(zxid)} told [${received}] where [${expected.events}] was due`,
    );
  }

  for (const path of expected.data) held.watch('data', path);
  for (const path of expected.children) held.watch('children', path);
  for (const path of asked.persistentWatches ?? []) addPersistent(held, path, 'persistent');
  for (const path of asked.persistentRecursiveWatches ?? []) addPersistent(held, path, 'recursive');
}

function checkNotification(state: WatchState, event: EventOf<'client-notified'>, fail: Fail): void {
  const { reference, connections } = state;
  const connection = connections.get(connectionOf(event));
  if (connection === undefined || reference.isTreeUnknown) return;

  const received = `${EVENT_TYPES[event.data.event]} ${event.data.path}`;
  if (connection.catchingUp !== undefined) {
    connection.catchingUp.push(received);
    return;
  }

  const due = connection.held.nextExpected(reference.identitiesOf(event));
  if (due === undefined)
    fail(
      msg`[event-not-happened] an event [${received}] has not happened, or nobody watches for it`,
    );
  else if (due !== received)
    fail(msg`[event-comes-where] an event [${received}] comes where [${due}] was due`);
}

function checkReply(state: WatchState, event: EventOf<'client-answered'>, fail: Fail): void {
  const { reference, connections, waiting } = state;
  const key = messageKeyOf(event);
  const asked = waiting.get(key);
  waiting.delete(key);
  const connection = connections.get(connectionOf(event));
  if (connection === undefined || reference.isTreeUnknown) return;
  const zxid = zxidOf(event);
  const missed = connection.held.advanceTo(zxid, reference.identitiesOf(event));
  if (missed.length > 0)
    fail(msg`[answer-comes-before] an answer at ${hex(zxid)} comes before the events [${missed}]`);
  if (asked?.op.startsWith('setWatches')) checkSetWatches(state, connection, asked, zxid, fail);
  if (asked !== undefined) register(connection, asked, event.data.err, fail);
}

export const watches = defineInvariant({
  summary: 'watch events match the changes, arrive in order, and are delivered before the new data',
  start: (): WatchState => ({
    reference: new ReferenceModel(),
    connections: new Map(),
    waiting: new Map(),
  }),
  on: {
    ...TRACK_REFERENCE,
    'client-connected': ({ reference, connections }, event) => {
      const held = new HeldWatches(reference.tree);
      connections.set(connectionOf(event), { held, catchingUp: undefined });
    },
    'client-asked': ({ reference, connections, waiting }, event) => {
      const asked = reference.recordRequest(event);
      const connection = connections.get(connectionOf(event));
      if (connection !== undefined && asked.op.startsWith('setWatches'))
        connection.catchingUp ??= [];
      waiting.set(messageKeyOf(event), asked);
    },
    'client-notified': checkNotification,
    'client-answered': checkReply,
  },
});
