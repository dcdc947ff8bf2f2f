/** What `init --write --read` makes of two requests, and which stores get a test of their own. */

import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { quorate } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';

const SHOP = {
  proxy: { image: 'nginx', ports: ['8080:80'], depends_on: ['api'] },
  api: { image: 'api', expose: [3000], deploy: { replicas: 2 }, depends_on: ['cache', 'migrate'] },
  migrate: { image: 'api', restart: 'no', depends_on: ['db'] },
  cache: { image: 'redis' },
  db: { image: 'postgres' },
};
const WRITE = 'POST http://proxy/orders {"ref": ${{ value }}}';

async function init(services: object, ...flags: string[]) {
  const project = tempProject({ 'compose.yaml': stringify({ services }) });
  const result = await quorate(['init', 't', '--compose', '.', ...flags], {}, project.root);
  if (result.code === 0) expect((await project.run('validate t')).stdout).toMatch(/no problems\n/);
  return { ...result, yaml: (name: string) => parse(project.read(`t/${name}.yaml`)) };
}

test('faults each dependency before the application, and tests only the store that keeps data', async () => {
  const { yaml, stdout } = await init(SHOP, '--write', WRITE, '--read', 'GET http://proxy/orders');
  expect(yaml('application').matrix.service).toEqual(['db', 'cache', 'api-1', 'proxy']);
  expect(yaml('cluster').services.proxy.workload.operations).toEqual({
    add: { http: 'POST /orders', body: '{"ref": ${{ value }}}' },
    read: { http: 'GET /orders' },
  });
  expect(yaml('writes').workloads.users.workload).toBe('node/postgres-clients');
  expect(stdout).toContain('`cache` gets no workload');
});

test.each([
  ['proxy', 'proxy', 80, { http: 'GET /' }],
  ['get HTTP://proxy:8080?all', 'proxy', 80, { http: 'GET /?all' }],
  ['localhost:8080/a', 'proxy', 80, { http: 'GET /a', headers: { Host: 'localhost:8080' } }],
  ['http://api/a', 'api', 3000, { http: 'GET /a', headers: { Host: 'api' } }],
  [
    'POST proxy/find a=1',
    'proxy',
    80,
    {
      http: 'POST /find',
      body: 'a=1',
      headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
    },
  ],
])('`--read %s` alone tests availability', async (request, service, http, read) => {
  const { yaml } = await init(SHOP, '--read', request);
  expect(yaml('cluster').services[service]).toMatchObject({ http, workload: { model: 'none' } });
  expect(yaml('cluster').services[service].workload.operations).toEqual({ read });
});

test.each([
  [['--write', WRITE], 'needs `--read`'],
  [['--read', 'GET http://prxy/'], '`proxy`'],
  [['--read', 'GET https://proxy/'], 'without TLS'],
  [['--read', 'GET http://a:b@proxy/'], 'under `headers`'],
  [['--read', 'api:3001/'], 'Use 3000'],
  [['--read', 'localhost:81/'], 'publishes port 81'],
  [['--read', 'proxy/${{ value }}'], 'cannot use `${{ value }}`'],
  [['--read', 'proxy', '--write', 'POST proxy {"ref": 1}'], 'must send `${{ value }}`'],
  [['--read', 'api', '--write', WRITE], 'same service'],
])('rejects %j', async (flags, why) => {
  const { code, stderr } = await init(SHOP, ...flags);
  expect(stderr).toContain(why);
  expect(code).toBe(2);
});

test('each independent store has its own scenario', async () => {
  const { yaml } = await init({
    'orders-db': { image: 'postgres:17' },
    'users-db': { image: 'postgres:16' },
    blog: { image: 'mariadb', environment: { MARIADB_ROOT_PASSWORD: 'example' } },
    queue: { image: 'redis', command: '--appendonly yes' },
  });
  for (const store of ['ordersdb', 'usersdb', 'mysqld', 'redis'])
    expect(yaml(`writes-${store}`).workloads.users.workload).toBe(`node/${store}-clients`);
});

test.each([
  [{ MYSQL_RANDOM_ROOT_PASSWORD: '1' }, 'how to log in'],
  [{ MYSQL_ALLOW_EMPTY_PASSWORD: '1' }, 'workload)'],
  [{ MYSQL_USER: 'a', MYSQL_PASSWORD: 'b', MYSQL_DATABASE: 'c' }, 'workload)'],
])('MySQL with %j', async (environment, says) => {
  expect((await init({ db: { image: 'mysql', environment } })).stdout).toContain(says);
});

test('services may have the names that the scenarios use, and those that YAML reserves', async () => {
  const names = ['users', 'back', 'settled', 'length', 'member', 'null'];
  const services = Object.fromEntries(names.map((name) => [name, { image: name }]));
  const { code, yaml } = await init({ ...services, db: SHOP.db }, '--read', 'users');
  expect(code).toBe(0);
  expect(yaml('application').matrix.service).toContain('null');
});

test('stores of different kinds stay apart, whatever their names and neighbours', async () => {
  const mysql = { image: 'mysql', environment: { MYSQL_ROOT_PASSWORD: 'example' } };
  const kafka = { image: 'kafka', environment: { KAFKA_DEFAULT_REPLICATION_FACTOR: '1' } };
  const { stdout } = await init({ db1: SHOP.db, pg: SHOP.db, db2: mysql, blog: mysql, kafka });
  expect(stdout.match(/wrote +t.writes-/g)).toHaveLength(4);
});

test('a cache is no member of a replicated Redis', async () => {
  const { stdout } = await init({
    main: { image: 'redis' },
    copy: { image: 'redis', command: '--replicaof main 6379' },
    cache: { image: 'redis', command: '--save ""' },
  });
  expect(stdout).toContain('on main, copy  (redis, leader check, workload)');
  expect(stdout).toContain('on cache  (redis, leader check)');
});
