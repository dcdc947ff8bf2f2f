/** Implements `quorate init`: writes the first files of a project or plugin. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { QuorateError } from '../core/base/errors/quorate-error.ts';
import { compact } from '../core/base/util/lists.ts';
import { BUILT_IN_PLUGINS } from '../core/plugin/loading/registry.ts';
import { didYouMean } from '../core/plugin/values/names.ts';
import { formatList } from '../core/plugin/values/problem.ts';
import { quoted } from '../core/plugin/values/shell-words.ts';
import { CLUSTER_NAMES, NAME_PREFIX, namedClusterText } from '../core/scenario/named-clusters.ts';
import { packageVersion } from '../core/scenario/version.ts';
import { CONFIG_FILE_NAMES } from '../features/config/find.ts';
import { CLUSTER_FILE, importCluster } from '../features/import/index.ts';
import { STARTER_SCENARIO_FILE } from '../features/trials/starter-scenario.ts';
import { capitalized } from '../report/document/wording.ts';
import type { Style } from '../report/text/style.ts';
import type { SharedFlags } from './commands/command.ts';
import { throwConflict } from './flags/conflict.ts';
import { addImportedFiles, type ImportSummary, reportImport } from './init-import.ts';
import {
  diskNotes,
  type Prerequisites,
  prerequisitesOf,
  REAL_RUN_COMMAND,
  REAL_SERVICES,
  type RealService,
  realServiceFiles,
} from './init-real-service.ts';
import { installation } from './install-commands.ts';
import { installSpecifier } from './install-specifier.ts';
import { CommandOutput } from './output/command-output.ts';
import { printProgress } from './output/progress-line.ts';
import { type Replacement, relativeToCwd, templateFiles, writeScaffold } from './scaffold.ts';
import {
  findSchemaDirectory,
  type SchemaDirectory,
  withSchemaDirectory,
} from './schema-directory.ts';
import { printSaveCommands } from './source-argument.ts';

export interface InitFlags extends SharedFlags {
  readonly plugin?: string;
  readonly template?: 'role' | 'service';
  readonly conf?: string;
  readonly compose?: string;
  readonly write?: string;
  readonly read?: string;
  readonly cluster?: string;
  readonly connectTo?: readonly string[];
}

interface Scaffold {
  /** The directory, as the user has named it. */
  readonly into: string;
  /** Path -> text. */
  readonly files: Map<string, string>;
  readonly isPlugin: boolean;
  /** Set for a project with real processes. */
  readonly prerequisites: Prerequisites | undefined;
  /** The scenario to run first. Default: all. */
  readonly firstScenario?: string | undefined;
}

const PREFIX = 'quorate-plugin-';
const VERSION_PLACEHOLDER = /\b0\.0\.0-own\b/g;
const INSTALL_SOURCE_PLACEHOLDER = /\bown-source\b/g;
const MAX_NAME_LENGTH = 100;
/** Template files that are skipped if the project already has them. */
const USUAL_FILES = ['package.json', 'README.md', '.gitignore', '.yamllint'];

/** Returns the exit code. @throws QuorateError command-line/bad-plugin-name, …/would-overwrite */
export async function initCommand(
  directory: string | undefined,
  flags: InitFlags,
): Promise<number> {
  const plugin = flags.plugin === undefined ? undefined : pluginName(flags.plugin);
  if (flags.template !== undefined && plugin === undefined)
    throwConflict(
      '--template',
      'init',
      '`--template` applies only to plugins',
      'Add `--plugin <name>`.',
    );

  const into = directory ?? (plugin === undefined ? '.' : PREFIX + plugin);
  if (flags.compose !== undefined) return initFromCompose(into, flags.compose, flags);
  const requestFlag = (['write', 'read'] as const).find((name) => flags[name] !== undefined);
  if (requestFlag)
    throwConflict(
      `--${requestFlag}`,
      'init',
      `\`--${requestFlag}\` applies only to the real services of a Compose file`,
      'Add `--compose <file>`.',
    );

  const service = REAL_SERVICES.find(({ name }) => name === flags.cluster);
  const files = startingFiles(into, plugin, service, flags);
  const prerequisites = service && prerequisitesOf(service);
  const scaffold = { into, files, isPlugin: plugin !== undefined, prerequisites };
  const page = new CommandOutput(flags.color);

  let summary: ImportSummary | undefined;
  if (flags.conf !== undefined) {
    const options = { into, connectTo: flags.connectTo, onProgress: printProgress };
    const imported = await importCluster(flags.conf, options);
    if ('problems' in imported) return page.rejectFiles(imported, { hidesValues: true });

    printSaveCommands(imported);
    summary = await addImportedFiles(files, imported, resolve(into));
  }

  const nextSteps = writeProject(scaffold, page);
  if (summary) await reportImport(summary, page);
  page.print(nextSteps);
  return 0;
}

