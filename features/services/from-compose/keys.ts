/** Accounts for every key of a service, so that none is ignored silently. */

import type { Text } from '../../../core/base/errors/message.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { isCommandCut } from '../../import/sources/compose-command.ts';
import { KNOWN_FIELDS } from '../../import/sources/compose-fields.ts';
import type { ComposeField } from '../../import/sources/compose-model.ts';
import { networkMode } from '../../import/sources/compose-services.ts';
import type { RemarkCode } from './remarks.ts';
import type { Conversion } from './service.ts';

const CONVERTED = words(`command configs container_name depends_on deploy domainname entrypoint
  env_file environment extends healthcheck hostname image links net network_mode networks profiles scale
  secrets tmpfs user volumes working_dir`);

/** These change nothing that a member can observe. */
const WITHOUT_EFFECT = words(`annotations attach develop dockerfile expose init label_file labels
  log_driver log_opt logging pull_policy pull_refresh_after stdin_open`);

/** Any other key that is not converted gets the plain remark. */
const KEYS_BY_REMARK: Partial<Record<RemarkCode, string[]>> = {
  dropped: ['ports'],
  'not-built': ['build'],
  'no-restarts': words('restart deploy.restart_policy'),
  'no-privileges': words('privileged cap_add devices group_add sysctls'),
  'no-limits': words('ulimits mem_limit memswap_limit cpus shm_size pids_limit deploy.resources'),
  'no-dns': words('dns dns_search dns_opt extra_hosts external_links'),
};

const HEALTHCHECK_KEYS = words('test interval timeout retries start_period start_interval disable');
const NETWORK_KEYS = words('aliases ipv4_address');
const BALANCED_QUOTES = /^(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^"'\\])*$/s;

/** Without these, the service would be another one. */
const REFUSED: Readonly<Record<string, string>> = {
  volumes_from: 'shares files between services',
  pre_start: 'runs another container before the service',
  post_start: 'runs a command in the container after each start',
  provider: 'leaves the service to another program',
  use_api_socket: 'needs a container engine',
};

function words(text: string): string[] {
  return text.split(/\s+/);
}

export function checkKeys(service: ComposeField, conversion: Conversion): void {
  const { model, remarks } = conversion;
  const deployEntries = service.get('deploy').entries.filter(([key]) => key !== 'replicas');
  const entries = [
    ...service.entries,
    ...deployEntries.map(([key, value]) => [`deploy.${key}`, value] as const),
  ];

  for (const [key, value] of entries) {
    if (key.startsWith('x-') || CONVERTED.includes(key) || WITHOUT_EFFECT.includes(key)) continue;
    const isDefault = ['no', 'false'].includes(value.text ?? '');
    const at = value.keyAt();

    if (Object.hasOwn(REFUSED, key)) refuse(conversion, key, REFUSED[key]!, value);
    else if (!KNOWN_FIELDS.has(key.split('.')[0]!))
      model.input.report('import/unknown-field', { field: key }, at, didYouMean(key, KNOWN_FIELDS));
    else if (!isDefault) remarks.push({ code: remarkFor(key), subject: key, at });
  }

  const mode = networkMode(service);
  if (mode.exists && !['bridge', 'default'].includes(mode.text ?? '')) {
    const why = 'gives the service no network of its own, so no fault could cut it off';
    refuse(conversion, `network_mode: ${mode.text}`, why, mode);
  }

  checkValues(service, conversion);
  if (isCommandCut(service)) {
    const key = service.get('command').exists ? 'command' : 'entrypoint';
    remarks.push({ code: 'cut', subject: key, at: service.get(key).keyAt() });
  }
}

/** Reports what Compose would reject too, and what the conversion would otherwise misread. */
function checkValues(service: ComposeField, conversion: Conversion): void {
  const { model, remarks } = conversion;

  for (const [key, value] of service.get('healthcheck').entries) {
    if (key.startsWith('x-') || HEALTHCHECK_KEYS.includes(key)) continue;
    const hint = didYouMean(key, HEALTHCHECK_KEYS);
    model.input.report(
      'import/unknown-field',
      { field: `healthcheck.${key}` },
      value.keyAt(),
      hint,
    );
  }

  for (const count of [service.get('scale'), service.get('deploy', 'replicas')]) {
    if (count.exists && !/^\d+$/.test(count.text ?? ''))
      reportBadValue('a number', count, conversion);
  }

  for (const { last } of [service.get('entrypoint'), service.get('command')]) {
    if (!BALANCED_QUOTES.test(last.text ?? '')) reportBadValue('closed quotes', last, conversion);
  }

  for (const [, network] of service.get('networks').entries) {
    const ignored = network.entries.filter(([key]) => !NETWORK_KEYS.includes(key));
    for (const [subject, value] of ignored)
      remarks.push({ code: 'ignored', subject, at: value.keyAt() });
  }
}

export function checkChoice(
  text: string,
  choices: readonly string[],
  field: ComposeField,
  conversion: Conversion,
): void {
  if (!choices.includes(text)) reportBadValue(formatList(choices, 'or'), field, conversion);
}

export function reportBadValue(
  wanted: Text,
  field: ComposeField,
  { model }: Conversion,
): undefined {
  return model.input.report('import/bad-value', { wanted }, field.at());
}

function remarkFor(key: string): RemarkCode {
  const [code] = Object.entries(KEYS_BY_REMARK).find(([, keys]) => keys.includes(key)) ?? [];
  return (code as RemarkCode | undefined) ?? 'ignored';
}

export function refuse({ model }: Conversion, field: string, why: string, named: ComposeField) {
  return model.input.report('import/unconvertible', { field, why }, named.at());
}

/** Hosts that Compose keeps apart would reach each other. */
export function checkNetworks(services: readonly ComposeField[], { remarks }: Conversion): void {
  const networksOf = (service: ComposeField) => {
    const networks = service.get('networks');
    const names = networks.isMap ? networks.entries.map(([name]) => name) : networks.texts;
    return names.length > 0 ? names : ['default'];
  };

  for (const service of services.filter((candidate) => candidate.get('networks').exists)) {
    const isApart = (other: ComposeField) =>
      !networksOf(other).some((name) => networksOf(service).includes(name));
    if (services.some(isApart))
      remarks.push({
        code: 'one-network',
        subject: 'networks',
        at: service.get('networks').keyAt(),
      });
  }
}
