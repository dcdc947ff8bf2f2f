/** The plan and the differences of a change, without a run. */

import { join } from 'node:path';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import { listJudgements, listRolloutChanges } from '../../../features/changes/changes.ts';
import { loadRolloutClusters } from '../../../features/changes/subject.ts';
import { RoleCatalog } from '../../../features/rehearse/plan/roles.ts';
import { generateRolloutPlan } from '../../../features/rehearse/rehearse.ts';
import { scriptBlocks } from '../../../features/rehearse/runbook/script.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { readUserCluster } from '../../../features/trials/target.ts';
import { INLINE, play } from '../../support/ways.ts';
import { change } from './project.ts';

export const IN_THIS_THREAD = {
  plugins: IMPORT_SOURCE,
  run: ({ scenario, options }: RunRequest) =>
    play(scenario, options.seed, { ...INLINE, ...options }),
} as unknown as RunPool;

export async function planned(...files: Parameters<typeof change>) {
  const here = change(...files);
  const { folder } = here;
  const read = async (side: string) => {
    const cluster = await readUserCluster(join(folder, side));
    if ('problems' in cluster) throw new Error(cluster.problems[0]!.message);
    return cluster;
  };
  const subject = await loadRolloutClusters(
    await read('old'),
    files[1] && (await read('new')),
    { pool: IN_THIS_THREAD, root: join(folder, 'out'), record: [] },
    { startTimes: {}, allHosts: false, isPlanned: true },
  );
  const roles = new RoleCatalog(subject);
  const context = { subject, roles, seed: 1, limitMs: 90_000 };
  const plan = generateRolloutPlan(context);
  const changes = (accepted = {}) => listRolloutChanges(subject, roles, accepted);
  const scripts = plan.steps.map(({ typed }) =>
    scriptBlocks(typed)
      .flat()
      .join('\n')
      .replace(/( \\|(?<=[|&]))\n +/g, ' '),
  );
  return {
    here,
    context,
    plan,
    changes,
    /** The name of each difference -> how it counts. */
    accounts: Object.fromEntries(
      listJudgements(changes()).map(({ name, judgement }) => [name, judgement.is]),
    ),
    titles: plan.steps.map(({ title }) => title),
    script: scripts.join('\n'),
    scriptOf: (title: string) =>
      scripts[plan.steps.findIndex((step) => step.title.startsWith(title))]!,
  };
}

export function compose(
  variables: readonly string[],
  more = 'volumes: [data:/data]',
): Record<string, string> {
  const servers = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888;2181`).join(' ');
  const services = [1, 2, 3].map(
    (id) => `  z${id}:
    image: zookeeper:3.8.4
    ${more}
    environment: ${JSON.stringify([`ZOO_MY_ID=${id}`, `ZOO_SERVERS=${servers}`, ...variables])}\n`,
  );
  return { 'compose.yaml': `services:\n${services.join('')}` };
}

export function statefulSet({
  flags = '',
  mountPath = '/store',
  spec = '',
  container = '',
}): Record<string, string> {
  return {
    'zk.yaml': `kind: Service
metadata: { name: peers, namespace: data }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: zk } }
---
kind: StatefulSet
metadata: { name: zk, namespace: data }
spec:
  serviceName: peers
  replicas: 3
  ${spec}
  volumeClaimTemplates: [{ metadata: { name: store } }]
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
        - name: server
          image: example/zookeeper:1
          command: [sh, -c, "start-zookeeper --servers=3 ${flags}"]
          readinessProbe: { exec: { command: [sh, -c, "zkServer.sh status"] } }
          volumeMounts: [{ name: store, mountPath: ${mountPath} }]
          ${container}
`,
  };
}
