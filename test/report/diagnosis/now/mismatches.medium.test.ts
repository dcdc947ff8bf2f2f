/** Configuration drift and listening addresses in a failure report, for a plugin that does nothing to report them. */

import { describe, expect, test } from 'vitest';
import { type PluginDefinition, t } from '../../../../core/plugin/index.ts';
import { failureReport } from '../../../../report/failure/model/report.ts';
import { play } from '../../../support/play.ts';

const CONF = '/etc/app.properties';
const RESTART = [{ fault: 'restart', process: 'App', host: 'a' }, { wait: '5s' }];

const plugin = (): PluginDefinition => ({
  name: 'app',
  summary: 'Listens',
  configuration: {
    'app.properties': {
      format: 'properties',
      path: CONF,
      keys: { bind: t.text(), port: t.int(), zone: t.text(), token: t.text(), url: t.text() },
      defaultOf: (key) => (key === 'retries' ? '3' : undefined),
      beside: ({ name }) => ({ '/etc/id': name }),
    },
  },
  roles: {
    App: {
      summary: 'Listens',
      states: ['up'],
      port: ({ conf }) => Number(conf['app.properties']!.keys.port),
      async main(sys) {
        const setting = (key: string) => sys.disk.readText(CONF).match(`${key}=(.*)`)![1]!;
        for (const path of ['/etc/id', '/etc/exclude', '/tmp/data']) sys.disk.exists(path);
        sys.net.listen(Number(setting('port')), () => {}, { address: setting('bind') });
        sys.state('up');
        sys.disk.write('/tmp/data', 'same');
        return sys.forever();
      },
    },
  },
});

/** Separate, since a plugin with an image of its own gets no default start. */
const idFiles = (): PluginDefinition => ({
  name: 'ids',
  summary: 'Installs the ids',
  image: { configured: ({ name }) => ({ '/etc/id': name }) },
});

const cluster = {
  hosts: {
    a: { ip: '10.0.0.1', roles: ['App'] },
    b: { roles: ['App'], conf: { 'app.properties': { zone: 'west' } } },
    c: { conf: { 'app.properties': { url: 'app://a:80/x' } } },
  },
  conf: { 'app.properties': { bind: '0.0.0.0', port: 80, zone: 'east' } },
};

async function factsAfter(kind: 'drift' | 'address', ...steps: object[]) {
  const timeline = [...steps, { expect: { file: '/absent', host: 'c' } }];
  const run = await play({ cluster, timeline }, { executor: 'inline', plugins: [plugin, idFiles] });
  const failure = run.expectFailed();
  expect(failure.actual).toContain('/absent');

  const { now } = failureReport(failure, run.result);
  return now.filter((fact) => fact.kind === kind && !fact.isDetail).map(({ text }) => `${text}`);
}

const configure = (host: string, set: object) => ({ configure: 'app.properties', host, set });
const connect = (port: number, host = 'c', to = 'a') => ({
  host,
  run: `nc -z ${to} ${port}`,
  exit: 'any',
});

describe('drift', () => {
  test('lists every difference, and quotes no value that may be a secret', async () => {
    const facts = await factsAfter(
      'drift',
      { host: 'a', run: `sed -i s/80/81/ ${CONF}` },
      configure('b', { token: 'abc', extra: 'def' }),
      configure('b', { k1: 1, k2: 1, k3: 1, k4: 1 }),
      { host: 'b', run: 'echo x > /etc/exclude' },
      { host: 'a', run: 'scp /etc/id b:/etc/' },
    );

    expect(facts).toEqual([
      'port differs between App hosts: `81` on a; `80` on b',
      'token differs between App hosts: not set on a; changed on b',
      'extra differs between App hosts: not set on a; changed on b',
      'these differ between hosts (a; b): k1, k2, k3, k4',
      '/etc/exclude differs between App hosts: missing on a; changed on b',
      '/etc/id was unique to each App host, but is now the same on a, b',
    ]);
  });

  test('reports a file that was removed from a host that is now off', async () => {
    const facts = await factsAfter(
      'drift',
      { host: 'all', run: 'touch /etc/exclude' },
      { host: 'a', run: 'rm /etc/exclude; sync' },
      { fault: 'power-off', host: 'a' },
    );

    expect(facts).toEqual(['/etc/exclude differs between App hosts: missing on a; empty on b']);
  });

  test('leaves out a host that has forgotten its edit', async () => {
    const facts = await factsAfter(
      'drift',
      configure('b', { zone: 'north' }),
      configure('a', { zone: 'west' }),
      { host: 'a', run: 'touch /tmp/{1..201}' },
    );

    expect(facts).toEqual([]);
  });

  test('ignores what agrees again, always differed, repeats a default, is unused or is data', async () => {
    const facts = await factsAfter(
      'drift',
      configure('a', { port: 81, zone: 'north', retries: 3 }),
      configure('b', { port: 81 }),
      configure('c', { bind: 'c' }),
      { host: 'a', run: `echo '# remark' >> ${CONF}; echo x > /tmp/notes; rm /tmp/data` },
    );

    expect(facts).toEqual([]);
  });
});

describe('listening address', () => {
  const LOOPBACK = [configure('a', { bind: '127.0.0.1' }), ...RESTART];

  test.each([
    ['address', LOOPBACK, 80, '127.0.0.1:80'],
    ['port than before', [configure('a', { port: 81 }), ...RESTART], 80, '0.0.0.0:81'],
    ['port than the client has', [configure('c', { port: 82 })], 82, '0.0.0.0:80'],
    ['port than an edited URL has', [configure('c', { url: 'app://a:8/x' })], 8, '0.0.0.0:80'],
  ])('reports a daemon on another %s', async (_, steps, port, bound) => {
    expect(await factsAfter('address', ...steps, connect(port), connect(99))).toEqual([
      `App on a listens on ${bound}, but connections from c went to 10.0.0.1:${port} and were refused`,
    ]);
  });

  test.each([
    ['the daemon is corrected', [connect(80), configure('a', { bind: 'a' }), ...RESTART]],
    ['the client is corrected', [connect(80, 'a'), connect(80, 'a', '127.0.0.1')]],
    ['the daemon is dead', [connect(80), { fault: 'kill', process: 'App', host: 'a' }]],
  ])('is not reported once %s', async (_, steps) => {
    expect(await factsAfter('address', ...LOOPBACK, ...steps)).toEqual([]);
  });
});
