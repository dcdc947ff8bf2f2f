/** The patterns of the real-service examples still work when a user renames the hosts or has another locale. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { missing } from '../features/serve/clients/missing.ts';
import { quorate } from '../support/cli.ts';
import { blocksOf } from './pages.ts';

const lacksRedis = missing('redis-server', 'redis-server', '--version') !== undefined;

const tutorialFiles = blocksOf('docs/services.md').filter((block) => block.kind === 'file');
const REDIS_CLUSTERS = {
  tutorial: tutorialFiles.find(({ name }) => name === 'cluster.yaml')!.text,
  example: readFileSync('examples/services/redis/cluster.yaml', 'utf8'),
};

/** Renames r1, r2 and r3 to master, master-2 and master-3. */
function renameHosts(cluster: string): string {
  return cluster
    .replace(/"r\[1:(\d)\]": (.*)/, 'master: $2\n  "master-[2:$1]": $2')
    .replace(/\br1\b/g, 'master')
    .replace(/\br(\d)\b/g, 'master-$1');
}

test.skipIf(lacksRedis).each(Object.entries(REDIS_CLUSTERS))(
  'the Redis %s recognises the replica of a host called master',
  async (_, cluster) => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-patterns-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const timeline = [{ expect: { role: 'Redis', host: 'master-2', is: 'replica' } }];
    const scenario = { cluster: './cluster.yaml', timeline };
    writeFileSync(join(directory, 'cluster.yaml'), renameHosts(cluster));
    writeFileSync(join(directory, 'test.yaml'), JSON.stringify(scenario));

    const run = await quorate(['run', 'test.yaml', '--allow-commands'], {}, directory);
    expect(run).toMatchObject({ code: 0 });
  },
);

test('PostgreSQL and its client, which translate their messages, run in the C locale', async () => {
  const { scenarios } = await loadScenarios(['examples/services/postgres/1-failover.yaml']);
  const inEnglish = { env: { LC_ALL: 'C' } };
  expect(commandPrograms(scenarios[0]!.cluster)).toMatchObject([inEnglish, inEnglish]);
});
