/** Validates data against the JSON Schemas that the package publishes in schemas/. Loads ajv on first use. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Ajv, ErrorObject, ValidateFunction } from 'ajv';
import { uniqueBy } from '../../base/util/lists.ts';
import type { JsonSchema } from '../../plugin/values/json-schema.ts';
import { pruneSchema } from './prune.ts';

/** A value that its schema does not allow. */
export interface SchemaMismatch {
  /** The keys and indexes that lead to the value. */
  readonly path: readonly string[];
  /** What is wrong, as the rest of a sentence about the value: "must be a number". */
  readonly why: string;
  /** The schema's own advice. */
  readonly advice?: string | undefined;
}

export type SchemaCheck = (value: unknown) => readonly SchemaMismatch[];

const MAX_NAMED_FIELDS = 5;
const load = createRequire(import.meta.url);
const checks = new Map<string, SchemaCheck>();

export function schemaPath(name: string): string {
  return join(dirname(load.resolve('quorate/package.json')), 'schemas', `${name}.json`);
}

/** Says which fields of a stored file are damaged. Returns undefined if it fits its schema. */
export function describeDamage(
  name: 'run-report' | 'assessment' | 'exploration' | 'saved-outcomes',
  value: unknown,
): string | undefined {
  if (!checks.has(name))
    checks.set(name, compileSchema(JSON.parse(readFileSync(schemaPath(name), 'utf8'))));
  const descriptions = checks.get(name)!(value).map(
    ({ path, why }) => `${formatPath(path)} ${why}`,
  );
  const omittedCount = descriptions.length - MAX_NAMED_FIELDS;
  const named = [
    ...descriptions.slice(0, MAX_NAMED_FIELDS),
    ...(omittedCount > 0 ? [`and ${omittedCount} more`] : []),
  ];
  return descriptions.length > 0 ? named.join('; ') : undefined;
}

/** Formats a path as `rows[2].cells`. */
export function formatPath(path: readonly string[]): string {
  const parts = path.map((part) => (/^\d+$/.test(part) ? `[${part}]` : `.${part}`));
  return path.length === 0 ? 'the file' : `\`${parts.join('').replace(/^\./, '')}\``;
}

/**
 * A definition is compiled when a value first reaches it. Ajv would compile all of them at once,
 * which takes a second for the schema of scenarios.
 * @param keys all keys of the values that will be checked, if they are known
 */
export function compileSchema(
  { definitions = {}, ...root }: JsonSchema,
  keys?: ReadonlySet<string>,
): SchemaCheck {
  const ajv = new (load('ajv') as { Ajv: typeof Ajv }).Ajv({
    allErrors: true,
    verbose: true,
    strict: false,
    meta: false,
    validateSchema: false,
    code: { optimize: false },
  });

  // Each `$ref` becomes the custom keyword `use`, so that Ajv does not follow it. `use` compiles its target on demand.
  const compile = (schema: unknown): ValidateFunction => {
    const text = JSON.stringify(keys ? pruneSchema(schema as JsonSchema, keys) : schema);
    return ajv.compile(JSON.parse(text.replaceAll('"$ref":"#/definitions/', '"use":"')));
  };

  const compiled = new Map<string, ValidateFunction>();
  function use(name: string, value: unknown, _: unknown, at?: { instancePath: string }): boolean {
    if (!compiled.has(name)) compiled.set(name, compile((definitions as JsonSchema)[name]));
    const validate = compiled.get(name)!;
    const isValid = validate(value);
    use.errors = (validate.errors ?? []).map((error) => ({
      ...error,
      // Ajv overwrites the other fields of a custom keyword's errors, so `params` carries the original error and its
      // full path to `mismatchesOf`.
      params: { inner: error.params.inner ?? error, path: `${at?.instancePath}${pathOf(error)}` },
    }));
    return isValid;
  }

  use.errors = [] as ErrorObject[];
  ajv.addKeyword({ keyword: 'use', schemaType: 'string', validate: use });
  const validate = compile(root);
  return (value) => (validate(value) ? [] : mismatchesOf(validate.errors ?? []));
}

function pathOf({ params, instancePath }: ErrorObject): string {
  return params.path ?? instancePath;
}

/** Each branch of an `anyOf` fails in its own way. The errors deepest in the value are from the branch that was meant. */
function mismatchesOf(errors: readonly ErrorObject[]): readonly SchemaMismatch[] {
  const mismatches = errors
    .map(
      (error): ErrorObject => ({ ...(error.params.inner ?? error), instancePath: pathOf(error) }),
    )
    .filter(({ keyword }) => !/^(anyOf|oneOf|allOf|if)$/.test(keyword))
    .map(toMismatch);
  const ancestorPaths = new Set(
    mismatches.flatMap(({ path }) =>
      path.map((_, length) => JSON.stringify(path.slice(0, length))),
    ),
  );
  const deepest = mismatches.filter(({ path }) => !ancestorPaths.has(JSON.stringify(path)));
  const onePerPath = uniqueBy(deepest, ({ path }) => JSON.stringify(path));
  return onePerPath.length > 0 ? onePerPath : [{ path: [], why: 'is not allowed' }];
}

function toMismatch(error: ErrorObject): SchemaMismatch {
  const { instancePath, keyword, params, message = 'is not allowed', parentSchema } = error;
  // `instancePath` is a JSON Pointer, such as `/rows/2`. Within a key, `~1` stands for `/` and `~0` for `~`.
  const path = instancePath
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  const advice = parentSchema?.errorMessage ?? parentSchema?.patternErrorMessage;

  switch (keyword) {
    case 'required':
      return { path: [...path, params.missingProperty], why: 'is missing' };
    case 'additionalProperties':
      return { path: [...path, params.additionalProperty], why: 'is not allowed', advice };
    case 'type':
      return { path, why: `must be of type ${[params.type].flat().join(' or ')}`, advice };
    case 'enum':
      return { path, why: 'is none of the allowed values', advice };
    case 'pattern':
      return { path, why: 'does not have the expected form', advice };
    default:
      return { path, why: message, advice };
  }
}
