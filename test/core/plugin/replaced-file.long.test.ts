/** A plugin's file that an object replaces must stay out of the coverage that Vitest takes of that object. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { play } from '../../support/play.ts';

test.each([
  ['app', []],
  ['other', ['name.ts', 'p.ts']],
])('with the plugin object `%s`, V8 reports these files by URL: %j', async (name, files) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-replaced-'));
  writeFileSync(join(folder, 'name.ts'), "export const name: string = 'app';");
  writeFileSync(
    join(folder, 'p.ts'),
    "import { name } from './name.ts';\nexport default { name, summary: 'Rests' };",
  );
  const session = new Session();
  session.connect();
  onTestFinished(() => {
    session.disconnect();
    rmSync(folder, { recursive: true });
  });
  const seen = new Set<string>();
  session.on('Debugger.scriptParsed', ({ params: { url } }) => {
    if (url.startsWith('file:') && url.includes(basename(folder))) seen.add(basename(url));
  });
  session.post('Debugger.enable');
  const scenario = { cluster: { plugins: ['./p.ts'], hosts: ['a'] }, timeline: [] };
  (await play(scenario, { folder, plugins: [{ name, summary: 'Rests' }] })).expectPassed();
  expect([...seen].sort()).toEqual(files);
});
