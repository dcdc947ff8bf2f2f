/** Unchanged Node programs as processes of a simulated host. */

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { NO_LINUX } from '../../../support/system.ts';
import { expectSameAsNode, printed, project, runScript, scenarioOf } from '../support.ts';

function script(text: string, others: Record<string, string> = {}): string {
  return join(project({ 'app.js': text, ...others }), 'app.js');
}

const RESTART = { host: 'm1', run: 'nohup App >> /var/log/App.log 2>&1 &' };

test.skipIf(NO_LINUX).each(['order.js', 'errors.js', 'defaults.js'])(
  '%s does what it does under the real Node',
  expectSameAsNode,
);

describe('a process', () => {
  test('has the arguments and variables of the cluster, its host and its command line', async () => {
    const program = {
      script: script('console.log(...process.argv.slice(1), process.env.A, process.env.B)'),
      args: ['all'],
      env: { A: 'a', B: 'b' },
      hosts: { m2: { args: ['own'], env: { B: 'c' } } },
    };
    const timeline = [
      { host: 'm1', run: 'A=typed App more', expect: '/opt/App/app.js all more typed b' },
      { host: 'm2', run: 'App', expect: '/opt/App/app.js own a c' },
    ];
    (await play(scenarioOf(program, timeline))).expectPassed();
  });

  test('starts with new modules and globals, and leaves those of Quorate alone', async () => {
    const text = `console.log(++require('./count').n, typeof leaked, typeof [].leaked);
      leaked = Array.prototype.leaked = 1;`;
    const program = { script: script(text, { 'count.js': 'exports.n = 0' }) };
    const step = { host: 'm1', run: 'App', expect: '1 undefined undefined' };
    (await play(scenarioOf(program, [step, step]))).expectPassed();
    expect('leaked' in globalThis || 'leaked' in []).toBe(false);
  });

  test('reloads a file that has changed since the last run', async () => {
    const file = script('console.log("old")');
    await runScript(file);
    writeFileSync(file, 'console.log("newer")');
    expect(printed(await runScript(file))).toEqual(['newer']);
  });

  test('draws its random numbers from the seed', async () => {
    const text = 'console.log(Math.random(), crypto.randomUUID(), Date.now())';
    const scenario = scenarioOf({ script: script(text) }, [{ host: 'm1', run: 'App' }]);
    const [run, again, other] = await Promise.all(
      [1, 1, 2].map((seed) => play(scenario, { seed })),
    );
    expect(printed(again!)).toEqual(printed(run!));
    expect(printed(other!)[0]!.split(' ')[0]).not.toBe(printed(run!)[0]!.split(' ')[0]);
  });

  test('catches a signal only while it listens for it', async () => {
    const text = `setInterval(() => {}, 1000); process.once('SIGTERM', (name) => console.log(name))`;
    const term = { host: 'm1', run: 'pkill -f App' };
    const timeline = [term, { wait: '1s' }, term, { wait: '1s' }];
    const run = await play(scenarioOf({ script: script(text) }, timeline, ['m1']));
    run.expectPassed();
    expect(printed(run)).toEqual(['SIGTERM']);
    const exits = run.events('process/exited').filter(({ data }) => data.program === 'App');
    expect(exits.map(({ data }) => data.code)).toEqual([143]);
  });

  test('that is paused runs each late timer once, unless an earlier one cancels it', async () => {
    const text = `const late = setTimeout(console.log, 3000, 'cancelled');
      setInterval(() => { clearTimeout(late); console.log(Math.floor(process.uptime())) }, 2000)`;
    const timeline = [{ fault: 'pause', process: 'App', for: '10s' }, { wait: '13s' }];
    const run = await play(scenarioOf({ script: script(text) }, timeline, ['m1']));
    expect(printed(run)).toEqual(['10', '12']);
  });

  test('reads its standard input', async () => {
    const text = `require('readline').createInterface(process.stdin).on('line', (a) => console.log(+a + 1))`;
    const timeline = [{ host: 'm1', run: 'App', stdin: '1\n2\n', expect: '2\n3' }];
    (await play(scenarioOf({ script: script(text) }, timeline))).expectPassed();
  });

  test('ends alone at an uncaught error, with a stack in its own files', async () => {
    const others = { 'lib/bad.js': '\nexports.bad = () => null.x;' };
    const program = { script: script('setTimeout(require("./lib/bad").bad)', others) };
    const stderr = `TypeError: <...>\n    at exports.bad (/opt/App/lib/bad.js:2:26)`;
    const run = await play(
      scenarioOf(program, [{ host: 'm1', run: 'App', exit: 1, expect: { stderr } }]),
    );
    run.expectPassed();
    expect(run.events('node/crashed')[0]!.data.place).toBe('/opt/App/lib/bad.js:2');
  });

  test('does nothing more after `exit`, even if it catches everything', async () => {
    const text = `(async () => { for (;;) try {
      await new Promise((done) => setTimeout(done)); console.log('once'); process.exit(4) } catch {} })()`;
    expect(printed(await runScript(script(text), 4))).toEqual(['once']);
  });

  test.each([
    ['svc.py', 'print(1)'],
    ['svc', '#!/usr/bin/env python3\nprint(1)'],
    ['svc', '\u007fELF\0\0'],
  ])('is refused before the run if %s begins with %j', async (name, text) => {
    const program = { script: join(project({ [name]: text }), name) };
    await expect(play(scenarioOf(program, []))).rejects.toThrow(`${name}\` is not JavaScript`);
  });

  test('can be a script without an extension', async () => {
    const folder = project({ svc: '#!/usr/bin/env node\nconsole.log(1)' });
    expect(printed(await runScript(join(folder, 'svc')))).toEqual(['1']);
  });

  test.each([
    ['child_process.execSync', `require('child_process').execSync('true')`],
    ['tls.connect', `require('tls').connect(443)`],
    ['fetch of https: URLs', `fetch('https://m2')`],
    ['the native add-on /opt/App/fast.node', `require('./fast.node')`],
    ['node:repl', `require('repl')`],
  ])('is refused %s, and the result says so', async (what, text) => {
    const run = await runScript(script(`\n${text}`, { 'fast.node': '' }), 'any');
    expect(run.events('node/crashed')[0]!.data.error).toBe(
      `Error: not modelled: ${what}, which /opt/App/app.js:2 asked for`,
    );
    expect(run.report()).toContain(`${what} is not modelled`);
  });
});

