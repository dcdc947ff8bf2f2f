/** Reads `programs:` of a cluster: scripts and commands that run as roles. */

import { resolve } from 'node:path';
import { msg, type Text } from '../../base/errors/message.ts';
import { mapValues, omit } from '../../base/util/records.ts';
import type { ProgramPlan } from '../../plugin/declarations/programs.ts';
import { type Registry, roleIndex } from '../../plugin/loading/registry.ts';
import { REPLACEABLE } from '../../plugin/loading/reserved.ts';
import { SELECTOR_KEYWORDS } from '../../plugin/matchers/selector.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList, type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { plainContext } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import type { ComposeCluster } from '../compose.ts';
import type { Files } from '../load/files.ts';
import type { Sources } from '../load/sources.ts';
import { toHostMap } from './merge.ts';
import { commandContext, readCommand } from './program-command.ts';
import {
  HOST_KEYS,
  HOST_OPTIONS,
  IMAGE_KEYS,
  IMAGE_OPTIONS,
  rejectKeysOfImages,
} from './program-image.ts';
import { checkPoll, pollType } from './program-poll.ts';
import { createMapType, linePatterns } from './program-types.ts';
import { checkOldestVersion, versionType } from './program-version.ts';
import { planWorkload, workloadType } from './program-workload.ts';
import { checkName, entryOf, mapAt, reportNameTaken } from './shape.ts';

const NON_JAVASCRIPT_SHEBANG = /^#!(?!.*\b(node|nodejs|tsx|bun|deno)\b)/;

const SCRIPT_EXTENSION = /\.[cm]?[jt]sx?$/i;
const OTHER_LANGUAGES =
  /\.(py|rb|go|rs|java|jar|class|kt|scala|clj|c|cc|cpp|cs|php|pl|lua|erl|exs?|sh|bash|ps1|exe)$/i;
const HEAD_BYTES = 200;
const KEYS_OF_COMMANDS = ['cwd', 'write-files', 'stop', 'poll', 'version'];

const START = {
  args: t.list(t.text(), { about: 'the arguments of the script or command', optional: true }),
  env: t.map(t.text(), { about: 'its environment variables', optional: true }),
};

const start = createMapType(msg`[host-program] a host of a program`, {
  ...START,
  ...HOST_OPTIONS,
});

export const PROGRAM_OPTIONS = {
  script: t.text({
    about: 'the path of a JavaScript or TypeScript file, relative to this file',
    optional: true,
  }),
  command: t.text({
    about: 'instead of `script`: a command line that starts a real process on this machine',
    optional: true,
  }),
  ...IMAGE_OPTIONS,
  cwd: t.text({
    about: 'with `command`: its working directory, relative to this file',
    optional: true,
  }),
  version: versionType({
    about: 'with `command`: how to ask for its version, which is checked first and recorded',
    optional: true,
  }),
  files: t.map(t.text(), {
    about: 'with `command`: the content of files in its scratch directory, by name',
    optional: true,
  }),
  'write-files': t.oneOf(['each-start', 'once'], {
    about: 'with `command`: `once` writes only the `files` that are missing; default: `each-start`',
    optional: true,
  }),
  stop: t.oneOf(['all-processes', 'main-process'], {
    about: 'with `command`: which processes get SIGTERM; default: `all-processes`',
    optional: true,
  }),
  ...START,
  hosts: t.map(start(), { about: '`args` and `env` for individual hosts', optional: true }),
  states: t.map(linePatterns(), {
    about: 'its states, each with the output lines that mark its start',
    optional: true,
  }),
  poll: pollType({
    about: 'with `command`: a command or URL whose answer is matched against `states`',
    optional: true,
  }),
  exclusive: t.map(linePatterns(), {
    about: 'states in which only one process may act, each with the lines that show an action',
    optional: true,
  }),
  standing: t.map(t.oneOf('leads', 'follows', 'seeks'), {
    about: 'the class of each state: a process `leads`, `follows`, or is not ready yet (`seeks`)',
    optional: true,
  }),
  'formed-by': t.text({
    about: 'the stage that forms the service. Its members need not be ready before that stage ends',
    optional: true,
  }),
  'ready-within': t.duration({
    about:
      'how long its members have to become ready before the timeline; default: `60s`, or `2m` for an image',
    positive: true,
    optional: true,
  }),
  http: t.int({
    about: 'the port of its HTTP server on the simulated host',
    min: 1,
    max: 65_535,
    optional: true,
  }),
  workload: workloadType({
    about: 'its clients, whose history is checked against a model',
    optional: true,
  }),
};

