/** The keys of a service that Quorate knows, and the values that Compose itself would reject. */

import type { Text } from '../../../core/base/errors/message.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { ComposeField } from '../fields/field.ts';
import { DURATION } from './duration.ts';

// biome-ignore format: a table
const SERVICE_KEYS = [
  'build', 'command', 'configs', 'container_name', 'deploy', 'domainname',
  'entrypoint', 'env_file', 'environment', 'extends', 'external_links', 'extra_hosts',
  'hostname', 'image', 'links', 'net', 'network_mode', 'networks',
  'post_start', 'pre_start', 'profiles', 'restart', 'scale', 'secrets',
  'tmpfs', 'volumes', 'volumes_from', 'annotations', 'attach', 'blkio_config',
  'cap_add', 'cap_drop', 'cgroup', 'cgroup_parent', 'cpu_count', 'cpu_percent',
  'cpu_period', 'cpu_quota', 'cpu_rt_period', 'cpu_rt_runtime', 'cpu_shares', 'cpus',
  'cpuset', 'credential_spec', 'depends_on', 'develop', 'device_cgroup_rules', 'devices',
  'dns', 'dns_opt', 'dns_search', 'dockerfile', 'expose', 'gpus',
  'group_add', 'healthcheck', 'init', 'ipc', 'isolation', 'label_file',
  'labels', 'log_driver', 'log_opt', 'logging', 'mac_address', 'mem_limit',
  'mem_reservation', 'mem_swappiness', 'memswap_limit', 'oom_kill_disable', 'oom_score_adj', 'pid',
  'pids_limit', 'platform', 'ports', 'pre_stop', 'privileged', 'pull_policy',
  'pull_refresh_after', 'read_only', 'runtime', 'security_opt', 'shm_size', 'stdin_open',
  'stop_grace_period', 'stop_signal', 'storage_opt', 'sysctls', 'tty', 'ulimits',
  'use_api_socket', 'user', 'userns_mode', 'volume_driver', 'working_dir', 'models',
  'provider', 'umask', 'uts',
] as const;

export type ServiceKey = (typeof SERVICE_KEYS)[number];

// biome-ignore format: a table
const HEALTHCHECK_KEYS = ['test', 'interval', 'timeout', 'retries', 'start_period', 'start_interval', 'disable'];
const RESTARTS = ['no', 'always', 'on-failure', 'unless-stopped'];
const BALANCED_QUOTES = /^(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^"'\\])*$/s;

/** A key as it stands in a file, whatever its value. */
export class WrittenKey {
  readonly #value: ComposeField;

  /** @param name its path below the service, such as `deploy.resources` */
  constructor(
    readonly name: string,
    value: ComposeField,
  ) {
    this.#value = value;
  }

  get at(): Span {
    return this.#value.keyAt();
  }

  get valueAt(): Span {
    return this.#value.at();
  }

  /** Compose ignores these. */
  get isExtension(): boolean {
    return this.name.startsWith('x-');
  }

  /** Whether it says no more than its absence would. */
  get isTurnedOff(): boolean {
    const { text, items, entries } = this.#value;
    return text === undefined
      ? items.length + entries.length === 0
      : ['', 'no', 'false'].includes(text);
  }
}

export function keysOf(map: ComposeField, prefix = ''): WrittenKey[] {
  return map.entries.map(([name, value]) => new WrittenKey(prefix + name, value));
}

export function isKnownKey(name: string): boolean {
  return (SERVICE_KEYS as readonly string[]).includes(name);
}

export function reportUnknownKey(input: ImportInput, name: string, at: Span): void {
  input.report('import/unknown-field', { field: name }, at, didYouMean(name, SERVICE_KEYS));
}

export function reportInvalidValues(service: ComposeField, input: ImportInput): void {
  for (const { name, at, isExtension } of keysOf(service.get('healthcheck'))) {
    if (isExtension || HEALTHCHECK_KEYS.includes(name)) continue;
    const hint = didYouMean(name, HEALTHCHECK_KEYS);
    input.report('import/unknown-field', { field: `healthcheck.${name}` }, at, hint);
  }

  const durations = ['interval', 'timeout', 'start_period', 'start_interval'].map((key) =>
    service.get('healthcheck', key),
  );
  for (const duration of [...durations, service.get('stop_grace_period')]) {
    if (duration.exists && !DURATION.test(duration.text ?? ''))
      reportBadValue(input, 'a duration such as `1m30s`', duration.at());
  }

  const restart = service.get('restart');
  if (restart.text)
    checkChoice(input, restart.text.replace(/(?<=^on-failure):\d+$/, ''), RESTARTS, restart.at());

  for (const count of [service.get('scale'), service.get('deploy', 'replicas')]) {
    if (count.exists && !/^\d+$/.test(count.text ?? ''))
      reportBadValue(input, 'a number', count.at());
  }

  for (const { last } of [service.get('entrypoint'), service.get('command')]) {
    if (!BALANCED_QUOTES.test(last.text ?? '')) reportBadValue(input, 'closed quotes', last.at());
  }
}

export function checkChoice(
  input: ImportInput,
  text: string,
  choices: readonly string[],
  at: Span,
): void {
  if (!choices.includes(text)) reportBadValue(input, formatList(choices, 'or'), at);
}

export function reportBadValue(input: ImportInput, wanted: Text, at: Span): undefined {
  return input.report('import/bad-value', { wanted }, at);
}
