/** Compiles the JSON Schemas of configuration files. Imports ajv lazily, only if some file has a schema. */

import type { ErrorObject, ValidateFunction } from 'ajv';
import { QuorateError } from '../base/errors/quorate-error.ts';
import type { ConfigurationFile } from '../plugin/declarations/define.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { Sources } from './load/sources.ts';

/** Validates the data of a file against its schema, and returns the errors. */
export type DocumentChecker = (name: string, data: unknown) => readonly ErrorObject[];

/**
 * @param directories the folder of each plugin, for schemas that are given by a path
 * @throws QuorateError plugin/bad-schema
 */
export async function documentChecker(
  { configurationFiles }: Registry,
  directories: ReadonlyMap<string, string>,
  sources: Sources,
): Promise<DocumentChecker | undefined> {
  const files = [...configurationFiles].filter(([, { definition }]) => definition.schema);
  if (files.length === 0) return undefined;

  const validators = new Map<string, ValidateFunction>();
  for (const [name, { plugin, definition }] of files) {
    try {
      const schema = schemaOf(definition, directories.get(plugin) ?? '', sources);
      validators.set(name, await compile(schema));
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw new QuorateError('plugin/bad-schema', { plugin, file: name, why });
    }
  }

  return (name, data) => {
    const validate = validators.get(name);
    return !validate || validate(data) ? [] : leafErrors(validate.errors ?? []);
  };
}

async function compile(schema: object): Promise<ValidateFunction> {
  // Drops `$schema`, because ajv may not know that spelling of the draft, and does not need it.
  const { $schema, ...rest } = schema as { $schema?: unknown };
  const Ajv = await importAjvFor(String($schema));
  const options = { allErrors: true, verbose: true, strict: false, validateFormats: false };
  return new Ajv(options).compile(rest);
}

async function importAjvFor(draft: string) {
  if (draft.includes('2020-12')) return (await import('ajv/dist/2020.js')).Ajv2020;
  if (draft.includes('2019-09')) return (await import('ajv/dist/2019.js')).Ajv2019;
  return (await import('ajv')).Ajv;
}

function schemaOf({ schema }: ConfigurationFile, directory: string, sources: Sources): object {
  if (typeof schema === 'object') return schema;
  const path = sources.nameOf(`${directory}/${schema}`);
  const read = sources.read(path);
  if (!read) throw new Error(`\`${path}\` does not exist`);
  if ('why' in read) throw new Error(`\`${path}\` cannot be read: ${read.why}`);
  return JSON.parse(read.text) as object;
}

/** Drops errors that only summarize others, such as those of `anyOf`. */
function leafErrors(errors: readonly ErrorObject[]): readonly ErrorObject[] {
  const leaves = errors.filter(({ keyword }) => !/^(anyOf|oneOf|allOf|if|not)$/.test(keyword));
  return leaves.length > 0 ? leaves : errors;
}
