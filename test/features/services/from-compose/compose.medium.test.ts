/** How a Compose project is read as a cluster, and what `init --compose` writes, says and refuses. */

import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { loadProject } from '../../../../features/project/load-project.ts';
import { quorate } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { PROJECTS } from '../members/containers/support.ts';

const textOf = (compose: object | string) =>
  typeof compose === 'string' ? compose : stringify({ services: compose });

async function init(compose: object | string, files: Record<string, string> = {}) {
  const project = tempProject({ 'compose.yaml': textOf(compose), ...files });
  return { ...project, ...(await project.run('init tests --compose compose.yaml')) };
}

/** Every project that `init` writes must be valid. */
async function read(compose: object | string, files: Record<string, string> = {}) {
  const project = await init(compose, files);
  expect(project).toMatchObject({ code: 0, stderr: '' });
  expect((await project.run('validate tests')).stdout).toMatch(/no problems\n/);
  return { ...project, ...(await load(project.root, 'tests/cluster.yaml')) };
}

async function load(root: string, file: string) {
  const { problems, clusters } = await loadProject([file], { cwd: root });
  expect(problems).toEqual([]);

  const cluster = clusters[0]!;
  const services = cluster.programs!.flatMap(({ command }) =>
    Object.entries(command?.image?.compose?.services ?? {}),
  );
  return { cluster, onHost: Object.fromEntries(services) };
}

function withAdditions(services: object, additions: object) {
  const cluster = stringify({ compose: './compose.yaml', ...additions });
  return tempProject({ 'compose.yaml': textOf(services), 'cluster.yaml': cluster });
}

test.each([
  ['etcd', 'Etcd on e1, e2, e3  (etcd, leader check, workload)'],
  ['redis', 'Redis on master, replica  (redis, leader check, workload)'],
  ['postgres', 'Postgres on primary, standby  (postgres, leader check, workload)'],
  ['nats', 'Nats on n1, n2, n3  (nats, healthcheck)'],
])('reads the %s project', async (name, summary) => {
  const { root, run } = tempProject();
  cpSync(join(PROJECTS, name), root, { recursive: true });
  expect((await run('init --compose .')).stdout).toContain(summary);
  expect((await run('validate')).stdout).toMatch(/no problems\n/);
});

test('the cluster and its scenarios follow an edit of the Compose file', async () => {
  const { write, run } = await read({ db: { image: 'db:1' } });
  write('compose.yaml', textOf({ db: { image: 'db:2' }, queue: { image: 'queue' } }));

  const { stdout } = await run('explain tests/first.yaml');
  expect(stdout).toMatch(/image +db:2/);
  expect(stdout).toContain('SERVICE queue, on queue');
});

test('a directory means its default files, and a list means just those', async () => {
  const { root } = tempProject({
    'compose.yaml': textOf({ db: { image: 'db', user: 'base' } }),
    'compose.override.yaml': textOf({ db: { user: 'override' } }),
    'test.yaml': textOf({ db: { user: 'test' } }),
    'directory.yaml': 'compose: .',
    'list.yaml': 'compose: [compose.yaml, test.yaml]',
  });

  expect((await load(root, 'directory.yaml')).onHost.db!.user).toBe('override');
  expect((await load(root, 'list.yaml')).onHost.db!.user).toBe('test');
  expect((await load(root, 'compose.yaml')).onHost.db!.user).toBe('base');
});

test('a Compose file is valid as a cluster file, and `init` names an override that it does not read', async () => {
  const { run, stdout } = await read(
    { db: { image: 'db' } },
    { 'compose.override.yaml': textOf({ db: { user: 'a' } }) },
  );
  expect(stdout).toContain('`compose.override.yaml` is not read');
  expect((await run('validate compose.yaml')).stdout).toMatch(/no problems\n/);
});

