/** What `init --compose` writes, says and refuses. Every project that it writes must be valid. */

import { cpSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { quorate } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { PROJECTS } from '../members/containers/support.ts';

async function init(compose: object | string, files: Record<string, string> = {}) {
  const text = typeof compose === 'string' ? compose : stringify({ services: compose });
  const project = tempProject({ 'compose.yaml': text, ...files });
  return { ...project, ...(await project.run('init tests --compose compose.yaml')) };
}

async function convert(compose: object | string, files: Record<string, string> = {}) {
  const project = await init(compose, files);
  expect(project).toMatchObject({ code: 0, stderr: '' });
  expect((await project.run('validate tests')).stdout).toMatch(/no problems\n/);
  return { ...project, ...parse(project.read('tests/cluster.yaml')) };
}

const runsOf = (steps: { host?: string[]; run?: string }[]) =>
  steps.flatMap(({ host, run }) =>
    run ? `${host}: ${run.replace(/^nohup (\w+).*/, '$1 &')}` : [],
  );

test.each([
  ['etcd', 'Etcd on e1, e2, e3  (etcd, leader check, workload)'],
  ['redis', 'Redis on master, replica  (redis, leader check, workload)'],
  ['postgres', 'Postgres on primary, standby  (postgres, leader check, workload)'],
  ['nats', 'Nats on n1, n2, n3  (nats, poll)'],
])('converts the %s project', async (name, summary) => {
  const { root, run } = tempProject();
  cpSync(join(PROJECTS, name), root, { recursive: true });
  expect((await run('init --compose .')).stdout).toContain(summary);
  expect((await run('validate')).stdout).toMatch(/no problems\n/);
});

test('similar services share a program, and keep their names and what differs', async () => {
  const service = (number: number) => ({
    image: 'db:1',
    hostname: `node${number}`,
    user: '999',
    command: `db --id ${number} --motto "it's $$5"`,
    environment: { SHARED: 'yes', ID: number },
    networks: { default: { aliases: ['db'], ipv4_address: `10.0.0.${number + 1}` } },
    healthcheck: { test: ['CMD', 'probe', `node${number}:80`], timeout: '3s' },
  });
  const { programs, hosts } = await convert({
    db1: service(1),
    db2: service(2),
    web: { image: 'db:1', scale: 2 },
  });

  expect(programs.Db).toMatchObject({
    user: '999',
    env: { SHARED: 'yes' },
    poll: { command: 'probe ${{ host }}:80', timeout: '3s' },
    hosts: { node2: { command: `db --id 2 --motto 'it'\\''s $5'`, env: { ID: '2' } } },
  });
  expect(hosts.node1).toEqual({ roles: 'Db', aliases: ['db1', 'db'], ip: '10.0.0.2' });
  expect(hosts['web-2'].aliases).toContain('web');
});

test('secrets stay in their files', async () => {
  const db = {
    image: 'redis',
    env_file: 'db.env',
    command: '--requirepass ${DB_PASSWORD} --port ${PORT}',
  };
  const files = { 'db.env': 'TOKEN=Zq8-sesame-41', '.env': 'DB_PASSWORD=Xk2-sesame-77\nPORT=7000' };
  const { programs, root, read, stdout } = await convert({ db }, files);

  expect(programs.Redis).toMatchObject({
    dotenv: '../.env',
    'env-file': ['../db.env'],
    command: '--requirepass ${{dotenv.DB_PASSWORD}} --port ${{dotenv.PORT}}',
  });
  expect(programs.Cli.entrypoint).toBe(
    'redis-cli -p 7000 --no-auth-warning -a ${{dotenv.DB_PASSWORD}}',
  );
  const written = readdirSync(join(root, 'tests')).filter((name) => name !== '.github');
  expect(stdout + written.map((name) => read(`tests/${name}`))).not.toContain('sesame');
});

test('data starts fresh, and other bound files are copied or read-only', async () => {
  const volumes = [
    'named:/a',
    './new:/b',
    './used:/var/lib/db',
    './conf:/etc/db',
    './conf/x:/x:ro',
    './own:/data',
    '/etc/localtime:/etc/localtime:ro',
  ];
  const db = { image: 'db', command: 'db /data/db.conf', volumes, secrets: ['key'] };
  const text = stringify({ services: { db }, secrets: { key: { file: 'conf/x' } } });
  const { programs, stdout } = await convert(text, {
    'used/wal': '',
    'conf/x': '',
    'own/db.conf': '',
  });

  expect(programs.Db.volumes).toEqual([
    '/a',
    '/b',
    '/var/lib/db',
    '../conf:/etc/db',
    '../conf/x:/x:ro',
    '../own:/data',
    '../conf/x:/run/secrets/key:ro',
  ]);
  expect(stdout).toContain('`/var/lib/db` starts empty');
});

test('`depends_on` becomes a start order, and jobs run where they are needed', async () => {
  const after = (name: string, condition: string) => ({
    image: 'x',
    depends_on: { [name]: { condition } },
  });
  const { stages, programs } = await convert({
    web: after('schema', 'service_completed_successfully'),
    schema: after('db', 'service_healthy'),
    db: { image: 'x', healthcheck: { test: 'probe' } },
    seed: after('web', 'service_started'),
  });

  expect(runsOf(stages.running)).toEqual([
    'db: Db &',
    'db: DbHealth',
    'schema: Schema',
    'web: Web &',
  ]);
  expect(runsOf(stages.formed)).toEqual(['seed: Seed']);
  expect(programs.Db['formed-by']).toBe('formed');
});

test('a job also runs if no member has states', async () => {
  const { stages } = await convert({ db: { image: 'x' }, 'db-init': { image: 'x' } });
  expect(runsOf(stages.running)).toEqual(['db: Db &', 'db-init: DbInit']);
});

test('names each key that is not honoured, with its line', async () => {
  const { stdout } = await convert(`services:
  a:
    image: x
    ports:
      - 80
    restart: always
    read_only: true
    labels: { a: b }
    networks: [front]
    environment: [EMPTY=$UNSET]
  b: { image: x, ports: [81], privileged: false }
  c: { image: x, profiles: [debug] }
`);
  const notes = stdout.match(/(?<=^ note {3}).*?` /gm);
  expect(notes?.map((note: string) => note.trim())).toEqual([
    'compose.yaml:12: `c`',
    'compose.yaml:4, 11: `ports`',
    'compose.yaml:6: `restart`',
    'compose.yaml:7: `read_only`',
    'compose.yaml:9: `networks`',
    '`UNSET`',
  ]);
});

test.each<[object, string]>([
  [{ a: { image: 'x', network_mode: 'host' } }, 'cannot convert `network_mode: host`'],
  [{ a: { image: 'x', volumes: ['v:/v'] }, b: { image: 'x', volumes: ['v:/v:ro'] } }, 'shares `v`'],
  [{ a: { image: 'x', volumes: ['/var/run/docker.sock:/sock'] } }, 'a container engine'],
  [{ a: { image: 'x', volumes: ['./db.conf:/etc/db.conf'] } }, 'import/missing-file'],
  [{ a: { image: 'x', env_file: 'gone.env' } }, 'import/missing-file'],
  [{ a: { image: 'x', enviroment: {} } }, '`environment`'],
  [{ a: { image: 'x:${TAG}' } }, 'the variable `TAG` must have a value'],
  [{ a: { command: 'x' } }, 'import/no-image'],
  [{ a: { image: 'x', depends_on: ['b'] } }, 'import/unknown-dependency'],
  [
    { a: { image: 'x', depends_on: ['b'] }, b: { image: 'x', depends_on: ['a'] } },
    'import/dependency-cycle',
  ],
  [{ a: { image: 'x', depends_on: ['b'] }, b: { image: 'x', profiles: ['p'] } }, 'does not start'],
  [
    { a: { image: 'x', depends_on: { b: { condition: 'up' } } }, b: { image: 'x' } },
    '`service_healthy`',
  ],
  [{ a: { image: 'x', healthcheck: { tset: 'x' } } }, '`test`'],
  [{ a: { image: 'x', healthcheck: { test: ['curl -f x'] } } }, '`CMD-SHELL`'],
  [{ a: { image: 'x', scale: -1 } }, 'needs a number'],
  [{ a: { image: 'x', command: "sleep 'x" } }, 'needs closed quotes'],
  [{ a: { image: 'x', volumes: [{ type: 'bind', target: '/x' }] } }, 'a source and a target'],
  [{ a: { image: 'x', environment: { A: '$${{ b }}' } } }, 'begins a placeholder'],
  [{}, 'defines no Compose service'],
])('refuses %j, and writes nothing', async (services, text) => {
  const { code, stderr, root } = await init(services);
  expect(code).toBe(2);
  expect(stderr).toContain(text);
  expect(readdirSync(root)).toEqual(['compose.yaml']);
});

test.each<[object, string]>([
  [{ a: { image: 'redis' }, b: { image: 'redis' } }, 'nothing shows that they replicate'],
  [{ a: { image: 'postgres' }, b: { image: 'postgres' } }, 'nothing shows that they replicate'],
  [{ a: { image: 'redis', command: '--tls-port 1' } }, 'they use TLS'],
  [{ a: { image: 'redis', command: '--requirepass $UNSET --save 1' } }, 'how to log in'],
  [{ a: { image: 'etcd:1' }, b: { image: 'etcd:2' } }, 'different images'],
  [
    {
      a: { image: 'mongo', command: '--replSet r --port 1' },
      b: { image: 'mongo', command: '--replSet r' },
    },
    'different ports',
  ],
])('adds no workload to %j', async (services, why) => {
  const { stdout } = await convert(services);
  expect(stdout).toContain(why);
  expect(stdout).not.toContain('writes.yaml');
});

test('imports Hadoop for the simulator, but runs ZooKeeper beside another service', async () => {
  const real = await convert({
    zookeeper: { image: 'zookeeper' },
    'kafka-master': { image: 'couchbase' },
  });
  expect(real.stdout).toContain('run as real processes');

  const environment = {
    'CORE-SITE.XML_fs.defaultFS': 'hdfs://namenode',
    ENSURE_NAMENODE_DIR: '/tmp/hadoop-root/dfs/name',
  };
  const daemon = (name: string) => ({
    image: 'apache/hadoop:3',
    command: ['hdfs', name],
    environment,
  });
  const simulated = await init({ namenode: daemon('namenode'), datanode: daemon('datanode') });
  expect(simulated.stdout).toContain('imported for the simulator');
  expect(simulated.read('tests/cluster.yaml')).toContain('source:');
});

test('an import for the simulator does not need the value of `read_only`', async () => {
  const volumes = [{ type: 'volume', target: '/data', read_only: '${UNSET:?}' }];
  const { run } = tempProject({
    'compose.yaml': stringify({ services: { z1: { image: 'zookeeper', volumes } } }),
  });
  expect(await run('init tests --conf compose.yaml')).toMatchObject({ code: 0 });
});

test('commands and variables refer to the values of .env, whatever their names', async () => {
  const db = {
    image: 'db:${TAG_KEY}',
    command: 'db "${ARGS}"',
    environment: { A: '${ADMIN_PW}', B: '${HOOK}', DB_PASSWORD: '${BASE}' },
    volumes: ['${SSL_KEY}:/key:ro'],
    secrets: ['login'],
  };
  const dotenv =
    'TAG_KEY=1\nARGS=--requirepass x\nADMIN_PW=Xk2-sesame-77\nBASE=plain\nSSL_KEY=./key\nHOOK=https://example.org/a1b2c3d4e5f6g7h8';
  const text = stringify({ services: { db }, secrets: { login: { file: 'key' } } });
  const { programs, secrets } = await convert(text, { '.env': dotenv, key: '' });

  expect(programs.Db).toMatchObject({
    image: 'db:1',
    command: 'db ${{dotenv.ARGS}}',
    env: { A: '${{dotenv.ADMIN_PW}}', B: '${{dotenv.HOOK}}', DB_PASSWORD: '${{dotenv.BASE}}' },
    volumes: ['../key:/key:ro', '../key:/run/secrets/login:ro'],
  });
  expect(secrets).toEqual([{ file: '../key' }]);
});

test.each([
  [{ services: { db: { image: 'db', command: 'db ${ARGS}' } } }, 'command'],
  [{ services: { db: { image: 'db', environment: ['${PAIR}'] } } }, 'environment'],
  [{ include: ['inner/compose.yaml'] }, 'environment'],
])('%j is refused, since no reference could stand for its value', async (compose, key) => {
  const { code, stdout, stderr } = await init(stringify(compose), {
    '.env': 'ARGS=-a sesame\nPAIR=A=sesame',
    'inner/compose.yaml': 'services: { db: { image: db, environment: { A: "${INNER}" } } }',
    'inner/.env': 'INNER=sesame',
  });

  expect(code).toBe(2);
  expect(stdout + stderr).toMatch(new RegExp(`\`${key}\`.* has a private value`));
  expect(stdout + stderr).not.toContain('sesame');
});

