/** Loads scenario and cluster files, follows `cluster:` and `extends:`, and returns all problems together. */

import { msg } from '../base/errors/message.ts';
import { unique } from '../base/util/lists.ts';
import type { PluginSource } from '../plugin/loading/plugin-source.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import { didYouMean } from '../plugin/values/names.ts';
import { collectInto, formatList, problem } from '../plugin/values/problem.ts';
import type { Problem } from '../plugin/values/source.ts';
import {
  ClusterCache,
  ClusterLoader,
  type LoadContext,
  type LoadedCluster,
} from './cluster-loader.ts';
import { type ComposeReader, clusterOfComposeFile } from './compose.ts';
import type { LoadSettings } from './deciding-settings.ts';
import { disruptiveSteps } from './disruptive-steps.ts';
import type { Param } from './expand/params.ts';
import type { FoundFile } from './files.ts';
import { syntheticSpan } from './load/plain.ts';
import { readYaml } from './load/read-yaml.ts';
import type { Sources } from './load/sources.ts';
import { createStepsLoader, isQuorateStepsFile, isStepsFile } from './load/steps-files.ts';
import { withDollarHint } from './missing-dollar.ts';
import { misspeltCommands } from './misspelt-command.ts';
import { allSteps, type ClusterModel, type ScenarioModel } from './model.ts';
import {
  type LoadedScenario,
  type LoadedScenarioFile,
  loadScenarioFile,
} from './scenario-loader.ts';
import type { SourceImporter } from './source.ts';
import { entryOf, expectMap } from './validate/shape.ts';
import { checkStepsFile } from './validate-steps-file.ts';

