/**
 * Configuration files in JSON or YAML, whose contents a JSON Schema describes. The YAML parser is
 * loaded only for plugins that have such a file.
 */

import type { YAMLError } from 'yaml';
import { ProgramError } from '../../simulator/host/system.ts';
import { describeJsonError, describeYamlError } from '../../stdlib/formats/syntax-errors.ts';
import type {
  ConfigurationFile,
  ConfigurationSpec,
  DocumentSpec,
} from '../declarations/configuration-file.ts';
import type { PluginDefinition } from '../declarations/define.ts';

const NAME = /\.(json|ya?ml)$/i;

let parseYaml: ((text: string) => unknown) | undefined;

export function isDocument(spec: ConfigurationSpec): spec is DocumentSpec {
  const { schema } = spec as Partial<DocumentSpec>;
  // Rule out a keys-only declaration with a key called `schema`, whose value would be a `t.*` type.
  return typeof schema === 'string' || (typeof schema === 'object' && !('read' in schema));
}

export function hasDocumentName(name: string): boolean {
  return NAME.test(name);
}

export function documentFile(plugin: string, name: string, spec: DocumentSpec): ConfigurationFile {
  const { path = `/etc/${plugin}/${name}`, schema, contents } = spec;
  return { format: 'document', path, keys: {}, schema, ...(contents && { contents }) };
}

/** Loads the YAML parser if needed. Await it before {@link readDocument} reads YAML. */
export async function prepareDocuments(plugins: readonly PluginDefinition[]): Promise<void> {
  const specs = plugins.flatMap(({ configuration = {} }) => Object.values(configuration));
  if (parseYaml === undefined && specs.some(isDocument)) parseYaml = (await import('yaml')).parse;
}

/** Parses a file of a host, or returns its default contents if it is missing. @throws ProgramError */
export function readDocument(
  name: string,
  { path, contents }: ConfigurationFile,
  text: string | undefined,
): unknown {
  if (text === undefined) {
    if (contents) return contents;
    throw new ProgramError(`${path}: No such file or directory`);
  }

  const isJson = /\.json$/i.test(name);
  try {
    return isJson ? JSON.parse(text) : (parseYaml?.(text) ?? {});
  } catch (error) {
    const { message, linePos } = error as Error & Partial<Pick<YAMLError, 'linePos'>>;
    const place = linePos ? ` at line ${linePos[0].line}, column ${linePos[0].col}` : '';
    const why = isJson ? describeJsonError(message) : describeYamlError(message) + place;
    throw new ProgramError(`${path}: ${why}`);
  }
}