test('names what is lost below the keys that it converts', async () => {
  const services = {
    a: {
      image: 'x',
      volumes: ['memory:/m', 'outer:/o:ro'],
      networks: { default: { ipv6_address: '::2' } },
    },
    b: {
      image: 'x',
      healthcheck: { interval: '5s' },
      depends_on: { a: { condition: 'service_healthy' } },
    },
  };
  const volumes = { memory: { driver_opts: { type: 'tmpfs' } }, outer: { external: true } };
  const { stdout } = await convert(stringify({ services, volumes }));

  expect(stdout.match(/(?<=^ note .*\d: )`.*?` \w+/gm)).toEqual([
    '`ipv6_address` is',
    '`/o` starts',
    '`ro` is',
    '`healthcheck` relies',
    '`a` relies',
  ]);
});

test.for(['postgres', 'redis', 'etcd'])(
  "the workload of %s avoids the user's data",
  async (image) => {
    const { read } = await convert({ db: { image } });
    expect(new Set(read('tests/cluster.yaml').match(/\w*items/g))).toEqual(
      new Set(['quorate_items']),
    );
  },
);

test('a tmpfs stays one, in each way of writing it', async () => {
  const db = { image: 'x', tmpfs: '/a:size=1m', volumes: [{ type: 'tmpfs', target: '/b' }] };
  const { programs } = await convert({ db });
  expect(programs.Db.volumes).toEqual(['tmpfs:/b', 'tmpfs:/a']);
});

