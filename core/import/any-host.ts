/** The first scenario that `quorate init --conf` writes: which host may fail? */

import type { HostPlan } from '../plugin/cluster-plan.ts';
import { CLUSTER, type ImportedCluster } from './imported.ts';

export const ANY_HOST = 'any-host.yaml';
/** In a larger cluster, two hosts stand for all with the same daemons. */
const MOST_LOST = 10;

export function anyHostScenario({ plugins, plan, client }: ImportedCluster): string {
  const all = plan.hosts;
  // An empty `mapred-site.xml` is no sign of YARN. Clients need the first role of each system.
  const running = plugins.filter(({ roles = {} }) => {
    const [first = ''] = Object.keys(roles);
    return all.some((host) => host.roles.includes(first));
  });
  const workloads = running.map(({ workloads = {} }) => Object.entries(workloads)[0]!);
  const described = workloads.map(([name, { example }]) => {
    const options = Object.entries({ ...example, host: client, every: '1s' });
    return `  ${name}: { ${options.map(([key, value]) => `${key}: ${value}`).join(', ')} }\n`;
  });
  const checks = workloads.map(
    ([name]) =>
      `  - { measure: ${name}.lost, is: 0 }\n  - { measure: ${name}.longest-gap, is: at most 90s }\n`,
  );
  const isAlone = all.length === 1;
  const lost = isAlone ? all[0]!.roles : hostsToLose(all.filter(({ name }) => name !== client));
  const [each, loses, fault] = isAlone
    ? ['daemon', 'is killed', 'kill, process']
    : ['host', 'loses power', 'power-off, host'];
  const others = lost.length < all.length - 1 && !isAlone ? ' Others have the same daemons.' : '';
  return `# yaml-language-server: $schema=./schemas/scenario.json
#
# One scenario for each ${each}: it ${loses} while clients work. Which ${each} may fail?${others}
name: \${{ matrix.lost }} ${loses}, and clients go on
cluster: ./${CLUSTER}
matrix: { lost: [${lost.join(', ')}] }
workloads:
${described.join('')}timeline:
  - { wait: 5s }
  - { fault: ${fault}: "\${{ matrix.lost }}" }
  - { wait: 2m }
eventually:
${checks.join('')}`;
}

function hostsToLose(hosts: readonly HostPlan[]): readonly string[] {
  const daemons = ({ roles }: HostPlan) => [...roles].sort().join();
  const isLikeTwo = (host: HostPlan, at: number) =>
    hosts.slice(0, at).filter((other) => daemons(other) === daemons(host)).length >= 2;
  const lost = hosts.length > MOST_LOST ? hosts.filter((host, at) => !isLikeTwo(host, at)) : hosts;
  return lost.map(({ name }) => name);
}