interface Context extends ProblemSink {
  readonly cluster: MapNode;
  /** The registry before the programs' roles are added. */
  readonly registry: Registry;
  readonly sources: Sources;
  readonly composed?: ComposeCluster | undefined;
}

/** Whether a program is a real process. Such a cluster need not list the plugin that runs programs. */
export function hasCommands(cluster: MapNode): boolean {
  return entriesUnder(cluster, 'programs').some(({ value }) => isRealProgram(value));
}

function isRealProgram(program: SourceNode): boolean {
  return program.kind === 'map' && ['command', 'image'].some((key) => entryOf(program, key));
}

export function readPrograms(context: Context): readonly ProgramPlan[] | undefined {
  const entry = entryOf(context.cluster, 'programs');
  if (!entry) return [];
  if (!context.registry.plugins.some((plugin) => plugin.roleOf)) {
    return report(context, 'cluster/no-runtime', {}, entry.keyAt);
  }

  let isValid = true;
  const problem: ProblemSink['problem'] = (reported) => {
    isValid = false;
    context.problem(reported);
  };

  const checking = { ...context, problem };
  const wanted = msg`[map-names-api] a map of names, such as \`{ Api: { script: ./server.js } }\``;
  const entries = mapAt(context.cluster, 'programs', checking, wanted)?.entries ?? [];
  const programs = entries.flatMap((entry, at) => {
    checkProgramName(entry, entries.slice(0, at), checking);
    return readProgram(entry, checking) ?? [];
  });

  const workloadEntries = entries
    .filter(({ key }) => !context.composed?.images.get(key)?.compose.hasKnownWorkload)
    .flatMap(({ value }) => (value.kind === 'map' && entryOf(value, 'workload')) || []);
  for (const { keyAt } of workloadEntries.slice(1))
    report(checking, 'cluster/second-workload', {}, keyAt);
  return isValid ? programs : undefined;
}

function readProgram(
  { key: name, keyAt, value }: MapEntry,
  context: Context,
): ProgramPlan | undefined {
  const type = createMapType(msg`[program] program \`${name}\``, PROGRAM_OPTIONS)();
  const isReal = isRealProgram(value);
  const values = type.read(value, isReal ? commandContext(context, value) : plainContext(context));
  if (value.kind !== 'map') return undefined;

  checkStatesAndHosts(name, value, context);

  const scriptNode = entryOf(value, 'script')?.value;
  const script = scriptNode && findScript(scriptNode, context);
  const command = isReal
    ? readCommand(value, context, context.composed?.images.get(name))
    : undefined;

  const hasScript = scriptNode !== undefined;
  const hasBothOrNeither = isReal === hasScript;
  const hasFilesWithoutCommand = !isReal && entryOf(value, 'files') !== undefined;
  if (hasBothOrNeither || hasFilesWithoutCommand)
    report(context, 'cluster/script-or-command', { name }, keyAt);
  if (isReal) checkPoll(value, context);
  else rejectKeysOfCommands(value, context);
  if (!entryOf(value, 'image')) rejectKeysOfImages(value, context);
  checkOldestVersion(value, context);
  rejectKeysThatNeedStates(value, isReal, context);
  if (!values) return undefined;

  const {
    workload: clients,
    command: _line,
    cwd: _cwd,
    files: _files,
    hosts,
    'write-files': writeFiles,
    'formed-by': formedBy,
    'ready-within': readyWithinUs,
    stop,
    poll,
    version,
    ...plainOptions
  } = omit(values, IMAGE_KEYS);
  const versionPlan = version && {
    version: { command: version.command, atLeast: version['at-least'] },
  };
  const workloadPlan =
    clients &&
    planWorkload(clients, {
      problem: context.problem,
      cluster: context.cluster,
      program: value,
      findScript: (node) => findScript(node, context),
    });

  return {
    ...plainOptions,
    ...(hosts && { hosts: mapValues(hosts, (host) => omit(host, HOST_KEYS)) }),
    name,
    script,
    ...(formedBy !== undefined && { formedBy }),
    ...(readyWithinUs !== undefined && { readyWithinUs }),
    ...(command && { command: { ...command, writeFiles, stop, poll, ...versionPlan } }),
    ...(workloadPlan && { workload: workloadPlan }),
  };
}

