/**
 * What a report keeps of the user's files beside the simulated keys, so that it can be the OLD of a later comparison.
 *
 * A report must not reveal secrets, so the `public…` functions reduce a value to the part that may be stored. The
 * checksums are compared with those of stored reports: if you change the text that goes into one, unchanged files will
 * appear to differ.
 */

import { unique } from '../../core/base/util/lists.ts';
import type { JavaLaunch } from '../../core/plugin/declarations/procedure.ts';
import { keyCatalogue } from '../../core/plugin/keys/key-catalogue.ts';
import { singleQuoted } from '../../core/plugin/values/shell-words.ts';
import { isSecretName } from '../../report/redaction/secrets.ts';
import type { TrialRunner } from '../trials/runner.ts';
import type { UserCluster } from '../trials/target.ts';
import { ignoredKeys } from '../trials/user-keys.ts';
import { type Checksums, checksum, checksumsOf, type OwnedValue } from './checksums.ts';
import { MEMBERS } from './differences.ts';
import { hasJavaOptions, isHeapVariable, wordsOf } from './java-options.ts';
import {
  type ClusterLaunches,
  type DaemonLaunch,
  javaVariablesOf,
  launchOf,
  readLaunches,
} from './launches.ts';
import { publicOptions, publicScript, publicValue } from './public-words.ts';
import { inherited, SOURCED, type Variables } from './scripts.ts';
import { readSourceValues } from './source-changes.ts';
import { isManifestPath, namesKey, ownerOf, type SourceValue } from './source-values.ts';

export interface SourceRecord {
  /** The Java options of the daemons, without the values that may be secrets. Commands are checksums. */
  readonly launches: readonly DaemonLaunch[];
  /** A checksum for each other key, field, variable or script whose change can be a risk, by its owner and its name. */
  readonly checksums: Checksums;
}

/** What decides whether a value needs a checksum of its own. */
interface RecordContext {
  readonly values: readonly SourceValue[];
  /** The Compose services and Kubernetes workloads that run daemons. */
  readonly daemonOwners: readonly string[];
  readonly launchScripts: ClusterLaunches['scripts'];
  readonly launchVariables: readonly string[];
  readonly simulatedKeys: readonly string[];
}

const SIZE = /^(-X(m[sxn]|ss))?[\d.]+[a-z]{0,2}$/i;
/** Captures the Java release in a path: 8 in `jdk1.8.0_292`, or 11 in `java-11-openjdk`. */
const JAVA_IN_PATH = /(?:java|jdk|jre)-?(?:1\.)?(8|[12]\d)(?!\d)/i;
const SWITCH = /^(true|false|yes|no)$/;
const SIZE_OPTION = /^-X(m[sxn]|ss)/;
const LAUNCHER_OPTION = /^-(X[a-z]+|verbose|javaagent|server|-add-\w+)\b/;
const NAMED_OPTION = /^(-XX:[+-]?\w+|-D[\w.-]+)(?:=(.*))?$/s;
/** Do not change these patterns: the checksums in stored reports cover exactly what they match. */
const RISKY_FIELD =
  / (volumes|volumeMounts|volumeClaimTemplates|tmpfs)\b|^services \S+ (user$|read_only$|restart$|deploy restart_policy )|( securityContext (runAsUser|readOnlyRootFilesystem)|limits memory|mem_limit)$/;
const START_FIELD =
  /^(services|.* (containers|initContainers)) \S+ (image|command|args|entrypoint)$/;
const FILE_LOCATION_VARIABLE = /(DATA\w*DIR|CONF_?DIR|CFG|CFGDIR)$/;

export async function recordSources(user: UserCluster, runner: TrialRunner): Promise<SourceRecord> {
  const values = readSourceValues(user);
  const launches = await readLaunches(user, values, runner);
  const recordedValues = [...riskyKeys(user), ...riskyValues(values, launches, user)].filter(
    ({ name }) => !isSecretName(name),
  );
  const owners = [...user.cluster.model.hosts.map(({ name }) => name), ...values.map(ownerOrFile)];
  return {
    launches: launches.daemons.map((daemons) =>
      withoutSecrets(daemons, launchOf(daemons, user.cluster)!),
    ),
    checksums: checksumsOf(recordedValues, owners),
  };
}

