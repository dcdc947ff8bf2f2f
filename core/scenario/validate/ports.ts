/** Finds ports that two listeners on one host would both bind, so that the second would fail with EADDRINUSE. */

import type { Advice } from '../../plugin/declarations/advice.ts';
import type { HostPlan } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';

export interface PortConflict {
  readonly port: number;
  /** Describes the two listeners, for the warning. */
  readonly who: string;
  readonly at: Advice['at'];
}

export function findPortConflicts(host: HostPlan, { roles }: Registry): PortConflict[] {
  const owners = new Map<number, string>();
  return [...new Set(host.roles)].flatMap((role) => {
    const { definition } = roles.get(role)!;
    const ports = definition.ports?.(host) ?? [definition.port?.(host)];
    const webPort = definition.webPort?.(host);
    // If the role declares no `ports`, its client port and web port may be one listener, so deduplicate them.
    const listeningPorts = definition.ports ? [...ports, webPort] : new Set([...ports, webPort]);

    return [...listeningPorts].flatMap((port) => {
      if (!port) return [];
      const owner = owners.get(port);
      owners.set(port, role);
      const who = owner === role ? `two listeners of ${role}` : `${owner} and ${role}`;
      return owner ? { port, who, at: findKeyWithPort(port, host) } : [];
    });
  });
}

function findKeyWithPort(port: number, { name: host, conf }: HostPlan): Advice['at'] {
  const portPattern = new RegExp(`(^|[:;])${port}\\b`);
  for (const { name: file, keys } of Object.values(conf)) {
    const key = Object.keys(keys).find((candidate) => portPattern.test(keys[candidate]!));
    if (key !== undefined) return { host, file, key };
  }
  return undefined;
}
