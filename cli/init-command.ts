/** Implements `quorate init`: writes the first files of a project or plugin. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import { QuorateError } from '../core/base/errors/quorate-error.ts';
import { unique } from '../core/base/util/lists.ts';
import { BUILT_IN_PLUGINS } from '../core/plugin/loading/registry.ts';
import { didYouMean } from '../core/plugin/values/names.ts';
import { formatList } from '../core/plugin/values/problem.ts';
import { CLUSTER_NAMES, NAME_PREFIX, namedClusterText } from '../core/scenario/named-clusters.ts';
import { packageVersion } from '../core/scenario/version.ts';
import { CONFIG_FILE_NAMES } from '../features/config/find.ts';
import {
  CLUSTER_FILE,
  describeAssumptions,
  formatHostTable,
  formatProjectFile,
  formatRestartTimes,
  type ImportedCluster,
  importCluster,
  isStandIn,
  isUrl,
  unmeasuredRoles,
  withRestartTimes,
} from '../features/import/index.ts';
import { loadProject } from '../features/import/load-project.ts';
import { STARTER_SCENARIO_FILE, starterScenarios } from '../features/trials/starter-scenario.ts';
import { capitalized } from '../report/document/wording.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import type { Style } from '../report/text/style.ts';
import { assessWorkflow, validatingWorkflow, WORKFLOW_FILE } from './assess-workflow.ts';
import type { SharedFlags } from './commands/command.ts';
import { throwConflict } from './flags/conflict.ts';
import { installation } from './install-commands.ts';
import { installSpecifier } from './install-specifier.ts';
import { CommandOutput } from './output/command-output.ts';
import { IGNORED_KEYS_FILE, ignoredKeysText } from './output/ignored-keys.ts';
import { misspellingNotes } from './output/misspellings.ts';
import { type Replacement, relativeToCwd, templateFiles, writeScaffold } from './scaffold.ts';
import {
  findSchemaDirectory,
  type SchemaDirectory,
  withSchemaDirectory,
} from './schema-directory.ts';
import { printProgress, printSaveCommands } from './source-argument.ts';

export interface InitFlags extends SharedFlags {
  readonly plugin?: string;
  readonly template?: 'role' | 'service';
  readonly conf?: string;
  readonly cluster?: string;
  readonly connectTo?: readonly string[];
}

const PREFIX = 'quorate-plugin-';
/** Limits the host table and the list of assumptions, so that the whole output fits in 60 lines. */
const MAX_LISTED_LINES = 14;
const MAX_NAME_LENGTH = 100;
/** Template files that are skipped if the project already has them. */
const USUAL_FILES = ['package.json', 'README.md', '.gitignore', '.yamllint'];
const NO_WORKFLOW =
  'The source is outside the project, so no workflow was created to assess pull requests.';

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
  const source = installSpecifier(resolve(into));
  // Fill in the templates' placeholders for Quorate's version and its install source.
  const words: Replacement[] = [
    [/\b0\.0\.0-own\b/g, packageVersion()],
    [/\bown-source\b/g, source],
  ];
  if (flags.conf !== undefined) words.push([/\bfirst\.yaml\b/g, STARTER_SCENARIO_FILE]);

  const files =
    plugin === undefined
      ? projectFiles(clusterName(flags.cluster), words)
      : pluginFiles(plugin, flags.template, words);
  const page = new CommandOutput(flags.color);

  const imported =
    flags.conf === undefined
      ? undefined
      : await importCluster(flags.conf, {
          into,
          connectTo: flags.connectTo,
          onProgress: printProgress,
        });
  if (imported && 'problems' in imported) {
    return page.rejectFiles(imported, { hidesValues: true });
  }

  let leftOut: string[] = [];
  let misspellings: string[] = [];
  if (imported) {
    printSaveCommands(imported);
    files.delete('first.yaml');

    // No later command may depend on a running cluster, so its files are saved.
    if (isUrl(imported.path)) {
      for (const [path, text] of imported.files) files.set(path, text);
      files.set(
        CLUSTER_FILE,
        withRestartTimes(files.get(CLUSTER_FILE)!, unmeasuredRoles(imported)),
      );
    } else files.set(CLUSTER_FILE, formatProjectFile(imported));

    const { warnings, loaded } = await loadProject([CLUSTER_FILE], {
      cwd: resolve(into),
      texts: imported.files,
    });
    const cluster = loaded.find((one) => 'origins' in one);
    const { findRuledOutClients, describeRuledOutClients } = await import('./ruled-out-clients.ts');
    const ruledOut = cluster && (await findRuledOutClients(imported, cluster));
    if (ruledOut) leftOut = describeRuledOutClients(ruledOut);
    for (const [path, text] of starterScenarios(imported, ruledOut)) files.set(path, text);
    files.set('.github/workflows/quorate.yml', validatingWorkflow());

    const workflow = assessWorkflow(imported);
    if (workflow) files.set(WORKFLOW_FILE, workflow);
    misspellings = shortened(
      misspellingNotes(warnings, imported.placeInSource),
      '`quorate validate` lists all misspellings',
    );

    const ignored = ignoredKeysText(warnings);
    if (ignored) files.set(IGNORED_KEYS_FILE, ignored);
  }

  const schemas = findSchemaDirectory(resolve(into));
  for (const [path, text] of files) files.set(path, withSchemaDirectory(text, schemas));
  if (plugin === undefined)
    for (const path of USUAL_FILES) if (existsSync(resolve(into, path))) files.delete(path);
  if (CONFIG_FILE_NAMES.some((name) => name !== 'package.json' && existsSync(resolve(into, name))))
    files.delete('quorate.config.yaml');
  writeScaffold(resolve(into), files, {
    cure: 'Choose another directory: `quorate init <directory>`.',
  });

  const at = relativeToCwd(into);
  const written = [...files.keys()].map((path) => {
    return `${page.style.green(' wrote ')} ${at === '.' ? path : `${at}/${path}`}`;
  });
  const go = at === '.' ? [] : [`cd ${at}`];
  const isNew = files.has('package.json');
  const { commands, notes } = installation(resolve(into), isNew, plugin !== undefined);
  const run = plugin === undefined ? 'npx quorate run' : 'npm test';
  page.print(written);

  if (imported) {
    page.print(describeImport(imported, files.has(WORKFLOW_FILE), page.style));
    page.print(misspellings.map((note) => `${page.style.yellow(' note ')}  ${sanitizeLine(note)}`));
    await (await import('./first-boot.ts')).bootOnce(imported, page);
    page.print(
      leftOut.map((line, at) => `${at === 0 ? page.style.yellow(' note ') : '      '}  ${line}`),
    );
  }

  const lines = ['', `  next  ${[...go, ...commands, run].join(' && ')}`];
  const ofSchemas = plugin === undefined && !schemas.isInstalled ? [schemaNote(schemas)] : [];
  for (const note of [...notes, ...ofSchemas]) lines.push(`  note  ${note}`);
  page.print(lines);
  return 0;
}

