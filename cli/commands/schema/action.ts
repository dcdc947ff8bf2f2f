/** Implements `quorate schema`: finds the relevant plugins and prints or writes the schemas. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { writeOutput } from '../../../core/base/output/outputs.ts';
import { relativeReference } from '../../../core/base/util/paths.ts';
import { loadPlugins } from '../../../core/plugin/loading/loader.ts';
import {
  BUILT_IN_PLUGINS,
  makeRegistry,
  pluginNames,
  type Registry,
} from '../../../core/plugin/loading/registry.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { buildSchema, SCHEMA_KINDS, type SchemaKind } from '../../../core/scenario/schema/index.ts';
import { findUpwards } from '../../../features/config/find.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { USAGE_EXIT } from '../../../report/exit-code.ts';
import { CommandOutput } from '../../output/command-output.ts';
import type { SharedFlags } from '../command.ts';

interface SchemaFlags extends SharedFlags {
  readonly out?: string;
}

/** Returns the exit code. `firstArgument` is the kind of schema to print or, with `--out`, the first path argument. */
export async function schemaCommand(
  firstArgument: string | undefined,
  morePaths: readonly string[],
  flags: SchemaFlags,
): Promise<number> {
  const { out } = flags;
  const kind = SCHEMA_KINDS.find((schemaKind) => schemaKind === firstArgument);
  const isPath = firstArgument !== undefined && kind === undefined && existsSync(firstArgument);
  const mayOmitKind = out !== undefined && (firstArgument === undefined || isPath);
  if (kind === undefined && !mayOmitKind) {
    throw invalidKindError(isPath ? undefined : firstArgument);
  }

  const registry = await loadRegistry(isPath ? [firstArgument, ...morePaths] : morePaths, flags);
  if (!registry) return USAGE_EXIT;
  if (out === undefined) {
    process.stdout.write(schemaText(kind ?? 'scenario', registry));
    return 0;
  }

  for (const name of kind ? [kind] : SCHEMA_KINDS) {
    const file = join(out, `${name}.json`);
    writeOutput(file, schemaText(name, registry), 'json');
    process.stdout.write(`wrote ${file}\n`);
  }

  // Tell the user to reference the new schema, since the installed one lacks the keywords of custom plugins.
  if (pluginNames([registry]).some((name) => !BUILT_IN_PLUGINS.includes(name))) {
    const path = relativeReference(process.cwd(), resolve(out, `${kind ?? 'scenario'}.json`));
    process.stderr.write(
      `Name it in the first line of a file: # yaml-language-server: $schema=${path}\n`,
    );
  }
  return 0;
}

function schemaText(kind: SchemaKind, registry: Registry): string {
  return `${JSON.stringify(buildSchema(kind, registry), undefined, 2)}\n`;
}

function invalidKindError(word: string | undefined): QuorateError {
  const kinds = formatList(SCHEMA_KINDS, 'or');
  if (word === undefined) {
    const why = `name a schema (${kinds}), or write all of them with \`--out <directory>\``;
    return new QuorateError('command-line/usage', { why, help: 'quorate schema --help' });
  }
  const hint = didYouMean(word, SCHEMA_KINDS);
  const parameters = { text: word, what: 'schema', choices: kinds };
  return new QuorateError('command-line/bad-choice', parameters, hint);
}

/** Returns the registry of the relevant plugins, or undefined after reporting an error. */
async function loadRegistry(
  paths: readonly string[],
  flags: SchemaFlags,
): Promise<Registry | undefined> {
  const clusterFile = findUpwards(['cluster.yaml', 'cluster.yml']);
  const defaultPaths = clusterFile === undefined ? [] : [clusterFile];
  const pathsToLoad = paths.length > 0 ? paths : defaultPaths;
  const loaded = await loadProject(pathsToLoad);
  const loadedPlugins = [...loaded.registries.values()].flatMap((registry) => registry.plugins);
  const plugins = new Map(loadedPlugins.map((plugin) => [plugin.name, plugin]));
  if (plugins.size > 0) return makeRegistry([...plugins.values()]);
  if (pathsToLoad.length === 0)
    return makeRegistry(await loadPlugins(BUILT_IN_PLUGINS, process.cwd()));
  await new CommandOutput(flags.color).problems(loaded);
  return undefined;
}
