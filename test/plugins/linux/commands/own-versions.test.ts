/** A scenario that brings its own `mail` or `logger` gets that one, and not the built-in command. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { definePlugin } from 'quorate/plugin';
import { onTestFinished, test } from 'vitest';
import { play } from '../../../support/play.ts';

const SCRIPT = '#!/bin/bash\necho own "$@"\n';
const OPTIONS = { executor: 'inline', strict: false } as const;

test.each(['/usr/local/bin', '/usr/bin', '/opt/bin'])(
  'a script in %s is run',
  async (directory) => {
    const conf = { [`${directory}/mail`]: SCRIPT, [`${directory}/usermod`]: SCRIPT };
    const cluster = { plugins: ['linux'], hosts: ['m1'], conf };
    const timeline = [
      { host: 'm1', run: 'PATH=$PATH:/opt/bin; mail -x; usermod -y', expect: 'own -x\nown -y' },
    ];
    (await play({ cluster, timeline }, OPTIONS)).expectPassed();
  },
);

test('a wrapper at the end of the PATH can call the built-in command', async () => {
  const conf = { '/opt/bin/jq': '#!/bin/bash\n/usr/bin/jq -c "$@"\n' };
  const timeline = [{ host: 'm1', run: 'PATH=$PATH:/opt/bin; jq -n [1]', expect: '[1]' }];
  (
    await play({ cluster: { plugins: ['linux'], hosts: ['m1'], conf }, timeline }, OPTIONS)
  ).expectPassed();
});

test('the command of a plugin is run', async () => {
  const plugin = definePlugin({
    name: 'own',
    summary: 'Has a logger',
    commands: { logger: { summary: 'Logs', usage: 'logger', main: (sys) => sys.print('own') } },
  });
  const timeline = [{ host: 'm1', run: 'logger', expect: 'own' }];
  (
    await play(
      { cluster: { plugins: ['linux', 'own'], hosts: ['m1'] }, timeline },
      { ...OPTIONS, plugins: [plugin] },
    )
  ).expectPassed();
});

test('a program of the cluster is started', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = join(directory, 'mail.cjs');
  writeFileSync(script, "require('http').createServer((_, reply) => reply.end('own')).listen(80);");

  const cluster = {
    plugins: ['node'],
    programs: { mail: { script, http: 80 } },
    hosts: { m1: { roles: ['mail'] } },
  };
  const timeline = [{ host: 'm1', run: 'curl -s m1', expect: 'own' }];
  (await play({ cluster, timeline }, OPTIONS)).expectPassed();
});

const WITH_UNITS = {
  plugins: ['zookeeper'],
  hosts: { m1: { roles: ['zookeeper'] } },
  systemd: { restart: 'no' },
};

test('a link takes the place of a tool or an init script, but of no other file', async () => {
  const cluster = { ...WITH_UNITS, conf: { '/opt/own': SCRIPT } };
  const paths = [
    '/usr/bin/jq',
    '/bin/egrep',
    '/usr/bin/update-rc.d',
    '/etc/init.d/zookeeper-server',
  ];
  const timeline = [
    ...paths.map((path) => ({
      host: 'm1',
      run: `ln -s /opt/own ${path} && ${path}`,
      expect: 'own',
    })),
    ...['/usr/bin/jq', '/usr/bin/cat'].map((path) => ({
      host: 'm1',
      run: `ln -s /opt/own ${path}`,
      exit: 1,
    })),
  ];
  (await play({ cluster, timeline }, OPTIONS)).expectPassed();
});

test("the links in a plugin's image lead to its own files", async () => {
  const script = '/etc/rc.d/init.d/zookeeper-server';
  const files = {
    [script]: { text: SCRIPT, executable: true },
    '/etc/init.d': { linkTo: '/etc/rc.d/init.d' },
    '/bin/jq': { linkTo: script },
  };
  const plugin = definePlugin({ name: 'own', summary: 'Has links', image: { bare: () => files } });

  const cluster = { ...WITH_UNITS, plugins: ['zookeeper', 'own'] };
  const timeline = [{ host: 'm1', run: 'jq; /etc/init.d/zookeeper-server', expect: 'own\nown' }];
  (await play({ cluster, timeline }, { ...OPTIONS, plugins: [plugin] })).expectPassed();
});
