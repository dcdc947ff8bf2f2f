/** Classifies every field of a Compose service, so that a field that affects a daemon is never silently ignored. */

import { didYouMean } from '../../../core/plugin/values/names.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { ComposeField } from './compose-model.ts';

const FOLLOWED = `build command configs container_name deploy domainname entrypoint env_file environment
  extends external_links extra_hosts hostname image links net network_mode networks post_start pre_start
  profiles restart scale secrets tmpfs volumes volumes_from`;

/** Fields that affect no host, configuration file or variable of a cluster started by `docker compose up`. */
const WITHOUT_EFFECT = `annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent cpu_count
  cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec
  depends_on develop device_cgroup_rules devices dns dns_opt dns_search dockerfile expose gpus group_add
  healthcheck init ipc isolation label_file labels log_driver log_opt logging mac_address mem_limit
  mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pid pids_limit platform
  ports pre_stop privileged pull_policy pull_refresh_after read_only runtime security_opt shm_size
  stdin_open stop_grace_period stop_signal storage_opt sysctls tty ulimits use_api_socket user
  userns_mode volume_driver working_dir`;

/** The fields that cannot be imported, each with the reason. */
const REFUSED: Readonly<Record<string, string>> = {
  models: 'sets variables when the service starts',
  provider: 'leaves the service to another program',
  uts: 'gives the container the name of its machine',
};

export const KNOWN_FIELDS = new Set(`${FOLLOWED} ${WITHOUT_EFFECT}`.split(/\s+/));

/** Reports unknown and unsupported fields of a service that runs a daemon. */
export function checkFields(input: ImportInput, service: ComposeField): void {
  for (const [field, value] of service.entries) {
    if (KNOWN_FIELDS.has(field) || field.startsWith('x-')) continue;
    if (Object.hasOwn(REFUSED, field)) input.reportUnsupported(field, REFUSED[field]!, value.at());
    else
      input.report('import/unknown-field', { field }, value.at(), didYouMean(field, KNOWN_FIELDS));
  }
}
