/** The server side of `dfsadmin -reconfig`: a running daemon reloads its reconfigurable keys. */

import type { System } from '../../core/plugin/index.ts';
import { msg, recordRefusal } from '../../core/plugin/internal.ts';
import { illegalArgument } from '../../core/stdlib/java/index.ts';
import {
  Configuration,
  canReload,
  type HadoopKey,
  isHarmless,
  JavaException,
  type Logger,
  type RpcCall,
  type RpcImplementation,
} from '../hadoop-common/api.ts';
import { HDFS_SITE } from './keys/index.ts';

export const RECONFIGURATION_PROTOCOL = 'ReconfigurationProtocol';
const LOGGER = 'conf.ReconfigurableBase';

export interface KeyChange {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  /** Null if the change is in effect. */
  readonly error: string | null;
}

export interface ReconfigurationProtocol {
  startReconfiguration(params: Record<string, never>): null;
  /** The last reconfiguration; null if there was none. */
  getReconfigurationStatus(
    params: Record<string, never>,
  ): { readonly wallMs: number; readonly changes: readonly KeyChange[] } | null;
  listReconfigurableProperties(params: Record<string, never>): readonly string[];
}

/**
 * Applies a key from the new files, and throws JavaException for an invalid value. A key is `inert` if
 * the simulation never reads it, and `refused` if the simulation reads it only at startup.
 */
export type KeyHandler = ((next: Configuration) => void) | 'inert' | 'refused';

interface ReconfigurableDaemon {
  readonly role: 'NameNode' | 'DataNode';
  readonly sys: System;
  readonly log: Logger;
  /** The configuration in effect. Applied changes are written to it. */
  conf(): Configuration;
  /** The reconfigurable keys, in the order in which Hadoop lists them. */
  readonly keys: Readonly<Record<string, KeyHandler>>;
  /** @throws JavaException AccessControlException */
  checkSuperuser(call: RpcCall): void;
}

export function serveReconfiguration(
  daemon: ReconfigurableDaemon,
): RpcImplementation<ReconfigurationProtocol> {
  const keys = keysOfRelease(daemon);
  let last: ReturnType<ReconfigurationProtocol['getReconfigurationStatus']> = null;
  return {
    startReconfiguration(_, call) {
      daemon.checkSuperuser(call);
      last = { wallMs: daemon.sys.clock.wall(), changes: applyChanges({ ...daemon, keys }) };
      return null;
    },
    getReconfigurationStatus(_, call) {
      daemon.checkSuperuser(call);
      return last;
    },
    listReconfigurableProperties: () => Object.keys(keys),
  };
}

/** Leaves out the declared keys that an earlier release cannot reload. */
function keysOfRelease({ role, sys, keys }: ReconfigurableDaemon): Record<string, KeyHandler> {
  const reloaded = Object.entries(keys).filter(([name]) => {
    const key = HDFS_SITE.keys[name];
    return !key || canReload(role, key, sys.release);
  });
  return Object.fromEntries(reloaded);
}

/** A handler for a number that must be positive; `message` is the daemon's error for other values. */
export function positiveKeyHandler(
  key: HadoopKey<number>,
  message: string | ((value: number) => string),
  apply: (value: number) => void,
): KeyHandler {
  return (next) => {
    const value = next.read(key);
    if (value > 0) return apply(value);
    throw illegalArgument(typeof message === 'string' ? message : message(value));
  };
}

/** Applies changed reconfigurable keys. Changes to other keys are logged but left out of the reported status. */
function applyChanges({ sys, log, conf, keys }: ReconfigurableDaemon): KeyChange[] {
  log.info(LOGGER, 'Starting reconfiguration task.');
  const [current, next] = [conf(), Configuration.load(sys, HDFS_SITE)];
  const written = new Map([...current.written(), ...next.written()]);
  const changes: KeyChange[] = [];

  for (const key of written.keys()) {
    const [from, to] = [current.get(key), next.get(key)];
    if (from === to) continue;

    const shown = (value: string | undefined, absent: string) =>
      value !== undefined && SENSITIVE_KEY.test(key) ? '<redacted>' : (value ?? absent);

    if (!Object.hasOwn(keys, key)) {
      const values = `old value: ${shown(from, 'null')}, new value: ${shown(to, 'null')}`;
      log.info(LOGGER, `Property ${key} is not configurable: ${values}`);
      continue;
    }

    const values = `from "${shown(from, '<default>')}" to "${shown(to, '<default>')}"`;
    log.info(LOGGER, `Change property: ${key} ${values}.`);

    const error = applyKey(sys, key, keys[key]!, next);
    if (error === null && to === undefined) current.unset(key);
    else if (error === null) current.set(key, to!);
    changes.push({ key, from: from ?? '', to: to ?? '', error });
  }

  return changes;
}

/** Approximates the default of `hadoop.security.sensitive-config-keys`. */
const SENSITIVE_KEY = /(secret|password|pass|credential)$|secret\.key|account\.key|oauth.*token$/;

/** Returns the error message, or null. */
function applyKey(sys: System, key: string, handler: KeyHandler, next: Configuration) {
  if (handler === 'refused') return recordRefusal(sys, 'hdfs dfsadmin', `-reconfig of ${key}`);
  try {
    if (handler === 'inert') {
      const what = msg`[new-value-ignored] its new value has no effect`;
      sys.caveat({ notModelled: key, what, isProperty: true, isMinor: isHarmless(key) });
    } else handler(next);
    return null;
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    return error.message;
  }
}
