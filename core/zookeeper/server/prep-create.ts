/** Validates create requests. The order of the checks decides which error a client gets. */

import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { Code } from '../protocol/codes.ts';
import type { MultiOperation } from '../protocol/multi.ts';
import { CreateMode, Op, Perm } from '../protocol/opcodes.ts';
import type { CreateRequest } from '../protocol/requests.ts';
import type { SingleTxn } from '../protocol/txn.ts';
import { CONTAINER_OWNER, MAX_TTL_MS, ownerKind, ttlOwner } from '../tree/ephemeral-owner.ts';
import { newStat } from '../tree/node.ts';
import { parentOf } from '../tree/path.ts';
import type { PrepContext } from './prep-context.ts';
import { KeeperError } from './request.ts';

type Create = Extract<MultiOperation, { request: CreateRequest }>;

interface Mode {
  readonly ephemeral: boolean;
  readonly sequential: boolean;
  readonly container: boolean;
  readonly ttl: boolean;
}

/** @throws KeeperError */
export function prepareCreate(context: PrepContext, operation: Create): SingleTxn {
  const { type, request } = operation;
  const ttlMs = type === Op.createTTL ? request.ttlMs : undefined;
  const { draft, header } = context;
  const { data } = request;
  const mode = modeOf(request.flags);
  checkTtl(context, mode, request.path, ttlMs);
  context.checkSession(mode.ephemeral);
  if (!request.path.includes('/') || request.path.includes('\0')) context.rejectPath(request.path);

  const acl = context.resolveAcl(request.acl, request.path);
  const parent = context.requireNode(parentOf(request.path));
  context.requirePermission(parent.acl, Perm.create, request.path);

  const path = mode.sequential ? request.path + sequence(parent.stat.cversion) : request.path;
  context.checkPath(path);
  if (draft.find(path) !== undefined) throw new KeeperError(Code.nodeExists, path);
  if (ownerKind(parent.stat.ephemeralOwner) === 'session') {
    throw new KeeperError(Code.noChildrenForEphemerals, path);
  }

  context.checkQuotaNode(path, data);
  context.checkQuota(path, data?.length ?? 0, 1);

  const stat = newStat(header.zxid, header.time, ownerOf(mode, header.clientId, ttlMs));
  const parentCVersion = draft.create(path, { stat, acl, data });
  if (type === Op.createContainer) return { type, path, data, acl, parentCVersion };
  if (type === Op.createTTL) return { type, path, data, acl, parentCVersion, ttlMs: ttlMs ?? 0n };
  return { type, path, data, acl, ephemeral: mode.ephemeral, parentCVersion };
}

/** Decodes the create flags. For invalid flags, the error's `path` holds a message, as in ZooKeeper. */
function modeOf(flags: number): Mode {
  if (flags < CreateMode.persistent || flags > CreateMode.persistentSequentialWithTtl) {
    const words = `Received an invalid flag value: ${flags} to convert to a CreateMode`;
    throw new KeeperError(Code.badArguments, words);
  }

  return {
    ephemeral: flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential,
    sequential:
      flags === CreateMode.persistentSequential ||
      flags === CreateMode.ephemeralSequential ||
      flags === CreateMode.persistentSequentialWithTtl,
    container: flags === CreateMode.container,
    ttl: flags >= CreateMode.persistentWithTtl,
  };
}

function ownerOf(mode: Mode, session: bigint, ttlMs: bigint | undefined): bigint {
  if (mode.container) return CONTAINER_OWNER;
  if (mode.ttl) return ttlOwner(ttlMs ?? 0n);
  return mode.ephemeral ? session : 0n;
}

/**
 * Validates the TTL. Rejects a negative TTL in a non-TTL mode, unlike the real server, which accepts it and
 * then exits when it applies the transaction.
 */
function checkTtl(context: PrepContext, mode: Mode, path: string, ttlMs: bigint | undefined): void {
  if (!mode.ttl) {
    if (ttlMs !== undefined && ttlMs < 0n) noteBug(context.parts.sys, KNOWN_BUGS.negativeTtl);
    if (ttlMs !== undefined) throw new KeeperError(Code.badArguments, path);
    return;
  }
  if (!context.parts.config.extendedTypesEnabled) throw new KeeperError(Code.unimplemented);
  if (ttlMs === undefined || ttlMs <= 0n || ttlMs > MAX_TTL_MS) {
    throw new KeeperError(Code.badArguments, path);
  }
}

/** The suffix of a sequential node: ten characters, including a minus sign. */
function sequence(value: number): string {
  return value < 0 ? `-${`${-value}`.padStart(9, '0')}` : `${value}`.padStart(10, '0');
}
