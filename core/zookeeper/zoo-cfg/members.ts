/** Reads the membership: the lines `server.N`, `group.N` and `weight.N`. */

import type { Property } from '../../stdlib/formats/properties.ts';
import { lastOfEach, readProperties } from '../../stdlib/formats/properties.ts';
import { javaLong, notANumber } from '../../stdlib/java/index.ts';
import { ConfigError, ILLEGAL_ARGUMENT, NUMBER_FORMAT, withPosition } from './config-error.ts';
import type { QuorumConfig, ServerSpec } from './quorum-config.ts';
import { parseServerLine } from './server-line.ts';

export type ConfiguredMembership = Pick<QuorumConfig, 'servers' | 'groups' | 'weights' | 'version'>;

interface Options {
  /** True for a dynamic file, which may contain only membership lines. */
  readonly strict: boolean;
  readonly standaloneEnabled: boolean;
  /** `multiAddress.enabled`. */
  readonly allowsSeveral?: boolean;
  readonly log: { push(line: { level: 'WARN' | 'ERROR'; text: string }): unknown };
}

/** @throws ConfigError with the message of the real server */
export function readMembership(
  table: ReadonlyMap<string, Property>,
  options: Options,
): ConfiguredMembership {
  const servers = new Map<number, ServerSpec>();
  const groups = new Map<number, readonly number[]>();
  const weights = new Map<number, number>();
  const grouped = new Set<number>();
  let version = 0n;

  for (const property of table.values()) {
    const key = property.key.trim();
    withPosition(property, () => {
      if (key.startsWith('server.')) {
        const sid = idOf(key);
        servers.set(sid, parseServerLine(sid, property.value, options.allowsSeveral));
      } else if (key.startsWith('group')) {
        groups.set(idOf(key), groupMembers(property.value, grouped));
      } else if (key.startsWith('weight')) {
        weights.set(idOf(key), long(property.value));
      } else if (options.strict && key === 'version') {
        version = hexadecimal(property.value);
      } else if (options.strict) {
        throw new ConfigError(`Unrecognised parameter: ${key}`);
      }
    });
  }

  const hierarchical = groups.size + weights.size > 0;
  const sorted = [...servers.values()].sort((a, b) => a.sid - b.sid);
  if (hierarchical) checkGroups(sorted, grouped);
  checkCount(sorted, options);
  return { servers: sorted, version, ...(hierarchical && { groups, weights }) };
}

/** Parses a text that has only membership lines. @throws ConfigError */
export function parseMembership(
  text: string,
  standaloneEnabled: boolean,
  allowsSeveral = false,
): ConfiguredMembership {
  const table = lastOfEach(readProperties(text));
  return readMembership(table, { strict: true, standaloneEnabled, allowsSeveral, log: [] });
}

/** Whether the servers form an ensemble, as opposed to a standalone server. */
export function isDistributed(members: ConfiguredMembership, standaloneEnabled: boolean): boolean {
  return !standaloneEnabled || voters(members.servers).length > 1;
}

const voters = (servers: readonly ServerSpec[]) => servers.filter((s) => s.role === 'participant');

/** Validates the number of voters. A single voter runs standalone, and then cannot have observers. */
function checkCount(servers: readonly ServerSpec[], { standaloneEnabled, log }: Options): void {
  const count = voters(servers).length;
  const isQuorum = count >= (standaloneEnabled ? 2 : 1);
  if (isQuorum) {
    const few = 'No server failure will be tolerated. You need at least 3 servers.';
    const even = 'Non-optimal configuration, consider an odd number of servers.';
    if (count < 3 || count % 2 === 0) log.push({ level: 'WARN', text: count < 3 ? few : even });
    return;
  }
  if (!standaloneEnabled)
    throw illegal('standaloneEnabled = false then number of participants should be >0');

  if (count === 1)
    log.push({
      level: 'ERROR',
      text: 'Invalid configuration, only one server specified (ignoring)',
    });
  if (servers.length === count) return;

  throw illegal(
    `Observers w/o ${count === 0 ? 'participants' : 'quorum'} is an invalid configuration`,
  );
}

/** Checks that every voter is in a group. The missing space in the message is copied from ZooKeeper. */
function checkGroups(servers: readonly ServerSpec[], grouped: ReadonlySet<number>): void {
  for (const { sid } of voters(servers)) {
    if (!grouped.has(sid)) throw new ConfigError(`Server ${sid}is not in a group`);
  }
}

function groupMembers(value: string, grouped: Set<number>): number[] {
  return value.split(':').map((part) => {
    const sid = long(part);
    if (grouped.has(sid)) throw new ConfigError(`Server ${sid}is in multiple groups`);
    grouped.add(sid);
    return sid;
  });
}

const idOf = (key: string): number => long(key.slice(key.indexOf('.') + 1));

function long(text: string): number {
  const value = javaLong(text);
  if (value === undefined) throw new ConfigError(notANumber(text), NUMBER_FORMAT);
  return value;
}

/** `Long.parseLong(text, 16)`. */
function hexadecimal(text: string): bigint {
  if (!/^[0-9a-fA-F]{1,16}$/.test(text)) throw new ConfigError(notANumber(text), NUMBER_FORMAT);
  return BigInt(`0x${text}`);
}

const illegal = (text: string): ConfigError => new ConfigError(text, ILLEGAL_ARGUMENT);