async function initFromCompose(into: string, path: string, flags: InitFlags): Promise<number> {
  const compose = await import('./init-compose.ts');
  const page = new CommandOutput(flags.color);
  if (await compose.runsHadoop(path)) {
    page.print(compose.describeSimulation(path));
    const { compose: _, ...others } = flags;
    return initCommand(into, { ...others, conf: path });
  }

  const project = compose.composeScaffold(path, into, commonReplacements(into), flags);
  if ('problems' in project) return page.rejectFiles(project, { hidesValues: true });

  const nextSteps = writeProject({ into, isPlugin: false, ...project }, page);
  page.print(compose.describeServices(project.read, page.style));
  page.print(nextSteps);
  return 0;
}

/** Writes the files and lists them. Returns the lines that say what to do next. */
function writeProject(scaffold: Scaffold, page: CommandOutput): string[] {
  const { into, files } = scaffold;
  const schemas = findSchemaDirectory(resolve(into));
  for (const [path, text] of files) files.set(path, withSchemaDirectory(text, schemas));
  skipExistingFiles(scaffold);
  writeScaffold(resolve(into), files, {
    hint: 'Choose another directory: `quorate init <directory>`.',
  });

  const nextSteps = describeNextSteps(scaffold, schemas);
  page.print(describeWrittenFiles(scaffold, page.style));
  return nextSteps;
}

function commonReplacements(into: string): Replacement[] {
  return [
    [VERSION_PLACEHOLDER, packageVersion()],
    [INSTALL_SOURCE_PLACEHOLDER, installSpecifier(resolve(into))],
  ];
}

function startingFiles(
  into: string,
  plugin: string | undefined,
  service: RealService | undefined,
  flags: InitFlags,
): Map<string, string> {
  const replacements = commonReplacements(into);
  if (flags.conf !== undefined) replacements.push([/\bfirst\.yaml\b/g, STARTER_SCENARIO_FILE]);

  if (plugin !== undefined) return pluginFiles(plugin, flags.template, replacements);
  if (service) return realServiceFiles(service, replacements);
  return projectFiles(clusterName(flags.cluster), replacements);
}

function skipExistingFiles({ into, files, isPlugin }: Scaffold): void {
  const exists = (path: string) => existsSync(resolve(into, path));
  if (!isPlugin) {
    for (const path of USUAL_FILES.filter(exists)) files.delete(path);
  }

  const hasConfig = CONFIG_FILE_NAMES.some((name) => name !== 'package.json' && exists(name));
  if (hasConfig) files.delete('quorate.config.yaml');
}

function describeWrittenFiles({ into, files }: Scaffold, style: Style): string[] {
  return [...files.keys()].map(
    (path) => `${style.green(' wrote ')} ${relativeToCwd(resolve(into, path))}`,
  );
}

