/** Which values of a cluster's files reach a page or a saved row. `lemon` must never. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Hadoop and the shell

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { readHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';
import { ConfFileRedactor } from '../../../report/redaction/redacted-files.ts';
import { Secrets, secretNamesIn } from '../../../report/redaction/secrets.ts';
import { redactSources } from '../../../report/redaction/sources.ts';
import { project } from '../../features/assess/project.ts';

const xml = (keys: Readonly<Record<string, string>>, more = '') => {
  const properties = Object.entries(keys).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value>${more}</property>`,
  );
  return `<configuration>${properties.join('')}</configuration>\n`;
};
const plain = (text: string) => text.replace(/hidden-\d+/g, '?');

async function load(files: Readonly<Record<string, string>>, path = 'lab.yaml') {
  const cwd = project(files).folder;
  const loaded = await loadScenarios([path], { cwd });
  expect(loaded.problems).toEqual([]);
  return { loaded, cwd };
}

const lab = (conf: unknown, more: object = {}, plugins = ['zookeeper']) =>
  JSON.stringify({
    cluster: { plugins, hosts: ['m1'], conf },
    timeline: [{ wait: '1s' }],
    ...more,
  });

describe('single values and files', () => {
  let clusters: ConstructorParameters<typeof ConfFileRedactor>[0] | undefined;
  async function reducer(steps = '') {
    if (!clusters) {
      const conf = {
        'core-site.xml': {
          'hadoop.tmp.dir': '/a/${site.base}/${env.SITE_DIR}',
          'site.base': 'x${site.inner}',
          'site.inner': 'y',
          'dfs.site.alias': '${site.mentioned}',
        },
        'java.env': 'hook() { :; }\n',
      };
      const { loaded } = await load({
        'lab.yaml': lab(conf, {}, ['hdfs-ha', 'yarn-ha', 'kerberos']),
      });
      clusters = loaded.loaded.map((item) => ('cluster' in item ? item.cluster : item));
    }
    return new ConfFileRedactor(clusters, new Secrets(), steps);
  }

  /** Adds a second cluster, which differs by `model`. */
  async function withModel(model: object) {
    await reducer();
    const [first] = clusters!;
    const second = { ...first!, model: { ...first!.model, ...model } };
    return new ConfFileRedactor([first!, second], new Secrets(), '');
  }

  test.each([
    ['fs.defaultFS', 'hdfs://a'],
    ['fs.default.name', 'hdfs://a'],
    ['fs.viewfs.mounttable.all.link./data', 'hdfs://a/data'],
    ['fs.viewfs.replaced-by.a', 'viewfs://all'],
    ['site.base', 'text'],
    ['site.inner', 'text'],
    ['site.a', ''],
    ['site.a', ' TRUE '],
    ['site.a', '*'],
    ['site.a', '${a.b}${c}'],
    ['site.a', 'org.apache.hadoop.fs2.LocalFs'],
    ['dfs.site.size', '+1.25e-10kb , 0xFF,3'],
    ['site.mentioned', '12'],
  ])('redacting %s keeps %j', async (key, value) => {
    expect((await reducer()).redactValue('core-site.xml', key, value)).toBe(value);
  });

  test.each([
    ['site.a', 'lemon', 'not-read'],
    ['site.a', '12', 'not-read'],
    ['site.a', 'true lemon', 'not-read'],
    ['site.a', 'lemon true', 'not-read'],
    ['site.a', '${a}lemon', 'not-read'],
    ['site.a', 'org.apache.a.B lemon', 'not-read'],
    ['dfs.site.size', '12 lemon', 'not-read'],
    ['dfs.site.size', 'lemon 12', 'not-read'],
    ['dfs.site.size', '0x123456789', 'not-read'],
    ['dfs.site.pin', '1234', 'not-read'],
    ['dfs.site.passcode', '1234', 'not-read'],
    ['site.mentioned', ' lemon ', '?'],
    ['fs.defaultFS', 'hdfs://u:lemon@a', 'hdfs://u:?@a'],
    ['mapreduce.map.java.opts', '-Xmx1g -Dsite=lemon', '-Xmx1g -Dsite=?'],
    [
      'yarn.app.mapreduce.am.env',
      'JAVA_HOME=/j,SITE=lemon,SITE_DIR=/s',
      'JAVA_HOME=/j,SITE=not-read,SITE_DIR=/s',
    ],
    [
      'dfs.ha.fencing.methods',
      'sshfence\n shell(pdu lemon) \npowershell(pdu lemon)',
      'sshfence\n shell(pdu ?) \npowershell(pdu ?)',
    ],
  ])('redacting %s removes %j', async (key, value, reduced) => {
    expect(plain((await reducer()).redactValue('core-site.xml', key, value))).toBe(reduced);
  });

  test('a property or variable that a step uses counts as read', async () => {
    const files = await reducer('hdfs getconf -confKey "site.a"; echo ${site.b} $ONE ${TWO}');
    const values = ['a', 'b', 'c'].map((key) =>
      files.redactValue('core-site.xml', `site.${key}`, 'x'),
    );
    expect(values).toEqual(['x', 'x', 'not-read']);
    expect(plain(files.redactText('hadoop-env.sh', 'ONE=a TWO=b THREE=c'))).toBe(
      'ONE=a TWO=b THREE=?',
    );
  });

  test.each([
    [
      'zoo.cfg',
      '# a\ntickTime = 9\nsite=lemon\ndataDir=/a\\\n b\n',
      '\ntickTime = 9\nsite=not-read\ndataDir=/ab\n\n',
    ],
    ['zoo.cfg', 'tickTime=9\rsite=lemon', 'tickTime=9\nsite=not-read'],
    [
      'hadoop-env.sh',
      'PATH=a HOME=b USER=c IFS=d KRB5CCNAME=e SITE_DIR=f HADOOP_LOG_DIR=g X=h',
      'PATH=a HOME=b USER=c IFS=d KRB5CCNAME=e SITE_DIR=f HADOOP_LOG_DIR=g X=?',
    ],
    [
      'hadoop-env.sh',
      'echo lemon; /bin/ls a; hook b; pdu lemon',
      'echo ?; /bin/ls a; hook b; pdu ?',
    ],
    [
      'java.env',
      'JVMFLAGS="-Dzookeeper.forceSync=no -Djava.security.krb5.conf=/k -Djava.security.auth.login.config=/j -Dsite=lemon"',
      'JVMFLAGS="-Dzookeeper.forceSync=no -Djava.security.krb5.conf=/k -Djava.security.auth.login.config=/j -Dsite=?"',
    ],
    ['fence', '#!/bin/bash\necho a; pdu lemon # b', '#!/bin/bash\necho a; pdu ? '],
    ['.bashrc', 'X=lemon', 'X=?'],
    ['notes.shx', '# a\nX=b password=lemon', '\nX=b password=?'],
    ['workers', 'm1 # lemon\nm2', 'm1 \nm2'],
    ['krb5.conf', 'kdc = m1\nsite = lemon', 'kdc = m1\nsite = not-read'],
    ['jaas.conf', 'a.B required site="lemon";', 'a.B required site="?";'],
  ])('%s is redacted according to its format: %j', async (name, text, reduced) => {
    expect(plain((await reducer()).redactText(name, text))).toBe(reduced);
  });

  test.each([
    ['a.sh', 'echo a #!lemon', 'echo a '],
    ['a.sh', '#!/bin/sh -e\nX=lemon', '#!/bin/sh -e\nX=?'],
    ['fence', '#!/usr/bin/env sh\nX=lemon', '#!/usr/bin/env sh\nX=?'],
    ['fence', '#!/usr/bin/zsh\nX=a', '#!/usr/bin/zsh\nX=a'],
    ['notes', 'X=a #!/bin/sh', 'X=a #!/bin/sh'],
    ['my-java.env', 'X=a', 'X=a'],
    ['workers', '# the lemon tree\nm1', '\nm1'],
    ['zoo.cfg', 'dataDir = /a\\b\r\n', 'dataDir = /a\\b\r\n'],
  ])(
    'the format of %s is detected from its name or first line: %j',
    async (name, text, reduced) => {
      expect(plain((await reducer()).redactText(name, text))).toBe(reduced);
    },
  );

  test('a property that a script queries counts as read', async () => {
    const files = await reducer();
    files.redactText('a.sh', 'hdfs getconf -confKey site.a\nhdfs getconf -confKey site.b');
    const values = ['a', 'b', 'c'].map((key) =>
      files.redactValue('core-site.xml', `site.${key}`, 'x'),
    );
    expect(values).toEqual(['x', 'x', 'not-read']);
  });

  test('a property that a value references counts as read, unless that value is secret or unread', async () => {
    const files = await reducer();
    const value = (key: string, text: string) =>
      plain(files.redactValue('core-site.xml', key, text));
    value('fs.defaultFS', 'hdfs://${env.CLUSTER:-a}');
    value('hadoop.tmp.dir', '${site.read}');
    value('hadoop.security.credstore.password', '${site.secretly}');
    value('site.a', '${site.unread}');
    const keys = ['site.read', 'site.secretly', 'site.unread'];
    expect(keys.map((key) => value(key, 'lemon'))).toEqual(['lemon', '?', 'not-read']);
    expect(files.redactText('hadoop-env.sh', 'CLUSTER=a')).toBe('CLUSTER=a');
  });

  test.each([
    ['pdu() { :; }', true],
    ['pdu () { :; }', true],
    ['function pdu { :; }', true],
    ['other() { :; }', false],
  ])('arguments are kept only if the called function is defined: %j', async (text, isRead) => {
    const files = await withModel({ hosts: [{ conf: { a: { name: 'a', path: '/a', text } } }] });
    expect(files.redactText('a.sh', 'pdu lemon').includes('lemon')).toBe(isRead);
  });

  test.each([
    ['/opt/pdu', 'echo $1', true],
    ['/opt/pdu', 'echo ${@}', true],
    ['/opt/pdu', 'getopts a b', true],
    ['/opt/pdu', 'echo $A', false],
    ['/opt/other', 'echo $1', false],
  ])(
    'given the script %s with %j, the arguments to `pdu` are kept: %s',
    async (path, text, isRead) => {
      const files = await withModel({ hosts: [{ conf: { a: { name: 'a', path, text } } }] });
      expect(files.redactText('a.sh', './pdu lemon').includes('lemon')).toBe(isRead);
    },
  );

  test.each([{ programs: {} }, { plugins: ['linux', './mine.ts'] }])(
    'user code in any cluster makes every variable count as read: %j',
    async (model) => {
      const files = await withModel(model);
      expect(plain(files.redactText('hadoop-env.sh', 'X=a PASSWORD=b'))).toBe('X=a PASSWORD=?');
    },
  );

  test('a misspelt property maps to the declared one, unless it is read or secret', async () => {
    const files = await reducer();
    const keys = ['tickTme', 'tickTime', 'site', 'ssl.keyStore.passwordd'];
    const meant = keys.map((key) => files.intendedKey('zoo.cfg', key));
    expect(meant).toEqual(['tickTime', undefined, undefined, undefined]);
    expect(files.intendedKey('unknown.cfg', 'tickTme')).toBeUndefined();
  });

  test("a host's redacted file is compact, and preserves final properties", async () => {
    const files = await reducer();
    const text = '# a\n# b\ntickTime=9\n# c\n# d\n# e\ninitLimit=5\n';
    expect(files.redactPlan('zoo.cfg', { text })).toBe('tickTime=9\n\ninitLimit=5\n');
    expect(files.redactPlan('zoo.cfg', { text: 'tickTime=9\n\n\ninitLimit=5' })).toBe(
      'tickTime=9\n\ninitLimit=5',
    );
    const site = files.redactPlan('core-site.xml', {
      text: xml({ 'site.a': 'lemon', 'site.b': 'lemon' }, '<final>true</final>'),
      keys: { 'site.a': 'lemon', 'fs.defaultFS': 'hdfs://a' },
    });
    expect(readHadoopXml(site)).toMatchObject({
      properties: [
        { name: 'site.a', value: 'not-read', final: true },
        { name: 'fs.defaultFS', value: 'hdfs://a', final: false },
      ],
    });
  });
});

