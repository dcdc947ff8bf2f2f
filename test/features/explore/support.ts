/** `quorate explore` in a folder of its own, and storms as scenarios for other tests. */

import { resolve } from 'node:path';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { Exploration } from '../../../features/explore/exploration.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { TrialRunner } from '../../../features/trials/runner.ts';
import { INLINE, play } from '../../support/ways.ts';
import { project } from '../assess/project.ts';

export const ENSEMBLE = resolve('clusters/zk-ensemble/cluster.yaml');

/** Three ZooKeeper servers with one slow client, whose storms take a tenth of a second. */
export function ensemble(rest: string): string {
  return `cluster: { extends: ${JSON.stringify(ENSEMBLE)}, hosts: { c1: {} } }
workloads: { counters: { workload: zookeeper/counters, host: c1, clients: 1, every: 5s } }
${rest.includes('timeline:') ? '' : 'timeline: []'}
${rest}
`;
}

export function runnerInThisThread(): TrialRunner {
  const run = ({ scenario, options }: RunRequest) =>
    play(scenario, options.seed, { ...INLINE, ...options });
  return new TrialRunner({ plugins: IMPORT_SOURCE, run } as unknown as RunPool, 'findings');
}

export function explorer(files: Readonly<Record<string, string>>) {
  const here = project(files);
  return {
    ...here,
    async explore(
      ...words: string[]
    ): Promise<Exploration & { code: number | null; stderr: string }> {
      const { code, stdout, stderr } = await here.run(
        'explore',
        '-j',
        '1',
        ...words,
        '--reporter',
        'json',
      );
      if (stdout === '') throw new Error(stderr);
      return { ...JSON.parse(stdout), code, stderr };
    },
  };
}
