/** The secrets in the arguments and files of `programs`. */

import { expect, test } from 'vitest';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';

const SECRET = 'MadeUp4711';

function secretsOf(program: object): string[] {
  const text = JSON.stringify({ programs: { Member: program } });
  return [...new SecretMask(new Map([['cluster.yaml', text]])).secrets];
}

test.each([
  { args: ['--password', SECRET] },
  { args: ['--requirepass', SECRET] },
  { hosts: { s1: { args: ['--api-token', SECRET] } } },
  { command: 'redis-cli -e', args: ['-a', SECRET] },
  { command: 'etcdctl', args: ['--user', `root:${SECRET}`] },
  { command: './wrapper', args: ['--user', `root:${SECRET}`] },
  { command: `./wrapper --user=root:${SECRET}` },
  { args: ['--auth', SECRET] },
  { args: [`--auth=${SECRET}`] },
  { command: `nats-server --auth ${SECRET}` },
  { env: { REDISCLI_AUTH: SECRET } },
  { env: { ETCDCTL_USER: `root:${SECRET}` } },
  { files: { 'redis.conf': `port 6379\nmasterauth "${SECRET}"\n` } },
  { files: { 'sentinel.conf': `sentinel auth-pass main ${SECRET}` } },
  { files: { 'users.acl': `user app on >${SECRET} ~*` } },
  { files: { 'app.conf': `  auth_pass ${SECRET}\n` } },
  { files: { '.pgpass': `*:5432:*:app:${SECRET}\n` } },
  { files: { 'patroni.yml': `zookeeper:\n  auth_data: { digest: "app:${SECRET}" }\n` } },
  { files: { 'users.xml': `<users><ann><password>${SECRET}</password></ann></users>` } },
  { files: { 'users.xml': `<login name="password" value="${SECRET}"/>` } },
  { files: { 'app.json': `{"env":[{"name":"DB_PASSWORD","value":"${SECRET}"}]}` } },
  { files: { 'app.properties': `db.password ${SECRET}` } },
  { command: 'redis-cli', hosts: { s1: { args: ['-a', SECRET] } } },
  { command: 'redis-server', poll: { command: `redis-cli -a ${SECRET} role` } },
  { command: 'redis-cli', workload: { operations: { get: { run: `Member -a ${SECRET} get` } } } },
  { files: { keyfile: `${SECRET}\n` } },
  { command: 'mongod --keyFile ${{ dir }}/rs0', files: { rs0: SECRET } },
  { args: ['--keyFile', '${{ dir }}/rs0'], files: { rs0: SECRET } },
  { files: { 'mongod.conf': 'security:\n  keyFile: ${{ dir }}/rs0', rs0: SECRET } },
  { command: `echo ${SECRET} >keyfile` },
  { command: `psql -c "CREATE ROLE r LOGIN ENCRYPTED PASSWORD '${SECRET}'"` },
  { command: `mysql -e "alter user r identified with sha256 by '${SECRET}'"` },
  { files: { 'init.sql': `SET PASSWORD FOR r = PASSWORD('${SECRET}');` } },
  { files: { 'init.sql': `CREATE USER r IDENTIFIED BY "${SECRET}";` } },
  { files: { 'init.sql': `SET PASSWORD FOR r = '${SECRET}';` } },
  { command: `redis-cli -h r1 auth app ${SECRET}` },
  { command: `redis-cli acl setuser app on '>${SECRET}'` },
  { command: `printf 'auth ${SECRET}\\nping\\n' | redis-cli` },
  { command: `printf 'AUTH ${SECRET}\\r\\n' | nc r1 6379` },
  { files: { 'keys/password.txt': `${SECRET}\n` } },
])('%j has a secret', (program) => {
  expect(secretsOf(program)).toContain(SECRET);
});

test.each([
  { args: ['--user', '1000:1000', '--user', 'www-data:www-data', '--auth', '--ipv6only'] },
  { args: ['--auth', 'scram-sha-256'], env: { HADOOP_AUTH: 'KERBEROS', DB_USER: 'user4711' } },
  { command: 'redis-cli -e -h r1 hset a auth other4711; echo AUTH failed' },
  { command: `echo "unknown column password 'other4711'"`, files: { 'shard.key': 'orders' } },
  { command: 'db --keyFile ${{ dir }}/a', files: { b: 'other4711' } },
  { files: { 'keyfile.pem': '-----BEGIN PUBLIC KEY-----\nother4711\n-----END PUBLIC KEY-----' } },
  { args: ['--password-file', 'file4711', '-a', 'other4711'] },
  { files: { 'app.conf': 'password_length 123456\nsentinel monitor main4711 r1 6379 2\n' } },
])('%j has none', (program) => {
  expect(secretsOf(program)).toEqual([]);
});

const CLIENTS = {
  Cli: { command: './bin/redis-cli -p ${{ port }}' },
  Wrapped: { command: `sh -c 'redis-cli "$@"' --` },
  Sql: { command: 'docker', args: ['exec', 'db', 'mysql'] },
  Local: { command: 'env', hosts: { c1: { args: ['redis-cli'] } } },
  Admin: { command: 'redis-cli', args: ['-a'] },
  Login: { command: 'docker login --password-stdin' },
  Other: { command: 'ls' },
};

/** The cluster and the scenario are separate files, and neither has been loaded. */
function maskOf(step: object): SecretMask {
  const files = {
    'test.yaml': JSON.stringify({ timeline: [step] }),
    'cluster.yaml': JSON.stringify({ programs: CLIENTS }),
  };
  return new SecretMask(new Map(Object.entries(files)));
}

test.each([
  { run: `Cli -a ${SECRET} get k` },
  { run: `echo get k | timeout 5 Cli -a '${SECRET}' | wc -l` },
  { run: `ssh c1 "Cli -a ${SECRET} get k"` },
  { run: `Wrapped -a ${SECRET}` },
  { run: `Sql -p${SECRET}` },
  { run: `Local -a ${SECRET}` },
  { run: `Admin ${SECRET} get k` },
  { run: `echo ${SECRET} | Login` },
  { run: 'Login', stdin: SECRET },
  { transcript: `root@c1:~# Cli -a ${SECRET} get k\nOK\n` },
  { configure: 'Cli', args: ['-a', SECRET] },
  { run: 'Cli get k', env: { REDISCLI_AUTH: SECRET } },
  { run: `REDISCLI_AUTH=${SECRET} Cli get k` },
  { run: `PGPASSWORD=${SECRET} Other` },
])('the step %j has a secret', (step) => {
  expect([...maskOf(step).secrets]).toEqual([SECRET]);
});

test.each([{ run: `Other -a ${SECRET}` }, { run: `Cli get ${SECRET}` }])(
  'the step %j has none',
  (step) => expect([...maskOf(step).secrets]).toEqual([]),
);

test("a short password is masked after a program's option, also by a mask that extends this one", () => {
  const mask = new SecretMask(maskOf({ run: 'Cli -a abc get abc' }));
  expect(mask.inData('Cli -a abc get abc')).toBe('Cli -a … get abc');
});
