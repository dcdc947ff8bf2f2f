/** Checks the files that `validate` has accepted against their JSON Schemas, to report what an editor would flag. */

import { basename, dirname, relative, resolve } from 'node:path';
import { unescape as decodePath } from 'node:querystring';
import { parse } from 'yaml';
import { readText } from '../../../core/base/input/text.ts';
import { memoize } from '../../../core/base/util/maps.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { JsonSchema } from '../../../core/plugin/values/json-schema.ts';
import { warning } from '../../../core/plugin/values/problem.ts';
import type { Problem, SourceNode, Span } from '../../../core/plugin/values/source.ts';
import { clusterOfComposeFile } from '../../../core/scenario/compose.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import { isClusterName } from '../../../core/scenario/named-clusters.ts';
import { buildUncompactedSchema, type SchemaKind } from '../../../core/scenario/schema/index.ts';
import { keysIn } from '../../../core/scenario/schema/prune.ts';
import {
  compileSchema,
  formatPath,
  type SchemaCheck,
  schemaPath,
} from '../../../core/scenario/schema/published.ts';
import type { LoadedCourse } from '../../../features/interactive/course/load-course.ts';

const YAML_OR_JSON_CONFIG = /(rc|\.ya?ml|(?<!package)\.json)$/;

interface CheckedFile {
  readonly kind: SchemaKind | 'course' | 'config';
  readonly text: string | undefined;
  /** The plugins of the file's cluster. */
  readonly registry?: Registry | undefined;
}

interface ParsedFile extends CheckedFile {
  readonly file: string;
  readonly text: string;
  readonly data: unknown;
}

const SCHEMA_LINE = /^\uFEFF?#\s*yaml-language-server:\s*\$schema=(\S+)/m;

/**
 * Reports schema violations as warnings, since the files still run. Skips files that the loader has rejected.
 *
 * A file is checked against the Quorate schema that its `$schema` comment names. Failing that, it gets a schema built
 * from its cluster's plugins, or the published schema if it is a course or the project's configuration.
 */
export function schemaWarnings(course: LoadedCourse, configFile?: string): readonly Problem[] {
  const files = parseAcceptedFiles(course, configFile);
  const checks = new SchemaChecks(keysIn(files.map(({ data }) => data)));

  return files.flatMap((file) => {
    const check = checks.namedIn(file) ?? checks.defaultFor(file);
    return check ? mismatchWarnings(file, check) : [];
  });
}

function parseAcceptedFiles(course: LoadedCourse, configFile: string | undefined): ParsedFile[] {
  return [...filesOf(course, configFile)].flatMap(([file, { text, kind, registry }]) => {
    const isRejected = course.loaded.problems.some(({ at }) => at.file === file);
    if (text === undefined || isRejected || clusterOfComposeFile(file, text)) return [];

    const data: unknown = parse(text, { merge: true, logLevel: 'silent', maxAliasCount: -1 });
    return { file, text, data, kind, registry };
  });
}

function mismatchWarnings({ file, text, data }: ParsedFile, check: SchemaCheck): Problem[] {
  const mismatches = check(data);
  if (mismatches.length === 0) return [];

  const { root } = readYaml(file, text);
  if (!root) return [];

  return mismatches.map(({ path, why, advice }) =>
    warning('schema/mismatch', { field: formatPath(path), why }, spanOf(root, path), advice),
  );
}

/** Finds the schema of a file, and compiles each schema once. */
class SchemaChecks {
  private readonly compiled = new Map<string, SchemaCheck | undefined>();
  private pluginCount = 0;
  /** Plugins of the same name can differ: they may come from different files, or include a cluster's programs. */
  private readonly pluginId = memoize((_: PluginDefinition) => this.pluginCount++);

  constructor(private readonly usedKeys: ReadonlySet<string>) {}

  namedIn({ file, text }: ParsedFile): SchemaCheck | undefined {
    const [, reference] = SCHEMA_LINE.exec(text) ?? [];
    if (!reference) return undefined;

    const path = resolve(dirname(file), decodePath(reference));
    return this.compileOnce(path, () => readSchemaFile(path));
  }

  defaultFor({ kind, registry }: ParsedFile): SchemaCheck | undefined {
    // A file of steps names no cluster, so its plugins are unknown.
    if (kind === 'steps') return undefined;
    if (!registry) return this.compileOnce(kind, () => readSchemaFile(schemaPath(kind)));

    const key = `${kind} ${registry.plugins.map(this.pluginId)}`;
    return this.compileOnce(key, () => buildUncompactedSchema(kind as SchemaKind, registry));
  }

  private compileOnce(key: string, read: () => JsonSchema | undefined): SchemaCheck | undefined {
    if (!this.compiled.has(key)) {
      const schema = read();
      this.compiled.set(key, schema && compileSchema(schema, this.usedKeys));
    }
    return this.compiled.get(key);
  }
}

function filesOf({ loaded, courseFiles }: LoadedCourse, configFile: string | undefined) {
  const files = new Map<string, CheckedFile>();
  const add = (file: string, kind: CheckedFile['kind'], registry?: Registry) => {
    if (!files.has(file)) files.set(file, { kind, registry, text: loaded.sources.get(file) });
  };

  for (const item of loaded.loaded) {
    const { model, registry } = 'cluster' in item ? item.cluster : item;
    if ('cluster' in item) add(item.model.file, 'scenario', registry);
    // No editor opens a built-in cluster.
    if (!isClusterName(model.file)) add(model.file, 'cluster', registry);
  }

  for (const file of loaded.stepsFiles) add(file, 'steps');
  for (const file of courseFiles) add(file, 'course');

  if (configFile && YAML_OR_JSON_CONFIG.test(configFile)) {
    const text = readText(configFile);
    files.set(toPosixPath(relative('', configFile)), { kind: 'config', text });
  }
  return files;
}

/** Reads a schema of Quorate, which may refer to the `scenario.json` beside it. Returns undefined for any other file. */
function readSchemaFile(path: string): JsonSchema | undefined {
  try {
    const read = (file: string): JsonSchema => JSON.parse(readText(file));
    const schema = read(path);
    if (!/\b[Qq]uorate\b/.test(String(schema.title))) return undefined;
    const [referencedFile, pointer] = String(schema.$ref ?? '').split('#');
    if (!referencedFile) return schema;
    const { definitions } = read(resolve(dirname(path), basename(referencedFile)));
    return { $ref: `#${pointer}`, definitions };
  } catch {
    return undefined;
  }
}

/** The location of the deepest part of the path that the file has. */
function spanOf(node: SourceNode, [segment, ...rest]: readonly string[]): Span {
  if (node.kind === 'scalar' || segment === undefined) return node.at;
  if (node.kind === 'list') return spanOf(node.items[Number(segment)] ?? node, rest);
  const entry = node.entries.find(({ key }) => key === segment);
  if (!entry) return node.at;
  return rest.length === 0 && entry.value.kind !== 'scalar'
    ? entry.keyAt
    : spanOf(entry.value, rest);
}
