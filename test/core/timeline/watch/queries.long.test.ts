/** The watch repeats the commands that end a timeline, if they only read. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const ZK = 'QuorumPeerMain';
const CHANGED = 'check/result-changed';

const without = {
  warning: 'check/harm-pending',
  because: 'only the watch is to find the disruption',
};
const cluster = { extends: 'quorate/zookeeper', without };

const later = (line: string) => ({ host: 'f', run: `(${line}) >/dev/null 2>&1 &` });
const killIn = (seconds: number) => later(`sleep ${seconds}; pkill -9 java`);
const CUT = { fault: 'partition', between: ['f', 'rest'] };
const JPS = { host: 'f', run: 'jps', expect: { contains: ZK } };
const FOLLOWS = { host: 'f', run: 'zkServer.sh status', expect: { contains: 'follower' } };

async function failureOf(timeline: readonly object[]) {
  const scenario = { cluster, uptime: '0s', let: { f: `any follower ${ZK}` } };
  const { failure } = await play({ ...scenario, timeline }, { strict: true });
  return failure && (failure.by ?? failure.message);
}

test.each([
  JPS,
  { ...JPS, host: ['m1', 'm2', 'm3'] },
  { host: 'f', run: `jps | grep -q ${ZK}` },
  { host: 'f', run: `cd /tmp && sudo jps 2>/dev/null | grep -c ${ZK}`, expect: '1' },
  { host: 'f', run: 'cd zookeeper-3.8.4 && bin/zkServer.sh status' },
  { host: 'f', run: 'echo srvr | nc localhost 2181', expect: { contains: 'Mode' } },
  { host: 'f', run: 'zkCli.sh ls /', expect: { contains: 'zookeeper' } },
  { host: 'f', run: 'zkCli.sh', stdin: 'ls /', expect: { contains: '[zookeeper]' } },
])('a result that does not last fails: $run', async (query) => {
  expect(await failureOf([killIn(10), query])).toBe(CHANGED);
});

test('steps that change nothing may follow', async () => {
  const idle = [
    { wait: '1s' },
    { host: 'f', run: 'cd /tmp' },
    { expect: { file: '/etc/hosts', host: 'c1' } },
  ];
  const show = { host: 'c1', run: 'ls /', exit: 'any' };
  expect(await failureOf([killIn(10), JPS, ...idle, show])).toBe(CHANGED);
});

test('after a disruption, a query gets the long watch', async () => {
  const disruption = { fault: 'delay', between: ['c1', 'm1'], by: '1ms' };
  expect(await failureOf([killIn(200), JPS])).toBeUndefined();
  expect(await failureOf([killIn(200), disruption, JPS])).toBe(CHANGED);
});

test('a query that has not yet noticed a fault fails, unless the fault ends in time', async () => {
  expect(await failureOf([CUT, FOLLOWS])).toBe(CHANGED);
  expect(await failureOf([{ ...CUT, for: '3s' }, FOLLOWS])).toBeUndefined();
});

test('a heal hides no premature query, and may end an impairment in time', async () => {
  const healed = [{ heal: 'all' }, { expect: { cluster: 'whole' }, within: '1m' }];
  const refused = { host: 'f', run: 'zkServer.sh status', exit: 1, within: '1m' };

  expect(await failureOf([CUT, FOLLOWS, ...healed])).toBe(CHANGED);
  expect(await failureOf([CUT, { wait: '3s' }, FOLLOWS, ...healed])).toBeUndefined();
  expect(await failureOf([CUT, refused, ...healed])).toBeUndefined();
});

test('the note quotes the new result', async () => {
  const timeline = [
    { host: 'h', run: 'echo old > /f; (sleep 5; echo new > /f) &' },
    { host: 'h', run: 'cat /f', expect: 'old' },
  ];
  const { failure } = await play({ cluster: { hosts: { h: {} } }, timeline }, { strict: true });
  expect(failure?.message).toMatch(/on h, expected .*old.*, but got: new$/);
});

test('the end of a fault may change a result that the fault has caused', async () => {
  const refused = { host: 'f', run: 'zkServer.sh status', exit: 1, within: '1m' };
  expect(await failureOf([{ ...CUT, for: '25s' }, refused])).toBeUndefined();
});

test.each([
  ['a check', { expect: { process: ZK, host: 'f', is: 'gone' }, within: '1m' }],
  ['another query', { host: 'f', run: 'pgrep java', exit: 1, within: '1m' }],
  ['the same query', { steps: [{ wait: '15s' }, { ...JPS, expect: { not: JPS.expect } }] }],
])('%s may expect the change', async (_, last) => {
  expect(await failureOf([killIn(10), JPS, last])).toBeUndefined();
});

test('a change that a later step has waited for excuses no fall that comes long after it', async () => {
  const flag = [later('sleep 2; touch /flag'), killIn(25), JPS];
  expect(await failureOf([...flag, { expect: { file: '/flag', host: 'f' }, within: '1m' }])).toBe(
    CHANGED,
  );
});

test('a query is repeated in the directory in which it began', async () => {
  const inEtc = { host: 'f', run: 'cd /etc; touch /tmp/x' };
  expect(await failureOf([inEtc, { host: 'f', run: 'cat hostname; cd /root' }])).toBeUndefined();
});

test('a later query that states no result excuses nothing', async () => {
  expect(await failureOf([killIn(10), JPS, { wait: '20s' }, { host: 'f', run: 'jps' }])).toBe(
    CHANGED,
  );
});

test('a line of builtins alone excuses nothing', async () => {
  const cd = { host: 'f', run: 'cd /tmp', exit: 0 };
  expect(await failureOf([killIn(10), JPS, { wait: '20s' }, cd])).toBe(CHANGED);
});

test('a second query right after the first excuses nothing', async () => {
  expect(await failureOf([killIn(1), JPS, { host: 'f', run: 'ls /', exit: 0 }])).toBe(CHANGED);
});

test.each([
  { run: 'zkCli.sh create /once' },
  { run: 'zkCli.sh', stdin: 'create /once', expect: { output: { contains: 'Created' } } },
  { run: 'echo x >> /tmp/lines; cat /tmp/lines', expect: 'x' },
  { run: 'sed -i s/$/x/ /tmp/word; cat /tmp/word', expect: 'wx' },
  { run: 'kill $(pgrep java)' },
  { run: 'mkdir /once && ls /once' },
])('a line that changes something is not repeated: $run', async (step) => {
  const prepare = { host: 'f', run: 'echo w > /tmp/word' };
  expect(await failureOf([prepare, { host: 'f', ...step }])).toBeUndefined();
});

test("a plugin's command is repeated if it declares that, and an error counts only if it recurs", async () => {
  const verdictOf = async (isQuery: boolean, downUntilS: number) => {
    const makeProbe = () =>
      definePlugin({
        name: 'probe',
        summary: 'Has a command that fails for a while',
        commands: {
          probe: {
            summary: 'Fails while /down exists',
            usage: 'probe',
            isQuery: () => isQuery,
            main: (sys) => (sys.disk.exists('/down') ? 1 : 0),
          },
        },
      });
    const impairment = `(sleep 2; touch /down; sleep ${downUntilS - 2}; rm /down) >/dev/null 2>&1 &`;
    const timeline = [impairment, 'probe'].map((run) => ({ host: 'h', run }));
    const options = { plugins: [makeProbe], strict: true } as const;
    return (await play({ cluster: { hosts: { h: {} } }, timeline }, options)).failure?.by;
  };

  expect(await verdictOf(true, 20)).toBe(CHANGED);
  expect(await verdictOf(false, 20)).toBeUndefined();
  expect(await verdictOf(true, 5)).toBeUndefined();
});
