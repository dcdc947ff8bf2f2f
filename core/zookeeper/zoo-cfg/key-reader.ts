/** Access to the keys of a `zoo.cfg` with the conversions and messages of `QuorumPeerConfig`. */

import { strictBoolean } from './switches.ts';
import type { Property } from '../../stdlib/formats/properties.ts';
import { javaInt, notANumber } from '../../stdlib/java/index.ts';
import { ConfigError, NUMBER_FORMAT, type WrappedException } from './config-error.ts';
import { ZOO_KEYS, type ZooKeyName } from './keys.ts';

export class ConfigKeys {
  constructor(readonly table: ReadonlyMap<string, Property>) {}

  text(key: ZooKeyName): string | undefined {
    return this.table.get(key)?.value.trim();
  }

  int(key: ZooKeyName): number {
    const text = this.text(key) ?? ZOO_KEYS[key].default ?? '0';
    const value = javaInt(text);
    if (value === undefined) throw this.errorAt(key, notANumber(text), NUMBER_FORMAT);
    return value;
  }

  bool(key: ZooKeyName): boolean {
    const text = this.text(key) ?? ZOO_KEYS[key].default ?? 'false';
    const value = strictBoolean(text);
    if (value !== undefined) return value;
    throw this.errorAt(key, `Invalid option ${text} for ${key}. Choose 'true' or 'false.'`);
  }

  /** Creates an error located at the key's line. @param wrapped the class of the underlying JDK exception, if any */
  errorAt(key: string, message: string, wrapped?: WrappedException): ConfigError {
    return new ConfigError(message, wrapped, key, this.table.get(key)?.line);
  }
}