function describeImport(imported: ImportedCluster, hasWorkflow: boolean, style: Style): string[] {
  const table = shortened(
    formatHostTable(imported),
    `\`quorate explain ${CLUSTER_FILE}\` lists all hosts`,
  );

  // List guesses first, so that truncation drops the facts that the source states.
  const ranked = imported.assumed.toSorted((a, b) => Number(isStandIn(b)) - Number(isStandIn(a)));
  const notes = shortened(describeAssumptions(ranked), '`quorate run -v` lists all guesses');
  notes.unshift(...imported.remarks.map(({ why }) => why));
  if (!hasWorkflow) notes.push(NO_WORKFLOW);

  return [
    '',
    `  read  ${imported.source}`,
    '',
    ...table.map((line) => `        ${line}`),
    '',
    ...notes.map((note) => `${style.yellow(' note ')}  ${note}`),
  ];
}

function shortened(lines: string[], whereElse: string): string[] {
  if (lines.length <= MAX_LISTED_LINES) return lines;
  const shown = lines.slice(0, MAX_LISTED_LINES - 1);
  return [...shown, `… ${lines.length - shown.length} more lines; ${whereElse}`];
}

function schemaNote({ path }: SchemaDirectory): string {
  return `The first line of each file points editors to ${path}. After installing Quorate here, use ./node_modules/quorate/schemas, which works on any machine.`;
}

/** Returns `hbase` for `hbase` or `quorate/hbase`. */
function clusterName(text = 'zookeeper'): string {
  const names = CLUSTER_NAMES.map((name) => name.slice(NAME_PREFIX.length));
  const name = text.replace(NAME_PREFIX, '');
  if (names.includes(name)) return name;
  const facts = { text, names: formatList(names) };
  throw new QuorateError('command-line/no-such-cluster', facts, didYouMean(name, names));
}

function projectFiles(cluster: string, words: readonly Replacement[]): Map<string, string> {
  const files = templateFiles('project', words);
  const named = namedClusterText(NAME_PREFIX + cluster)!;
  const hosts: Record<string, { roles?: string[] }> = parse(named).hosts;
  const roles = unique(Object.values(hosts).flatMap(({ roles = [] }) => roles));
  files.set(CLUSTER_FILE, files.get(CLUSTER_FILE) + named + formatRestartTimes(roles));
  const first = templateFiles('first', words).get(`${cluster}.yaml`);
  files.set('first.yaml', files.get('first.yaml') + first!);
  return files;
}

/** The `service` template is an overlay: it shares all files of `plugin` except the code, tests and scenarios. */
function pluginFiles(
  name: string,
  template: InitFlags['template'],
  words: readonly Replacement[],
): Map<string, string> {
  const ofRole = templateFiles('plugin', [...words, ...renaming('beacon', name)]);
  if (template !== 'service') return ofRole;
  const settings = [...ofRole].filter(([path]) => !/^(src|test|scenarios)\//.test(path));
  return new Map([
    ...settings,
    ...templateFiles('service', [...words, ...renaming('bulletin', name)]),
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
