/** Records of `org.apache.zookeeper.data` and `.proto`. Zxids and session ids are bigints. */

import type { Codec } from './jute.ts';
import { type DecodedValue, int, long, longNumber, nullableList, record, text } from './record.ts';

export const Id = record({ scheme: text, id: text });
/** An identity: `{ scheme, id }`. */
export type Id = DecodedValue<typeof Id>;

/** An entry of an access control list. `perms` are the bits of `Perm`. */
export interface Acl {
  /** The sum of read 1, write 2, create 4, delete 8 and admin 16. */
  readonly perms: number;
  /** Such as `world`, `digest` or `ip`. */
  readonly scheme: string;
  /** The identity within that scheme, such as `anyone`. */
  readonly id: string;
}

/** ACL schemes that reject a null id, because ZooKeeper parses it. In other schemes, a null id just never matches. */
const WITH_ID: ReadonlySet<string> = new Set(['world', 'digest', 'ip']);

export const Acl: Codec<Acl> = {
  read(input) {
    const perms = input.int();
    const scheme = input.text();
    return { perms, scheme, id: WITH_ID.has(scheme) ? input.presentText() : input.text() };
  },
  write(output, value) {
    output.int(value.perms);
    output.string(value.scheme);
    output.string(value.id);
  },
};

export const acls = nullableList(Acl);

/** `ZooDefs.Ids.OPEN_ACL_UNSAFE`. */
export const OPEN_ACL: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

const STAT_FIELDS = {
  czxid: long,
  mzxid: long,
  ctime: longNumber,
  mtime: longNumber,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: long,
} as const;

/** The Stat of a znode as sent to clients. */
export const Stat = record({ ...STAT_FIELDS, dataLength: int, numChildren: int, pzxid: long });
/**
 * The bigints `czxid`, `mzxid`, `pzxid` and `ephemeralOwner`, and the numbers `ctime`, `mtime`, `version`, `cversion`,
 * `aversion`, `dataLength` and `numChildren`.
 */
export type Stat = DecodedValue<typeof Stat>;

/** The Stat of a znode as stored by servers. Here `cversion` counts only child creations, not deletions. */
export const StatPersisted = record({ ...STAT_FIELDS, pzxid: long });
export type StatPersisted = {
  -readonly [K in keyof DecodedValue<typeof StatPersisted>]: DecodedValue<typeof StatPersisted>[K];
};

export const ReplyHeader = record({ xid: int, zxid: long, err: int });
export type ReplyHeader = DecodedValue<typeof ReplyHeader>;

export const WatcherEvent = record({ type: int, state: int, path: text });
export type WatcherEvent = DecodedValue<typeof WatcherEvent>;

const password: Codec<Uint8Array> = {
  read: (input) => input.buffer() ?? new Uint8Array(0),
  write: (output, value) => output.buffer(value),
};

/** The optional trailing read-only flag. Decoded as undefined for older clients, which omit it. */
const readOnly: Codec<boolean | undefined> = {
  read: (input) => (input.remaining > 0 ? input.bool() : undefined),
  write: (output, value) => (value === undefined ? undefined : output.bool(value)),
};

/** The first packet of a client. `sessionId` 0n requests a new session. */
export const ConnectRequest = record({
  protocolVersion: int,
  lastZxidSeen: long,
  timeoutMs: int,
  sessionId: long,
  password,
  readOnly,
});
export type ConnectRequest = DecodedValue<typeof ConnectRequest>;

/** The reply to {@link ConnectRequest}. `timeoutMs` 0: the session has expired. */
export const ConnectResponse = record({
  protocolVersion: int,
  timeoutMs: int,
  sessionId: long,
  password,
  readOnly,
});
export type ConnectResponse = DecodedValue<typeof ConnectResponse>;
