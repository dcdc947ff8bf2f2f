/** Reads the hosts of one Compose project. Each service is a host, with its own variables and mounted files. */

import { basename, dirname, sep } from 'node:path';
import { compact, unique } from '../../../../core/base/util/lists.ts';
import {
  type Assumption,
  outside,
  stated,
  weighedAsGuess,
} from '../../../../core/plugin/declarations/assumption.ts';
import type { Statement } from '../../../../core/plugin/declarations/statement.ts';
import { isKnownKey, reportUnknownKey } from '../../../compose/keys/known.ts';
import type { ComposeProject } from '../../../compose/project.ts';
import type { ConfFile, SourceContents, SourceHost } from '../../reading.ts';
import type { PluginCatalog } from '../../systems.ts';
import {
  type ContainerSpec,
  computedArgumentsNote,
  containerFiles,
  createEnvironmentKeySetter,
  unreadFileNote,
} from '../container.ts';
import { readDirectory } from '../directory.ts';
import { assume } from '../wordings.ts';
import { machinesByService, replicaGroups } from './hosts.ts';
import { hasDaemon, type Service, startedServices } from './services.ts';

/** The keys that cannot be imported, each with the reason. A known key that the import does not read affects no simulated host. */
const REFUSED_KEYS: Readonly<Record<string, string>> = {
  models: 'sets variables when the service starts',
  provider: 'leaves the service to another program',
  uts: 'gives the container the name of its machine',
};

export function readComposeProject(
  project: ComposeProject,
  systems: PluginCatalog,
): SourceContents {
  const { started, remarks } = startedServices(project, systems);
  const daemonServices = started.filter(hasDaemon);
  const specs = started.map(({ container }) => container.spec);

  const baked = bakedFiles(project, systems, started);
  const files = new Map(
    started.map((service) => [service, filesOf(service, baked.copies, systems)]),
  );
  const machines = machinesByService(
    project,
    started,
    [baked.copies, ...files.values()].flat(),
    systems,
  );
  const copies = started.flatMap((service) =>
    placeOnHosts(files.get(service)!, machines.get(service)!),
  );
  const usedBaked = bakedFilesInUse(baked.copies, copies, started);

  const missingForDaemons = daemonServices.flatMap((service) => checkService(project, service));
  checkNetworks(project, systems, daemonServices, files);

  return {
    source: 'Docker Compose',
    documents: compact(started.map(({ container }) => container.dockerfile)),
    copies: [...usedBaked, ...copies],
    machines: [...machines.values()].flat(),
    software: specs.map(({ image }) => image),
    groups: replicaGroups(machines),
    addresses: started.flatMap(({ definition }) => definition.networks.extraHosts),
    assumptions: compact<Assumption>([
      ...remarks,
      unreadFileNote(specs),
      computedArgumentsNote(specs, systems),
      describeCutCommands(started),
      ...describeBakedFiles(usedBaked, baked),
      describeMissingFiles(missingForDaemons, started, usedBaked),
      describeUnsetVariables(project, daemonServices),
      describeGlobalServices(daemonServices),
    ]),
    editNew: (file) => createEnvironmentKeySetter(specs, systems, file),
  };
}

function filesOf(
  { container: { spec }, daemons }: Service,
  baked: readonly ConfFile[],
  systems: PluginCatalog,
): ConfFile[] {
  if (daemons.isExact) return containerFiles(spec, daemons.roles, systems);

  const inImage = baked.filter(
    ({ hosts }) => !hosts || hosts.some((host) => spec.names.includes(host)),
  );
  // Reversed, so that a host's own version is found before the shared one.
  return containerFiles(spec, daemons.roles, systems, inImage.reverse());
}

function placeOnHosts(copies: readonly ConfFile[], machines: readonly SourceHost[]): ConfFile[] {
  const hosts = machines.map(({ name }) => name);
  return copies.map((copy) => ({ ...copy, hosts }));
}

function describeCutCommands(started: readonly Service[]): Assumption | undefined {
  const services = started
    .filter(({ definition }) => definition.isCommandCut)
    .map(({ container }) => container.spec.names[0]!);
  return services.length > 0 ? stated(assume('command-cut', { services })) : undefined;
}

function describeBakedFiles(
  used: readonly ConfFile[],
  { assumptions = [] }: SourceContents,
): Assumption[] {
  if (used.length === 0) return [];

  const files = unique(used.map(({ name }) => name));
  return [stated(assume('files-in-images', { files })), ...assumptions];
}

function describeMissingFiles(
  missingForDaemons: readonly string[],
  services: readonly Service[],
  substitutes: readonly ConfFile[],
): Assumption | undefined {
  const missingElsewhere = services
    .filter((service) => !hasDaemon(service))
    .flatMap(({ container }) => container.missing.map(({ path }) => path));
  const paths = unique([...missingForDaemons, ...missingElsewhere]);
  if (paths.length === 0) return undefined;

  const concernsDaemon = missingForDaemons.length > 0 && substitutes.length === 0;
  return assumeIf(concernsDaemon, assume('missing-service-files', { paths }), 'these files');
}

/** Call this only after reading the fields, since that is what fills `unset`. */
function describeUnsetVariables(
  { unset }: ComposeProject,
  daemonServices: readonly Service[],
): Assumption | undefined {
  if (unset.size === 0) return undefined;

  const concernsDaemon = daemonServices.some(({ usesUnset }) => usesUnset);
  const statement = assume('unset-variables', { variables: [...unset] });
  return assumeIf(concernsDaemon, statement, 'their values in `.env`');
}

