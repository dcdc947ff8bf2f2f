/** Reads the services that `docker compose up` would start. */

import type { ServiceSettings, VolumePlan } from '../../../core/plugin/declarations/containers.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { IMAGE_NAME } from '../../../core/scenario/image-references.ts';
import { CONDITIONS } from '../../compose/keys/dependencies.ts';
import { TEST_FORMS } from '../../compose/keys/healthcheck.ts';
import { checkChoice, reportBadValue } from '../../compose/keys/known.ts';
import type { ComposeService } from '../../compose/service.ts';
import { replicaNames, validHostName } from '../../source-files/host-names.ts';
import { checkKeys } from './keys.ts';
import type { RemarkCode } from './remarks.ts';
import { type Dependency, freeName, type PlannedService, type Reading } from './service.ts';
import { readVolumes } from './volumes.ts';

const JOB_NAME =
  /(^|[-_.])(init|initiali[sz]e|initiate|setup|bootstrap|migrate|migrations?|seed|create)($|[-_.\d])/i;

/** @throws TooManyHosts */
export function readServices(reading: Reading): PlannedService[] {
  const active = activeServices(reading);
  for (const service of active) checkKeys(service, reading);

  const takenHosts: string[] = [];
  const placementOf = (service: ComposeService) => ({
    hosts: hostsOf(service, active).map((host) => freeName(host, takenHosts)),
    isJob: reading.additions.of(service.name).isJob ?? isJob(service, active, reading),
  });
  const placements = new Map(active.map((service) => [service, placementOf(service)]));
  const volumes = readVolumes(placements, reading);
  const dependencies = new Map(
    active.map((service) => [service, readDependencies(service, active, reading)]),
  );

  return active.map((service) => {
    const { name, nameAt: at } = service;
    const awaitsHealth = (dependency: Dependency) =>
      dependency.service === name && dependency.condition === 'service_healthy';
    const awaitedBy = active
      .filter((other) => dependencies.get(other)!.some(awaitsHealth))
      .map((other) => other.name);

    return {
      definition: service,
      name,
      at,
      image: readImage(service, reading),
      ...placements.get(service)!,
      settings: { ...readSettings(service, volumes.get(service)!, reading), awaitedBy },
      dependencies: dependencies.get(service)!,
    };
  });
}

function activeServices({ project, additions, remarks }: Reading): ComposeService[] {
  const active: ComposeService[] = [];
  for (const service of project.services) {
    const { name, nameAt: at } = service;
    if (!service.isWellFormed)
      project.input.report('import/syntax', { why: `\`${name}\` is no map` }, at);
    else if (!service.isActive) remarks.push({ code: 'inactive', subject: name, at });
    else if (service.replicas !== 0 && !additions.removed.includes(name)) active.push(service);
  }
  return active;
}

function readImage(service: ComposeService, { project }: Reading): string {
  const problemCount = project.input.problems.length;
  const image = service.requireImage();
  if (project.input.problems.length === problemCount && !IMAGE_NAME.test(image))
    reportBadValue(project.input, 'the name of an image', service.bodyAt);
  return image;
}

/** A host is named after `hostname`, by which the service's own configuration knows it. */
function hostsOf(service: ComposeService, active: readonly ComposeService[]): string[] {
  const { name, networks, replicas } = service;
  if (replicas !== 1) return replicaNames(validHostName(name), replicas, 1);

  const { hostname } = networks;
  const isShared = active.some(
    (other) => other !== service && [other.name, other.networks.hostname].includes(hostname),
  );
  return [validHostName(hostname && !isShared ? hostname : name)];
}

function readSettings(
  service: ComposeService,
  volumes: readonly VolumePlan[],
  reading: Reading,
): ServiceSettings {
  const {
    name,
    entrypoint,
    command,
    user,
    healthcheck,
    stopSignal,
    stopGraceMs,
    process,
    ports: declared,
  } = service;
  const [form] = healthcheck.test;
  if (form !== undefined) checkChoice(reading.project.input, form, TEST_FORMS, healthcheck.testAt);

  const { ports = declared.length > 0 ? declared : undefined } = reading.additions.of(name);
  return {
    name,
    entrypoint,
    command,
    user,
    workdir: service.workingDirectory,
    envFiles: [],
    variables: readVariables(service, reading),
    volumes,
    healthcheck: healthcheck.settings,
    ...(ports && { ports }),
    stopSignal,
    stopGraceMs,
    process,
  };
}

/** A variable of `environment` that gets no value also removes the image's. */
function readVariables(
  service: ComposeService,
  { project }: Reading,
): ServiceSettings['variables'] {
  const { variables, missingFiles } = service.readAllVariables();
  for (const { writtenPath: path, at } of missingFiles)
    project.input.report('import/missing-file', { field: 'env_file', path }, at);

  const removed = [...service.environment].flatMap(([name, variable]) =>
    variable ? [] : [[name, null]],
  );
  const values = [...variables].map(([name, { value }]) => [name, value]);
  return Object.fromEntries([...removed, ...values]);
}

function readDependencies(
  { dependencies }: ComposeService,
  active: readonly ComposeService[],
  { project: { input, services } }: Reading,
): Dependency[] {
  const activeNames = active.map(({ name }) => name);

  return dependencies.flatMap((dependency) => {
    const { service: name, at, condition } = dependency;
    const isStarted = services.some((other) => other.name === name && other.isActive);
    if (!isStarted && dependency.isRequired)
      input.report('import/unknown-dependency', { name }, at, didYouMean(name, activeNames));
    if (condition) checkChoice(input, condition.name, CONDITIONS, condition.at);

    return activeNames.includes(name)
      ? { service: name, condition: condition?.name ?? 'service_started' }
      : [];
  });
}

/** Only `service_completed_successfully` declares a job. A wrong guess cannot pass: a job must exit, and a member must not. */
function isJob(
  service: ComposeService,
  active: readonly ComposeService[],
  { remarks }: Reading,
): boolean {
  const { name } = service;
  if (active.some((other) => other.awaitsCompletionOf(name))) return true;

  const { restart = '' } = service;
  const serves = service.has('ports') || service.has('expose') || service.has('healthcheck');
  if (serves || ['always', 'unless-stopped'].includes(restart) || active.length === 1) return false;

  const hasVolume = service.volumes.some(({ shortForm = '' }) => /^\w/.test(shortForm));
  const follows = service.has('depends_on') && restart === 'no' && !hasVolume;
  const code: RemarkCode | false = JOB_NAME.test(name) ? 'named-job' : follows && 'no-restart-job';
  if (code) remarks.push({ code, subject: name, at: service.nameAt });
  return code !== false;
}
