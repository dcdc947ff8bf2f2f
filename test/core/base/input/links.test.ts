/** Scenarios and imports see through symbolic links what a daemon would see. */

import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { importCluster } from '../../../../features/import/index.ts';
import { folderWith, type Texts } from '../../../features/import/support.ts';
import { NO_LINKS } from '../../../support/system.ts';

const SERVERS = [1, 2, 3].map((id) => `server.${id}=m${id}:2888:3888\n`).join('');
const zooCfg = (tickTime: number) =>
  `tickTime=${tickTime}\ninitLimit=10\nsyncLimit=5\ndataDir=/var/zk\nclientPort=2181\n${SERVERS}`;

/** @param links path -> target */
function project(links: Texts, files: Texts = {}): string {
  const folder = folderWith({
    'cluster.yaml': 'plugins: [zookeeper]\nhosts: [m1, m2, m3]\nconf: ./etc\n',
    'etc/java.env': 'export JVMFLAGS=-Xmx1g\n',
    'shared/zoo.cfg': zooCfg(3000),
    'unused/zoo.cfg': zooCfg(9000),
    ...files,
  });
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    symlinkSync(target, join(folder, path));
  }
  return folder;
}

const load = (cwd: string) => loadScenarios(['cluster.yaml'], { cwd });

async function importedTicks(path: string): Promise<unknown[]> {
  const found = await importCluster(path);
  if ('problems' in found) return found.problems.map(({ message }) => message);
  const servers = found.plan.hosts.filter(({ name }) => name.startsWith('m'));
  return servers.map(({ conf }) => conf['zoo.cfg']?.keys.tickTime);
}

describe.skipIf(NO_LINKS)('symbolic links', () => {
  const linked = { 'etc/zoo.cfg': '../shared/zoo.cfg' };

  test.each<[string, Texts, Texts?]>([
    ['a linked file', linked],
    ['a linked folder', { 'etc/zookeeper': '../shared' }],
    ['two links to one folder', { 'etc/a': '../shared', 'etc/b': 'a' }],
    ['loops', { ...linked, 'etc/here': '.', 'etc/up': '..', 'etc/a/back': '../a' }],
    ['broken links to other things', { ...linked, 'etc/logs': 'gone', 'etc/a.jar': 'a.jar' }],
    [
      'a ConfigMap during an update',
      { 'etc/..data': '..2', 'etc/zoo.cfg': '..data/zoo.cfg' },
      { 'etc/..1/zoo.cfg': zooCfg(1000), 'etc/..2/zoo.cfg': zooCfg(3000) },
    ],
  ])('a configuration directory is loaded with %s', async (_, links, files = {}) => {
    const folder = project(links, files);
    const { clusters, problems, warnings } = await load(folder);
    expect([...problems, ...warnings]).toEqual([]);
    expect(clusters[0]!.hosts[0]!.conf['zoo.cfg']!.keys.tickTime).toBe('3000');
    expect(await importedTicks(join(folder, 'etc'))).toEqual(['3000', '3000', '3000']);
  });

  test.each(['gone.cfg', 'zoo.cfg'])(
    'loading fails if zoo.cfg is a broken link to %s',
    async (target) => {
      const folder = project({ 'etc/zoo.cfg': target });
      const message = expect.stringContaining(`cannot be read: it is a link to \`${target}\``);
      expect((await load(folder)).problems).toMatchObject([{ message, at: { line: 3 } }]);
      expect(await importedTicks(join(folder, 'etc'))).toContainEqual(message);
    },
  );

  test('a broken link that may have pointed to a directory causes a warning', async () => {
    const { warnings } = await load(project({ 'etc/conf': '../gone' }));
    expect(warnings).toMatchObject([{ code: 'conf/unreadable-folder' }]);
  });

  test("a host directory that links to another host's directory gets that host's files", async () => {
    const files = { 'etc/m1/zoo.cfg': zooCfg(1000), 'etc/m2/zoo.cfg': zooCfg(3000) };
    const path = join(project({ 'etc/m3': 'm2' }, files), 'etc');
    expect(await importedTicks(path)).toEqual(['1000', '3000', '3000']);
  });
});