describe('files in a page', () => {
  const ZOO_CFG =
    '# note\n#initLimit=7\n#site.b=lemon\ndataDir=/d\nsite.a=lemon tree\ntickTme=3000\n';
  async function reduce(files: Readonly<Record<string, string>>, only?: string[], path?: string) {
    const { loaded, cwd } = await load(files, path);
    return redactSources(loaded, { cwd, ...(only && { only }) });
  }

  test('page files keep a harmless commented-out setting, and results are redacted like the files', async () => {
    const { files, isChanged, redact } = await reduce({
      'lab.yaml': lab({ 'zoo.cfg': './my.cfg' }),
      'my.cfg': ZOO_CFG,
    });
    expect([files.get('my.cfg'), isChanged]).toEqual([
      '\n#initLimit=7\n\ndataDir=/d\nsite.a=not-read\ntickTme=not-read\n',
      true,
    ]);
    const result = {
      lines: ['site.a=lemon tree', 'a lemon tree!', 'a lemons', '3000'],
      n: 1,
      no: null,
    };
    expect(redact(result)).toEqual({
      ...result,
      lines: ['site.a=not-read', 'a not-read!', 'a lemons', '3000'],
    });
    expect(redact('#site.b=lemon\n#siteXb=lemon')).toBe('\n#siteXb=not-read');
  });

  test("page files keep what a step quotes and, in an exercise, a misspelt property's value", async () => {
    const { files } = await reduce({
      'lab.yaml': lab(
        { 'zoo.cfg': './my.cfg' },
        {
          exercise: { task: 'Repair it.' },
          timeline: [{ as: 'fix', host: 'm1', run: 'cat zoo.cfg', expect: 'a\n # note' }],
          eventually: { count: 'QuorumPeerMain', is: 1 },
        },
      ),
      'my.cfg': ZOO_CFG,
    });
    expect(files.get('my.cfg')).toBe(
      '# note\n#initLimit=7\n\ndataDir=/d\nsite.a=not-read\ntickTme=3000\n',
    );
  });

  test('page files are unchanged if every value is read or comes from a parameter', async () => {
    const text = lab(
      { 'zoo.cfg': { tickTime: 9, site: '${{ params.a }}' } },
      { params: { a: 'b' } },
    );
    const { files, isChanged, redact } = await reduce({ 'lab.yaml': text });
    expect([[...files], isChanged, redact('a b')]).toEqual([[['lab.yaml', text]], false, 'a b']);
  });

  test("a standalone cluster's files are redacted too, including XML that no plugin declares", async () => {
    const { files, isChanged } = await reduce({
      'lab.yaml': 'cluster: ./more.yaml\ntimeline: [{ use: ./steps.yaml }]',
      'steps.yaml': 'steps: [{ wait: 1s }]',
      'more.yaml': 'extends: ./base.yaml # lemon',
      'base.yaml': 'plugins: [hdfs-ha]\nhosts: [m1]\nconf: { /etc/a.xml: ./a.xml }',
      'a.xml': ` \n${xml({ 'site.a': 'lemon' })}`,
    });
    expect([files.size, isChanged]).toEqual([5, true]);
    expect(files.get('a.xml')).toBe(` \n${xml({ 'site.a': 'not-read' })}`);
    expect(files.get('more.yaml')).toBe('extends: ./base.yaml ');
  });

  test('a removed value of four or more characters is redacted in results, unless a file still contains it', async () => {
    const keys = { a: 'fig', b: 'pear', c: '/data', d: 'é+(x', e: 'pear tree', dataDir: '/data' };
    const { redact } = await reduce({ 'lab.yaml': lab({ 'zoo.cfg': keys }) });
    const texts = ['a fig', 'a pear', 'a spear', 'in /data', 'a é+(x', 'a pear tree', 'pear'];
    expect(redact(texts)).toEqual([
      ...['a fig', 'a not-read', 'a spear', 'in /data'],
      ...['a not-read', 'a not-read', 'pear'],
    ]);
  });

  test('a removed line is redacted in results even if the file gets shorter', async () => {
    const { files, redact } = await reduce({
      'lab.yaml': lab({ '/a.sh': './a.sh', '/b.sh': './b.sh', '/c.txt': './c.txt' }),
      'a.sh': 'pdu <<END\n  the lemon\nEND\n# a note\n',
      'b.sh': '#export A=lemon\n  # export  JAVA_HOME=/j\n  # export JAVA_HOME=/j\nls # A=1\n',
      'c.txt': '#A=1\nsee <property>\n',
    });
    expect([...files.values()].slice(1)).toEqual([
      'pdu <<END\nEND\n\n',
      '\n  \n  # export JAVA_HOME=/j\nls \n',
      '\nsee <property>\n',
    ]);
    expect(redact('saw the lemon, END')).toBe('saw , END');
  });

  test('a secret is removed from page files even if a step quotes it', async () => {
    const timeline = [{ host: 'm1', run: 'ls', expect: 'lemon' }];
    const conf = { 'zoo.cfg': { site: 'lemon', 'ssl.keyStore.password': 'lemon' } };
    const { files } = await reduce({ 'lab.yaml': lab(conf, { timeline }) });
    expect(JSON.parse(files.get('lab.yaml')!).cluster.conf['zoo.cfg']).toEqual({
      site: 'lemon',
      'ssl.keyStore.password': 'hidden-1',
    });
  });

  test('regenerated XML keeps its included properties', async () => {
    const including = (href: string) =>
      `<configuration><xi:include href="${href}"/></configuration>`;
    const { files } = await reduce({
      'lab.yaml': lab({ 'core-site.xml': './etc/site.xml' }, {}, ['hdfs-ha']),
      'etc/site.xml': `<!DOCTYPE configuration []>${including('more/a.xml')}`,
      'etc/more/a.xml': including('b.xml'),
      'etc/more/b.xml': xml({ 'site.a': 'lemon' }),
    });
    expect(readHadoopXml(files.get('etc/site.xml')!)).toMatchObject({
      properties: [{ name: 'site.a', value: 'not-read' }],
    });
  });

  test('page files are found in directories, on hosts and through includes, and unrelated YAML is omitted', async () => {
    const hosts = { m1: { conf: { 'hadoop-env.sh': './m1.txt' } } };
    const cluster = { plugins: ['hdfs-ha'], hosts, conf: './etc' };
    const given = {
      'lab.yaml': `cluster: ${JSON.stringify(cluster)}\ntimeline: [{ wait: 1s }]`,
      'm1.txt': 'X=lemon\n',
      'etc/core-site.xml': xml({ 'site.a': 'lemon' }).replace(
        '>',
        '><xi:include href="more.xml"/>',
      ),
      'etc/more.xml': xml({ 'site.b': 'lemon' }),
      'compose.yaml': 'services: { db: { image: lemon } }',
    };
    const { files } = await reduce(given, undefined, '.');
    expect([...files.keys()].sort()).toEqual([
      'etc/core-site.xml',
      'etc/more.xml',
      'lab.yaml',
      'm1.txt',
    ]);
    expect(files.get('etc/more.xml')).toBe(xml({ 'site.b': 'not-read' }));
    expect([...files.values()].join()).not.toContain('lemon');
    expect([...(await reduce(given, ['m1.txt'])).files]).toEqual([['m1.txt', 'X=hidden-1\n']]);
  });
});

