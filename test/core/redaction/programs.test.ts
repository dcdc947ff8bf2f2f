/** The secrets in the arguments and files of `programs`. */

import { expect, test } from 'vitest';
import { SecretMask } from '../../../core/redaction/secret-mask.ts';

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
  { files: { 'keys/password.txt': `${SECRET}\n` } },
])('%j has a secret', (program) => {
  expect(secretsOf(program)).toContain(SECRET);
});

test.each([
  { args: ['--user', '1000:1000', '--user', 'www-data:www-data', '--auth', '--ipv6only'] },
  { args: ['--auth', 'scram-sha-256'], env: { HADOOP_AUTH: 'KERBEROS', DB_USER: 'user4711' } },
  { args: ['--password-file', 'file4711', '-a', 'other4711'] },
  { files: { 'app.conf': 'password_length 123456\nsentinel monitor main4711 r1 6379 2\n' } },
])('%j has none', (program) => {
  expect(secretsOf(program)).toEqual([]);
});
