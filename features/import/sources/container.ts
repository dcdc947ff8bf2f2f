/** Finds the daemons and files of a container. Shared by the Docker Compose and Kubernetes readers. */

import { resolve } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../../core/plugin/declarations/assumption.ts';
import type { Container } from '../../../core/plugin/declarations/define.ts';
import type { ImageKey } from '../../../core/plugin/declarations/importing.ts';
import type { Variable } from '../../compose/variables.ts';
import type { EditedFiles } from '../../source-files/document.ts';
import {
  type BuiltVolumes,
  type ConfFile,
  confFileFromKeys,
  type KeySetter,
  type LocatedValue,
  type Mount,
  type SourceHost,
  type StartContext,
  type StartedContainer,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { type Argv, simpleCommands } from './container-command.ts';
import { assume } from './wordings.ts';

export interface ContainerSpec {
  /** The name of the Compose service or Kubernetes workload, followed by the container's own names and aliases. */
  readonly names: readonly string[];
  readonly image: string;
  /** The container's argv: its entry point followed by its command. */
  readonly command: readonly string[];
  /** `command` as the image's Dockerfile completes it. Only its `-D` options are read. */
  readonly builtCommand?: Argv | undefined;
  readonly builtVolumes?: BuiltVolumes | undefined;
  /** True if the image's entry point is overridden, so none of its scripts runs before `command`. */
  readonly replacesEntrypoint?: boolean;
  /** The init containers of its pod. */
  readonly initContainers?: readonly ContainerSpec[];
  readonly mounts?: readonly Mount[];
  /** Commands that run before the main command, and after it has started. */
  readonly before?: readonly string[];
  readonly after?: readonly string[];
  readonly variables: ReadonlyMap<string, Variable>;
  readonly mounted: readonly ConfFile[];
  /** Configuration files that are mounted at a path that the image does not read. */
  readonly unread?: readonly { readonly path: string; readonly name: string }[];
  /** Adds an environment variable to the container. Used when there is no existing variable to insert it next to. */
  readonly setVariable: Variable['set'];
}

/** Images that start only one daemon: those of these publishers, and those without a publisher, such as `zookeeper`. */
const ONE_DAEMON_IMAGE =
  /^(docker\.io\/)?(library\/)?((apache|bde2020|bitnami|bitnamilegacy|confluentinc)\/|[^/]+$)/;
const PLAIN_PROGRAM = /(^|\/)(hdfs|yarn|mapred|hbase|cp|mkdir|chown|chmod|sleep|echo)$/;
/** Matches commands that name a daemon without starting it, such as `hdfs namenode -format` or a wait for its port. */
const STARTS_NO_DAEMON =
  / -{1,2}(format|bootstrap|init)|^\s*(echo|until|while|nc|ping|wait|mkdir|chown)/i;
/** A loop or a tool that may run a daemon's command, as in `wait-for-it nn:8020 -- hdfs datanode`. */
const WAITS = /^(until|while|wait)/;
/** Variables with which users tell their own start scripts which daemon to run. */
const ROLE_VARIABLE = /(^|_)(ROLES?|TYPE|MODE|DAEMONS?)$/;
const SHELL_WRAPPER = /^\S*sh +-\w*c /;
const COMMAND_SEPARATOR = /[;&|\n]+/;
const KEY_VALUE_PAIR = /[\w.]+=[^\s"'=,}\]]*(?!=|[^\s"',}\]])/g;

/**
 * Finds a container's daemons, with three degrees of certainty:
 * - `roles`: what its command starts, or else the one role in its image's name, plus what post-start hooks start.
 * - `isExact`: nothing else can start, since a one-daemon image runs without a script.
 * - `likely`: otherwise, the roles suggested by its names, its scripts' names, or a variable such as `NODE_TYPE`.
 */
export function detectContainerDaemons(
  spec: ContainerSpec,
  systems: PluginCatalog,
): Pick<SourceHost, 'roles' | 'likely' | 'isExact'> {
  const { image, command, after = [] } = spec;
  const started = simpleCommands(command).flatMap(({ argv }) => startedByArgv(argv, systems));
  const mainRoles = started.length > 0 ? started : roleInImageName(image, systems);
  const roles = unique([...mainRoles, ...startedBy(after.join(';'), systems)]);

  const runsScript = command.some((word) => /\.sh\b/.test(word));
  const isCommandKnown =
    !runsScript && (started.length > 0 || command.every((word) => word === ''));
  const isExact = mainRoles.length > 0 && isCommandKnown && isOneDaemonImage(image, systems);

  return { roles, likely: isExact ? [] : suggestedRoles(spec, systems), isExact };
}

/** Empty unless the name has exactly one role. */
function roleInImageName(image: string, systems: PluginCatalog): string[] {
  const withoutTag = image.replace(/[:@][^/]*$/, '');
  const roles = systems.rolesIn(withoutTag.replace(/.*\//, ''));
  return roles.length === 1 ? roles : [];
}

function isOneDaemonImage(image: string, systems: PluginCatalog): boolean {
  const hasPublisher = image.includes('/');
  const isNamedAfterRole = systems.roleNamed(image.replace(/:.*/, '')).length > 0;
  return ONE_DAEMON_IMAGE.test(image) && (hasPublisher || isNamedAfterRole);
}

function suggestedRoles(
  { names, command, variables }: ContainerSpec,
  systems: PluginCatalog,
): string[] {
  const roleNames = [...variables]
    .filter(([name]) => ROLE_VARIABLE.test(name))
    .map(([, { value }]) => value);
  const scriptNames = command.flatMap((word) => word.match(/[\w-]+(?=\.sh\b)/g) ?? []);
  return unique([...names, ...roleNames, ...scriptNames].flatMap((name) => systems.rolesIn(name)));
}

/** Whether the command itself names everything that starts: it runs no script and no background job. */
export function hasExplicitCommand({ command, replacesEntrypoint }: ContainerSpec): boolean {
  if (!replacesEntrypoint) return false;

  return simpleCommands(command).every(({ argv, isForkedOrOptional }) => {
    const program = argv.find((word) => word !== 'exec') ?? '';
    return !isForkedOrOptional && PLAIN_PROGRAM.test(program);
  });
}

/** The daemon that is known to be the container's main process. A script may start one in the background instead. */
export function mainDaemon(spec: ContainerSpec, systems: PluginCatalog): string | undefined {
  const { roles, isExact } = detectContainerDaemons(spec, systems);
  const text = spec.command.join(' ').replace(SHELL_WRAPPER, '').trim();
  // A restart would run a formatting command again, too.
  if (roles.length !== 1 || text.includes(' -format')) return undefined;
  if (text === '') return isExact ? roles[0] : undefined;

  const script = (mountedText(spec, text) ?? text).trim();
  if (systems.hints.some((hints) => hints.endsInForeground?.(spec.image, script))) return roles[0];

  // A container ends with its last command, so a daemon that this starts runs in the foreground.
  const lastCommand = simpleCommands(spec.command).at(-1);
  if (!lastCommand || lastCommand.isForkedOrOptional) return undefined;

  const words = lastCommand.argv.flatMap((word) => word.split('/'));
  const isLaunched = systems.hints.some(({ launchers = [] }) =>
    launchers.some((name) => words.includes(name)),
  );
  return isLaunched && startedByArgv(lastCommand.argv, systems).length > 0 ? roles[0] : undefined;
}

function mountedText({ mounts = [] }: ContainerSpec, path: string): string | undefined {
  const mount = mounts.findLast(({ target }) => `${path}/`.startsWith(`${target}/`));
  return mount?.texts?.().get(path.slice(mount.target.length + 1));
}

/** The roles that a command line starts. */
export function startedBy(command: string, systems: PluginCatalog): string[] {
  return command.split(COMMAND_SEPARATOR).flatMap((part) => {
    const words = part.replace(/["']/g, '').trim().split(/\s+/);
    return startedByArgv(words, systems);
  });
}

function startedByArgv(argv: Argv, systems: PluginCatalog): string[] {
  const launcherAt = WAITS.test(argv[0] ?? '') ? findDaemonLauncher(argv, systems) : -1;
  if (launcherAt > 0) return startedByArgv(argv.slice(launcherAt), systems);
  if (STARTS_NO_DAEMON.test(argv.join(' '))) return [];

  const daemons = argv
    .slice(1)
    // A start script may get several words in one argument.
    .flatMap((word) => (word.includes('=') ? [] : word.split(/\s+/)))
    .filter((word) => /^[a-z_-]+$/i.test(word))
    .flatMap((word) => systems.roleNamed(word));

  return daemons.length > 0
    ? daemons.slice(0, 1)
    : systems.roleNamed(argv.slice(0, 2).join(' ').replace(/.*\//, ''));
}

/** The position of a program such as `hdfs` whose first argument is a daemon, or -1. */
function findDaemonLauncher(argv: Argv, systems: PluginCatalog): number {
  const launchers = systems.hints.flatMap((hints) => hints.launchers ?? []);
  return argv.findIndex(
    (word, at) =>
      launchers.includes(word.split('/').at(-1)!) &&
      systems.roleNamed(argv[at + 1] ?? '').length > 0,
  );
}

/** The variables and commands that the start scripts of these containers get. */
export function containerStartContext(
  specs: readonly ContainerSpec[],
  systems: PluginCatalog,
  domain?: string,
): StartContext {
  const toStartedContainer = (
    spec: ContainerSpec,
    { isInit }: { isInit: boolean },
  ): StartedContainer => {
    const { image, command, mounts = [], replacesEntrypoint = false } = spec;
    const daemons = detectContainerDaemons(spec, systems);
    const roles = [...new Set([...daemons.roles, ...(daemons.likely ?? [])])];

    const confFiles: StartedContainer['confFiles'] = (writtenByScripts, values) => {
      const kept = spec.mounted.filter(
        ({ name }) => !writtenByScripts.some((copy) => copy.name === name),
      );
      const variables = new Map(
        [...values].map(([name, value]) => [name, withValue(spec, name, value)]),
      );

      return containerFiles(
        { ...spec, variables, mounted: [...kept, ...writtenByScripts] },
        daemons.roles,
        systems,
      );
    };

    const variables = valuesOf(spec.variables);
    // In a pod, `before` repeats the commands of the init containers, which are listed as containers of their own.
    const hooks = [spec.initContainers ? [] : (spec.before ?? []), spec.after ?? []]
      .flat()
      .join('\n');

    return {
      image,
      command,
      replacesEntrypoint,
      hooks,
      isInit,
      roles,
      variables,
      mounts,
      builtVolumes: spec.builtVolumes,
      confFiles,
    };
  };

  return {
    owner: specs[0]?.names[0] ?? '',
    domain,
    containers: [
      ...(specs[0]?.initContainers ?? []).map((spec) => toStartedContainer(spec, { isInit: true })),
      ...specs.map((spec) => toStartedContainer(spec, { isInit: false })),
    ],
    variables: valuesOf(specs.flatMap((spec) => [...spec.variables])),
    commands: specs.flatMap(({ before = [], command }) => [...before, command.join(' ')]),
  };
}

/** Returns the container's variable if it still has this value. Otherwise a script set it, so edits have no effect. */
function withValue({ variables }: ContainerSpec, name: string, value: string): Variable {
  const variable = variables.get(name);
  return variable?.value === value ? variable : { value, set: () => {} };
}

function valuesOf(variables: Iterable<[string, Variable]>): Map<string, string> {
  return new Map([...variables].map(([name, { value }]) => [name, value]));
}

function containerOf(
  spec: ContainerSpec,
  roles: readonly string[],
  files: readonly ConfFile[],
): Container {
  const mounted = files.map(({ name }) => name);
  const commands = simpleCommands(spec.builtCommand ?? spec.command).map(({ argv }) => argv);
  return { ...spec, roles, commands, variables: valuesOf(spec.variables), mounted };
}

/** A file that an image writes from the container's variables. */
interface GeneratedFile {
  readonly name: string;
  readonly keys: readonly ImageKey[];
  /** The mounted or baked file to which the keys are added. */
  readonly base: ConfFile | undefined;
}

interface ImageContext {
  readonly spec: ContainerSpec;
  /** The plugins' view of `spec`. */
  readonly container: Container;
  /** The keys of all generated files. */
  readonly imageKeys: readonly ImageKey[];
  readonly systems: PluginCatalog;
}

/** Returns the mounted files, and those that the image generates from variables. `baked` are built into the image. */
export function containerFiles(
  spec: ContainerSpec,
  roles: readonly string[],
  systems: PluginCatalog,
  baked: readonly ConfFile[] = [],
): ConfFile[] {
  const present = [...spec.mounted, ...baked];
  const container = containerOf(spec, roles, present);
  const [assumption] = systems.hints.flatMap((hints) => hints.imageAssumption?.(container) ?? []);
  const imageKeys = systems.hints
    .flatMap((hints) => hints.imageKeys?.(container) ?? [])
    .filter(({ file }) => systems.files.has(file));
  const context = { spec, container, imageKeys, systems };

  const generatedNames = unique(imageKeys.map(({ file }) => file));
  const generated = generatedNames.map((name) => {
    const keys = imageKeys.filter(({ file }) => file === name);
    const base = present.find((copy) => copy.name === name);
    return { ...generateFile({ name, keys, base }, context), assumption };
  });

  const unchanged = spec.mounted.filter(({ name }) => !generatedNames.includes(name));
  return [...unchanged, ...generated];
}

function generateFile(file: GeneratedFile, context: ImageContext): ConfFile {
  const { name, keys, base } = file;
  const { spec, systems } = context;
  const values = new Map<string, LocatedValue>(
    keys.map(({ key, value, variable = '' }) => [key, { ...spec.variables.get(variable), value }]),
  );

  const copy = confFileFromKeys(
    systems,
    name,
    values,
    generatedKeySetter(file, context),
    base?.text,
  );
  const argumentKeys = keys.filter(({ isArgument }) => isArgument).map(({ key }) => key);
  const explicitKeys = keys.filter(({ isExplicit }) => isExplicit).map(({ key }) => key);
  return { ...copy, beside: base?.beside, origin: base?.origin, argumentKeys, explicitKeys };
}

/**
 * Edits a key where its value comes from: a variable that lists pairs, the key's own variable, or the underlying file.
 * Failing those, adds a variable, if possible next to one that sets another key.
 */
function generatedKeySetter(
  { name, keys, base }: GeneratedFile,
  { spec, container, imageKeys, systems }: ImageContext,
): KeySetter {
  return (files, key, value) => {
    const current = keys.findLast((imageKey) => imageKey.key === key);
    if (current && !current.variable && editInList(files, spec.variables, current, value))
      return undefined;
    if (current?.variable === undefined && base) return base.edit(files, key, value);

    const variable =
      current?.variable ??
      systems.hints.flatMap((hints) => hints.variableFor?.(container, name, key) ?? [])[0];
    if (variable === undefined)
      return `The image \`${spec.image}\` has no variable for \`${key}\`. Mount a \`${name}\`.`;

    const neighbours = [...keys, ...imageKeys].map((imageKey) => imageKey.variable ?? '');
    const [existing] = [variable, ...neighbours].flatMap(
      (candidate) => spec.variables.get(candidate) ?? [],
    );
    const setVariable = existing?.set ?? spec.setVariable;
    setVariable(files, variable, value);
    return undefined;
  };
}

/** Edits `key=value` in a variable that lists several pairs, such as `ZOO_CFG_EXTRA`. Returns false if not found. */
function editInList(
  files: EditedFiles,
  variables: ContainerSpec['variables'],
  { key, value: old }: { readonly key: string; readonly value: string },
  value: string,
): boolean {
  const pair = `${key}=${old}`;
  const list = [...variables.values()].find((other) => other.value.split(/\s+/).includes(pair));
  const file = list?.at?.().file;
  if (file === undefined) return false;

  // Edits the file's text, since the interpolated value of the variable may contain secrets.
  files.change(resolve(file), (text) =>
    text.replace(KEY_VALUE_PAIR, (word) => (word === pair ? `${key}=${value}` : word)),
  );
  return true;
}

/** Returns a setter that adds keys as environment variables, for a file that no container has yet. */
export function createEnvironmentKeySetter(
  specs: readonly ContainerSpec[],
  systems: PluginCatalog,
  file: string,
): KeySetter {
  return (files, key, value) => {
    const changed = specs.filter((spec) => {
      const container = containerOf(spec, [], []);
      const [name] = systems.hints.flatMap(
        (hints) => hints.variableFor?.(container, file, key) ?? [],
      );
      const [neighbour] = systems.hints
        .flatMap((hints) => hints.imageKeys?.(container) ?? [])
        .flatMap(({ variable = '' }) => spec.variables.get(variable) ?? []);
      if (name !== undefined) (neighbour?.set ?? spec.setVariable)(files, name, value);
      return name !== undefined;
    });
    return changed.length > 0 ? undefined : `No container has a \`${file}\`, or variables for one.`;
  };
}

export function unreadFileNote(specs: readonly ContainerSpec[]): Assumption | undefined {
  const paths = [...new Set(specs.flatMap(({ unread = [] }) => unread.map(({ path }) => path)))];
  if (paths.length === 0) return undefined;
  return stated(assume('unread-mounts', { paths }));
}

export function computedArgumentsNote(
  specs: readonly ContainerSpec[],
  systems: PluginCatalog,
): Assumption | undefined {
  const keys = specs
    .map((spec) => containerOf(spec, [], []))
    .flatMap((container) =>
      systems.hints.flatMap((hints) => hints.computedKeys?.(container) ?? []),
    );
  if (keys.length === 0) return undefined;
  return stated(assume('computed-arguments', { keys: unique(keys) }));
}