/** The names of the secrets that daemons read from keys or Java options. A report cannot show that they are unchanged. */
export function listSecretNames({ cluster }: UserCluster, { launches }: SourceRecord): string[] {
  const files = unique(cluster.model.hosts.flatMap(({ conf }) => Object.values(conf)));
  const keys = files.flatMap((file) => Object.entries(file.keys));
  const variables = launches.flatMap(({ variants }) => Object.values(variants));
  const options = wordsOf(variables.flatMap((variant) => Object.values(variant)).join(' '));
  const secrets = [...keys, ...options.map((option) => option.split('='))].filter(
    ([name = '', value = '']) => holdsSecret(name, value),
  );
  return unique(secrets.map(([name]) => name!));
}

function holdsSecret(name: string, value: string): boolean {
  if (value === '' || SWITCH.test(value)) return false;
  return isSecretName(name) || /digest$/i.test(name) || value.includes('digest:');
}

function ownerOrFile({ path, file }: SourceValue): string {
  return ownerOf(path) ?? file;
}

/** The keys that the simulation does not read, but that have a rule or bear on recovery. */
function riskyKeys({ cluster }: UserCluster): OwnedValue[] {
  const catalogue = keyCatalogue(cluster.registry);
  const recoveryKeys = ignoredKeys(cluster).ofRecovery.map(({ key }) => key);
  const { hosts } = cluster.model;

  const riskyEntries: OwnedValue[] = [];
  for (const file of unique(hosts.flatMap(({ conf }) => Object.values(conf)))) {
    const owners = hosts.filter(({ conf }) => Object.values(conf).includes(file));
    for (const [key, rawValue] of Object.entries(file.keys)) {
      const { isSimulated, onChange } = catalogue.about({ file: file.name, key });
      const isRisky = recoveryKeys.includes(key) || (!isSimulated && onChange);
      if (!isRisky) continue;

      const value = publicValue(key, rawValue);
      riskyEntries.push(...owners.map((host) => ({ owner: host.name, name: key, value })));
    }
  }

  return riskyEntries;
}

/** Mounts and the like, and the scripts and Java options that are in no daemon's launch. */
function riskyValues(
  values: readonly SourceValue[],
  { daemons, scripts }: ClusterLaunches,
  { cluster, pods }: UserCluster,
): OwnedValue[] {
  const files = unique(cluster.model.hosts.flatMap(({ conf }) => Object.values(conf)));
  const context: RecordContext = {
    values,
    daemonOwners: [...pods.values()].map(({ workload }) => workload.name),
    launchScripts: scripts,
    launchVariables: daemons.flatMap((daemon) => javaVariablesOf(launchOf(daemon, cluster)!)),
    simulatedKeys: unique(files.flatMap((file) => Object.keys(file.keys))),
  };

  return values.flatMap((source) => {
    const text = checksumText(source, context);
    if (text === undefined) return [];

    // The fields below the owner tell its containers and its mounts apart.
    const fields = ownerOf(source.path) === undefined ? [] : source.path.slice(2);
    return { owner: ownerOrFile(source), name: source.name, value: [...fields, text].join(' ') };
  });
}