const QUORATE_TOP_LEVEL_KEY = /^["']?(timeline|hosts|cluster|extends|steps)["']?\s*:/m;

/** The paths on a command line, and the files that they expand to. */
export interface FoundFiles {
  readonly paths: readonly string[];
  readonly files: readonly FoundFile[];
  readonly problems: readonly Problem[];
}

export interface LoadFilesOptions extends Partial<LoadSettings> {
  readonly plugins: PluginSource;
  /** Parameters from `--param`. Each applies to the files that declare it. */
  readonly params?: Readonly<Record<string, string>>;
  /** A cache of clusters that earlier calls have validated, and whose files have not changed since. */
  readonly known?: ClusterCache;
  readonly addedHost?: LoadContext['addedHost'];
  readonly checkSteps?: boolean;
  readonly importSource?: SourceImporter;
  readonly readCompose?: ComposeReader;
  /** Called before each file. If it returns true, the remaining files are not read. */
  readonly stopped?: () => boolean | Promise<boolean>;
}

export type DeclaredParam = Pick<Param, 'name' | 'type' | 'about' | 'choices'> & {
  readonly file: string;
};

export interface LoadedFiles {
  /** Scenarios without problems, ready to run, in file order. */
  readonly scenarios: readonly ScenarioModel[];
  /** Cluster files, which are checked but not run. */
  readonly clusters: readonly ClusterModel[];
  readonly stepsFiles: readonly string[];
  /** Files that were not checked because loading was stopped. */
  readonly unread: readonly string[];
  /** Scenarios and clusters with their details, for `explain`. */
  readonly loaded: readonly (LoadedScenario | LoadedCluster)[];
  readonly params: readonly DeclaredParam[];
  /** The errors of all files, deduplicated and sorted by file, line and column. */
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
  /** The content of every file read, keyed by the file name that source locations use. */
  readonly sources: ReadonlyMap<string, string>;
  /** The absolute paths of the folders that were searched for configuration files. */
  readonly confDirectories: readonly string[];
  readonly registries: ReadonlyMap<ClusterModel, Registry>;
}

/** Reads and checks files; see {@link LoadedFiles}. Errors in files do not reject the promise. */
export async function loadFiles(
  { paths, files, problems: searchProblems }: FoundFiles,
  sources: Sources,
  options: LoadFilesOptions,
): Promise<LoadedFiles> {
  const context = createLoadContext(sources, options);

  const problems = [...searchProblems];
  const params: DeclaredParam[] = [];
  const stepsFiles: string[] = [];
  const details: (LoadedScenario | LoadedCluster)[] = [];
  const unread: string[] = [];
  for (const file of files) {
    if (options.stopped && (await options.stopped())) {
      if (hasTimeline(file, sources)) unread.push(file.name);
      continue;
    }

    const loaded = await loadFile(file, context, options.checkSteps ?? false);
    problems.push(...loaded.problems);
    details.push(...loaded.scenarios);
    if (loaded.cluster) details.push(loaded.cluster);
    if (loaded.isSteps) stepsFiles.push(file.name);

    for (const { name, type, about, choices } of loaded.params) {
      params.push({ file: file.name, name, type, about, choices });
    }
  }

  const scenarios = details.flatMap((loaded) => ('cluster' in loaded ? loaded.model : []));
  const clusters = details.flatMap((loaded) => ('cluster' in loaded ? [] : loaded.model));
  const usedClusters = details.map((loaded) => ('cluster' in loaded ? loaded.cluster : loaded));

  const loadedCount = details.length + stepsFiles.length + problems.length;
  if (loadedCount + unread.length === 0) problems.push(nothingMatched(paths));

  const unknown = unread.length > 0 ? [] : unknownParams(context.params, params);
  problems.push(...unknown);

  return {
    // Run nothing after a misspelt `--param`, since the scenarios would silently use their defaults.
    scenarios: unknown.length > 0 ? [] : scenarios,
    clusters,
    loaded: details,
    stepsFiles,
    unread,
    params,
    problems: sortProblems(problems).map((found) => withDollarHint(found, sources.texts)),
    warnings: sortProblems(details.flatMap(warningsOf)),
    sources: sources.texts,
    confDirectories: [...sources.listedDirectories],
    registries: new Map(usedClusters.map(({ model, registry }) => [model, registry])),
  };
}

function createLoadContext(sources: Sources, options: LoadFilesOptions): LoadContext {
  const {
    plugins,
    known = new ClusterCache(),
    software = {},
    uptime,
    maxTime,
    addedHost,
    importSource,
    readCompose,
  } = options;
  const params = new Map(Object.entries(options.params ?? {}));
  const use = createStepsLoader(sources);
  return {
    sources,
    plugins,
    use,
    known,
    software,
    uptime,
    maxTime,
    addedHost,
    params,
    importSource,
    readCompose,
  };
}

function nothingMatched(paths: readonly string[]): Problem {
  const quotedPaths = paths.map((path) => `\`${path}\``).join(', ');
  const where = paths.length === 0 ? msg`[folder] this directory` : quotedPaths;
  return problem('input/nothing-matched', { paths: where }, syntheticSpan(paths[0] ?? '.'));
}

function hasTimeline({ name }: FoundFile, sources: Sources): boolean {
  const read = sources.read(name);
  return read !== undefined && 'text' in read && /\btimeline["']?\s*:/.test(read.text);
}

export function warningsOf(loaded: LoadedScenario | LoadedCluster): readonly Problem[] {
  return 'warnings' in loaded
    ? placedWarnings(loaded)
    : [
        ...placedWarnings(loaded.cluster),
        ...misspeltCommands(loaded),
        ...disruptiveSteps(loaded),
        ...keyWarnings(loaded),
      ];
}

/**
 * An import's generated files exist only in memory, so this moves each warning to the user's original file, or else to
 * the value of `source:`.
 */
function placedWarnings({ warnings, imported, root }: LoadedCluster): readonly Problem[] {
  if (!imported) return warnings;
  const { at } = entryOf(root, 'source')!.value;
  return warnings.map((warning) => ({ ...warning, at: imported.placeInSource(warning.at) ?? at }));
}

function keyWarnings({ model, cluster }: LoadedScenario): Problem[] {
  const steps = allSteps(model.timeline).filter((step) => step.verb === 'configure');
  return steps.flatMap(({ warnings }) => warnings).filter(({ code }) => !cluster.without.has(code));
}

/** Reports `--param` names that none of the scenarios declares. */
function unknownParams(
  given: ReadonlyMap<string, string>,
  declared: readonly DeclaredParam[],
): Problem[] {
  const names = unique(declared.map(({ name }) => name));
  const none = msg`[none-them-declares] none of them declares \`params:\``;
  const availableHint =
    names.length === 0 ? none : msg`[parameters] available parameters: ${formatList(names)}`;
  return [...given.keys()].flatMap((name) => {
    if (names.includes(name)) return [];
    const hint = didYouMean(name, names) ?? availableHint;
    return problem(
      'command-line/no-such-param',
      { name, names: availableHint },
      syntheticSpan('.'),
      hint,
    );
  });
}

interface LoadedFile extends LoadedScenarioFile {
  readonly cluster?: LoadedCluster | undefined;
  readonly isSteps?: boolean;
}

/**
 * Loads a file as a scenario if it has `timeline` or `cluster`, or else as a steps file or a cluster. `named` means
 * that the user gave this file's path, rather than its directory; such a file is never skipped silently. `nothingLoaded()`
 * without problems skips the file.
 */
async function loadFile(
  { name, named }: FoundFile,
  context: LoadContext,
  checkSteps: boolean,
): Promise<LoadedFile> {
  const nothingLoaded = (...problems: Problem[]) => ({ params: [], scenarios: [], problems });
  const read = context.sources.read(name);
  if (!read || 'why' in read) {
    const why = read?.why ?? msg`[gone] it no longer exists`;
    return nothingLoaded(problem('input/unreadable', { path: name, why }, syntheticSpan(name)));
  }

  const { text } = read;
  // Skip YAML files of other tools in a folder. Quorate's files have at least one of these keys.
  const isProject = /(^|\/)cluster\.yaml$/.test(name) && /^(source|compose)\s*:/m.test(text);
  const isOurs = named || isProject || QUORATE_TOP_LEVEL_KEY.test(text);
  if (!isOurs && !text.includes('timeline')) return nothingLoaded();

  const composeCluster = named ? clusterOfComposeFile(name, text) : undefined;
  const yaml = composeCluster ? { root: composeCluster, problems: [] } : readYaml(name, text);
  // A scenario may also be indented, or written as JSON.
  if (!isOurs && !(yaml.root?.kind === 'map' && entryOf(yaml.root, 'timeline')))
    return nothingLoaded();

  const problems = [...yaml.problems];
  const wanted = msg`[map-timeline-hosts] a map with \`timeline:\` or \`hosts:\``;
  const root =
    yaml.root && expectMap(yaml.root, msg`[a-file] a file`, collectInto(problems), wanted);
  if (!root) return nothingLoaded(...problems);
  if (entryOf(root, 'timeline') || entryOf(root, 'cluster')) {
    const loaded = await loadScenarioFile(name, root, context);
    const scenarios = problems.length > 0 ? [] : loaded.scenarios;
    return { ...loaded, scenarios, problems: [...problems, ...loaded.problems] };
  }

  if (isStepsFile(root)) {
    if (checkSteps && (named || isQuorateStepsFile(root))) {
      const stepProblems = await checkStepsFile(name, root, context);
      return { ...nothingLoaded(...problems, ...stepProblems), isSteps: true };
    }
    return named
      ? nothingLoaded(problem('input/only-steps', { path: name }, root.at))
      : nothingLoaded();
  }

  const cluster = await new ClusterLoader(context, problems).loadCluster(name, root, [name]);
  return { params: [], scenarios: [], cluster, problems };
}

/** YAML errors that suppress other problems only at the same column. Other YAML errors suppress their whole line. */
const SINGLE_PLACE_CODES = new Set(['yaml/empty', 'yaml/duplicate-key', 'yaml/tag', 'yaml/alias']);

/** Sorts problems by location, and removes duplicates and cascading errors. */
function sortProblems(problems: readonly Problem[]): Problem[] {
  const brokenLines = new Set<string>();
  const brokenColumns = new Set<string>();
  for (const { code, at } of problems) {
    if (!code.startsWith('yaml/')) continue;
    if (SINGLE_PLACE_CODES.has(code)) brokenColumns.add(columnKey(at));
    else brokenLines.add(lineKey(at));
  }

  const seen = new Set<string>();
  const kept = problems.filter(({ code, message, at }) => {
    if (at.told) return false;
    const identity = `${columnKey(at)} ${code} ${message} ${at.via ?? ''}`;
    if (seen.has(identity)) return false;
    seen.add(identity);
    const isAtYamlError = brokenLines.has(lineKey(at)) || brokenColumns.has(columnKey(at));
    return code.startsWith('yaml/') || !isAtYamlError;
  });
  const files = unique(kept.map((problem) => problem.at.file));

  return kept.sort(
    (a, b) =>
      files.indexOf(a.at.file) - files.indexOf(b.at.file) ||
      a.at.line - b.at.line ||
      a.at.column - b.at.column,
  );
}

function lineKey({ file, line }: Problem['at']): string {
  return `${file}:${line}`;
}

function columnKey(at: Problem['at']): string {
  return `${lineKey(at)}:${at.column}`;
}
