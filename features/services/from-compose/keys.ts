/** Accounts for every key of a service, so that none is ignored silently. */

import type { Span } from '../../../core/plugin/values/source.ts';
import { isKnownKey, reportUnknownKey } from '../../compose/keys/known.ts';
import type { ComposeService } from '../../compose/service.ts';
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

const NETWORK_KEYS = words('aliases ipv4_address');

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

export function checkKeys(service: ComposeService, conversion: Conversion): void {
  const { project, remarks } = conversion;

  for (const key of [...service.keys, ...service.deployKeys]) {
    const { name } = key;
    if (key.isExtension || CONVERTED.includes(name) || WITHOUT_EFFECT.includes(name)) continue;

    const { at, isTurnedOff } = key;
    if (Object.hasOwn(REFUSED, name)) refuse(conversion, name, REFUSED[name]!, key.valueAt);
    else if (!isKnownKey(name.split('.')[0]!)) reportUnknownKey(project.input, name, at);
    else if (!isTurnedOff) remarks.push({ code: remarkFor(name), subject: name, at });
  }

  const { mode, options } = service.networks;
  if (mode && !['bridge', 'default'].includes(mode.name ?? '')) {
    const why = 'gives the service no network of its own, so no fault could cut it off';
    refuse(conversion, `network_mode: ${mode.name}`, why, mode.at);
  }

  service.reportInvalidValues();
  for (const { name, at } of options)
    if (!NETWORK_KEYS.includes(name)) remarks.push({ code: 'ignored', subject: name, at });

  if (service.isCommandCut) {
    const { name, at } = service.key(service.has('command') ? 'command' : 'entrypoint');
    remarks.push({ code: 'cut', subject: name, at });
  }
}

function remarkFor(key: string): RemarkCode {
  const [code] = Object.entries(KEYS_BY_REMARK).find(([, keys]) => keys.includes(key)) ?? [];
  return (code as RemarkCode | undefined) ?? 'ignored';
}

export function refuse({ project }: Conversion, field: string, why: string, at: Span): undefined {
  return project.input.report('import/unconvertible', { field, why }, at);
}

/** Hosts that Compose keeps apart would reach each other. */
export function checkNetworks(services: readonly ComposeService[], { remarks }: Conversion): void {
  for (const service of services.filter((candidate) => candidate.has('networks'))) {
    const isApart = ({ networks }: ComposeService) =>
      !networks.attached.some((key) => service.networks.attached.includes(key));
    if (services.some(isApart))
      remarks.push({ code: 'one-network', subject: 'networks', at: service.key('networks').at });
  }
}
