/** The systemd units of a host's daemons, which `systemctl` controls and the supervisor restarts. */

import type { HostPlan } from '../../plugin/cluster-plan.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import type { Systemd } from '../../scenario/cluster-model.ts';
import { startCommand } from '../../scenario/validate/start-roles.ts';
import { type FileTree, OPTIONAL_FILE_MARK } from '../../simulator/host/disk/image.ts';

const STARTED_SUBCOMMAND = /\bstart (\w+)$/;

const UNITS = '/etc/systemd/system';

export function hasUnit(systemd: Systemd | undefined, host: HostPlan, role: string): boolean {
  if (!systemd || !host.roles.includes(role)) return false;
  return (systemd.hosts?.includes(host.name) ?? true) && (systemd.roles?.includes(role) ?? true);
}

/** Returns a unit file and an init script for each role, plus an entry in `multi-user.target.wants` for each enabled unit. */
export function unitFiles(
  systemd: Systemd,
  host: HostPlan,
  { roles }: Registry,
  image: readonly FileTree[],
): FileTree {
  const files: Record<string, FileTree[string]> = {
    [`${UNITS}/multi-user.target.wants`]: { directory: true },
  };

  for (const role of host.roles.filter((name) => hasUnit(systemd, host, name))) {
    const { definition } = roles.get(role)!;
    const start = startCommand(role, definition, { hosts: [host] });
    // Prefer the start script's subcommand as the unit name: `master` in `hbase-daemon.sh start master`.
    const subcommand = STARTED_SUBCOMMAND.exec(start)?.slice(1) ?? [];
    const names = [role.toLowerCase(), ...(definition.aliases ?? []), ...subcommand];
    const unit = `${names.at(-1)}.service`;
    const { initScript } = definition;
    const scriptPath = `/etc/init.d/${initScript ?? names.at(-1)}`;
    // `service` takes the script's name too, and compares it in this form.
    if (initScript) names.push(initScript.toLowerCase().replace(/-server$/, ''));
    // The cluster may bring a script or a directory of its own.
    if (!image.some((tree) => scriptPath in tree || '/etc/init.d' in tree))
      files[scriptPath] = { text: initScriptText(unit), executable: true };

    if (systemd.enabled) files[`${UNITS}/multi-user.target.wants/${unit}`] = '';
    files[`${UNITS}/${unit}`] = `[Unit]
Description=${role}

[Service]
Type=forking
ExecStart=${start}
X-Role=${role}
X-Names=${[...new Set(names)].join(' ')}

[Install]
WantedBy=multi-user.target
`;
  }

  return files;
}

function initScriptText(unit: string): string {
  return `#!/bin/bash
if [ $# -eq 0 ]; then
  echo "Usage: $0 {start|stop|status|restart}"
  exit 1
fi
exec systemctl "$1" ${unit}
${OPTIONAL_FILE_MARK}`;
}