describe('its files', () => {
  const keeper = (save: string) =>
    script(`const fs = require('fs');
      if (fs.existsSync('data')) console.log(fs.readFileSync('data', 'utf8') || 'lost');
      else ${save};
      setInterval(() => {}, 1000)`);
  const POWER_OFF = [
    { wait: '1s' },
    { fault: 'power-off', host: 'm1', for: '1s' },
    { wait: '2s' },
    RESTART,
    { wait: '1s' },
  ];

  async function afterPowerOff(save: string): Promise<string[]> {
    const scenario = scenarioOf({ script: keeper(save) }, POWER_OFF, ['m1']);
    const runs = await Promise.all([1, 2, 3, 4, 5].map((seed) => play(scenario, { seed })));
    return [...new Set(runs.flatMap((run) => printed(run)))].sort();
  }

  test('can lose at a power-off what was not synced', async () => {
    expect(await afterPowerOff(`fs.writeFileSync('data', 'kept')`)).toEqual(['kept', 'lost']);
  });

  test.each(['writeFileSync', 'promises.writeFile'])('keep what %s has synced', async (call) => {
    expect(await afterPowerOff(`fs.${call}('data', 'kept', { flush: true })`)).toEqual(['kept']);
  });

  test('on a hung disk stop the process in `fsyncSync`', async () => {
    const text = `require('fs').writeFileSync('/tmp/a', 'a', { flush: true }); console.log('synced');
      setTimeout(() => {})`;
    const timeline = [
      { fault: 'disk', host: 'm1', is: 'hung', for: '5s' },
      { host: 'm1', run: 'App', expect: { took: 'at least 4s' } },
    ];
    const run = await play(scenarioOf({ script: script(text) }, timeline));
    run.expectPassed();
    expect(run.events('node/printed')[0]!.time).toBeGreaterThan(5_000_000);
  });

  test('from the cluster hide those of the project, also for `require`', async () => {
    const program = { script: script('console.log(require("./conf"))', { 'conf.json': '1' }) };
    const timeline = [
      { host: 'm1', run: 'App', expect: '1' },
      { host: 'm1', write: '/opt/App/conf.json', content: '2' },
      { host: 'm1', run: 'App', expect: '2' },
    ];
    (await play(scenarioOf(program, timeline))).expectPassed();
  });

  test('in the project change on the host only', async () => {
    const text = `const fs = require('fs');
      fs.appendFileSync('conf/a', 'b');
      fs.writeFileSync('conf/new', '');
      console.log(fs.readFileSync('conf/a', 'utf8'), fs.readdirSync('conf'));
      try { fs.rmSync('conf', { recursive: true }) } catch ({ code }) { console.log(code) }`;
    const file = script(text, { 'conf/a': 'a' });
    expect(printed(await runScript(file))).toEqual(["ab [ 'a', 'new' ]", 'EROFS']);
    expect(readdirSync(join(file, '../conf'))).toEqual(['a']);
  });
});

