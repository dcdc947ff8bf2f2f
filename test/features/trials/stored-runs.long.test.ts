/** The results of runs on disk. */

import {
  copyFileSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { RunOutput } from '../../../features/run/pool/run-pool.ts';
import { StoredRuns } from '../../../features/trials/stored-runs.ts';
import { quorate } from '../../support/cli.ts';
import { project, zooCfg } from '../assess/project.ts';

const output = (name: string) =>
  ({ result: { name, failure: undefined, limit: Infinity }, lines: [] }) as unknown as RunOutput;
const filesIn = (folder: string) => readdirSync(folder).map((name) => join(folder, name));

test('a result comes back as it was, but only for its key and its build', () => {
  const { folder } = project({});
  new StoredRuns(folder, 'one').write('a', output('a'));
  const [same, other] = ['one', 'two'].map((build) => new StoredRuns(folder, build));
  expect([same!.read('a'), same!.read('b'), other!.read('a')]).toStrictEqual([
    output('a'),
    undefined,
    undefined,
  ]);
});

test.each<[string, (file: string, other: string) => void]>([
  ['cut short', (file) => writeFileSync(file, readFileSync(file).subarray(0, -3))],
  ['changed', (file) => writeFileSync(file, readFileSync(file).fill(7, 30, 32))],
  ['replaced by another', (file, other) => copyFileSync(other, file)],
])('a file that is %s counts as missing, and is written again', (_, damage) => {
  const { folder } = project({});
  const store = new StoredRuns(folder, '');
  store.write('a', output('a'));
  const [file] = filesIn(folder);
  store.write('b', output('b'));
  damage(file!, filesIn(folder).find((other) => other !== file)!);
  expect(store.read('a')).toBeUndefined();
  store.write('a', output('a'));
  expect(store.read('a')).toEqual(output('a'));
});

test('a folder that cannot be made stores nothing, and stops nothing', () => {
  const store = new StoredRuns(join(project({ file: '' }).folder, 'file', 'runs'), '');
  store.write('a', output('a'));
  store.trim();
  expect(store.read('a')).toBeUndefined();
});

test('beyond the size limit the results that were used longest ago go, and no other file', () => {
  const { folder } = project({});
  for (const key of ['a', 'b', 'c']) new StoredRuns(folder, '').write(key, output(key));
  const store = new StoredRuns(folder, '', 1.5 * statSync(filesIn(folder)[0]!).size);
  writeFileSync(join(folder, 'notes.txt'), 'mine');
  for (const file of filesIn(folder)) utimesSync(file, 1, 1);
  store.read('b');
  store.trim();
  expect(['a', 'b', 'c'].filter((key) => store.read(key))).toEqual(['b']);
  expect(readdirSync(folder)).toContain('notes.txt');
});

function assessWithStore(files: Record<string, string>, path: string) {
  const here = project({ ...files, 'runs/.keep': '' });
  const env = { QUORATE_RUN_CACHE: join(here.folder, 'runs') };
  const words = ['assess', path, '--only', 'killed', '-j', '1', '--reporter', 'json'];
  const assess = (...more: string[]) => quorate([...words, ...more], env, here.folder);
  const stored = () => filesIn(env.QUORATE_RUN_CACHE).filter((file) => file.endsWith('.run'));
  return { ...here, assess, stored };
}

test('`assess` repeats no run, reports the same, stores no secret, and sees a changed key', async () => {
  const cfg = (syncLimit: number) =>
    zooCfg(['a', 'b', 'c'], `syncLimit=${syncLimit}\nssl.keyStore.password=Zq9secret`);
  const here = assessWithStore(
    { 'etc/zoo.cfg': cfg(5), 'old/zoo.cfg': `# the same\n${cfg(5)}` },
    'etc',
  );
  const first = await here.assess();
  const count = here.stored().length;
  expect(await here.assess()).toMatchObject({
    stdout: first.stdout,
    stderr: expect.stringContaining(`${count} of ${count} runs used a cached result`),
  });
  expect(here.stored().filter((file) => gunzipSync(readFileSync(file)).includes('Zq9'))).toEqual(
    [],
  );
  // Equal reduced clusters share their runs, so the old side adds none.
  expect((await here.assess('--against', 'old')).stderr).toContain(`${count} of ${count} runs`);
  expect((await here.assess('--no-cache')).stderr).not.toContain('cached result');
  here.write('etc/zoo.cfg', cfg(6));
  expect((await here.assess()).stderr).not.toContain('cached result');
});

test("the runs of a user's plugin are not stored, since its code can change", async () => {
  const cluster = `plugins: ['${resolve('test/fixtures/plugins/desk.ts')}']
hosts: { d1: { roles: Desk }, d2: { roles: Desk } }`;
  const here = assessWithStore({ 'cluster.yaml': cluster }, 'cluster.yaml');
  expect([(await here.assess()).code, here.stored()]).toEqual([0, []]);
});
