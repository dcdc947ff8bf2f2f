/** `quorate ui`: access control, the files in the page, and live updates. */

import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { LiveUpdate } from '../../../../report/web/embedded.ts';
import { quorate, start } from '../../../support/cli.ts';
import { ask } from '../../../support/http.ts';
import { embeddedIn } from '../../../support/web-page.ts';

const CLUSTER = `
hosts: { m1: {} }
conf: { zoo.cfg: ./zoo.cfg, /etc/motd: ./motd, /etc/token: ./.token }
`;
const SCENARIO = `
name: a </script><!-- scenario
cluster: ./cluster.yaml
start: bare
timeline: [{ host: m1, run: cat /etc/motd }]
`;

/** A project whose cluster also names a secret outside of it, by a link, and a hidden file. */
function project(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-ui-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'own'));
  writeFileSync(join(folder, 'secret'), 'not for the page\n');
  symlinkSync('../secret', join(folder, 'own/motd'));
  writeFileSync(join(folder, 'own/.token'), 'not for the page\n');
  writeFileSync(join(folder, 'own/zoo.cfg'), 'dataDir=/data\nclientPort=2181\n');
  writeFileSync(join(folder, 'own/unrelated.txt'), 'not for the page\n');
  writeFileSync(join(folder, 'own/cluster.yaml'), CLUSTER);
  writeFileSync(join(folder, 'own/a.yaml'), SCENARIO);
  return join(folder, 'own');
}

test('the link opens a page with the files of the cluster, and receives changes', async () => {
  const folder = project();
  writeFileSync(join(folder, 'quorate.config.yaml'), 'seed: 1\n');
  const { child, ended } = start(['ui', 'a.yaml'], {}, folder);
  let printed = '';
  while (!printed.includes('Ctrl-C')) printed += (await once(child.stdout!, 'data'))[0];
  const link = /http:\S+/.exec(printed)![0];
  const { port, search } = new URL(link);

  for (const [path, headers, status] of [
    ['/', {}, 403],
    ['/?token=', {}, 403],
    ['/changes', {}, 403],
    ['//', {}, 403],
    [`//${search}`, {}, 404],
    [`/${search}`, { host: `evil.example:${port}` }, 403],
    [`/${search}`, { origin: 'https://evil.example' }, 403],
    [`/a.yaml${search}`, {}, 404],
    [`/..%2fsecret${search}`, {}, 404],
    [`/${search}`, { host: `localhost:${port}` }, 200],
  ] as const) {
    const answer = await ask(`http://127.0.0.1:${port}${path}`, { headers });
    expect([path, answer.status]).toEqual([path, status]);
  }

  const page = await (await fetch(link)).text();
  const { files, open, live } = embeddedIn(page);
  expect(Object.keys(files).sort()).toEqual(['a.yaml', 'cluster.yaml', 'zoo.cfg']);
  expect(JSON.stringify(files)).not.toContain('not for the page');
  expect(printed).toContain('motd is not shown');
  expect(open).toEqual({ file: 'a.yaml', index: 0 });
  expect(page).toContain('a &lt;/script&gt;&lt;!-- scenario');

  const changes = await fetch(new URL(live!.changes, link));
  const stream = changes.body!.pipeThrough(new TextDecoderStream()).getReader();
  const updateAfter = async (name: string, text: string): Promise<LiveUpdate> => {
    writeFileSync(join(folder, name), text);
    let heard = '';
    while (!/^data: .*\n\n/m.test(heard)) heard += (await stream.read()).value;
    return JSON.parse(/^data: (.*)$/m.exec(heard)![1]!);
  };
  const news = await updateAfter('zoo.cfg', 'dataDir=/data\nclientPort=2182\n');
  expect(news.files['zoo.cfg']).toContain('2182');
  expect((await updateAfter('quorate.config.yaml', 'strict: false\n')).settings.isStrict).toBe(
    false,
  );
  const broken = await updateAfter('quorate.config.yaml', 'seed: many\n');
  expect(broken.problems[0]).toContain('`seed`');
  expect(broken.settings.isStrict).toBe(false);

  await stream.cancel();
  child.kill('SIGINT');
  expect((await ended).code).toBe(0);
});

test('an export is a single page, and needs valid files', async () => {
  const folder = project();
  const exported = await quorate(['ui', '--export', 'site'], {}, folder);
  expect(exported).toMatchObject({ code: 0, stderr: '' });
  expect(exported.stdout).toMatch(/wrote site\/index.html: 1 scenario\n/);

  writeFileSync(join(folder, 'b.yaml'), `${SCENARIO}\ntimelin: 1\n`);
  const refused = await quorate(['ui', '--export', 'site'], {}, folder);
  expect(refused.code).toBe(2);
  expect(refused.stderr).toContain('b.yaml:');
  expect(await quorate(['ui', 'none.yaml'], {}, folder)).toMatchObject({ code: 2 });
});
