/** Node programs with ES modules, TypeScript and npm packages, and the example of the docs. */

import { spawn } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { serve } from '../../../features/test-api/index.ts';
import { buildEngineScript } from '../../../report/web/engine.ts';
import { PLUGINS } from '../../../ui/engine/plugins.ts';
import { install } from '../../package/install.ts';
import { play } from '../../support/play.ts';
import { expectSameAsNode, FIXTURES, printed, project, runScript, scenarioOf } from './support.ts';

const EXAMPLE = resolve('examples/node-scheduler');

test.each([
  'sockets.js',
  'datagrams.js',
  'files.js',
  'more-files.js',
  'probes.js',
  'globs.js',
  'builtins.js',
  'metrics.js',
  'web.js',
  'modules.mjs',
  'required-modules.js',
  'disposal.mjs',
])('%s does what it does under the real Node', expectSameAsNode);

test('TypeScript runs, and its stacks have the lines of the source', async () => {
  const folder = project({
    'app.ts': `import { type Shape, area } from './area.js';
      import compiled from 'compiled';
      enum Size { Small = 2 }
      const square: Shape = { side: Size.Small };
      console.log(area(square), compiled, require('./data.json'));
      area(undefined!);`,
    'area.ts': `export interface Shape {
        side: number;
      }
      export const area = (shape: Shape): number => shape.side ** 2;`,
    'data.json': '[1]',
    'node_modules/compiled/index.js': 'exports.__esModule = true; exports.default = "default"',
  });
  const run = await runScript(join(folder, 'app.ts'), 1);
  expect(printed(run)[0]).toBe('4 default [ 1 ]');
  expect(run.events('node/crashed')[0]!.data.place).toBe('/opt/App/area.ts:4');
});

test.each(['app.js', 'app.mjs', 'app.ts'])('a syntax error in %s has its place', async (name) => {
  const run = await runScript(join(project({ [name]: '\nlet a = ;' }), name), 1);
  const { error, place } = run.events('node/crashed')[0]!.data;
  expect([`${error}`.split(':')[0], place]).toEqual(['SyntaxError', `/opt/App/${name}:2`]);
});

test('`fetch` gives up on a host that is cut off, as that of Node does', async () => {
  const text = `fetch('http://m2').catch(({ cause }) => console.log(cause.code, Math.floor(process.uptime())))`;
  const timeline = [
    { fault: 'partition', between: ['m1', 'm2'] },
    { host: 'm1', run: 'App', expect: 'UND_ERR_CONNECT_TIMEOUT 10' },
  ];
  const script = join(project({ 'app.js': text }), 'app.js');
  (await play(scenarioOf({ script }, timeline))).expectPassed();
});

// The real Node prints the same, but takes six seconds.
test('`fetch`, an agent and a server give up an idle connection after 3, 4 and 6 s', async () => {
  const [answer, ...closes] = printed(await runScript(join(FIXTURES, 'idle.js')));
  expect(JSON.parse(answer!)).toContain('\r\n\r\n3\r\nabc\r\n0\r\n\r\n');
  expect(closes).toEqual(['closed 3', 'closed 4', 'closed 6']);
});

test('a program runs beside a user plugin, which has stricter determinism guards', async () => {
  const plugin = `export default { name: 'own', summary: 'Does nothing' }`;
  const plugins = ['node', join(project({ 'own.ts': plugin }), 'own.ts')];
  const names = ['web', 'files', 'sockets', 'probes', 'globs', 'builtins'];
  const programs = Object.fromEntries(
    names.map((name) => [name, { script: join(FIXTURES, 'same', `${name}.js`) }]),
  );
  const timeline = names.map((run) => ({ host: 'm1', run }));
  const scenario = { cluster: { plugins, hosts: ['m1'], programs }, timeline };
  const run = await play(scenario, { executor: 'threads' });
  run.expectPassed();
  expect(run.traceHash).toBe((await play(scenario)).traceHash);
});

test('a page does not carry the plugin, and says why it cannot run it', async () => {
  expect(await buildEngineScript(['linux', 'node'])).toBe(await buildEngineScript(['linux']));
  expect(() => PLUGINS.resolve('node', '/')).toThrow('cannot run in a browser');
});

describe('the example', () => {
  test('runs one job too many after a pause', async () => {
    const run = await play(join(EXAMPLE, 'pause.yaml'));
    run.expectPassed();
    expect(run.report()).toContain('node/exclusive');
  });

  test('passes when it is fixed, with the same trace in threads', async () => {
    const file = join(EXAMPLE, 'pause-mended.yaml');
    const run = await play(file);
    run.expectPassed();
    expect((await play(file, { executor: 'threads' })).traceHash).toBe(run.traceHash);
  });

  test('runs under the real Node, against a served ensemble', async () => {
    const cluster = await serve('clusters/zk-ensemble/cluster.yaml');
    const env = { ZOOKEEPER: cluster.connectString, PORT: '0' };
    const child = spawn(process.execPath, [join(EXAMPLE, 'scheduler-mended.js')], { env });
    onTestFinished(() => {
      child.kill();
      return cluster.close();
    });
    const lines: string[] = [];
    for await (const line of createInterface(child.stdout)) {
      if (lines.push(line) && line.startsWith('runs job')) break;
    }
    expect(lines.slice(-2)).toEqual(['is the leader', 'runs job 1']);
  });
});

// They are not installed with the project: `npm run tool -- test:node-packages`.
if (process.env.NODE_PACKAGES)
  describe('well-known packages', () => {
    const scripts = join(FIXTURES, 'packages');
    const folder = resolve('.cache/node-packages');
    beforeAll(async () => {
      cpSync(scripts, folder, { recursive: true });
      await install(folder, '--ignore-scripts');
    }, 300_000);

    test.each(readdirSync(scripts).filter((name) => /\.m?js$/.test(name)))('%s', async (name) => {
      const scenario = scenarioOf({ script: join(folder, name) }, [{ host: 'm1', run: 'App' }]);
      const run = await play(scenario, { executor: 'threads' });
      run.expectPassed();
      expect(printed(run)).toContain('works');
      expect((await play(scenario)).traceHash).toBe(run.traceHash);
    });
  });
