/** Reads the services that `docker compose up` would start. */

import { existsSync } from 'node:fs';
import { unique } from '../../../core/base/util/lists.ts';
import { isSameJson } from '../../../core/base/util/records.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { argvOf } from '../../import/sources/compose-command.ts';
import { environmentOf } from '../../import/sources/compose-container.ts';
import type { ComposeField, ComposeModel } from '../../import/sources/compose-model.ts';
import { millisOf } from '../../import/sources/compose-restart.ts';
import { isInProfiles, namesOf } from '../../import/sources/compose-services.ts';
import { interpolate } from '../../import/sources/env-file.ts';
import { replicaNames, validHostName } from '../../source-files/host-names.ts';
import { checkChoice, checkKeys, checkNetworks, refuse } from './keys.ts';
import type { RemarkCode } from './remarks.ts';
import type {
  ComposeHost,
  ComposeService,
  Conversion,
  Dependency,
  Healthcheck,
} from './service.ts';
import { checkSharedVolumes, readVolumes } from './volumes.ts';

const JOB_NAME =
  /(^|[-_.])(init|initiali[sz]e|initiate|setup|bootstrap|migrate|migrations?|seed|create)($|[-_.\d])/i;
const TEST_FORMS = ['CMD', 'CMD-SHELL', 'NONE'];
const CONDITIONS = ['service_started', 'service_healthy', 'service_completed_successfully'];
const HAS_PLACEHOLDER = 'contains `${{`, which begins a placeholder in a cluster file';
const NO_REFERENCE =
  'has a private value to which a cluster file cannot refer: one that Compose splits into words, or one from another file than .env';
const HEALTHCHECK_DEFAULTS = { intervalMs: 30_000, timeoutMs: 30_000, retries: 3 };

/** Reports what stops the conversion to the model's input. @throws TooManyHosts */
export function readServices(conversion: Conversion): ComposeService[] {
  const { model, remarks } = conversion;
  const active = new Map<string, ComposeField>();
  for (const [name, field] of model.services) {
    if (!field.isMap)
      model.input.report('import/syntax', { why: `\`${name}\` is no map` }, field.keyAt());
    else if (!isInProfiles(model, field))
      remarks.push({ code: 'inactive', subject: name, at: field.keyAt() });
    else if (replicaCount(field) !== 0) active.set(name, field);
  }

  const fields = [...active.values()];
  for (const field of fields) checkKeys(field, conversion);
  checkNetworks(fields, conversion);
  checkSharedVolumes(fields, conversion);

  return [...active.keys()].map((name) => readService(name, active, conversion));
}

function readService(
  name: string,
  active: ReadonlyMap<string, ComposeField>,
  conversion: Conversion,
): ComposeService {
  const field = active.get(name)!;
  const [entrypoint, command] = ['entrypoint', 'command'].map((key) =>
    field.get(key).exists
      ? readWords(field, key, (service) => argvOf(service.get(key)), conversion)
      : undefined,
  );
  const argv = [...(entrypoint ?? []), ...(command ?? [])].map((word) =>
    conversion.secrets.fill(word),
  );
  if (validHostName(name) === `host-${name}`)
    conversion.remarks.push({ code: 'renamed', subject: name, at: field.keyAt() });

  const secretFiles = field.get('secrets').items.flatMap((grant) => {
    const file = conversion.model.root.get(
      'secrets',
      grant.text ?? grant.get('source').text ?? '',
      'file',
    );
    return file.exists ? file.path : [];
  });

  return {
    name,
    at: field.keyAt(),
    image: imageOf(name, field, conversion.model),
    hosts: hostsOf(name, field, conversion.model),
    entrypoint,
    command,
    user: field.get('user').text || undefined,
    workdir: field.get('working_dir').text || undefined,
    env: readEnvironment(field, conversion),
    envFiles: readEnvFiles(field, conversion),
    volumes: readVolumes(field, argv, conversion),
    secretFiles,
    healthcheck: readHealthcheck(field, conversion),
    dependencies: readDependencies(field, active, conversion),
    isJob: isJob(name, active, conversion),
  };
}

/** Reads the words of a service's key, with references in the place of the values of .env. */
function readWords(
  service: ComposeField,
  key: string,
  read: (service: ComposeField) => string[],
  conversion: Conversion,
): string[] {
  const { secrets } = conversion;
  const plain = read(service);
  const referring = read(secrets.withReferences(service));
  const filled = referring.map((word) => secrets.fill(word));

  if (plain.some((word) => word.includes('${{')))
    refuse(conversion, key, HAS_PLACEHOLDER, service.get(key));
  else if (!isSameJson(filled, plain)) refuse(conversion, key, NO_REFERENCE, service.get(key));
  return referring;
}

/** Compose names an image that it builds after the project and the service. */
function imageOf(name: string, field: ComposeField, model: ComposeModel): string {
  const named = field.get('image');
  if (!named.exists && !field.get('build').exists)
    model.input.report('import/no-image', { name }, field.keyAt());

  for (const { value, scope } of named.last.definitions)
    interpolate(value.text ?? '', scope.lookup, (variable) =>
      model.input.report('import/unset-variable', { name: variable }, named.at()),
    );

  const image = named.text;
  return image || `${model.name}-${name}`.toLowerCase();
}

function replicaCount(field: ComposeField): number {
  return Number(field.get('deploy', 'replicas').text ?? field.get('scale').text ?? 1);
}

