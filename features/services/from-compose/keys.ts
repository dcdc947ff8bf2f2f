/** Accounts for every key of a service: it is honoured, has no effect, is refused, or makes a run UNKNOWN. */

import type { Span } from '../../../core/plugin/values/source.ts';
import type { DoubtfulKey } from '../../../core/scenario/cluster-model.ts';
import { isKnownKey, reportBadValue, reportUnknownKey } from '../../compose/keys/known.ts';
import type { ComposeService } from '../../compose/service.ts';
import { THIS_PLATFORM } from '../../machine/images/manifest.ts';
import { signalNumber } from '../../machine/tools/signals.ts';
import type { Reading } from './service.ts';

const HONOURED =
  words(`command configs container_name depends_on deploy deploy.restart_policy domainname
  entrypoint env_file environment expose extends healthcheck hostname image init links net network_mode networks
  ports profiles read_only restart scale secrets shm_size stdin_open stop_grace_period stop_signal tmpfs umask user
  volumes working_dir`);

/** These change nothing that a container can observe. Outside of a swarm, Compose ignores those under `deploy`. */
const WITHOUT_EFFECT =
  words(`annotations attach build develop dockerfile label_file labels log_driver log_opt
  logging pull_policy pull_refresh_after deploy.endpoint_mode deploy.labels deploy.mode deploy.placement
  deploy.rollback_config deploy.update_config`);

/** Whether the key says nothing that is not honoured. */
const HONOURED_IF: Readonly<Record<string, (service: ComposeService) => boolean>> = {
  cap_add: ({ extraCapabilities }) => extraCapabilities.length === 0,
  extra_hosts: ({ networks }) =>
    networks.allExtraHosts.every(({ address }) => address !== 'host-gateway'),
  platform: ({ platform }) => [THIS_PLATFORM, 'linux'].includes(platform ?? ''),
  security_opt: ({ confinements }) => confinements.length === 0,
};

const NEEDS: Readonly<Record<string, DoubtfulKey['needs']>> = {
  cap_drop: 'several-users',
  group_add: 'several-users',
  ulimits: 'limits',
};

const RESTRICTION =
  /^(blkio_config|cap_drop|cpu.*|deploy\.resources|mem.*|oom_.*|pids_limit|security_opt|storage_opt)$/;
const HONOURED_NETWORK_KEYS = words('aliases ipv4_address priority gw_priority');

/** Without these, the service would be another one. */
const REFUSED: Readonly<Record<string, string>> = {
  volumes_from: "takes another container's volumes, which only its image could name",
  pre_start: 'runs another container before the service',
  post_start: 'runs a command in the container after each start',
  pre_stop: 'runs a command in the container before each stop',
  provider: 'leaves the service to another program',
  models: 'needs the models of a container engine',
  use_api_socket: 'needs a container engine',
};

function words(text: string): string[] {
  return text.split(/\s+/);
}

export function checkKeys(service: ComposeService, reading: Reading): void {
  const { project, remarks } = reading;

  for (const key of [...service.keys, ...service.deployKeys]) {
    const { name, at } = key;
    if (key.isExtension || HONOURED.includes(name) || WITHOUT_EFFECT.includes(name)) continue;

    if (!isKnownKey(name.split('.')[0]!)) reportUnknownKey(project.input, name, at);
    else if (key.isTurnedOff || HONOURED_IF[name]?.(service)) continue;
    else if (REFUSED[name]) refuse(reading, service, name, REFUSED[name], key.valueAt);
    else doubt(reading, service, name, at);
  }

  const { mode, options } = service.networks;
  if (mode && !['bridge', 'default', 'none'].includes(mode.name ?? '')) {
    const why = 'gives the service no network of its own, so no fault could cut it off';
    refuse(reading, service, `network_mode: ${mode.name}`, why, mode.at);
  }

  service.reportInvalidValues();
  if (service.stopSignal && !signalNumber(service.stopSignal))
    reportBadValue(project.input, 'a signal, such as `SIGINT`', service.key('stop_signal').valueAt);
  for (const { name, at, isExtension } of options)
    if (!isExtension && !HONOURED_NETWORK_KEYS.includes(name)) doubt(reading, service, name, at);

  if (service.isCommandCut) {
    const { name, at } = service.key(service.has('command') ? 'command' : 'entrypoint');
    remarks.push({ code: 'cut', subject: name, at });
  }
}

export function refuse(
  { project }: Reading,
  { name }: ComposeService,
  field: string,
  why: string,
  at: Span,
): undefined {
  return project.input.report('import/unconvertible', { field, why, name }, at);
}

/** Makes every run UNKNOWN, unless the user has settled the key. */
export function doubt(
  { additions, doubtfulKeys }: Reading,
  { name: service }: ComposeService,
  key: string,
  at: Span,
): undefined {
  const id = `${service}.${key}`;
  if (additions.isSettled(id)) return;

  const needs = NEEDS[key];
  doubtfulKeys.push({
    id,
    service,
    key,
    at,
    isRestriction: RESTRICTION.test(key),
    ...(needs && { needs }),
  });
}
