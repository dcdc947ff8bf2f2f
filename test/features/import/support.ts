/** Sources for imports, in a folder that exists for one test. */

import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { ConfEdit } from '../../../core/stdlib/formats/conf-edit.ts';
import { type ImportedCluster, importCluster } from '../../../features/import/index.ts';
import { tryPredictions } from '../../support/outage-warnings.ts';

export type Texts = Readonly<Record<string, string>>;

export function site(keys: Texts): string {
  const lines = Object.entries(keys).map(
    ([name, value]) => `  <property><name>${name}</name><value>${value}</value></property>\n`,
  );
  return `<configuration>\n${lines.join('')}</configuration>\n`;
}

export const PROVIDER = 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider';

/** The keys of a nameservice `lake` with NameNodes on the first two of three hosts. */
export function haKeys(a = 'ash', b = 'elm', c = 'oak'): { core: Texts; hdfs: Texts } {
  return {
    core: { 'fs.defaultFS': 'hdfs://lake', 'ha.zookeeper.quorum': `${a}:2181,${b}:2181,${c}:2181` },
    hdfs: {
      'dfs.nameservices': 'lake',
      'dfs.ha.namenodes.lake': 'x,y',
      'dfs.namenode.rpc-address.lake.x': `${a}:8020`,
      'dfs.namenode.rpc-address.lake.y': `${b}:8020`,
      'dfs.namenode.shared.edits.dir': `qjournal://${a}:8485;${b}:8485;${c}:8485/lake`,
      'dfs.client.failover.proxy.provider.lake': PROVIDER,
      'dfs.ha.automatic-failover.enabled': 'true',
      'dfs.ha.fencing.methods': 'shell(/bin/true)',
    },
  };
}

export function folderWith(texts: Texts): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-test-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

export interface Imported extends ImportedCluster {
  /** Host -> its daemons, sorted, with a `?` at each guess. Without the client. */
  readonly placed: Texts;
  key(host: string, file: string, key: string): string | undefined;
  /** The changed files, by their paths in the folder. */
  patched(...edits: readonly ConfEdit[]): Texts;
}

export async function imported(texts: Texts, path = '.'): Promise<Imported> {
  const folder = folderWith(texts);
  const found = await importCluster(join(folder, path), { into: join(folder, '..', 'project') });
  if ('problems' in found) throw new Error(found.problems.map(({ message }) => message).join('\n'));
  // A built-in assumption without a code would be identified by its wording.
  expect(found.assumed.filter(({ code = 'custom' }) => code === 'custom')).toEqual([]);
  const { refuted } = await tryPredictions('./cluster.yaml', {
    cwd: found.into,
    texts: found.files,
  });
  expect(refuted, 'false warnings of an outage').toEqual([]);
  const marked = (name: string, isGuessed: boolean) => (isGuessed ? `${name}?` : name);
  const placed = found.hosts
    .filter(({ daemons }) => daemons.length > 0)
    .map(({ name, isGuessed, daemons }) => [
      marked(name, isGuessed),
      daemons
        .map(({ role, isGuessed }) => marked(role, isGuessed))
        .sort()
        .join(' '),
    ]);
  return {
    ...found,
    placed: Object.fromEntries(placed),
    key: (host, file, key) =>
      found.plan.hosts.find(({ name }) => name === host)!.conf[file]?.keys[key],
    patched: (...edits) =>
      Object.fromEntries(
        found
          .patch(edits)
          .files.map(({ path, after }) => [toPosixPath(relative(folder, path)), after]),
      ),
  };
}

/** `file:line code` of each problem. */
export async function refused(texts: Texts, path = '.'): Promise<string[]> {
  const found = await importCluster(join(folderWith(texts), path));
  const problems = 'problems' in found ? found.problems : [];
  return problems.map(({ at, code }) => `${basename(at.file)}:${at.line} ${code}`);
}