describe('an exclusive state', () => {
  /** Each host prints its arguments, one in each second; `-` is none. */
  async function printing(m1: string, m2: string) {
    const text = `process.argv.slice(2).forEach((line, at) => setTimeout(console.log, at * 1000, line));
      setInterval(() => {}, 1000)`;
    const program = {
      script: script(text),
      hosts: { m1: { args: m1.split(' ') }, m2: { args: m2.split(' ') } },
      states: { waiting: 'waits', leading: ['wins', 'works'] },
      exclusive: { leading: 'works' },
    };
    return play(scenarioOf(program, [{ wait: '6s' }], ['m1', 'm2']));
  }

  test('can pass from one process to another, and back', async () => {
    (await printing('wins works - - wins works', 'waits - wins works')).expectPassed();
  });

  test('fails the run if the old process acts again', async () => {
    const run = await printing('wins works - - works', 'waits - wins works');
    expect(run.expectFailed('node/exclusive').message).toContain('App on m1 acts as leading');
  });

  test('fails the run if the old process acts before the first action of the new one', async () => {
    (await printing('wins - works', 'waits wins - works')).expectFailed('node/exclusive');
  });
});

describe('`programs` of a cluster', () => {
  test('reports all its mistakes at once', async () => {
    const programs = {
      App: {
        script: './none.js',
        enf: {},
        states: { leading: 'a', all: 'b' },
        exclusive: { leeding: { matches: '(' } },
        hosts: { m9: {} },
      },
      cat: { script: script('') },
    };
    const cluster = { plugins: 'node', hosts: ['m1'], programs };
    const told = await play({ cluster, timeline: [{ wait: '1s' }] }).catch(String);
    for (const part of [
      'there is no script `./none.js`',
      'did you mean `env`?',
      'the name `all` is already used',
      '`leeding` is not a state of `App`',
      'did you mean `leading`?',
      'regular expression',
      '`m9` is not a host',
      'the name `cat` is already used for a command',
    ]) {
      expect(told).toContain(part);
    }
  });

  test('needs the plugin', async () => {
    const cluster = { hosts: ['m1'], programs: { App: { script: script('') } } };
    await expect(play({ cluster, timeline: [{ wait: '1s' }] })).rejects.toThrow(
      'the plugin `node`',
    );
  });
});