describe('secrets', () => {
  test.each([
    [
      'passwd=a passphrase=b PWD=c secret=a',
      'passwd=hidden-1 passphrase=hidden-2 PWD=hidden-3 secret=hidden-1',
    ],
    ['accessKey=a db.pass=b my_token: c', 'accessKey=hidden-1 db.pass=hidden-2 my_token: hidden-3'],
    ['password="a pwd=b" c', 'password="hidden-1" c'],
    ['password=$A_B1 pwd=a$B secret=truest', 'password=hidden-1 pwd=hidden-2 secret=hidden-3'],
    ['fence_apc -a pdu -pa --password b', 'fence_apc -a pdu -phidden-1 --password hidden-2'],
    ['curl -H "X: a" -d b; Bearer c', 'curl -H "hidden-1" -d hidden-2; Bearer hidden-3'],
    [
      '-----BEGIN RSA PRIVATE KEY-----\nab\ncd\n-----END',
      '-----BEGIN RSA PRIVATE KEY-----\nhidden-1\n-----END',
    ],
  ])('each distinct secret in %j gets its own placeholder', (text, hidden) => {
    expect(new Secrets().inText(text)).toBe(hidden);
  });

  test.each([
    'password.file=/a secret_dir=/b password.enable=yes bypass=a my.token.ttl=5',
    'password="" pwd=true secret="${a.b}" passwd=$(cat passphrase=hidden-12x',
  ])('no secrets are detected in %j', (text) => {
    expect(new Secrets().inText(text)).toBe(text);
  });

  test.each([
    ['etc/http-secret.txt', ' a b\n', 'hidden-1\n'],
    ['get-secret', '#!/bin/sh\ncat a\n', '#!/bin/sh\ncat a\n'],
    ['secrets/a.js', ' // a\n /* b\nc */ d // e', '\n\n d // e'],
  ])('secrets are detected in the file %s', (name, text, hidden) => {
    expect(new Secrets().inFile(name, text)).toBe(hidden);
  });

  test('secrets are hidden in a message, but other replaced values are not', () => {
    const secrets = new Secrets();
    secrets.hide('lemon');
    secrets.placeholderOf('host');
    expect(secrets.inMessage('`lemon` on `host`, pwd=a')).toBe(
      '`hidden-1` on `host`, pwd=hidden-3',
    );
  });

  test.each([
    ['login ann:lemon', true],
    ['echo lemon | kinit', true],
    ['sshpass -p lemon', true],
    ['a=lemons b=lemon-tree', false],
    ['lemon: a lemon', false],
  ])('a secret is kept if the published text %j contains it: %s', (text, stays) => {
    const kept = [new Secrets(text), new Secrets('', text)].map(
      (one) => one.hide('lemon') === 'lemon',
    );
    expect(kept).toEqual([stays, stays]);
  });

  test('a digest is kept if a step contains its password or its hash', () => {
    const hash = 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=';
    expect(new Secrets('addauth digest super:test').inText(hash)).toBe(hash);
    expect(new Secrets('', hash).inText('digest:super:test')).toBe('digest:super:test');
    expect(new Secrets('addauth digest super:other').inText(hash)).not.toBe(hash);
  });

  test.each(['<name>a.secret<', 'a.secret=1', "-  'a.secret': 1", 'export a.secret =1'])(
    "the secret's name is found in %j",
    (text) => expect(secretNamesIn(text)).toEqual(['a.secret']),
  );

  test('secrets are listed by their keys, once each', () => {
    const text =
      '<name> a.secret</name>\n + export "B_PWD" = 1\nx -Dc.password=1\nd=1 e.secret=2\nB_PWD: 3';
    expect(secretNamesIn(text)).toEqual(['a.secret', 'B_PWD', 'c.password']);
  });
});