function checkStatesAndHosts(name: string, program: MapNode, context: Context): void {
  const states = entriesUnder(program, 'states');
  for (const state of states) checkSelectorName(state, context);
  const described = [...entriesUnder(program, 'exclusive'), ...entriesUnder(program, 'standing')];
  checkDeclared(described, states, msg`[state] a state of \`${name}\``, context);

  const hosts = entryOf(context.cluster, 'hosts');
  const declaredHosts = hosts && toHostMap(hosts.value);
  if (declaredHosts?.kind === 'map')
    checkDeclared(
      entriesUnder(program, 'hosts'),
      declaredHosts.entries,
      msg`[a-host] a host`,
      context,
    );
}

function rejectKeysThatNeedStates(program: MapNode, isReal: boolean, context: Context): void {
  if (entriesUnder(program, 'states').length > 0) return;

  for (const { key, keyAt } of program.entries) {
    const isReadyAtOnce = isReal && !entryOf(program, 'image');
    const needsStates = key === 'formed-by' || (isReadyAtOnce && key === 'ready-within');
    if (needsStates) report(context, 'language/needs', { key, other: '`states`' }, keyAt);
  }
}

function rejectKeysOfCommands(program: MapNode, reporter: ProblemSink): void {
  for (const { key, keyAt } of program.entries) {
    if (KEYS_OF_COMMANDS.includes(key))
      report(reporter, 'language/needs', { key, other: '`command`' }, keyAt);
  }
}

function entriesUnder(map: MapNode, key: string): readonly MapEntry[] {
  const value = entryOf(map, key)?.value;
  return value?.kind === 'map' ? value.entries : [];
}

function findScript(node: SourceNode, context: Context): string | undefined {
  if (node.kind !== 'scalar') return undefined;
  const { sources } = context;
  const directory = sources.directoryOf(node.at.file);
  const path = resolve(directory, node.text);
  if (sources.files.kindOf(path) !== 'file')
    return report(context, 'cluster/no-script', { path: node.text }, node.at);
  if (isJavaScript(path, sources.files)) return path;
  return report(context, 'cluster/not-javascript', { path: node.text }, node.at);
}

/** Node runs a file with any name, so this is false only if the name or the first bytes show something else. */
function isJavaScript(path: string, files: Files): boolean {
  if (SCRIPT_EXTENSION.test(path)) return true;
  if (OTHER_LANGUAGES.test(path)) return false;
  try {
    const head = new TextDecoder().decode(files.read(path).subarray(0, HEAD_BYTES));
    const isBinary = head.includes('\0');
    return !isBinary && !NON_JAVASCRIPT_SHEBANG.test(head);
  } catch {
    // The run reports why the file cannot be read.
    return true;
  }
}

/** Reports a role or state name that could not be used in a selector. */
function checkSelectorName({ key: name, keyAt }: MapEntry, reporter: ProblemSink): void {
  checkName(name, keyAt, reporter);
  if (SELECTOR_KEYWORDS.includes(name.toLowerCase())) {
    reportNameTaken(reporter, name, msg`[word-selectors] a selector keyword`, keyAt);
  }
}

function checkProgramName(entry: MapEntry, earlier: readonly MapEntry[], context: Context): void {
  const { key: name, keyAt } = entry;
  const { roles, commands } = context.registry;
  const lowerCaseName = name.toLowerCase();
  checkSelectorName(entry, context);
  const isRole =
    roleIndex(roles).has(lowerCaseName) ||
    earlier.some(({ key }) => key.toLowerCase() === lowerCaseName);
  const command = commands.get(name)?.definition;
  const isCommand = command !== undefined && !(REPLACEABLE in command);
  if (isRole) reportNameTaken(context, name, msg`[role] a role`, keyAt);
  else if (isCommand) reportNameTaken(context, name, msg`[command] a command`, keyAt);
}

function checkDeclared(
  used: readonly MapEntry[],
  declared: readonly MapEntry[],
  what: Text,
  reporter: ProblemSink,
): void {
  const names = declared.map(({ key }) => key);
  for (const { key: name, keyAt } of used) {
    if (names.includes(name)) continue;
    const availableHint =
      names.length > 0 ? msg`[there-are] available: ${formatList(names)}` : undefined;
    report(
      reporter,
      'cluster/undeclared',
      { name, what },
      keyAt,
      didYouMean(name, names) ?? availableHint,
    );
  }
}