test('a variable of the shell overrides that of .env, and neither is written or shown', async () => {
  vi.stubEnv('OF_BOTH', 'Zq8-sesame-41');
  onTestFinished(() => void vi.unstubAllEnvs());
  const db = { image: 'db', command: 'db ${OF_BOTH} ${OF_FILE}' };
  const dotenv = 'OF_BOTH=hidden\nOF_FILE=Xk2-sesame-77';
  const { onHost, root, read: textIn, stdout, run } = await read({ db }, { '.env': dotenv });

  expect(onHost.db!.command).toEqual(['db', 'Zq8-sesame-41', 'Xk2-sesame-77']);
  const written = readdirSync(join(root, 'tests')).map((name) => textIn(`tests/${name}`));
  const explained = await run('explain tests/first.yaml');
  expect(stdout + written + explained.stdout).not.toContain('sesame');
});

test('similar services share a program, and keep their names and addresses', async () => {
  const service = (number: number) => ({
    image: 'db:1',
    hostname: `node${number}`,
    command: `db --id ${number} --motto "it's $$5" '$\${{ host }}'`,
    networks: { default: { aliases: ['db'], ipv4_address: `10.0.0.${number + 1}` } },
  });
  const { cluster, onHost } = await read({
    db1: service(1),
    db2: service(2),
    web: { image: 'db:1', scale: 2 },
  });

  const roles = cluster.hosts.map(({ name, roles }) => `${name} ${roles}`.trim());
  expect(roles).toEqual(['node1 Db', 'node2 Db', 'web-1 Web', 'web-2 Web', 'client']);
  expect(onHost.node2!.command).toEqual(['db', '--id', '2', '--motto', "it's $5", '${{ host }}']);
  expect(cluster.hosts[0]).toMatchObject({
    address: '10.0.0.2',
    aliases: expect.arrayContaining(['db', 'db1']),
  });
});

test('a bound directory is copied whatever its name, and a later mount replaces one at its target', async () => {
  const base = { image: 'db', volumes: ['one:/a', './gone:/etc/gone'] };
  const db = { extends: 'base', volumes: ['two:/a', './data:/etc/gone', './new:/b'] };
  const text = stringify({ services: { base, db }, volumes: { one: {}, two: {} } });
  const { onHost, root } = await read(text, { 'data/schema.sql': '' });

  const byTarget = Object.groupBy(onHost.db!.volumes, ({ target }) => target);
  expect(byTarget).toMatchObject({
    '/a': [expect.not.objectContaining({ store: expect.anything() })],
    '/etc/gone': [{ source: join(root, 'data') }],
    '/b': [{ startsEmpty: true }],
  });
});

test('says which volumes are on no disk, since containers share them', async () => {
  const web = { image: 'web', scale: 2, volumes: ['uploads:/uploads', './conf:/conf:ro'] };
  const { stdout } = await read(stringify({ services: { web }, volumes: { uploads: {} } }), {
    'conf/a': '',
  });
  expect(stdout.match(/`.*` is shared/g)).toEqual(['`uploads` is shared']);
});

test('names each key that is not honoured, until it is settled', async () => {
  const { stdout, cluster, root, write } = await read(`services:
  a:
    image: x
    restart: always
    mem_limit: 1g
    labels: { a: b }
    privileged: false
    volumes: [outer:/o]
    networks: { default: { ipv6_address: "::2" } }
volumes: { outer: { external: true } }
networks: { default: { driver: bridge, driver_opts: { com.docker.network.bridge.enable_icc: "false" } } }
`);
  const idsOf = ({ compose }: typeof cluster) => compose!.doubtfulKeys.map(({ id }) => id);
  expect(idsOf(cluster)).toEqual([
    'a.mem_limit',
    'a.ipv6_address',
    'a.volumes:/o',
    'a.networks.default.driver_opts',
  ]);
  expect(stdout).toContain('compose.yaml:5: `a.mem_limit` is not honoured');

  write(
    'settled.yaml',
    'extends: ./tests/cluster.yaml\nsettled: [a.mem_limit, "a.volumes:/o", a.networks.default.driver_opts]',
  );
  expect(idsOf((await load(root, 'settled.yaml')).cluster)).toEqual(['a.ipv6_address']);
});

