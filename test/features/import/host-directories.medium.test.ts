/** A cluster with one directory per host does the work for equal files once. */

import { symlinkSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { relativePath } from '../../../core/base/util/paths.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { ImportInput } from '../../../features/source-files/input.ts';
import { folderWith, haKeys, site } from './support.ts';

const HOSTS = ['ash', 'elm', 'oak'];

async function loadHostDirectories() {
  const { core, hdfs } = haKeys();
  const files = HOSTS.flatMap((host) => [
    [`conf/${host}/core-site.xml`, site(core)],
    [`conf/${host}/hdfs-site.xml`, site({ ...hdfs, 'dfs.datanode.data.dir': `/data/${host}` })],
  ]);
  const cwd = folderWith({ ...Object.fromEntries(files), 'cluster.yaml': 'source: ./conf\n' });

  const { clusters, problems } = await loadProject(['cluster.yaml'], { cwd });
  expect(problems).toEqual([]);
  return HOSTS.map((host) => clusters[0]!.hosts.find(({ name }) => name === host)!.conf);
}

test('the import and the loader read each file once between them', async () => {
  const read = vi.spyOn(DISK_FILES, 'read');
  onTestFinished(() => read.mockRestore());
  await loadHostDirectories();

  const paths = read.mock.calls.map(([path]) => path).filter((path) => path.endsWith('.xml'));
  expect(paths).toHaveLength(2 * HOSTS.length);
});

test('hosts share an equal file, and keep the one that differs', async () => {
  const confs = await loadHostDirectories();

  expect(new Set(confs.map((conf) => conf['core-site.xml'])).size).toBe(1);
  expect(confs.map((conf) => conf['hdfs-site.xml']!.keys['dfs.datanode.data.dir'])).toEqual(
    HOSTS.map((host) => `/data/${host}`),
  );
});

test('the real path of a file follows a link to the source, and a link within it', () => {
  const folder = folderWith({ 'hadoop-3.3.6/conf/workers': 'ash\n', 'copy/README': '' });
  const real = join(folder, 'hadoop-3.3.6/conf/workers');
  symlinkSync(join(folder, 'hadoop-3.3.6'), join(folder, 'hadoop'));
  symlinkSync(real, join(folder, 'copy/workers'));

  for (const source of [join(folder, 'hadoop/conf'), join(folder, 'copy')])
    expect(new ImportInput(source).realPathOf(join(source, 'workers'))).toBe(real);
});

test.each(['/a', '/a/', '/a/b', '/a/b/', '/a//b', '/a/./b', '/a/../c', '/a/.b/..c', '/ab', '/'])(
  'the relative path to %s is the one that Node computes',
  (path) => {
    for (const directory of ['/a', '/a/', '/', ''])
      expect(relativePath(directory, path, posix)).toBe(posix.relative(directory, path));
  },
);
