/** Explains the origin of each configuration key, and which keys assign a role to a host. */

import { english } from '../../base/errors/message.ts';
import type { ConfPlan, HostPlan } from '../../plugin/declarations/define.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { LoadedCluster } from '../cluster-loader.ts';
import { type KeyOrigin, WHOLE_FILE } from '../validate/origins.ts';
import type { ExplainedFile, ExplainedHost, ExplainedKey } from './explanation.ts';
import { explainService } from './services.ts';

export function explainHosts(cluster: LoadedCluster): ExplainedHost[] {
  return cluster.model.hosts.map((host) => ({
    name: host.name,
    address: host.address,
    roles: host.roles.map((role) => ({ role, why: explainPlacement(role, host, cluster) })),
    files: Object.values(host.conf).map((file) => explainFile(file, host, cluster)),
    ...explainService(cluster.model, host.name),
  }));
}

function explainFile(file: ConfPlan, host: HostPlan, cluster: LoadedCluster): ExplainedFile {
  const origins = cluster.origins.get(host.name)?.get(file.name);
  const { name, path, text } = file;
  const keys = Object.entries(file.keys).map(([key, value]): ExplainedKey => {
    const origin = origins?.get(key) ?? { kind: 'computed' as const };
    return { key, value, kind: origin.kind, origin: describeOrigin(origin, name, cluster) };
  });
  keys.push(...defaultKeys(file, host, cluster));
  if (keys.length > 0) return { name, path, keys, text: undefined, origin: undefined };
  // A file without keys is shown as text. Its origin is stored under the key ''.
  const fileOrigin = origins?.get(WHOLE_FILE);
  return {
    name,
    path,
    keys,
    text,
    origin: fileOrigin && describeOrigin(fileOrigin, name, cluster),
  };
}

/** Lists the declared keys that the file does not set, with their defaults. */
function defaultKeys(
  file: ConfPlan,
  { release }: HostPlan,
  { registry }: LoadedCluster,
): ExplainedKey[] {
  const declaration = registry.configurationFiles.get(file.name);
  return Object.entries(declaration?.definition.keys ?? {}).flatMap(
    ([key, type]): ExplainedKey[] => {
      const releaseDefault = release?.defaults[key];
      const value = releaseDefault ?? type.default;
      if (value === undefined || key.includes('*') || key in file.keys) return [];
      const owner = releaseDefault === undefined ? declaration?.plugin : 'this release';
      return [{ key, value, kind: 'unwritten', origin: `default of ${owner}, in no file` }];
    },
  );
}

function describeOrigin(origin: KeyOrigin, file: string, { registry }: LoadedCluster): string {
  const plugin = registry.configurationFiles.get(file)?.plugin ?? 'a plugin';
  if (origin.kind === 'base') return `default of ${plugin}`;
  if (origin.kind === 'computed') return 'from the roles';
  const hostSuffix = origin.host === undefined ? '' : `, for ${origin.host}`;
  return `${formatLocation(origin.at)}${hostSuffix}${origin.at.via ? `, where ${origin.at.via}` : ''}`;
}

export function formatLocation({ file, line }: Span): string {
  return `${file}:${line}`;
}

function explainPlacement(role: string, host: HostPlan, cluster: LoadedCluster): string {
  const { registry, claims } = cluster;
  const definition = registry.roles.get(role)?.definition;
  const claim = claims.get(`${host.name} ${role}`);
  const claimed = claim ? `claimed in ${formatLocation(claim)}` : undefined;
  if (!definition?.runsOn?.(host)) return claimed ?? 'a service of every host';

  const keys = Object.values(host.conf).flatMap((file) =>
    decidingKeys(file, host, definition.runsOn!),
  );
  const why = describeDecidingKeys(keys, host);
  return claimed === undefined ? why : `${why}; ${claimed}`;
}

function describeDecidingKeys(keys: readonly string[], host: HostPlan): string {
  if (keys.length > 0) return `implied by ${formatList(keys)}`;

  const files = formatList(Object.keys(host.conf));
  return english(files) === 'none' ? 'it needs no configuration' : `of ${files} as a whole`;
}

/** Finds the keys that assign the role to this host, by omitting each in turn. */
function decidingKeys(
  file: ConfPlan,
  host: HostPlan,
  runsOn: (host: Omit<HostPlan, 'roles'>) => boolean | undefined,
): string[] {
  const runsWith = (changes: Partial<ConfPlan>) =>
    runsOn({ ...host, conf: { ...host.conf, [file.name]: { ...file, ...changes } } });
  const names = Object.keys(file.keys);
  // A host list such as `workers` has no keys to omit, so test with a dummy content instead.
  if (names.length === 0) return runsWith({ text: '-' }) ? [] : [file.name];

  return names.filter((key) => {
    const { [key]: _, ...keys } = file.keys;
    return !runsWith({ keys });
  });
}
