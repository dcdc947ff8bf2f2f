/** The verdicts on services that recover, restart or fail to. `docker/` compares what they see with Docker. */

import { globSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { findIdMaps } from '../../../../features/machine/namespaces/id-ranges.ts';
import { play } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { imageProject } from '../members/containers/support.ts';
import { buildImages } from './docker/images.ts';

const images = scratchDirectory();
beforeAll(() => buildImages(images));

const SERVE = 'exec nc -lk 7000';
const WHOLE = { expect: { cluster: 'whole' }, within: '1m' };
const HEAL = { heal: 'everything' };
const kill = (host: string) => ({ fault: 'kill', process: 'each member', host });

/** The directory /state outlives a restart. */
function service(script: string, keys: object = {}) {
  return { image: 'plain', command: ['sh', '-c', script.replaceAll('$', () => '$$')], ...keys };
}

function stackProject(services: object, timeline: object[], { cluster = {}, topLevel = {} } = {}) {
  const project = imageProject({
    'compose.yaml': stringify({ services, ...topLevel }),
    's.yaml': stringify({
      name: 's',
      cluster: { compose: './compose.yaml', ...cluster },
      timeline,
    }),
  });
  symlinkSync(images, join(project.root, 'images'));
  return project;
}

function playStack(services: object, timeline: object[], { strict = false, ...additions } = {}) {
  const { root } = stackProject(services, timeline, additions);
  return play(join(root, 's.yaml'), { allowCommands: true, strict });
}

const notesOf = (run: Awaited<ReturnType<typeof play>>) =>
  run.report().match(/check\/[\w-]+/g) ?? [];

test('a service that never opens its port again has not recovered', async () => {
  const db = service(`[ -e /state/lock ] && exec sleep 600; : >/state/lock; ${SERVE}`, {
    expose: [7000],
  });
  const run = await playStack({ db }, [kill('db'), HEAL, { ...WHOLE, within: '2s' }]);
  expect(run.verdict).toBe('fail');
  expect(run.report()).toContain('it does not listen on 7000/tcp');
});

test('a port on the loopback address makes no service ready', async () => {
  const db = service('exec nc -lk 127.0.0.1 7000', { expose: [7000] });
  const run = await playStack({ db }, [WHOLE], { cluster: { 'ready-within': '2s' } });
  expect(run.report()).toContain('this cluster does not start');
});

test('without a healthcheck or a port, a recovery is unproved', async () => {
  const worker = service('exec sleep 600');
  expect(notesOf(await playStack({ worker }, [WHOLE]))).not.toContain('check/recovery-unproved');
  expect(notesOf(await playStack({ worker }, [kill('worker'), HEAL, WHOLE]))).toContain(
    'check/recovery-unproved',
  );
});

test.for([{ fault: 'partition', between: ['api', 'rest'] }, kill('db')])(
  'after a $fault, an old healthcheck is no evidence',
  async (fault) => {
    const api = service(
      `nc -lk 7000 & while nc -z -w 1 db 7000; do sleep 0.2; done; : >/tmp/gave-up; wait`,
      {
        expose: [7000],
        healthcheck: { test: '[ ! -e /tmp/gave-up ]', interval: '1h' },
        depends_on: { db: { condition: 'service_healthy' } },
      },
    );
    const db = service(SERVE, { expose: [7000], healthcheck: { test: 'true' } });
    const gaveUp = { host: 'api', run: 'GaveUp', within: '1m' };
    const additions = { services: { api: { clients: { GaveUp: 'cat /tmp/gave-up' } } } };

    const steps = [fault, gaveUp, HEAL];
    for (const check of [
      { cluster: 'whole' },
      { role: 'Api', host: 'api', is: 'started', ready: true },
    ]) {
      const run = await playStack({ db, api }, [...steps, { expect: check, within: '2s' }], {
        cluster: additions,
      });
      expect(run.report()).toContain('unhealthy since the last fault');
      expect(run.verdict).toBe('fail');
    }
  },
);

test('a member that breaks some time after the restart of a peer has not recovered', async () => {
  const db = service(`echo >>/shared/starts; ${SERVE}`, {
    expose: [7000],
    restart: 'always',
    volumes: ['shared:/shared'],
  });
  const api = service(
    `nc -lk 7000 & until [ $(wc -l </shared/starts) = 2 ]; do sleep 0.2; done 2>/dev/null; sleep 3; : >/tmp/broken; echo broken; wait`,
    {
      expose: [7000],
      healthcheck: { test: '[ ! -e /tmp/broken ]', interval: '1h' },
      volumes: ['shared:/shared'],
    },
  );
  const breaks = { expect: { log: 'Api', host: 'api', contains: 'broken' }, within: '1m' };
  const timeline = [kill('db'), breaks, { ...WHOLE, within: '2s' }];
  const run = await playStack({ db, api }, timeline, { topLevel: { volumes: { shared: {} } } });
  expect(run.report()).toContain('unhealthy since the last fault');
});

test.for([
  ['its own restart', [kill('api'), HEAL]],
  [
    'a fault that lasts',
    [
      { fault: 'partition', between: ['client', 'rest'] },
      { host: 'api', run: 'Arm' },
    ],
  ],
] as const)('after %s, a check with `for` sees a member break', async ([, steps]) => {
  const breaks = 'until [ -e /state/armed ]; do sleep 0.2; done; sleep 3; : >/state/broken';
  const api = service(
    `nc -lk 7000 & [ -e /state/began ] && : >/state/armed; : >/state/began; ${breaks}; wait`,
    {
      expose: [7000],
      healthcheck: { test: '[ ! -e /state/broken ]', interval: '1h' },
    },
  );
  const cluster = { services: { api: { clients: { Arm: "sh -c ': >/state/armed'" } } } };
  const run = await playStack({ api }, [...steps, { ...WHOLE, within: '3s', for: '10s' }], {
    cluster,
  });
  expect(run.verdict).toBe('fail');
  expect(run.report()).toContain('unhealthy since the last fault');
});

test("a slow healthcheck is awaited, and its member stays ready under another's fault", async () => {
  const db = service(SERVE, { expose: [7000], restart: 'always' });
  const api = service(SERVE, { expose: [7000], healthcheck: { test: 'sleep 6' } });
  const staysReady = {
    expect: { role: 'Api', host: 'api', is: 'started', ready: true },
    for: '2s',
  };
  const timeline = [
    { fault: 'partition', between: ['db', 'rest'] },
    staysReady,
    HEAL,
    { expect: { cluster: 'whole' } },
  ];
  (await playStack({ db, api }, timeline)).expectPassed();
});

test('a member that returns with only some of its ports has neither recovered nor failed', async () => {
  const db = service(`[ -e /state/led ] || nc -lk 7001 & sleep 0.2; : >/state/led; ${SERVE}`, {
    expose: [7000, 7001],
  });
  const run = await playStack({ db }, [kill('db'), HEAL, WHOLE]);
  run.expectPassed();
  expect(run.report()).toContain('only some of its earlier ports');
});

test('a member that keeps exiting under a lasting fault casts doubt on the run', async () => {
  const db = service(SERVE, { expose: [7000] });
  const api = service('while nc -z db 7000; do sleep 0.2; done; exit 3', {
    restart: 'always',
    depends_on: ['db'],
  });
  const run = await playStack({ db, api }, [
    kill('db'),
    { expect: { event: 'process/restarted' }, within: '1m' },
  ]);
  expect(run.report()).toContain('was still exiting with status 3');
});

test('a crash loop that begins after the last check fails the run', async () => {
  const script = `[ -e /state/broken ] && exit 3; [ -e /state/began ] || { : >/state/began; ${SERVE}; }; nc -lk 7000 & sleep 5; : >/state/broken; exit 3`;
  const db = service(script, { expose: [7000], restart: 'always' });
  const run = await playStack({ db }, [kill('db'), { ...WHOLE, for: '100ms' }], { strict: true });
  expect(run.report()).toContain('keeps exiting with status 3');
  expect(run.verdict).toBe('fail');
}, 300_000);

test.skipIf(lacksDisks)('a volume that a job prepares is on the disk of its member', async () => {
  const volumes = ['data:/shared'];
  const setup = service('echo prepared >/shared/seed', { volumes });
  const db = service(
    `echo "found $(cat /shared/*)"; nc -lk 7000 & while sleep 0.1; do echo x >>/shared/unsynced; done`,
    {
      expose: [7000],
      volumes,
      depends_on: { setup: { condition: 'service_completed_successfully' } },
    },
  );
  const cut = [{ wait: '1s' }, { fault: 'power-off', host: 'db' }, HEAL, WHOLE];
  const run = await playStack(
    { setup, db },
    [...cut, { expect: { log: 'Db', host: 'db', contains: 'found prepared' } }],
    { topLevel: { volumes: { data: {} } } },
  );
  run.expectPassed();
  expect(notesOf(run)).not.toContain('check/data-outside-disk');
});

test('a crash-only service passes, and its restarts are counted and shown', async () => {
  const api = service(`[ -e /state/began ] || { : >/state/began; exit 3; }; ${SERVE}`, {
    expose: [7000],
    restart: 'on-failure',
  });
  const run = await playStack({ api }, [
    kill('api'),
    WHOLE,
    { expect: { measure: 'node.restarts.api', is: 1 } },
  ]);
  run.expectPassed();
  expect(run.report()).toContain('has acted 2 times');
});

test('no policy restarts a member that a step has stopped', async () => {
  const api = service(SERVE, { expose: [7000], restart: 'always', init: true });
  const stop = { fault: 'stop', process: 'Api' };
  const run = await playStack({ api }, [
    stop,
    { expect: { process: 'Api', host: 'api', is: 'gone' }, for: '1s' },
  ]);
  run.expectPassed();
});

test('a policy that gives up leaves a crash', async () => {
  const api = service(`[ -e /state/began ] && exit 3; : >/state/began; ${SERVE}`, {
    expose: [7000],
    restart: 'on-failure:2',
  });
  const run = await playStack({ api }, [
    kill('api'),
    { expect: { event: 'process/given-up' }, within: '1m' },
  ]);
  expect(run.events('process/restarted')).toHaveLength(2);
});

test('a job that is not recognised fails the start, with the remedy', async () => {
  const run = await playStack({ db: service(SERVE), prepare: service('exit 0') }, [WHOLE]);
  expect(run.report()).toContain('give it `job: true`');
});

test('a job that does not end fails the start', async () => {
  const services = { db: service(SERVE), 'db-init': service('exec sleep 600') };
  const run = await playStack(services, [WHOLE], { cluster: { 'ready-within': '1s' } });
  expect(run.verdict).toBe('fail');
  expect(run.report()).toContain('DbInit');
});

test("a failed run keeps the data of its volumes, but not the user's files from outside the project", async () => {
  const outside = tempProject({ notes: 'private' }).root;
  const db = service(`echo own >/state/data; ${SERVE}`, {
    expose: [7000],
    volumes: [`${outside}:/creds`],
  });
  const timeline = [{ expect: { process: 'Db', host: 'db', is: 'gone' } }];
  const { root, run } = stackProject({ db }, timeline);

  expect(await run('run s.yaml --allow-commands --keep-logs logs')).toMatchObject({ code: 1 });
  const kept = globSync('logs/s/db/data/*/*', { cwd: root });
  expect(kept).toEqual(['logs/s/db/data/state/data']);
});

test('a key that is not honoured casts doubt on the run', async () => {
  const db = service(SERVE, { expose: [7000], mem_limit: '1g' });
  expect(notesOf(await playStack({ db }, [WHOLE]))).toContain('check/compose-key');
});

test.skipIf(lacksDisks)('a power cut proves nothing about a shared volume', async () => {
  const web = service(`while sleep 0.1; do echo x >>/shared/data; done & ${SERVE}`, {
    expose: [7000],
    scale: 2,
    volumes: ['uploads:/shared'],
  });
  const cut = [{ wait: '1s' }, { fault: 'power-off', host: 'web-1' }, HEAL, WHOLE];
  const run = await playStack({ web }, cut, { topLevel: { volumes: { uploads: {} } } });
  expect(notesOf(run)).toContain('check/data-outside-disk');
});

test.skipIf(lacksDisks || !findIdMaps())(
  'an isolated disk keeps owners through a power cut',
  async () => {
    const db = service(`stat -c 'owner %u:%g' /owned/private; ${SERVE}`, {
      expose: [7000],
      volumes: ['/owned'],
    });
    const cut = [{ fault: 'power-off', host: 'db' }, HEAL, WHOLE];
    const run = await playStack({ db }, [
      ...cut,
      { expect: { log: 'Db', host: 'db', contains: 'owner 70:71' } },
    ]);
    run.expectPassed();
  },
);

test('a name server can take port 53, and still finds the other services', async () => {
  const dns = service('getent hosts db && exec nc -lu 53', {
    expose: ['53/udp'],
    depends_on: ['db'],
  });
  const run = await playStack(
    { dns, db: service('exec sleep 600') },
    [WHOLE, { host: 'dns', run: 'Sockets', expect: { contains: '0B00007F:FFFD' } }],
    { cluster: { programs: { Sockets: { command: 'cat /proc/net/udp' } } } },
  );
  expect(run.verdict).toBe('pass');
});
