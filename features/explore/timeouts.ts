/** Lists the timeouts that a scenario under test configures, so that a long outage can outlast them. */

import { parse } from 'yaml';
import { maxBy } from '../../core/base/util/lists.ts';
import type { ConfigurationFile } from '../../core/plugin/declarations/configuration-file.ts';
import { typeOfKey } from '../../core/plugin/keys/configuration-keys.ts';
import { isPluginDeployed } from '../trials/services.ts';
import type { ConfiguredTimeout } from './exploration.ts';
import { isUsersPlugin } from './storm/role-use.ts';
import { parseMicrosOrZero } from './storm/storm.ts';
import type { ScenarioUnderTest } from './subject.ts';

interface Setting {
  readonly key: string;
  readonly value: unknown;
  /** True if it is declared with `t.duration`. Otherwise only its name can tell. */
  readonly isDuration?: boolean;
}

/** The lookarounds keep `lease` from matching `release`, and `ttl` from matching `throttle`. */
const TIMEOUT_NAME = /timeout|expir|deadline|(?<!re)lease|ttl(?![ei])/i;
const MILLISECONDS_NAME = /([._-](ms|MS|millis)|Ms|Millis)$/;
const SECONDS_NAME = /sec(ond)?s?$/i;

/** For a user's own service, only its own settings count: the systems below it are not under test. */
export function configuredTimeouts(subject: ScenarioUnderTest): ConfiguredTimeout[] {
  const settings = subject.own
    ? [...fileSettings(subject), ...workloadSettings(subject), ...programSettings(subject)]
    : [
        ...fileSettings(subject).filter(({ key }) => TIMEOUT_NAME.test(key)),
        ...workerSettings(subject),
      ];
  return settings
    .map((setting) => ({ key: setting.key, ms: durationMs(setting) }))
    .filter(({ ms }) => ms > 0);
}

export function longestTimeout(
  timeouts: readonly ConfiguredTimeout[],
): ConfiguredTimeout | undefined {
  return maxBy(timeouts, ({ ms }) => ms);
}

/** Returns 0 for a setting that is no duration. A bare number is in milliseconds, unless its name says seconds. */
function durationMs({ key, value, isDuration }: Setting): number {
  const hasTimeName = [TIMEOUT_NAME, MILLISECONDS_NAME, SECONDS_NAME].some((name) =>
    name.test(key),
  );
  if (!isDuration && !hasTimeName) return 0;
  const amount = Number(String(value));
  if (!Number.isFinite(amount)) return parseMicrosOrZero(value) / 1_000;
  return SECONDS_NAME.test(key) && !/millisec/i.test(key) ? amount * 1_000 : amount;
}

function fileSettings(subject: ScenarioUnderTest): Setting[] {
  const hasUsersService = subject.own !== undefined;

  return [...subject.registry.configurationFiles].flatMap(([name, { plugin, definition }]) => {
    if (isUsersPlugin(plugin) !== hasUsersService) return [];
    if (definition.format !== 'document') return propertySettings(name, definition, subject);

    return filesOnServers(name, subject).flatMap((file) =>
      documentSettings(file ? parse(file.text, { logLevel: 'silent' }) : definition.contents),
    );
  });
}

/** The values of a file's properties on each server, and those that `nemesis.keys` tries. */
function propertySettings(
  name: string,
  definition: ConfigurationFile,
  subject: ScenarioUnderTest,
): Setting[] {
  // The built-in plugins declare hundreds of defaults, most of which no outage touches.
  const declared = subject.own ? Object.entries(definition.keys) : [];
  const defaults = Object.fromEntries(declared.map(([key, type]) => [key, type.default]));

  const configured = filesOnServers(name, subject).flatMap((file) =>
    Object.entries({ ...defaults, ...file?.keys }),
  );
  const varied = Object.entries(subject.nemesis.keys?.[name] ?? {}).flatMap(([key, values]) =>
    values.map((value) => [key, value] as const),
  );

  return [...configured, ...varied].flatMap(([key, value]) => {
    const type = typeOfKey(definition, key);
    return type ? { key, value, isDuration: type.kind === 'duration' } : [];
  });
}

function filesOnServers(name: string, { cluster }: ScenarioUnderTest) {
  return cluster.hosts.filter(({ roles }) => roles.length > 0).map(({ conf }) => conf[name]);
}

function documentSettings(value: unknown, path: readonly string[] = []): Setting[] {
  if (typeof value !== 'object' || value === null) return [{ key: path.join('.'), value }];
  return Object.entries(value).flatMap(([key, inner]) => documentSettings(inner, [...path, key]));
}

function workloadSettings({ workloads, registry }: ScenarioUnderTest): Setting[] {
  return Object.entries(workloads).flatMap(([name, entry]) => {
    const { options } = registry.workloads.get(String(entry.workload))!.definition;
    return Object.entries(options).map(([option, type]) => ({
      key: `${name}.${option}`,
      value: entry[option] ?? type.default,
      isDuration: type.kind === 'duration',
    }));
  });
}

function programSettings({ cluster: { programs = [] } }: ScenarioUnderTest): Setting[] {
  return programs
    .flatMap((program) => [program, ...Object.values(program.hosts ?? {})])
    .flatMap(({ env = {} }) => documentSettings(env));
}

/** The time after which a master declares a worker dead, whether or not a file sets it. */
function workerSettings({ cluster, registry }: ScenarioUnderTest): Setting[] {
  return registry.plugins
    .filter((plugin) => isPluginDeployed(plugin, cluster))
    .flatMap(({ service }) => service?.workerTimeout?.(cluster) ?? [])
    .map(({ key, limitMs }) => ({ key, value: limitMs, isDuration: true }));
}