test('says that a service is renamed, and quotes the directory in the next command', async () => {
  const { root } = tempProject({ 'compose.yaml': 'services: { rest: { image: x } }' });
  const { stdout } = await quorate(['init', 'my tests', '--compose', '.'], {}, root);
  expect(stdout).toContain('`rest` is no valid name for a host');
  expect(stdout).toContain("cd 'my tests' &&");
});

test('services of one program keep their own variables, and a note lists its lines in order', async () => {
  const member = (id: string) => ({ image: 'db', ports: ['1'], environment: { ALL: 'a', ID: id } });
  const { programs, stdout } = await convert({ db2: member('2'), db1: member('1') });

  expect(programs.Db.env).toEqual({ ALL: 'a' });
  expect(programs.Db.hosts).toEqual({ db1: { env: { ID: '1' } }, db2: { env: { ID: '2' } } });
  expect(stdout).toMatch(/:4, 11: `ports`/);
});

test('an empty bound directory is a place for data, wherever it is mounted', async () => {
  const { root, read } = tempProject({
    'compose.yaml': 'services: { db: { image: db, volumes: ["./x:/x"] } }',
  });
  mkdirSync(join(root, 'x'));
  await quorate(['init', '--compose', '.'], {}, root);
  expect(read('cluster.yaml')).toContain('volumes: [/x]');
});
