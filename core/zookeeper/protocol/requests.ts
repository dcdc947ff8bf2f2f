/** Requests and replies of `org.apache.zookeeper.proto`. Records with the same wire format share a codec. */

import { type Codec, JuteError, NULL_FIELD } from './jute.ts';
import {
  bool,
  buffer,
  type DecodedValue,
  int,
  list,
  long,
  nullableText,
  presentText,
  record,
  text,
  texts,
} from './record.ts';
import { Acl, acls, Id, Stat } from './records.ts';

/** create, create2, createContainer; `flags` is a `CreateMode`. */
export const CreateRequest = record({ path: presentText, data: buffer, acl: acls, flags: int });
export type CreateRequest = DecodedValue<typeof CreateRequest>;

export const CreateTtlRequest = record({ ...CreateRequest.fields, ttlMs: long });
export type CreateTtlRequest = DecodedValue<typeof CreateTtlRequest>;

/** The request of delete, and of check inside a multi. Version -1 matches any version. */
export const PathVersionRequest = record({ path: presentText, version: int });
export type PathVersionRequest = DecodedValue<typeof PathVersionRequest>;

/** exists, getData, getChildren, getChildren2. */
export const PathWatchRequest = record({ path: presentText, watch: bool });
export type PathWatchRequest = DecodedValue<typeof PathWatchRequest>;

export const SetDataRequest = record({ path: text, data: buffer, version: int });
export type SetDataRequest = DecodedValue<typeof SetDataRequest>;

/** The request of setACL. `version` is compared with the znode's `aversion`; -1 matches any version. */
export const SetAclRequest = record({ path: text, acl: acls, version: int });
export type SetAclRequest = DecodedValue<typeof SetAclRequest>;

/** getACL, sync, getAllChildrenNumber, getEphemerals; also the replies to create and sync. */
export const PathRecord = record({ path: text });
export type PathRecord = DecodedValue<typeof PathRecord>;

/** addWatch, checkWatches, removeWatches: a path with a mode or a watcher type. */
export const PathTypeRequest = record({ path: nullableText, type: int });
export type PathTypeRequest = DecodedValue<typeof PathTypeRequest>;

export const AuthPacket = record({ type: int, scheme: text, auth: buffer });
export type AuthPacket = DecodedValue<typeof AuthPacket>;

/** Neither the list nor its paths may be null. */
const presentPaths: Codec<readonly string[]> = {
  read(input) {
    const paths = input.vector(presentText.read);
    if (paths === null) throw new JuteError(NULL_FIELD);
    return paths;
  },
  write: texts.write,
};

export const SetWatches = record({
  relativeZxid: long,
  dataWatches: presentPaths,
  existWatches: presentPaths,
  childWatches: presentPaths,
});
export type SetWatches = DecodedValue<typeof SetWatches>;

/** setWatches2: {@link SetWatches} plus the watches of addWatch. */
export const SetWatches2 = record({
  ...SetWatches.fields,
  persistentWatches: texts,
  persistentRecursiveWatches: texts,
});
export type SetWatches2 = DecodedValue<typeof SetWatches2>;

/**
 * The request of reconfig: comma-separated server lines to add or change and ids to remove, or a full member list.
 * `curConfigId` is the version to change; -1n matches any. The reply is a `GetDataResponse`.
 */
export const ReconfigRequest = record({
  joiningServers: nullableText,
  leavingServers: nullableText,
  newMembers: nullableText,
  curConfigId: long,
});
export type ReconfigRequest = DecodedValue<typeof ReconfigRequest>;

/** sasl: `GetSASLRequest` and `SetSASLResponse`. */
export const SaslToken = record({ token: buffer });

// Replies.

/** create2, createContainer, createTTL. */
export const Create2Response = record({ path: text, stat: Stat });
/** `{ path, stat }` of the new znode. */
export type Create2Response = DecodedValue<typeof Create2Response>;

export const GetDataResponse = record({ data: buffer, stat: Stat });
export type GetDataResponse = DecodedValue<typeof GetDataResponse>;

export const GetAclResponse = record({ acl: list(Acl), stat: Stat });
/** `{ acl, stat }` of a znode. */
export type GetAclResponse = DecodedValue<typeof GetAclResponse>;

export const GetChildrenResponse = record({ children: texts });

export const GetChildren2Response = record({ children: texts, stat: Stat });
/** `{ children, stat }`: the names of the children, and the Stat of their parent. */
export type GetChildren2Response = DecodedValue<typeof GetChildren2Response>;

/** The reply to whoAmI. Each `id` contains only the user name. */
export const WhoAmIResponse = record({ clients: list(Id) });

export const GetAllChildrenNumberResponse = record({ totalNumber: int });
