/** `quorate run --why`, from the files to the reports. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { Failure } from '../../../core/result/failure.ts';
import { quorate, start } from '../../support/cli.ts';
import { scratchDirectory } from '../../support/scratch.ts';

function folderWith(files: Record<string, string>): string {
  const folder = scratchDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const WORDS = 'run s.yaml --why -j 1 --reporter pretty --reporter json=r.json'.split(' ');

async function why(scenario: string, files: Record<string, string> = {}, ...flags: string[]) {
  const folder = folderWith({ 's.yaml': scenario, ...files });
  const { code, stdout } = await quorate([...WORDS, ...flags], {}, folder);
  expect(code, stdout).toBe(1);
  const json = readFileSync(join(folder, 'r.json'), 'utf8');
  const runs: { failure?: Failure }[] = JSON.parse(json).scenarios;
  const failures = runs.flatMap(({ failure }) => failure ?? []);
  const lines = failures.flatMap(({ passesWithout = [] }) => passesWithout);
  const found = lines.map(({ file, line, text }) => `${file}:${line} ${text}`);
  const raised = failures.flatMap(({ passesWith = [] }) => passesWith);
  return { found, lines, raised, stdout, json, experiment: failures[0]?.experiment };
}

const BARE = 'cluster: { hosts: [m1, m2, m3], plugins: [] }\ntimeline:';

test('names one key of an edit, then the command, and no bystander', async () => {
  const { found, stdout } = await why(`cluster: quorate/zookeeper
timeline:
  - configure: zoo.cfg
    host: m1
    set:
      maxClientCnxns: 70
      serverCnxnFactory: no.Such
  - { host: m2, run: jps }
  - { host: m1, run: zkServer.sh restart, exit: any }
  - { expect: { cluster: whole }, within: 20s }
  - { host: m1, run: 'false' }`);
  expect(found).toEqual([
    's.yaml:7 serverCnxnFactory: no.Such',
    's.yaml:9 run: zkServer.sh restart',
  ]);
  expect(stdout).toMatch(/passes without {2}serverCnxnFactory: no.Such +s.yaml:7\n/);
});

test.each(['cut', 'all'])('leaves out a fault that `heal: %s` ends', async (healed) => {
  const { found } = await why(`${BARE}
  - { fault: partition, between: [m1, m2], as: cut }
  - { host: m1, run: ping -c 1 m2 && touch /tmp/reached, exit: any }
  - { heal: ${healed} }
  - { host: m1, run: ls /tmp/reached }`);
  expect(found).toEqual(['s.yaml:3 fault: partition, between: [m1, m2]']);
});

test('explains a watch, which breaks while a step runs', async () => {
  const { found } = await why(`${BARE}
  - { host: m1, run: hostname }
  - { host: m1, run: touch /tmp/a; sleep 5 }
never: { file: /tmp/a, host: m1, exists: true }`);
  expect(found).toEqual(['s.yaml:4 run: touch /tmp/a; sleep 5']);
});

test('takes a run that fails earlier, or lacks an output, for no evidence', async () => {
  const { found, stdout, experiment } = await why(`${BARE}
  - { host: m1, run: touch /tmp/a }
  - { host: m1, run: ls /tmp/a, as: listed }
  - { host: m1, run: 'test -z "\${{ listed.stdout }}"' }`);
  expect(found).toEqual([]);
  expect(experiment?.withoutEvidence.map(({ line }) => line)).toEqual([3, 4]);
  expect(stdout).toContain('no single removal or raised limit');
});

test('does not clear a step without which the check fails differently', async () => {
  const { stdout } = await why(`${BARE}
  - { host: m1, run: echo wrong > /tmp/a }
  - { expect: { file: /tmp/a, host: m1, contains: right } }`);
  expect(stdout).toMatch(/fails\s+differently\s+without\s+s.yaml:3/);
});

test('explains each cell of a matrix by its own steps', async () => {
  const { found } = await why(`${BARE}
  - steps:
      - { host: m1, run: touch /tmp/a }
      - { host: m1, run: touch /tmp/b }
      - { host: m1, run: 'test ! -e /tmp/\${{ matrix.file }}' }
matrix: { file: [a, b, c] }`);
  expect(found).toEqual(['s.yaml:4 run: touch /tmp/a', 's.yaml:5 run: touch /tmp/b']);
});

test('confirms a cause in a loop over a host that the seed chooses', async () => {
  const { found, experiment } = await why(`${BARE}
  - { wait: 1s }
  - each: { h: any sshd }
    steps:
      - { host: h, run: touch /tmp/a }
      - { host: h, run: 'echo \${{ h }}; test ! -e /tmp/a' }`);
  expect(found).toEqual(['s.yaml:6 run: touch /tmp/a']);
  expect(experiment?.failingSeeds).toEqual([2, 3]);
});

test('says that a failure depends on the seed, once in a sweep', async () => {
  const dice = readFileSync('test/fixtures/scenarios/dice.yaml', 'utf8');
  const { found, stdout, json } = await why(dice, {}, '--seeds', '1..12');
  expect(found).toEqual([]);
  expect(stdout).toContain('the failure depends on the seed');
  expect(json.match(/"experiment"/g)).toHaveLength(1);
});

test('names the round of a loop that does the harm, and not the first', async () => {
  const { lines, stdout } = await why(`${BARE}
  - each: { name: [a, b, c] }
    steps: [{ host: m1, run: 'touch /tmp/\${{ name }}' }]
  - { host: m1, run: 'test ! -e /tmp/b' }`);
  expect(lines).toEqual([{ file: 's.yaml', line: 4, text: 'run: touch /tmp/b', round: 2 }]);
  expect(stdout).toContain('s.yaml:4, round 2');
});

test('names the guilty use of a file of steps', async () => {
  const { lines } = await why(
    `${BARE}
  - { use: ./make.steps.yaml, with: { name: a } }
  - { use: ./make.steps.yaml, with: { name: b } }
  - { host: m1, run: 'test ! -e /tmp/b' }`,
    {
      'make.steps.yaml': `params: { name: x }\nsteps: [{ host: m1, run: 'touch /tmp/\${{ params.name }}' }]`,
    },
  );
  expect(lines).toMatchObject([{ file: 'make.steps.yaml', text: 'run: touch /tmp/b', round: 2 }]);
});

test('names all rounds with their texts, if no single one is enough', async () => {
  const { lines } = await why(`${BARE}
  - each: { name: [a, b] }
    steps: [{ host: m1, run: 'mkdir -p /tmp/d/\${{ name }}' }]
  - { host: m1, run: 'test ! -e /tmp/d' }`);
  const text = 'run: mkdir -p /tmp/d/a | run: mkdir -p /tmp/d/b';
  expect(lines).toEqual([{ file: 's.yaml', line: 4, text, rounds: 2 }]);
});

test('names an earlier round of the line that fails', async () => {
  const { lines } = await why(
    `${BARE}\n  - { repeat: 3, steps: [{ host: m1, run: mkdir /tmp/a }] }`,
  );
  expect(lines).toMatchObject([{ line: 3, round: 1 }]);
});

test('does not name the last wait, but one that delays a step', async () => {
  const { found } = await why(`${BARE}
  - { host: m1, run: 'sleep 15 && touch /tmp/late &' }
  - { wait: 10s }
  - { host: m2, run: hostname }
  - { wait: 10s }
  - { host: m1, run: 'test ! -e /tmp/late' }`);
  expect(found).toEqual(['s.yaml:3 run: sleep 15 && touch /tmp/late &', 's.yaml:4 wait: 10s']);
});

test('does not name a step that only takes time, since a pause as long replaces it', async () => {
  const { found } = await why(`${BARE}
  - { host: m1, run: 'sleep 15 && touch /tmp/late &' }
  - { host: m2, run: sleep 20 }
  - { host: m1, run: 'test ! -e /tmp/late' }`);
  expect(found).toEqual(['s.yaml:3 run: sleep 15 && touch /tmp/late &']);
});

test('takes a run that lacks the broken daemon for no evidence', async () => {
  const { found, experiment } = await why(`cluster:
  hosts: [m1, m2, m3]
  plugins: [zookeeper]
  conf:
    zoo.cfg: { server.1: 'm1:2888:3888', server.2: 'm2:2888:3888', server.3: 'm3:2888:3888' }
timeline:
  - { host: m3, run: zkServer.sh stop, exit: any }
  - { expect: { cluster: whole }, within: 10s }`);
  expect(found).toEqual(['s.yaml:7 run: zkServer.sh stop']);
  expect(experiment?.withoutEvidence.map(({ key }) => key)).toContain('server.3');
});

const PATIENT = `import { definePlugin, t } from 'quorate/plugin';
export default definePlugin({
  name: 'patient',
  summary: 'Waits for a file',
  configuration: {
    'patient.properties': {
      tries: t.int({ about: 'looks, one a second', default: '4' }),
      idle: t.duration({ about: 'a time-out that does not matter', default: '1s' }),
    },
  },
  commands: {
    'await-file': {
      summary: 'Fails if the file does not come',
      usage: 'await-file',
      async main(sys) {
        const { tries, idle } = sys.conf('patient.properties');
        sys.timer(idle, () => {}, { label: 'idle', key: 'idle' });
        for (let tried = 0; tried < tries; tried++) {
          if (sys.disk.exists('/tmp/late')) return 0;
          await sys.sleep(1000);
        }
        sys.ranOut('tries', tries);
        return 1;
      },
    },
  },
});`;

test.each([
  ['the lower value that helps', '{ wait: 1ms }', 10, { text: 'tries: 12', was: '4' }],
  ['the higher one, if it takes that', '{ wait: 1ms }', 30, { text: 'tries: 40', was: '4' }],
  [
    'the value that a step has set',
    '{ configure: patient.properties, host: m1, set: { tries: 5 } }',
    10,
    { text: 'tries: 15', was: '5' },
  ],
  ['nothing, if none helps', '{ wait: 1ms }', 100, undefined],
])('raises a count of retries that ran out: %s', async (_, first, seconds, limit) => {
  const { raised, experiment } = await why(
    `cluster: { hosts: [m1], plugins: [./patient.js] }
timeline:
  - ${first}
  - { host: m1, run: 'sleep ${seconds} && touch /tmp/late &' }
  - { host: m1, run: await-file }`,
    { 'patient.js': PATIENT },
  );
  expect(raised).toMatchObject(limit ? [limit] : []);
  expect(experiment?.ranOut).toEqual(['idle', 'tries']);
});

test('raises a time-out that nobody has written', async () => {
  const { raised, stdout } = await why(`cluster: quorate/zookeeper
let: { old: leader QuorumPeerMain }
timeline:
  - { fault: pause, process: QuorumPeerMain, host: old, for: 15s }
  - { wait: 20s }
  - { expect: { role: QuorumPeerMain, host: old, is: leader } }`);
  expect(raised.map(({ text }) => text)).toEqual(['syncLimit: 15', 'tickTime: 6000']);
  expect(stdout).toMatch(/passes with +syncLimit: 15 +zoo.cfg, now 5\n/);
});

test('names a slow start, and the retries of Hadoop that it outlasts', async () => {
  const { found, raised } = await why(`cluster:
  hosts: { m1: { roles: [JournalNode, NameNode] }, m2: { roles: [NameNode, DataNode] } }
  restart-times: { JournalNode: 20s }
start: configured
timeline:
  - { host: m1, run: hdfs --daemon start journalnode }
  - { host: m1, run: hdfs namenode -format -nonInteractive }`);
  expect(found).toContain('s.yaml:3 restart-times.JournalNode: 20s');
  expect(raised.map(({ text }) => text)).toEqual(['ipc.client.connect.max.retries: 30']);
});

const GATE = `import { definePlugin, t } from 'quorate/plugin';
export default definePlugin({
  name: 'gate',
  summary: 'A gate',
  configuration: {
    'gate.properties': {
      authToken: t.text({ about: 'a secret', default: '' }),
      url: t.text({ about: 'an address', default: '' }),
      colour: t.text({ about: 'has no effect', default: '' }),
    },
    'gate.json': { schema: { type: 'object' }, contents: {} },
  },
  commands: {
    enter: {
      summary: 'Fails if all locks are set',
      usage: 'enter',
      main(sys) {
        const { authToken, url } = sys.conf('gate.properties');
        const { locks = {} } = sys.conf('gate.json');
        return authToken && url && locks.upper && locks.lower ? 1 : 0;
      },
    },
  },
});`;

test('finds the keys of a plugin in its files, and shows none of their secrets', async () => {
  const { found, stdout, json } = await why(
    'cluster: ./c.yaml\ntimeline: [{ host: m1, run: enter }]',
    {
      'c.yaml': `hosts: [m1]\nplugins: [./gate.js]\nconf: [./conf, { gate.json: { locks: { lower: 2 } } }]`,
      'gate.js': GATE,
      'conf/gate.properties': 'colour=red\r\nauthToken=hunter2\r\nurl=db://ann:hunter3@m1/\r\n',
      'conf/gate.json': '{ "locks": {\n"upper": 1 } }',
    },
  );
  expect(found.sort()).toEqual([
    'c.yaml:3 locks.lower: 2',
    'conf/gate.json:2 locks.upper: 1',
    'conf/gate.properties:2 authToken: …',
    'conf/gate.properties:3 url: …',
  ]);
  expect(stdout + json).not.toContain('hunter');
});

test('finds the key of one host that stops the set-up', async () => {
  const { found } = await why(`cluster:
  hosts:
    m1: { roles: QuorumPeerMain, conf: { zoo.cfg: { serverCnxnFactory: no.Such, tickTime: 1000 } } }
timeline: [{ host: m1, run: zkCli.sh ls / }]`);
  expect(found).toEqual(['s.yaml:3 serverCnxnFactory: no.Such']);
});

test('finds a key in a file that another includes', async () => {
  const { found } = await why(
    `cluster: { extends: quorate/hdfs-ha-tuned, conf: ./conf }
start: configured
timeline: [{ host: m1, run: hdfs getconf -confKey io.file.buffer.size, expect: '4096' }]`,
    {
      'conf/core-site.xml': `<configuration xmlns:xi="http://www.w3.org/2001/XInclude"><xi:include href="more.xml"/></configuration>`,
      'conf/more.xml': `<configuration>\n<property><name>io.file.buffer.size</name><value>8192</value></property></configuration>`,
    },
  );
  expect(found).toEqual(['conf/more.xml:2 io.file.buffer.size: 8192']);
});

test('does not blame the key without which a command only uses the local disk', async () => {
  const { found, experiment } = await why(`cluster:
  hosts: [m1]
  plugins: [hdfs-ha]
  conf: { core-site.xml: { fs.defaultFS: 'hdfs://elsewhere:9000' } }
start: configured
timeline: [{ host: m1, run: hdfs dfs -ls / }]`);
  expect(found).toEqual([]);
  expect(experiment?.withoutEvidence).toMatchObject([{ key: 'fs.defaultFS' }]);
});

const MANY = `${BARE}\n${'  - { host: m1, run: hostname }\n'.repeat(150)}  - { host: m1, run: 'false' }`;

test('says when its budget is used up, and does not claim that nothing helps', async () => {
  const { stdout, experiment } = await why(MANY, {}, '--why-runs', '4');
  expect(experiment).toMatchObject({ end: 'budget', runs: 4 });
  expect(stdout).toContain('--why-runs');
  expect(stdout).not.toContain('no single');
});

test.skipIf(process.platform === 'win32')('keeps the failure at Ctrl-C', async () => {
  const folder = folderWith({ 's.yaml': MANY });
  const { child, ended } = start(WORDS, {}, folder);
  child.stdout?.on(
    'data',
    (text: string) => text.includes(' FAIL ') && !child.killed && child.kill('SIGINT'),
  );
  expect((await ended).code).toBe(130);
  const [run] = JSON.parse(readFileSync(join(folder, 'r.json'), 'utf8')).scenarios;
  expect(run).toMatchObject({ passed: false, failure: { experiment: { end: 'interrupted' } } });
});
