/** A real cluster file in a pool that runs nothing, but answers as a script says. */

import { join } from 'node:path';
import { expect } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { GivenPlugins } from '../../../features/test-api/object-plugins.ts';
import { firstValidCluster } from '../../../features/trials/target.ts';
import type { RecordedRun } from '../../../features/trials/verdict.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { result } from './scripted.ts';

export const ROOT = join(process.cwd(), 'nowhere');

export function service(name: string, role: string, more: object = {}) {
  return definePlugin({
    name,
    summary: 'A service that never runs',
    roles: { [role]: { summary: 'A daemon', states: [], main: (sys) => sys.forever() } },
    workloads: {
      [`${name}-calls`]: {
        summary: 'Calls',
        options: {},
        example: { workload: `${name}/${name}-calls`, host: 'a' },
        main: async () => {},
      },
    },
    service: { name: `${role}s` },
    ...more,
  });
}

/** `deskStart` is the step that starts the desks. */
export function pluginsWith(deskStart: object) {
  return new GivenPlugins([
    service('store', 'Store', { running: () => [{ host: 'a', run: 'echo store' }] }),
    service('desk', 'Desk', {
      service: { name: 'Desks', workers: ['Desk', 'Clerk'] },
      running: () => [deskStart],
    }),
  ]).source();
}

export const PLUGINS = pluginsWith({ host: 'a', run: 'echo desk' });

export async function cluster(
  script: (scenario: ScenarioModel) => Partial<ScenarioResult>,
  plugins = PLUGINS,
) {
  const text = 'plugins: [store, desk]\nhosts: { a: { roles: [Store, Desk] } }';
  const loaded = await loadScenarios(['lab.yaml'], {
    cwd: ROOT,
    texts: new Map([['lab.yaml', text]]),
    plugins,
  });
  expect(loaded.problems).toEqual([]);
  const original = firstValidCluster(loaded)!;
  const requests: RunRequest[] = [];
  const run = async (request: RunRequest) => {
    requests.push(request);
    return { result: result(script(request.scenario)) };
  };
  const context = {
    pool: { plugins, run } as unknown as RunPool,
    root: ROOT,
    record: [] as RecordedRun[],
  };
  const draft = { original, hosts: original.model.hosts, secrets: new Secrets(), edits: [] };
  return { context, draft, requests };
}
