/** The default report of a failure: what it keeps, what it leaves out, and what it shortens. */

import { expect, test } from 'vitest';
import { concat, createMessage, render } from '../../../core/base/errors/message.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { forDisplay } from '../../../report/display.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { prettyReporter } from '../../../report/reporters/pretty.ts';
import { formatExcerpt } from '../../../report/text/excerpt.ts';
import { styleFor } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';
import { command, failure, reporterOutput, scenario, step } from '../../support/results.ts';

const AT = { file: 's.yaml', line: 1, column: 3, length: 6 };
const readFile = () => '- expect: { cluster: whole }';
const WHY = 'npx quorate run s.yaml --seed 1 --why';

function link(sentence: string, more: Partial<CauseLink> = {}): CauseLink {
  return { timeMs: 1_000, host: 'm1', process: 'NameNode', sentence, key: undefined, ...more };
}

async function screenOf(parts: Partial<Failure>, verbose = false): Promise<string> {
  const failed = scenario({ failure: failure({ at: AT, whyCommand: WHY, ...parts }) });
  const text = await reporterOutput(prettyReporter, [failed], { columns: 80, readFile, verbose });
  return text.slice(text.indexOf(' FAIL '));
}

test('a failure with very long parts shortens them, and keeps its error, cause and command', async () => {
  const words = 'many words, '.repeat(60);
  const hosts = Array.from({ length: 200 }, (_, at) => `worker-${2 * at}`);
  const broken = hosts.map((host, at) => ({ host, role: `Role${at % 9}`, state: 'gone' }));
  const text = await screenOf({
    message: words,
    expected: words,
    actual: `exit 1\n${`${words}\n`.repeat(50)}`,
    causes: [
      ...hosts.map((host) => link(words, { host, key: 'a.key = 1 ms' })),
      link('fault: kill', {
        host: '',
        process: '',
        isCause: true,
        place: { file: 's.yaml', line: 7 },
      }),
    ],
    ownEvents: hosts.map((host) => ({ ...link(words, { host }), kind: 'event' })),
    daemons: {
      broken: [
        ...broken,
        { host: 'm1', role: 'NameNode', state: 'gone', error: `No disk ${words}` },
      ],
      healthy: 300,
      unstarted: 0,
    },
    later: {
      limitMs: 9_000,
      hadLimit: true,
      heldAfterMs: 5_000,
      timeOuts: [link('', { key: 'k' })],
    },
    hint: 'Add a second NameNode.',
  });
  const lines = text.split('\n');
  expect(text).not.toMatch(/(many\s+words,\s+){40}/);
  expect(text.match(/Role\d on/g)).toHaveLength(3);
  expect(text).toContain('… and 6 more');
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(text).toMatch(/now +NameNode on m1 is gone: No disk/);
  expect(text).toMatch(/cause +1.000 s fault: kill +line 7/);
  expect(text).toContain(WHY);
});

test.each(['actual', 'message', 'hint'])(
  'a full screen does not truncate the advice in `%s`',
  async (field) => {
    const words = 'many words, '.repeat(60);
    const text = await screenOf({
      [field]: `${'Some context. '.repeat(18)}Run the hint.`,
      otherFailures: [{ at: AT, title: words, message: words, expected: '', actual: '' }],
      daemonErrors: [link(words), link(`more ${words}`)],
    });
    expect(text).toMatch(/Run\s+the\s+hint\./);
  },
);

test('similar daemons share a line, and healthy ones and guesses appear only in the full report', async () => {
  const gone = { role: 'NameNode', state: 'gone', error: 'IOException: bad epoch' };
  const parts = {
    causes: [link('exits with status 1')],
    suspects: [link('run: touch /harmless')],
    state: ['m3 DataNode serving'],
    daemons: { broken: ['m1', 'm2'].map((host) => ({ host, ...gone })), healthy: 5, unstarted: 0 },
  };
  const short = await screenOf(parts);
  expect(short).toContain('each NameNode on m1, m2 is gone: IOException: bad epoch');
  expect(short).not.toMatch(/^ +cause /m);
  expect(short).not.toMatch(/harmless|DataNode/);
  expect(await screenOf(parts, true)).toMatch(/bad epoch[\s\S]*DataNode[\s\S]*harmless/);
});

