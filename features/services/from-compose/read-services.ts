/** Reads the services that `docker compose up` would start. */

import { existsSync } from 'node:fs';
import { unique } from '../../../core/base/util/lists.ts';
import { isSameJson } from '../../../core/base/util/records.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { CONDITIONS } from '../../compose/keys/dependencies.ts';
import { TEST_FORMS } from '../../compose/keys/healthcheck.ts';
import { checkChoice, type ServiceKey } from '../../compose/keys/known.ts';
import type { ComposeService } from '../../compose/service.ts';
import { replicaNames, validHostName } from '../../source-files/host-names.ts';
import { checkKeys, checkNetworks, refuse } from './keys.ts';
import type { RemarkCode } from './remarks.ts';
import type {
  ComposeHost,
  Conversion,
  ConvertedService,
  Dependency,
  Healthcheck,
} from './service.ts';
import { checkSharedVolumes, readVolumes } from './volumes.ts';

const JOB_NAME =
  /(^|[-_.])(init|initiali[sz]e|initiate|setup|bootstrap|migrate|migrations?|seed|create)($|[-_.\d])/i;
const HAS_PLACEHOLDER = 'contains `${{`, which begins a placeholder in a cluster file';
const NO_REFERENCE =
  'has a private value to which a cluster file cannot refer: one that Compose splits into words, or one from another file than .env';

/** Reports what stops the conversion to the project's input. @throws TooManyHosts */
export function readServices(conversion: Conversion): ConvertedService[] {
  const { project, remarks } = conversion;
  const active: ComposeService[] = [];
  for (const service of project.services) {
    const { name, nameAt: at } = service;
    if (!service.isWellFormed)
      project.input.report('import/syntax', { why: `\`${name}\` is no map` }, at);
    else if (!service.isActive) remarks.push({ code: 'inactive', subject: name, at });
    else if (service.replicas !== 0) active.push(service);
  }

  for (const service of active) checkKeys(service, conversion);
  checkNetworks(active, conversion);
  checkSharedVolumes(active, conversion);

  return active.map((service) => readService(service, active, conversion));
}

function readService(
  service: ComposeService,
  active: readonly ComposeService[],
  conversion: Conversion,
): ConvertedService {
  const { name, nameAt: at } = service;
  const [entrypoint, command] = (['entrypoint', 'command'] as const).map((key) =>
    service.has(key) ? readWords(service, key, (read) => read[key]!, conversion) : undefined,
  );
  const argv = [...(entrypoint ?? []), ...(command ?? [])].map((word) =>
    conversion.secrets.fill(word),
  );
  if (validHostName(name) === `host-${name}`)
    conversion.remarks.push({ code: 'renamed', subject: name, at });

  return {
    name,
    at,
    secretFiles: service.grants('secrets').flatMap(({ file }) => file?.path ?? []),
    image: service.requireImage(),
    hosts: hostsOf(service, conversion),
    entrypoint,
    command,
    user: service.user,
    workdir: service.workingDirectory,
    env: readEnvironment(service, conversion),
    envFiles: readEnvFiles(service, conversion),
    volumes: readVolumes(service, argv, conversion),
    healthcheck: readHealthcheck(service, conversion),
    dependencies: readDependencies(service, active, conversion),
    isJob: isJob(service, active, conversion),
  };
}

/** Reads the words of a service's key, with references in the place of the values of .env. */
function readWords(
  service: ComposeService,
  key: ServiceKey,
  read: (service: ComposeService) => string[],
  conversion: Conversion,
): string[] {
  const { secrets } = conversion;
  const plain = read(service);
  const referring = read(secrets.withReferences(service));
  const filled = referring.map((word) => secrets.fill(word));

  if (plain.some((word) => word.includes('${{')))
    refuse(conversion, key, HAS_PLACEHOLDER, service.key(key).valueAt);
  else if (!isSameJson(filled, plain))
    refuse(conversion, key, NO_REFERENCE, service.key(key).valueAt);
  return referring;
}