/** A host is named after `hostname`, which the service may compare with its configuration. */
function hostsOf(name: string, field: ComposeField, model: ComposeModel): ComposeHost[] {
  const names = namesOf(model, name).map(validHostName);
  const containerName = (number: number) => validHostName(`${model.name}-${name}-${number}`);

  const count = replicaCount(field);
  if (count !== 1)
    return replicaNames(names[0]!, count, 1).map((replica, at) => ({
      name: replica,
      aliases: [...names, containerName(at + 1)],
      ip: undefined,
    }));

  const hostname = field.get('hostname').text;
  const isShared = [...model.services].some(
    ([other, service]) =>
      other !== name && [other, service.get('hostname').text].includes(hostname),
  );
  const hostName = validHostName(hostname && !isShared ? hostname : name);

  const isMentioned = [...model.files].some((file) =>
    model.input.text(file)?.includes(containerName(1)),
  );
  const aliases = unique([...names, ...(isMentioned ? [containerName(1)] : [])]);
  const [ip] = field
    .get('networks')
    .entries.flatMap(([, network]) => network.get('ipv4_address').text || []);
  return [{ name: hostName, aliases: aliases.filter((alias) => alias !== hostName), ip }];
}

function readEnvironment(field: ComposeField, conversion: Conversion): Record<string, string> {
  for (const [name, variable] of environmentOf(field))
    if (!variable) conversion.model.unset.add(name);

  const assignmentsOf = (service: ComposeField) =>
    [...environmentOf(service)].flatMap(([name, variable]) =>
      variable ? `${name}=${variable.value}` : [],
    );
  const assignments = readWords(field, 'environment', assignmentsOf, conversion);
  return Object.fromEntries(assignments.map((text) => text.split(/=(.*)/s, 2)));
}

function readEnvFiles(field: ComposeField, conversion: Conversion): string[] {
  return field.get('env_file').items.flatMap((item) => {
    const named = item.isMap ? item.get('path') : item;
    if (item.get('format').text === 'raw')
      return refuse(conversion, 'format: raw', 'is another syntax for variables', item) ?? [];
    if (named.exists && existsSync(named.path)) return named.path;

    const facts = { field: 'env_file', path: named.text ?? '' };
    if (item.get('required').text !== 'false')
      conversion.model.input.report('import/missing-file', facts, item.at());
    return [];
  });
}

function readHealthcheck(service: ComposeField, conversion: Conversion): Healthcheck | undefined {
  const check = service.get('healthcheck');
  if (!check.exists || check.get('disable').text === 'true') return undefined;

  const [form, ...words] = readWords(service, 'healthcheck', testOf, conversion);
  if (form === undefined)
    conversion.remarks.push({
      code: 'image-healthcheck',
      subject: 'healthcheck',
      at: check.keyAt(),
    });
  else checkChoice(form, TEST_FORMS, check.get('test'), conversion);
  if (words.length === 0) return undefined;

  const intervalMs = millisOf(check.get('interval')) || HEALTHCHECK_DEFAULTS.intervalMs;
  const retries = Number(check.get('retries').text) || HEALTHCHECK_DEFAULTS.retries;
  return {
    argv: form === 'CMD' ? words : ['sh', '-c', words.join(' ').trim()],
    timeoutMs: millisOf(check.get('timeout')) || HEALTHCHECK_DEFAULTS.timeoutMs,
    patienceMs: (millisOf(check.get('start_period')) ?? 0) + retries * intervalMs,
  };
}

function testOf(service: ComposeField): string[] {
  const test = service.get('healthcheck', 'test').last;
  return test.text === undefined ? test.texts : ['CMD-SHELL', test.text];
}

/** `links` implies a start order too. */
function readDependencies(
  field: ComposeField,
  active: ReadonlyMap<string, ComposeField>,
  conversion: Conversion,
): Dependency[] {
  const { input, services } = conversion.model;
  const declared = field.get('depends_on');
  const entries = [
    ...declared.entries,
    ...[...declared.items, ...field.get('links').items].flatMap((item) =>
      item.text === undefined ? [] : [[item.text.split(':')[0]!, item] as const],
    ),
  ];

  return entries.flatMap(([service, value]) => {
    const isStarted =
      services.has(service) && isInProfiles(conversion.model, services.get(service)!);
    const hint = didYouMean(service, active.keys());
    if (!isStarted && value.get('required').text !== 'false')
      input.report('import/unknown-dependency', { name: service }, value.at(), hint);

    const condition = value.get('condition');
    if (condition.exists) checkChoice(condition.text ?? '', CONDITIONS, condition, conversion);

    const waitsUntilHealthy = condition.text === 'service_healthy';
    if (waitsUntilHealthy && active.get(service)?.get('healthcheck').exists === false)
      conversion.remarks.push({ code: 'image-healthcheck', subject: service, at: condition.at() });
    return active.has(service) ? { service, waitsUntilHealthy } : [];
  });
}

/** Only `service_completed_successfully` declares a job. A wrong guess cannot pass: a job must exit, and a member must not. */
function isJob(
  name: string,
  active: ReadonlyMap<string, ComposeField>,
  { remarks }: Conversion,
): boolean {
  const conditions = [...active.values()].map(
    (other) => other.get('depends_on', name, 'condition').text,
  );
  if (conditions.includes('service_completed_successfully')) return true;

  const field = active.get(name)!;
  const restart = field.get('restart').text ?? '';
  const serves = ['ports', 'expose', 'healthcheck'].some((key) => field.get(key).exists);
  if (serves || ['always', 'unless-stopped'].includes(restart) || active.size === 1) return false;

  const hasVolume = field.get('volumes').texts.some((text) => /^\w/.test(text));
  const follows = field.get('depends_on').exists && restart === 'no' && !hasVolume;
  const code: RemarkCode | false = JOB_NAME.test(name) ? 'named-job' : follows && 'no-restart-job';
  if (code) remarks.push({ code, subject: name, at: field.keyAt() });
  return code !== false;
}
