/** The error for an invalid `zoo.cfg`. */

import type { Property } from '../../stdlib/formats/properties.ts';

export type WrappedException =
  | 'java.lang.IllegalArgumentException'
  | 'java.lang.NumberFormatException'
  | 'java.io.FileNotFoundException';

export const ILLEGAL_ARGUMENT = 'java.lang.IllegalArgumentException';
export const NUMBER_FORMAT = 'java.lang.NumberFormatException';

/** `QuorumPeerConfig.ConfigException`. `key` and `line` say where the file is wrong. */
export class ConfigError extends Error {
  constructor(
    message: string,
    /** The class of the underlying JDK exception, if any. */
    readonly wrapped?: WrappedException,
    readonly key?: string,
    readonly line?: number,
  ) {
    super(message);
    this.name = 'ConfigError';
  }
}

/** Runs `read`, and adds the property's key and line to any error. @throws ConfigError */
export function withPosition(property: Property, read: () => void): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new ConfigError(error.message, error.wrapped, property.key, property.line);
  }
}