/** Returns undefined if the value is no risk, or is recorded elsewhere: as a key, or in a daemon's launch. */
function checksumText(source: SourceValue, context: RecordContext): string | undefined {
  const { kind, name, value, path, script, argv } = source;
  if (script !== undefined)
    return context.launchScripts.has(value) ? undefined : publicScript(script);

  const fields = path.join(' ');
  const belongsToDaemon = context.daemonOwners.includes(ownerOf(path) ?? '');
  const startsDaemon = belongsToDaemon && START_FIELD.test(fields);
  if (argv && startsDaemon) return publicScript(commandLine(source, context.values), false);
  if (kind === 'field')
    return startsDaemon || RISKY_FIELD.test(fields) ? publicValue('', value) : undefined;

  const isInLaunch = belongsToDaemon && context.launchVariables.includes(name);
  if (kind === 'key' || isInLaunch) return undefined;
  if (isHeapVariable(name) || isRiskyVariable(name, value)) return publicValue(name, value);

  const isUnreadFlag = startsDaemon && !isSimulatedFlag(name, context.simulatedKeys);
  if (!isUnreadFlag && !hasJavaOptions(name)) return undefined;
  return publicOptions(name, value.replace(/["';]+$/, ''));
}

function isSimulatedFlag(flag: string, simulatedKeys: readonly string[]): boolean {
  return MEMBERS.test(flag) || simulatedKeys.some((key) => namesKey(flag, key));
}

/** Whether a daemon may miss its files once the variable has changed to this value. */
function isRiskyVariable(name: string, after: string | undefined): boolean {
  const isEmptiedHome = name.endsWith('_HOME') && after === '';
  const dropsPath = name === 'PATH' && after !== undefined && !after.includes(inherited(name));
  return FILE_LOCATION_VARIABLE.test(name) || isEmptiedHome || dropsPath;
}

/**
 * Joins a container's command into a shell line. Prepends the entry point, if there is one, so that the first argument
 * is not mistaken for a program.
 */
function commandLine(
  { path, name, argv = [] }: SourceValue,
  values: readonly SourceValue[],
): string {
  const field = isManifestPath(path) ? 'command' : 'entrypoint';
  const entryPointPath = path.with(-1, field).join();
  const entryPoint =
    name !== field && values.find((value) => value.argv && value.path.join() === entryPointPath);
  const quoted = argv.map(singleQuoted).join(' ');
  if (entryPoint) return `${commandLine(entryPoint, values)} ${quoted}`;
  return argv.length === 1 ? argv.join() : quoted;
}

function withoutSecrets(
  { role, hosts, variants, commands, exported, helpers }: DaemonLaunch,
  launch: JavaLaunch,
): DaemonLaunch {
  const isRisky = (name: string) => isRiskyVariable(name, undefined);
  return {
    role,
    hosts,
    variants: Object.fromEntries(
      Object.entries(variants).map(([id, variables]) => [id, publicVariables(variables, launch)]),
    ),
    commands: Object.fromEntries(
      Object.entries(commands).map(([name, text]) => [name, text && checksum(publicScript(text))]),
    ),
    exported: exported.filter(isRisky),
    helpers: helpers.filter(isRisky),
  };
}

function publicVariables(variables: Variables, launch: JavaLaunch): Variables {
  const [, release] = JAVA_IN_PATH.exec(variables.JAVA_HOME ?? '') ?? [];
  const kept: Record<string, string> = release ? { JAVA_HOME: `jdk-${release}` } : {};
  for (const [name, value] of Object.entries(variables))
    if (isRiskyVariable(name, value)) kept[name] = value && checksum(publicValue(name, value));

  for (const name of javaVariablesOf(launch)) {
    const value = variables[name];
    if (value === undefined) continue;
    kept[name] = launch.heap.includes(name)
      ? publicSize(value)
      : wordsOf(value)
          .map((word) => publicOption(word, launch))
          .join(' ');
  }

  return kept;
}

function publicSize(size: string): string {
  return size === '' || SIZE.test(size) ? size : inherited(checksum(size));
}

/**
 * Removes from a Java option whatever may be a secret. Placeholders and heap sizes stay. So do the numeric and boolean
 * values of `-XX` options and of properties that stand for a setting. Otherwise only the name stays (`-Da=b` gives
 * `-Da=…`), and an unrecognized word becomes `…`.
 */
function publicOption(word: string, launch: JavaLaunch): string {
  if (word === SOURCED || javaVariablesOf(launch).map(inherited).includes(word)) return word;

  const sizeOption = SIZE_OPTION.exec(word)?.[0];
  if (sizeOption) return sizeOption + publicSize(word.slice(sizeOption.length));

  const [, name, value] = NAMED_OPTION.exec(word) ?? [];
  if (name === undefined) return LAUNCHER_OPTION.exec(word)?.[0] ?? '…';
  if (value === undefined) return name;
  const isRead = name.startsWith('-XX') || launch.settingOfProperty?.(name.slice(2));
  const isPublic = isRead && !isSecretName(name) && (SIZE.test(value) || SWITCH.test(value));
  return isPublic ? word : `${name}=…`;
}