test('the services of one program cannot disagree on its states', async () => {
  const services = { web1: { states: { up: 'one' } }, web2: { states: { up: 'two' } } };
  const { run } = withAdditions({ web1: { image: 'web' }, web2: { image: 'web' } }, { services });
  const { stdout, stderr } = await run('validate cluster.yaml');
  expect(stdout + stderr).toContain('cluster/services-differ');
});

test('`explain` masks the values of each included project, and the words of one that is split', async () => {
  const included = (name: string, value: string) => ({
    [`${name}/compose.yaml`]: textOf({ [name]: { image: 'x', command: 'login ${PW}' } }),
    [`${name}/.env`]: `PW='${value}'`,
  });
  const { run } = tempProject({
    'compose.yaml': 'include: [a/compose.yaml, b/compose.yaml]',
    ...included('a', 'Alpha1-sesame'),
    ...included('b', 'Beta2-sesame sesame-word'),
  });
  const { stdout } = await run('explain compose.yaml');
  expect(stdout).toContain('login');
  expect(stdout).not.toContain('sesame');
});

test('additions go on top of their service', async () => {
  const services = {
    db: { image: 'db', ports: ['80:81'], volumes: ['./old:/data'] },
    'db-init': { image: 'db' },
    agent: { image: 'agent', network_mode: 'host' },
  };
  const db = { expose: [82], volumes: ['/data'], clients: { Sql: 'sql -q' }, states: { up: 'up' } };
  const { root } = withAdditions(services, {
    services: { db, 'db-init': { job: false }, agent: 'removed' },
  });
  const { cluster, onHost } = await load(root, 'cluster.yaml');

  expect(onHost.db).toMatchObject({ ports: ['82/tcp'], volumes: [] });
  expect(cluster.hosts.flatMap(({ roles }) => roles)).toEqual(['Db', 'DbInit']);
  expect(cluster.programs!.map(({ name, states }) => [name, states !== undefined])).toEqual([
    ['Db', true],
    ['Sql', false],
    ['DbInit', false],
  ]);
});

test.each<[object, object, number]>([
  [{}, {}, 150],
  [{}, { 'ready-within': '15s' }, 45],
  [{ start_period: '5m' }, { 'ready-within': '15s' }, 390],
  [{ start_period: '5m' }, { services: { db: { 'ready-within': '20s' } } }, 20],
])('with the healthcheck %j and %j, a service has %d s', async (times, additions, seconds) => {
  const db = { image: 'db', healthcheck: { test: 'true', ...times } };
  const { cluster } = await load(withAdditions({ db }, additions).root, 'cluster.yaml');
  expect(cluster.programs![0]!.readyWithinUs).toBe(seconds * 1e6);
});

test.each<[object, RegExp]>([
  [{ services: { bd: { job: true } } }, /cluster\.yaml:3.*`db`/s],
  [{ services: { db: { volume: ['/a'] } } }, /cluster\.yaml:4.*`volumes`/s],
  [{ services: { db: { expose: ['http'] } } }, /cluster\.yaml:5.*a port/s],
  [{ settled: ['db.tty'] }, /cluster\.yaml:3.*cluster\/nothing-to-settle/s],
  [{ 'ready-within': 'soon' }, /cluster\.yaml:2.*duration/s],
  [{ compose: './gone.yaml' }, /cluster\.yaml:1.*gone\.yaml/s],
  [{ compose: { file: 'compose.yaml' } }, /cluster\/compose-is-no-path/],
  [
    { compose: undefined, hosts: ['a'], services: {} },
    /`services` has no effect without `compose`/,
  ],
])('rejects the cluster file %j', async (additions, message) => {
  const { run } = withAdditions({ db: { image: 'db' } }, additions);
  const { code, stdout, stderr } = await run('validate cluster.yaml');
  expect(stdout + stderr).toMatch(message);
  expect(code).toBe(2);
});

