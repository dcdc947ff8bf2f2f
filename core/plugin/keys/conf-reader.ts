/** `sys.conf`: reads the configuration files of a host for its programs. */

import { ProgramError } from '../../simulator/host/system.ts';
import { lastOfEach, readProperties } from '../../stdlib/formats/properties.ts';
import type { ConfigurationFile } from '../declarations/configuration-file.ts';
import type { Registry } from '../loading/registry.ts';
import { collectInto, createScalarNode, NO_LOCATION } from '../values/problem.ts';
import type { Problem } from '../values/source.ts';
import { plainContext, type Type } from '../values/type.ts';
import { typeOfKey } from './configuration-keys.ts';
import { readDocument } from './document.ts';

/**
 * Creates `sys.conf` for a plugin's programs. Values have their declared types. A missing file
 * counts as empty, so defaults can suffice.
 */
export function createConfReader(registry: Registry, plugin: string, hosts: readonly string[]) {
  return (name: string, read: (path: string) => string | undefined) => {
    const declaration = registry.configurationFiles.get(name);
    if (declaration?.plugin !== plugin) {
      throw new Error(`the plugin \`${plugin}\` declares no configuration file \`${name}\``);
    }
    const { definition: file } = declaration;
    const text = read(file.path);
    const values =
      file.format === 'document' ? readDocument(name, file, text) : readKeys(file, text, hosts);
    return values as Readonly<Record<string, unknown>>;
  };
}

function readKeys(file: ConfigurationFile, text: string | undefined, hosts: readonly string[]) {
  const { path } = file;
  const given = lastOfEach(readProperties(text ?? ''));

  const values: Record<string, unknown> = {};
  const exactKeys = Object.keys(file.keys).filter((key) => !key.includes('*'));
  const otherGivenKeys = [...given.keys()].filter((key) => !Object.hasOwn(file.keys, key));
  for (const key of [...exactKeys, ...otherGivenKeys]) {
    const type = typeOfKey(file, key);
    if (!type) continue;

    const rawValue = given.get(key)?.value ?? type.default;
    if (rawValue !== undefined) {
      const problems: Problem[] = [];
      const context = plainContext(collectInto(problems), hosts);
      const value = type.read(createScalarNode(rawValue.trim(), NO_LOCATION), context);
      if (problems[0]) throw new ProgramError(`${path}: \`${key}\`: ${problems[0].message}`);
      values[key] = convertDurationToMillis(type, value);
    } else if (!type.optional) {
      const why = text === undefined ? 'No such file or directory' : `\`${key}\` is not set`;
      throw new ProgramError(`${path}: ${why}`);
    }
  }

  return values;
}

/** Converts a duration from microseconds (scenarios) to milliseconds (programs). Other values pass through. */
export function convertDurationToMillis(type: Type<unknown> | undefined, value: unknown): unknown {
  return type?.kind === 'duration' && typeof value === 'number' ? value / 1_000 : value;
}