function describeNextSteps(
  { into, files, isPlugin, prerequisites, firstScenario }: Scaffold,
  schemas: SchemaDirectory,
): string[] {
  const isNew = files.has('package.json');
  const install = installation(resolve(into), isNew, isPlugin);

  const directory = relativeToCwd(into);
  const runCommand = compact([
    prerequisites ? REAL_RUN_COMMAND : 'npx quorate run',
    firstScenario,
  ]).join(' ');
  const commands = [...install.commands, isPlugin ? 'npm test' : runCommand];
  if (directory !== '.') commands.unshift(`cd ${quoted(directory)}`);

  const notes = [
    ...(prerequisites ? [...prerequisites.notes, ...diskNotes()] : []),
    ...install.notes,
  ];
  if (!isPlugin && !schemas.isInstalled) notes.push(schemaNote(schemas));

  return [
    '',
    ...(prerequisites ? [` first  ${prerequisites.command}`] : []),
    `  next  ${commands.join(' && ')}`,
    ...(isPlugin || prerequisites
      ? []
      : [`  then  ${runCommand} --watch   # reruns after each edit`]),
    ...notes.map((note) => `  note  ${note}`),
  ];
}

function schemaNote({ path }: SchemaDirectory): string {
  return `The first line of each file points editors to ${path}. After installing Quorate here, use ./node_modules/quorate/schemas, which works on any machine.`;
}

/** Returns `hbase` for `hbase` or `quorate/hbase`. */
function clusterName(text = 'zookeeper'): string {
  const names = CLUSTER_NAMES.map((name) => name.slice(NAME_PREFIX.length));
  const name = text.replace(NAME_PREFIX, '');
  if (names.includes(name)) return name;

  const choices = [...names, ...REAL_SERVICES.map((service) => service.name)];
  const facts = { text, names: formatList(choices) };
  throw new QuorateError('command-line/no-such-cluster', facts, didYouMean(name, choices));
}

function projectFiles(cluster: string, replacements: readonly Replacement[]): Map<string, string> {
  const files = templateFiles('project', replacements);
  const builtInClusterText = namedClusterText(NAME_PREFIX + cluster)!;
  files.set(CLUSTER_FILE, files.get(CLUSTER_FILE) + builtInClusterText);
  const firstScenario = templateFiles('first', replacements).get(`${cluster}.yaml`);
  files.set('first.yaml', files.get('first.yaml') + firstScenario!);
  return files;
}

/** The `service` template is an overlay: it shares all files of `plugin` except the code, tests and scenarios. */
function pluginFiles(
  name: string,
  template: InitFlags['template'],
  replacements: readonly Replacement[],
): Map<string, string> {
  const roleFiles = templateFiles('plugin', [...replacements, ...renaming('beacon', name)]);
  if (template !== 'service') return roleFiles;
  const settings = [...roleFiles].filter(([path]) => !/^(src|test|scenarios)\//.test(path));
  return new Map([
    ...settings,
    ...templateFiles('service', [...replacements, ...renaming('bulletin', name)]),
  ]);
}

/** Renames the sample plugin of a template, and its role. */
function renaming(sample: string, name: string): Replacement[] {
  return [
    [new RegExp(`\\b${capitalized(sample)}\\b`, 'g'), name.split('-').map(capitalized).join('')],
    [new RegExp(`\\b${sample}\\b`, 'g'), name],
    // An object key with a dash needs quotes.
    [new RegExp(`^( +)(?=\\w+-)${name}(?=: \\{$)`, 'gm'), `$1'${name}'`],
  ];
}

/** Returns `scheduler` for `scheduler` or `quorate-plugin-scheduler`. */
function pluginName(text: string): string {
  const name = text.startsWith(PREFIX) ? text.slice(PREFIX.length) : text;
  const why = nameError(name);
  if (why === undefined) return name;
  throw new QuorateError('command-line/bad-plugin-name', { text, why });
}

function nameError(name: string): string | undefined {
  if (BUILT_IN_PLUGINS.includes(name) || name === 'quorate') return 'the name is already taken';
  if (name.length > MAX_NAME_LENGTH) return `it has more than ${MAX_NAME_LENGTH} characters`;
  if (/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) return undefined;
  return 'use lower-case letters, digits and single hyphens, and begin with a letter';
}