function describeGlobalServices(daemonServices: readonly Service[]): Assumption | undefined {
  const services = daemonServices.flatMap(({ definition }) =>
    definition.isGlobal ? definition.name : [],
  );
  if (services.length === 0) return undefined;
  return weighedAsGuess(assume('global-services', { services }));
}

/** An assumption that affects every verdict if it concerns a daemon, and otherwise none. */
function assumeIf(concernsDaemon: boolean, statement: Statement, supply: string): Assumption {
  return concernsDaemon ? { ...statement, supply } : outside(statement);
}

/** The files of the folder that no service mounts, which are assumed to be built into the images. */
function bakedFiles(
  { input, directory }: ComposeProject,
  systems: PluginCatalog,
  services: readonly Service[],
): SourceContents {
  const confPaths = systems.confFilesAmong(input.paths);
  const inProject = confPaths.filter((path) => path.startsWith(directory + sep));
  const candidates = inProject.length > 0 ? inProject : confPaths;

  const specs = services.map(({ container }) => container.spec);
  const mounted = specs.flatMap(mountedFilesOf);
  const alternatives = usesOnlyStockImages(services)
    ? alternativeDirectories(confPaths, specs, systems)
    : [];
  const bakedPaths = candidates.filter((path) => {
    const name = systems.declaredName(basename(path));
    const isMounted = mounted.some((file) => file.path === path || file.name === name);
    return !isMounted && !alternatives.includes(dirname(path));
  });

  const hosts = specs.flatMap(({ names }) => names);
  return readDirectory(input, systems, bakedPaths, hosts);
}

/** A directory with another version of a mounted file is an alternative to the mounted one, such as `dev` to `prod`. */
function alternativeDirectories(
  confPaths: readonly string[],
  specs: readonly ContainerSpec[],
  systems: PluginCatalog,
): string[] {
  const inUse = specs
    .flatMap(({ mounted }) => mounted)
    .flatMap(({ path }) => (path ? dirname(path) : []));
  if (inUse.length === 0) return [];

  const mountedNames = specs.flatMap(mountedFilesOf).map(({ name }) => name);
  return confPaths
    .filter((path) => mountedNames.includes(systems.declaredName(basename(path))))
    .map((path) => dirname(path))
    .filter((directory) => !inUse.includes(directory));
}

function mountedFilesOf({
  mounted,
  unread = [],
}: ContainerSpec): Pick<ConfFile, 'name' | 'path'>[] {
  return [...mounted, ...unread];
}

/** Stock images cannot contain the user's files, so an unmounted file is ignored if a service has one of its name. */
function bakedFilesInUse(
  baked: readonly ConfFile[],
  serviceFiles: readonly ConfFile[],
  services: readonly Service[],
): readonly ConfFile[] {
  if (!usesOnlyStockImages(services)) return baked;
  return baked.filter(({ name }) => !serviceFiles.some((copy) => copy.name === name));
}

function usesOnlyStockImages(services: readonly Service[]): boolean {
  return services.filter(hasDaemon).every(({ daemons }) => daemons.isExact);
}

/** Reports unsupported fields and missing files. Returns the missing files that may have a substitute in the folder. */
function checkService(project: ComposeProject, { definition, container }: Service): string[] {
  const { input } = project;
  for (const { name, valueAt, isExtension } of definition.keys) {
    if (Object.hasOwn(REFUSED_KEYS, name))
      input.reportUnsupported(name, REFUSED_KEYS[name]!, valueAt);
    else if (!isKnownKey(name) && !isExtension) reportUnknownKey(input, name, valueAt);
  }

  const { mode } = definition.networks;
  if (mode?.name === 'none' || (mode?.owner !== undefined && !project.serviceNamed(mode.owner))) {
    const why = `takes the service out of the project's networks`;
    input.reportUnsupported(`network_mode: ${mode.name}`, why, mode.at);
  }

  return container.missing.flatMap(({ field, path, at, isExternal }) => {
    const name = basename(path);
    const hasStandIn = input.paths.some((other) => basename(other) === name) || !name.includes('.');
    if (!isExternal && field !== 'env_file' && hasStandIn) return path;
    const code = isExternal ? 'import/external-file' : 'import/missing-file';
    return input.report(code, { field, path }, at) ?? [];
  });
}

/** Reports services on separate networks. Simulated hosts all reach each other, so the simulation would hide that. */
function checkNetworks(
  { input }: ComposeProject,
  systems: PluginCatalog,
  services: readonly Service[],
  files: ReadonlyMap<Service, readonly ConfFile[]>,
): void {
  const networksOf = ({ definition }: Service) => definition.networks.attachedNames;

  const attached = services.filter(({ definition }) => !definition.networks.mode);
  for (const service of attached.filter(({ daemons }) => daemons.roles.length > 0)) {
    const disconnected = attached.filter(
      (other) => !networksOf(other).some((network) => networksOf(service).includes(network)),
    );
    // Check only fully isolated services: shared files also name hosts that this daemon never calls.
    if (disconnected.length < attached.length - 1 || disconnected.length === 0) continue;

    const named = systems.hostNamesIn(files.get(service)!);
    const unreachable = disconnected.find(({ container }) =>
      container.spec.names.some((name) => named.includes(name)),
    );
    if (!unreachable) continue;

    const { name, bodyAt } = service.definition;
    input.report('import/no-network', { name, other: unreachable.definition.name }, bodyAt);
  }
}