test.each([
  ['KILL', 'NameNode on m2 was killed by line 8'],
  ['TERM', 'NameNode on m2 was stopped by line 8'],
])('daemons that two steps ended, with KILL and %s: %s', async (second, sentence) => {
  const broken = ['KILL', second].map((signal, at) => {
    const step = { title: 'fault', file: 's.yaml', line: 7 + at };
    const ending = { code: 137, signal, sender: { step } };
    return { host: `m${at + 1}`, role: 'NameNode', state: 'gone', ending };
  });
  const text = await screenOf({ daemons: { broken, healthy: 0, unstarted: 0 } });
  expect(text).toContain('NameNode on m1 was killed by line 7');
  expect(text).toContain(sentence);
});

test('an outage is shown with its start, and a folded loop keeps the round before it', async () => {
  const kill = (host: string, timeMs: number) =>
    link(`kill ${host}`, { timeMs, host: '', process: '', place: { file: 's.yaml', line: 8 } });
  const outage = { workload: 'u', subject: 'a region', isOpen: false, said: undefined, spent: [] };
  const timeline = Array.from({ length: 30 }, (_, at) => ({
    ...kill(`m${at}`, 22_000 + at * 5_000),
    path: String(at),
    ...(at === 0 ? { rounds: { count: 30, lastMs: 167_000 } } : { firstRound: '0' }),
    effects: [],
  }));
  const screenFrom = (fromMs: number) =>
    screenOf({
      outages: [{ ...outage, fromMs, toMs: fromMs + 16_000 }],
      causes: [link('is acknowledged'), timeline.at(-1)!],
      timeline,
    });
  const text = await screenFrom(37_020);
  expect(text).toContain('a region went unserved for 16 s, from 37.020 s');
  expect(text.match(/kill m\d\b|is acknowledged/g)).toEqual(['kill m0', 'kill m3']);
  expect(await screenFrom(90_000)).not.toMatch(/kill m3|left out/);
});

test('`next` names the longest timeout, and `timeline` omits the state that the check saw', async () => {
  const event = (code: string, text: string, facts = {}) =>
    render({ sentence: concat`${createMessage(code, facts, text)}` });
  const timeOut = (key: string, ms: number) =>
    link('', { key, ...event(EVENT_KIND.timeout, 'time-out', { key, ms: String(ms) }) });
  const text = await screenOf({
    causes: [
      link('', event('role/state', 'is looking')),
      link('', { ...event('zookeeper/stepped-down', 'stepped down'), isImportant: true }),
      link('fault: partition', { host: '', process: '', place: { file: 's.yaml', line: 7 } }),
    ],
    later: {
      limitMs: 1,
      hadLimit: true,
      heldAfterMs: 1,
      timeOuts: [timeOut('long', 9e3), timeOut('short', 5e3)],
    },
  });
  expect(text).toMatch(/timeline .*fault: partition.*\n +→ .*stepped down\n +next/);
  expect(text).toContain('waited for a timeout (9 s, based on long)');
});

test("a full screen keeps the failed workload's longest wait and its property, followed by the error", async () => {
  const words = 'many words, '.repeat(60);
  const wait = (key: string, ms: number) => ({ key, ms, limitMs: 1_000, what: words });
  const outage = { subject: words, fromMs: 0, toMs: 90_000, isOpen: false, said: undefined };
  const text = await screenOf({
    actual: words,
    violations: [{ kind: 'measure', measure: 'writer.longest-outage' } as never],
    outages: [
      { ...outage, workload: 'reader', spent: [wait('other.timeout', 90_000)] },
      { ...outage, workload: 'writer', spent: [wait('short.timeout', 1), wait('long.timeout', 9)] },
    ],
    otherFailures: [{ at: AT, title: words, message: words, expected: '', actual: '' }],
    daemonErrors: [link(`No disk ${words}`)],
    daemons: { broken: [], healthy: 87, unstarted: 0 },
  });
  expect(text).toMatch(/long\.timeout[\s\S]*No disk/);
  expect(text).not.toMatch(/87|other\.timeout/);
});

