/** The exports of the client library and its recipes, for core and plugins. */

export { Code } from '../protocol/codes.ts';
export { EventType, KeeperState } from '../protocol/opcodes.ts';
export type { Acl, Id, Stat } from '../protocol/records.ts';
export { OPEN_ACL } from '../protocol/records.ts';
export { Client, connect } from './client.ts';
export type { SessionTicket } from './client-session.ts';
export type { ClientState } from './events.ts';
export { eventText, type WatchedEvent, type Watcher } from './events.ts';
export type { Guard } from './guarded-addition.ts';
export { is, KeeperException } from './keeper-exception.ts';
export { Lost } from './lost.ts';
export type {
  CreateOptions,
  Data,
  Mode,
  MultiOp,
  MultiOpResult,
  NodeData,
  ReadOp,
  ReadOpResult,
  ServerChange,
} from './operations.ts';
export type { ClientOptions, ConnectOptions, RemoveOptions } from './options.ts';
export { PathError } from './paths.ts';
export { Barrier, DoubleBarrier, type Inside } from './recipes/barrier.ts';
export { Counter } from './recipes/counter.ts';
export { Election, type Leader } from './recipes/election.ts';
export { followChildren, followData } from './recipes/follow.ts';
export type { Held } from './recipes/held.ts';
export { Mutex, ReadWriteLock, type SideOfLock } from './recipes/lock.ts';
export { NaiveMutex } from './recipes/naive-mutex.ts';
export { Queue, type Taken } from './recipes/queue.ts';
export type { WatchKind } from './watches.ts';
export { ZooKeeper } from './zookeeper.ts';
