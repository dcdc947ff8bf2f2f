/** Files of Node programs, as other calls and other processes change them meanwhile. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { printed, project, runScript, scenarioOf } from './support.ts';

const script = (text: string) => join(project({ 'app.js': text }), 'app.js');

test('overlapping asynchronous writes can mix, and appends can change places', async () => {
  const text = `const { promises: fs } = require('fs');
    (async () => {
      for (let round = 0; round < 20; round++) {
        await Promise.all(['long', 'S'].map((data) => fs.writeFile('/tmp/a', data)));
        await Promise.all(['1', '2'].map((data) => fs.appendFile('/tmp/b' + round, data)));
        console.log(await fs.readFile('/tmp/a', 'utf8'));
        console.log(await fs.readFile('/tmp/b' + round, 'utf8'));
      }
    })()`;
  const seen = printed(await runScript(script(text)));
  expect(seen).toEqual(expect.arrayContaining(['Song', 'long', '12', '21']));
});

test('overlapping writes of one handle can change places, and a copy is first empty', async () => {
  const text = `const fs = require('fs');
    (async () => {
      for (let round = 0; round < 40; round++) {
        const file = await fs.promises.open('/tmp/a', 'w');
        await Promise.all(['1', '2'].map((data) => file.write(data)));
        console.log(fs.readFileSync('/tmp/a', 'utf8'));
      }
      const look = () => fs.existsSync('/tmp/b') ? console.log(fs.statSync('/tmp/b').size) : setImmediate(look);
      fs.copyFile('/tmp/a', '/tmp/b', look);
      fs.promises.writeFile('/tmp/c', '').then(look);
      look();
    })()`;
  expect(new Set(printed(await runScript(script(text))))).toEqual(new Set(['12', '21', '0', '2']));
});

test('an error in the callback of `writeFile` is an uncaught exception', async () => {
  const text = `process.on('uncaughtException', (_, origin) => console.log(origin));
    require('fs').writeFile('/tmp/a', 'a', () => { throw new Error() })`;
  expect(printed(await runScript(script(text)))).toEqual(['uncaughtException']);
});

test('a descriptor follows its file when another process renames it', async () => {
  const text = `const fs = require('fs'), fd = fs.openSync('/tmp/log', 'a');
    setTimeout(() => fs.writeSync(fd, 'late'), 2000)`;
  const run =
    'App & sleep 1; mv /tmp/log /tmp/old; touch /tmp/log; wait; grep late /tmp/log /tmp/old';
  const timeline = [{ host: 'm1', run, expect: { contains: '/tmp/old:late' } }];
  (await play(scenarioOf({ script: script(text) }, timeline))).expectPassed();
});