/** A host is named after `hostname`, which the service may compare with its configuration. */
function hostsOf(service: ComposeService, { project }: Conversion): ComposeHost[] {
  const { name, networks, replicas } = service;
  const names = networks.names.map(validHostName);
  const containerName = (replica: number) => validHostName(service.generatedName(replica));

  if (replicas !== 1)
    return replicaNames(names[0]!, replicas, 1).map((replica, at) => ({
      name: replica,
      aliases: [...names, containerName(at + 1)],
      ip: undefined,
    }));

  const { hostname } = networks;
  const isShared = project.services.some(
    (other) => other !== service && [other.name, other.networks.hostname].includes(hostname),
  );
  const hostName = validHostName(hostname && !isShared ? hostname : name);

  const isMentioned = [...project.files].some((file) =>
    project.input.text(file)?.includes(containerName(1)),
  );
  const aliases = unique([...names, ...(isMentioned ? [containerName(1)] : [])]);
  const ip = networks.fixedAddress;
  return [{ name: hostName, aliases: aliases.filter((alias) => alias !== hostName), ip }];
}

function readEnvironment(service: ComposeService, conversion: Conversion): Record<string, string> {
  for (const [name, variable] of service.environment)
    if (!variable) conversion.project.unset.add(name);

  const assignmentsOf = ({ environment }: ComposeService) =>
    [...environment].flatMap(([name, variable]) => (variable ? `${name}=${variable.value}` : []));
  const assignments = readWords(service, 'environment', assignmentsOf, conversion);
  return Object.fromEntries(assignments.map((text) => text.split(/=(.*)/s, 2)));
}

function readEnvFiles({ envFiles }: ComposeService, conversion: Conversion): string[] {
  return envFiles.flatMap((file) => {
    if (file.isRaw)
      return refuse(conversion, 'format: raw', 'is another syntax for variables', file.at) ?? [];

    const { path } = file;
    if (path !== undefined && existsSync(path)) return path;

    const facts = { field: 'env_file', path: file.writtenPath };
    if (file.isRequired) conversion.project.input.report('import/missing-file', facts, file.at);
    return [];
  });
}

function readHealthcheck(service: ComposeService, conversion: Conversion): Healthcheck | undefined {
  const { project, remarks } = conversion;
  const check = service.healthcheck;
  if (!service.has('healthcheck') || check.isDisabled) return undefined;

  const testOf = ({ healthcheck }: ComposeService) => healthcheck.test;
  const [form, ...words] = readWords(service, 'healthcheck', testOf, conversion);
  if (form === undefined)
    remarks.push({
      code: 'image-healthcheck',
      subject: 'healthcheck',
      at: service.key('healthcheck').at,
    });
  else checkChoice(project.input, form, TEST_FORMS, check.testAt);
  if (words.length === 0) return undefined;

  const { intervalMs, retries, timeoutMs, startPeriodMs } = check;
  return {
    argv: form === 'CMD' ? words : ['sh', '-c', words.join(' ').trim()],
    timeoutMs,
    patienceMs: startPeriodMs + retries * intervalMs,
  };
}

function readDependencies(
  { dependencies }: ComposeService,
  active: readonly ComposeService[],
  { project: { input, services }, remarks }: Conversion,
): Dependency[] {
  const activeNames = active.map(({ name }) => name);

  return dependencies.flatMap((dependency) => {
    const { service: name, at } = dependency;
    const isStarted = services.some((other) => other.name === name && other.isActive);
    if (!isStarted && dependency.isRequired)
      input.report('import/unknown-dependency', { name }, at, didYouMean(name, activeNames));

    const { condition } = dependency;
    if (condition) checkChoice(input, condition.name, CONDITIONS, condition.at);

    const awaited = active.find((other) => other.name === name);
    if (!awaited) return [];

    const waitsUntilHealthy = condition?.name === 'service_healthy';
    if (waitsUntilHealthy && !awaited.has('healthcheck'))
      remarks.push({ code: 'image-healthcheck', subject: name, at: condition.at });
    return { service: name, waitsUntilHealthy };
  });
}

/** Only `service_completed_successfully` declares a job. A wrong guess cannot pass: a job must exit, and a member must not. */
function isJob(
  service: ComposeService,
  active: readonly ComposeService[],
  { remarks }: Conversion,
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
