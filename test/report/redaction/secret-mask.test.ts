/** The secrets of the input are masked in results, and nothing else is. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Hadoop

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { msg } from '../../../core/base/errors/message.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';

test.each<(secret: string) => unknown>([
  (secret) => `ssl.keyStore.password=${secret}\r\n`,
  (secret) => `export OPTS="-Da.b=1 -Dtrust.password=${secret} -Dc=d"`,
  (secret) => `<name>a.password</name>\n<final>true</final>\n<value>\n${secret}\n</value>`,
  (secret) => `user_ann.lee="${secret}";`,
  (secret) => `sshpass -p '${secret}' ssh m1`,
  (secret) => `curl -H "Authorization: Bearer ${secret}" http://m1`,
  (secret) => `echo '${secret}' | kinit ann`,
  (secret) => `run: kinit ann\nstdin: ${secret}`,
  (secret) => `kinit ann <<< ${secret}`,
  (secret) => ({ text: 'kinit ann', stdin: `${secret}\n` }),
  (secret) => `echo ann:${secret} | chpasswd`,
  (secret) => `hadoop credential create a -value ${secret}`,
  (secret) => `openssl pkcs12 -passout pass:${secret}`,
  (secret) => `mysql -uann -p${secret} db`,
  (secret) => `beeline -n ann -p ${secret}`,
  (secret) => JSON.stringify({ db: { password: secret } }),
  (secret) => `matrix: { pass: [${secret}] }`,
  (secret) => `params: { pw: { default: ${secret} } }`,
  (secret) => `TOKEN=${secret} ./notify`,
  (secret) => `matrix: { password: [Other12, ${secret}] }`,
  (secret) => `password:\n  - Other12\n  - "${secret}"\n`,
  (secret) => `a.password: >-\n  ${secret}\n`,
  (secret) => `curl -u ann:${secret} http://m1`,
  (secret) => `params:\n  password:\n    about: a, b\n    default: ${secret}\n`,
  (secret) => `-----BEGIN PRIVATE KEY-----\nMIIabc12\n${secret}\n-----END PRIVATE KEY-----`,
  (secret) => ({ path: '/etc/http-secret', text: `${secret}\n` }),
  (secret) => ({ 'a.password': '${site.word}', 'site.word': secret }),
  (secret) => [{ 'ssl.keyStore.passwordPath': '/etc/ks' }, { path: '/etc/ks', text: secret }],
])('a secret is masked even where it appears without its name (case %#)', async (input) => {
  const isMasked = (secret: string) =>
    new SecretMask(input(secret)).inData(`got x${secret}x`) === 'got x…x';
  const secrets = fc.stringMatching(/^Zq9[A-Za-z0-9!%*+._$-]{4,20}$/);
  await fc.assert(fc.property(secrets, isMasked), { seed: 1, numRuns: 30 });
});

test('a password that equals a software name is masked only as a value', () => {
  const mask = new SecretMask('a.password=hadoop');
  const shown = mask.inData({
    host: 'hadoop',
    text: 'a.password=hadoop\nhadoop\n/opt/hadoop/bin/hadoop fs\n<value>hadoop</value>',
  });
  expect(shown).toEqual({
    host: 'hadoop',
    text: 'a.password=…\n…\n/opt/hadoop/bin/hadoop fs\n<value>…</value>',
  });
});

test.each([
  'ssl.clientAuth=need',
  'ssl.keyStore.passwordPath=/etc/Store1',
  'ssh -o PasswordAuthentication=no m1',
  'export PASSWORD=$FROM_VAULT',
  'export PASSWORD=$fromVault',
  `curl -H 'Accept: text/plain' -d '{"a":1}' http://m1`,
  '-XX:CMSMaxAbortablePrecleanTime=1000',
  'Type `addauth digest USER:PASSWORD`',
  'note: Basic fail-over test',
  'cat: /data/secret: No such file or directory',
  "root@m2's password: Permission denied",
])('no secret is found in `%s`', (text) => {
  expect(new SecretMask(text).inData(text)).toBe(text);
});

test('a truncated or escaped secret is masked', () => {
  const mask = new SecretMask({ password: 'Zq9"madeUp' });
  expect(mask.inData(['login Zq9"ma…', '"Zq9\\"madeUp"'])).toEqual(['login …', '"…"']);
});

test('masking does not modify a result, and always returns the same copy', () => {
  const mask = new SecretMask('password=Zq9madeUp');
  const result = { saw: msg`[term] ${'Zq9madeUp'}` };
  expect(`${mask.inData(result).saw} ${result.saw}`).toBe('… Zq9madeUp');
  expect(mask.inData([result])[0]).toBe(mask.inData(result));
});

test.each([
  [
    String.raw`printf 'addauth digest ann:Zq9madeUp\nls /'`,
    String.raw`printf 'addauth digest ann:masked-0\nls /'`,
  ],
  ['ha.zookeeper.auth: digest:ann:Zq9madeUp', 'ha.zookeeper.auth: digest:ann:masked-0'],
])('in a replay file, only the password in %s is replaced', (text, masked) => {
  expect(new SecretMask(text).inReplayedFile(text)).toBe(masked);
});

test('a plain word is masked wherever it stands alone, but not in a path or a name', () => {
  const mask = new SecretMask({ password: 'tigerlily' });
  expect(mask.inData('echo tigerlily; ls /tigerlily tigerlily.txt')).toBe(
    'echo …; ls /tigerlily tigerlily.txt',
  );
});

test('a secret is masked in the shell quoting of a replay command', () => {
  expect(new SecretMask({ password: "Zq9$'up" }).inData("'password=Zq9$'\\''up'")).toBe(
    "'password=…'",
  );
});

test('a masked file keeps its columns', () => {
  const text = '{ password: Zq9madeUp, a.secret: lemon, next: 1 }';
  expect(new SecretMask(text).inFile(text)).toBe(
    '{ password: ………………………, a.secret: ……………, next: 1 }',
  );
});

test.each(['differs', 'leader', 'root', '1'])(
  'masking the password `%s` leaves states and verdicts intact',
  (word) => {
    const result = { verdict: word, state: word, user: word, standing: [word] };
    const mask = new SecretMask({ password: word });
    expect(mask.inData({ ...result, actual: word })).toEqual({ ...result, actual: '…' });
  },
);

test('a password that equals a host or file name is masked only as a value', () => {
  const model = { file: 'zk-prod.yaml', hosts: [{ name: 'node101', roles: [] }] };
  const mask = new SecretMask(model, 'a.password=node101\nb.password=zk-prod');
  expect(mask.inData('run zk-prod.yaml on node101 a.password=node101')).toBe(
    'run zk-prod.yaml on node101 a.password=…',
  );
});

test.each([
  'matrix: {password: [@]}',
  'env: {PASSWORD: @}',
  'params: {password: {default: @}}',
  String.raw`printf 'a.password=@\nb=1'`,
  'export A_PASSWORD=@; echo a.password=@; ls',
  '{ run: kadmin.local addprinc -pw @, host: m1 }',
  '{ run: kinit ann, stdin: @ }\nrun: addprinc -pw @ ann',
  'run: sed -i s/@/other/ jaas.conf\npassword="@";',
])('a replay file keeps the syntax around its password: %s', (form) => {
  for (const password of ['Zq9madeUp', 'tigerlily', 'lemon']) {
    const text = form.replaceAll('@', password);
    expect(new SecretMask(text).inReplayedFile(text)).toBe(form.replaceAll('@', 'masked-0'));
  }
});

test('a replay file keeps a keyword that equals a password', () => {
  const text = 'timeline:\n  - { run: PASSWORD=timeline }';
  expect(new SecretMask(text).inReplayedFile(text)).toBe(
    'timeline:\n  - { run: PASSWORD=masked-0 }',
  );
});

test('a replay keeps a nameservice that equals a password, and swaps one password for another', () => {
  const keys = { 'a.password': 'prod', 'b.password': 'lemon', 'dfs.ha.namenodes.prod': 'nn1' };
  expect(new SecretMask({ keys }).inReplayedFile('<value>prod</value> s/lemon/prod/')).toBe(
    '<value>prod</value> s/masked-1/masked-0/',
  );
});

test('a sentence that is also the key of a record is masked alike in both places', () => {
  const mask = new SecretMask(new Map([['app.properties', 'db.password=Xk29-fjq7']]));
  const row = (text: string) => ({ problems: [text], problemFacts: { [text]: { kind: 'crash' } } });
  expect(mask.inData(row('Db on m1 aborts: Xk29-fjq7 is wrong'))).toEqual(
    row('Db on m1 aborts: … is wrong'),
  );
});

test('a masked Compose file keeps the syntax of its variables', () => {
  const text = 'env:\n  DB_PASSWORD: ${DB_PASSWORD:-DefaultPw81kk}\n  AUTH: ${API_KEY:?set it}\n';
  const mask = new SecretMask(new Map([['compose.yaml', text]]));
  expect(mask.reader(() => text)('compose.yaml')).toMatch(
    /\$\{DB_PASSWORD:-…+\}\n.*\$\{API_KEY:\?set it\}/,
  );
});