test('many conditions with one code do not hide another, and those left out are counted', async () => {
  const conditions = [...'aaaaab'].map((code, at) => ({
    code,
    host: 'm1',
    role: 'App',
    message: `awaits ${code}${at}`,
  }));
  const text = await screenOf({ conditions });
  expect(text.match(/(?<=awaits )\w+|\d more/g)).toEqual(['a0', 'b5', 'a1', 'a2', '2 more']);
});

test('what the check saw is shown even if it only lists broken daemons', async () => {
  const broken = ['m1', 'm2'].map((host) => ({ host, role: 'NameNode', state: 'gone' }));
  const text = await screenOf({
    actual: 'both are gone',
    violations: broken.map((daemon) => ({ ...daemon, kind: 'daemon' }) as never),
    daemons: { broken, healthy: 0, unstarted: 0 },
  });
  expect(text).toMatch(/last saw +both are gone/);
});

test('an error that both a daemon and its peer log is shown once', async () => {
  const broken = [{ host: 'w', role: 'Worker', state: 'gone', error: 'IOException: clock skew' }];
  const text = await screenOf({
    daemons: { broken, healthy: 1, unstarted: 0 },
    daemonErrors: [link('clock skew'), link('disk full')],
  });
  expect(text.match(/clock skew|disk full/g)).toEqual(['clock skew', 'disk full']);
});

test('long output is shortened to its exit code and error', async () => {
  const actual = `exit 1\n${'INFO fine\n'.repeat(20)}java.io.IOException: no space\n${'\tat a.B.c\n'.repeat(20)}`;
  expect(await screenOf({ actual })).toMatch(/last saw +exit 1\n +IOException: no space\n/);
});

test('host names drop their shared domain, except in command output', () => {
  const host = 'm1.example.com';
  const steps = [
    step({ path: '1', title: 'run', passed: false, commands: [command({ text: 'x', host })] }),
  ];
  const failed = failure({ step: '1', actual: host, causes: [link(`elects ${host}`, { host })] });
  const shown = forDisplay(scenario({ steps, failure: failed }), [host, 'm2.example.com']);
  expect(shown.steps[0]?.commands[0]?.host).toBe('m1');
  expect(shown.failure).toMatchObject({
    actual: host,
    causes: [{ host: 'm1', sentence: 'elects m1' }],
  });
});

test("a passing command's long output is truncated on any stream", async () => {
  const output = Array.from({ length: 30 }, (_, at) => ({
    stream: at % 2 ? ('stdout' as const) : ('stderr' as const),
    text: 'a line\n',
  }));
  const count = async (passed: boolean, verbose: boolean) => {
    const steps = [
      step({ path: '1', title: 'run', passed, commands: [command({ text: 'x', output })] }),
    ];
    const text = await reporterOutput(prettyReporter, [scenario({ steps })], { verbose });
    return text.match(/a line/g)?.length;
  };
  expect([await count(true, false), await count(false, false), await count(true, true)]).toEqual([
    10, 30, 30,
  ]);
});

test('a fault lists its targets, and `eventually` reports each failed check', async () => {
  const { result } = await play(
    `cluster: quorate/zookeeper
timeline:
  - { fault: kill, process: leader QuorumPeerMain }
eventually:
  - { cluster: whole }
  - { host: c1, run: "true" }
  - { host: c1, run: ls /absent }
  - { count: QuorumPeerMain, is: 3 }`,
    { executor: 'inline' },
  );
  expect(result.failure?.otherFailures?.map(({ at }) => at.line)).toEqual([7, 8]);
  expect(result.steps.filter(({ path }) => path === 'end')).toHaveLength(1);
  const text = await reporterOutput(prettyReporter, [result]);
  expect(text).toMatch(/│ fault: kill, process: leader QuorumPeerMain \(hit m\d\)/);
  expect(text).toMatch(/also fails: .*ls \/absent.*line 7\n.*also fails: .*is: 3.*line 8\n/);
});

