/** The origin of each configuration key on a host: the layer that set its final value. */

import type { ConfigurationFile } from '../../plugin/declarations/define.ts';
import { currentKeyName } from '../../plugin/keys/configuration-keys.ts';
import type { Span } from '../../plugin/values/source.ts';
import { readHadoopXml } from '../../stdlib/formats/hadoop-xml.ts';
import { readProperties } from '../../stdlib/formats/properties.ts';
import type { Layer, TextLayer } from './conf-layers.ts';

/** The key that stands for the whole text of a file. */
export const WHOLE_FILE = '';

export type KeyOrigin =
  /** From the defaults of the plugin's file. */
  | { readonly kind: 'base' }
  /** Computed by the plugin from the roles, because the cluster does not set the key. */
  | { readonly kind: 'computed' }
  /** Written by the user, as a YAML key or a line of a configuration file. Host-specific if `host` is set. */
  | {
      readonly kind: 'written';
      readonly at: Span;
      readonly host: string | undefined;
      /** Maps a position in the configuration file to its source location. Set only for `WHOLE_FILE`. */
      readonly placeAt?: TextLayer['placeAt'];
    };

/** For one file of one host: key -> origin. A file without keys has only the entry `WHOLE_FILE`. */
export type FileOrigins = ReadonlyMap<string, KeyOrigin>;

/** Host name -> file name -> origins. */
export type ConfOrigins = Map<string, Map<string, FileOrigins>>;

export function traceKeyOrigins(
  definition: ConfigurationFile | undefined,
  layers: readonly Layer[],
): FileOrigins {
  const origins = new Map<string, KeyOrigin>();
  for (const key of Object.keys(definition?.base ?? {})) origins.set(key, { kind: 'base' });

  for (const layer of layers) {
    if ('text' in layer) {
      // A layer with the file's complete content replaces all lower layers.
      origins.clear();
      const { at, host, placeAt, isComputed } = layer;
      origins.set(
        WHOLE_FILE,
        isComputed ? { kind: 'computed' } : { kind: 'written', at, host, placeAt },
      );
      for (const [key, keyAt] of keysIn(layer, definition)) {
        origins.set(key, { kind: 'written', at: keyAt, host });
      }
      continue;
    }

    for (const [key] of layer.keys) {
      const at = layer.map?.entries.find((entry) => entry.key === key)?.keyAt;
      const { host } = layer;
      const name = currentKeyName(key, definition?.renamed);
      origins.set(name, at ? { kind: 'written', at, host } : { kind: 'computed' });
    }
  }

  return origins;
}

/** Returns the keys of a text layer with their locations. Deprecated keys get their current names. */
function keysIn(
  layer: TextLayer,
  definition: ConfigurationFile | undefined,
): readonly (readonly [key: string, at: Span])[] {
  const { text, placeAt } = layer;
  if (definition?.format === 'properties') {
    return readProperties(text).map(({ key, line }) => [key, placeAt(line)]);
  }
  const read = definition?.format === 'hadoop-xml' ? readHadoopXml(text) : undefined;
  if (!read || 'failure' in read) return [];
  return read.properties.map(({ name, nameAt: { line, column } }) => {
    return [currentKeyName(name, definition?.renamed), placeAt(line, column, name.length)];
  });
}