test.each<[object, string]>([
  [{ a: { image: 'x', network_mode: 'host' } }, 'cannot honour `network_mode: host`'],
  [{ a: { image: 'x', volumes: ['v:/v'] } }, '`v` under the top-level `volumes`'],
  [{ a: { image: 'x', networks: ['n'] } }, '`n` under the top-level `networks`'],
  [{ a: { image: 'x', post_start: [{ command: 'x' }] } }, 'cannot honour `post_start`'],
  [{ a: { image: 'x', stop_grace_period: 'soon' } }, 'compose.yaml:4'],
  [{ a: { image: 'x', stop_signal: 'SIGBOGUS' } }, 'needs a signal'],
  [{ a: { image: 'x', restart: 'sometimes' } }, 'compose.yaml:4'],
  [{ a: { image: 'x', volumes: ['/var/run/docker.sock:/sock'] } }, 'a container engine'],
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
  [{ a: { image: 'redis', command: '--save "" --appendonly no' } }, 'as a cache'],
  [{ a: { image: 'redis', command: ['redis-server', '--save', ''] } }, 'as a cache'],
  [{ a: { image: 'redis', command: `sh -c "redis-server --save ''"` } }, 'as a cache'],
  [
    { a: { image: 'postgres', environment: { POSTGRES_PASSWORD_FILE: '/built/in' } } },
    'how to log in',
  ],
  [{ a: { image: 'etcd:1' }, b: { image: 'etcd:2' } }, 'different images'],
  [
    {
      a: { image: 'mongo', command: '--replSet r --port 1' },
      b: { image: 'mongo', command: '--replSet r' },
    },
    'different ports',
  ],
])('adds no workload to %j', async (services, why) => {
  const { stdout } = await read(services);
  expect(stdout).toContain(why);
  expect(stdout).not.toContain('writes.yaml');
});

test.each([
  '--save "" --appendonly yes',
  '--save "" --save 60 1',
  'sh -c "redis-server --save  60 1"',
])('a Redis with `%s` is no cache, and its client needs no recent option', async (command) => {
  const { cluster } = await read({ a: { image: 'redis:5.0', command } });
  const workload = JSON.stringify(cluster.programs![0]!.workload);
  expect(workload).toContain('smembers');
  expect(workload).not.toContain(' -e ');
});

test('behind a cache, a PostgreSQL with its password in a secret gets the workload', async () => {
  const services = {
    cache: { image: 'redis', command: '--save ""' },
    db: {
      image: 'postgres',
      environment: { POSTGRES_PASSWORD_FILE: '/run/secrets/p' },
      secrets: ['p'],
    },
  };
  const compose = stringify({ services, secrets: { p: { file: './p.txt' } } });
  const { stdout, cluster } = await read(compose, { 'p.txt': 'example-password\n' });
  expect(stdout).toContain('(postgres, leader check, workload)');
  expect(JSON.stringify(cluster.programs)).toContain('POSTGRES_PASSWORD=$(cat');
});

test('imports Hadoop for the simulator, but runs ZooKeeper beside another service', async () => {
  const real = await read({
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

test.for(['postgres', 'redis', 'etcd'])(
  "the workload of %s avoids the user's data",
  async (image) => {
    const { cluster } = await read({ db: { image } });
    const names = JSON.stringify(cluster.programs![0]!.workload).match(/\w*_items|\bitems\b(?!")/g);
    expect(new Set(names)).toEqual(new Set(['quorate_items']));
  },
);

test('the workflow is at the root of the repository, and builds before it pulls', async () => {
  const { root, read: textIn } = tempProject({
    '.git/HEAD': '',
    'app/compose.yaml': textOf({ api: { build: '.' } }),
  });
  const { stdout } = await quorate(['init', 'my tests', '--compose', '.'], {}, join(root, 'app'));
  expect(stdout).toContain("cd 'my tests' &&");
  expect(existsSync(join(root, 'app/my tests/.github'))).toBe(false);

  const workflow = textIn('.github/workflows/quorate.yml');
  const [job] = Object.values(parse(workflow).jobs);
  expect(job).toMatchObject({ defaults: { run: { 'working-directory': 'app/my tests' } } });
  expect(workflow).toMatch(/-f \.\.\/compose\.yaml build\n.* pull --ignore-buildable/);
});