function excerptOf(text: string, marked: string, columns?: number, remark?: string): string[] {
  const lines = text.split('\n');
  const column = lines.at(-1)!.indexOf(marked) + 1;
  const at = { file: 's.yaml', line: lines.length, column, length: marked.length };
  const masked = new SecretMask().reader(() => text)(at.file)!;
  return formatExcerpt(masked, at, { style: styleFor(false), columns, remark });
}

test.each([
  'zoo.cfg: { ssl.keyStore.password: two hunter2, tickTime: 2000 }',
  'set: { "db.secret": "hunter2" }',
  '<property><name>a.password</name><value>hunter2</value></property>',
  'run: export JVMFLAGS=-Dtrust.password=hunter2',
  'ha.zookeeper.auth: digest:alice:hunter2',
])('an excerpt masks the secret in `%s` without moving its marker', (line) => {
  const [before = '', marked = '', marker = ''] = excerptOf(`${line}\n${line}, next: 1`, 'next');
  expect(before + marked).not.toContain('hunter2');
  expect(marker.indexOf('^^^^')).toBe(marked.indexOf('next'));
});

test('a marker far to the right stays in view, and its remark does not wrap', () => {
  const lines = excerptOf(`${'x'.repeat(100)} marked text`, 'marked text', 40, 'within 30s');
  expect(lines[1]?.indexOf('^')).toBe(lines[0]?.indexOf('marked'));
  expect(lines.join('\n')).toContain('within 30s');
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(40);
});

test('long output without an error shows its last line, and INFO lines are not mistaken for errors', async () => {
  const info = (text: string) => `2025-01-01 00:00:24,988 INFO conf.Configuration: ${text}\n`;
  const log = info('Unable to find a file') + info('goes on').repeat(20) + info('Running job');
  const text = await screenOf({ actual: `exit 124\n${log}` });
  expect(text).toContain('Running job');
  expect(text).not.toContain('Unable to find');
});

test.each([
  '<name>ssl.server.keystore.password</name>\n<value>hunter2</value>',
  '<name>a.password</name>\n\n  <value>\n    hunter2',
  'ssl.keyStore.password: |\n  first\n\n  hunter2',
  '-----BEGIN PRIVATE KEY-----\nfirst\nhunter2',
  'set: { hadoop.zk.auth: hunter2 }',
  'run: zkCli.sh addauth digest ann:hunter2',
  'run: kadmin.local addprinc -pw hunter2 ann',
  'run: keytool -list -storepass hunter2',
  '  ssl.keyStore.password: one,hunter2',
  '  ssl.keyStore.password=one;hunter2',
])('an excerpt masks the secret in %j, but not the next line', (text) => {
  const shown = excerptOf(`${text}\nnext: <value>1</value>`, 'next');
  expect(shown.join('\n')).not.toContain('hunter2');
  expect(shown.join('\n')).toContain('next: <value>1</value>');
  expect(excerptOf(text, 'hunter2').join('\n')).not.toContain('hunter2');
});

test('the message and the other failed checks do not reveal what the excerpt masks', async () => {
  const other = {
    at: AT,
    message: 'it exited with status 1',
    expected: 'exit 0',
    actual: 'exit 1',
  };
  const text = await screenOf(
    new SecretMask('login --password hunter2', 'PASSWORD=hunter3 login').inData({
      message: 'login --password hunter2 exited with status 1',
      otherFailures: [{ ...other, title: 'run: PASSWORD=hunter3 login' }],
    }),
  );
  expect(text).toMatch(/login --password … exited with status 1[\s\S]*PASSWORD=… login/);
});

test("an exception inside a built-in function shows the user's line", async () => {
  const frames = ['JSON.parse (<anonymous>)', 'load (lock.ts:7:3)', 'main (lock.ts:20:5)'];
  const text = await screenOf({ detail: ['SyntaxError', ...frames].join('\n    at ') });
  expect(text).toContain('lock.ts:7:3');
  expect(text).not.toContain('lock.ts:20:5');
});
