/** A case for each option of each verb. With real processes, limits that must be met are long. */

import { resolve } from 'node:path';
import {
  ALL,
  type Case,
  type Cases,
  client,
  KILL,
  memberIs,
  PAUSE,
  type Plain,
  SOON,
  shell,
} from './case.ts';

const PAUSED = memberIs('paused');
const RUNNING = memberIs('running');
const BRIEF_PAUSE = { ...PAUSE, for: '300ms', as: 'pause' };
const RESUMED = { event: 'process/continued' };
const ALICE = { host: 'c1', terminal: 'alice' };
const SAY_ONCE = shell('Client say x >> /tmp/said');

/** A window of 100 ms since `mark` has closed when the next step begins. */
const LONG_AGO = [{ wait: '1ms', as: 'mark' }, { wait: '200ms' }];
const SINCE_LONG_AGO = { since: 'mark', within: '100ms' };

const saidTimes = (times: number) => shell('wc -l < /tmp/said', { expect: `${times}` });
const fileIs = (is: string, host = 'c1') => client('cat < /tmp/file', { host, expect: is });

/** Prints the time on each host, and then keeps the subject busy for half a second. */
const BUSY = 'date +%s%N > /tmp/began; Client sleep 500';
const BEGAN_TOGETHER = [
  shell('cat /tmp/began', { host: ['s1', 's2'], as: 'began' }),
  shell('test $((${{ began.s2.stdout }} - ${{ began.s1.stdout }})) -lt 400000000'),
];

const ZOOKEEPER = { zookeeper: true };
const ZOO_CFG = { configure: 'zoo.cfg', host: 'z1' };
const zooCfgHas = (key: string, exit = 0) =>
  shell(`grep -q ${key} zookeeper-*/conf/zoo.cfg`, { host: 'z1', exit });

const RECONFIGURE = { configure: 'Member', host: 's1' };

function restartsWith(line: string): Plain[] {
  return [
    { fault: 'restart', process: 'Member', host: 's1' },
    { expect: { role: 'Member', host: 's1', is: 'up' }, ...SOON },
    shell('tail -1 /var/log/Member.log', { host: 's1', expect: line }),
  ];
}

const RUN: Cases = {
  host: { step: client('host', { host: 's2', expect: 's2' }), otherwise: 's1' },
  'at once': { step: { host: ['s1', 's2'], 'at once': true, run: BUSY }, after: BEGAN_TOGETHER },
  terminal: {
    before: [shell('export X=hers', ALICE)],
    step: client('env X', { terminal: 'alice', expect: 'hers' }),
  },
  exit: { step: client('exit 7', { exit: 7 }) },
  expect: { step: client('say a', { expect: 'b' }), isStricter: true },
  'expect.stdout': { step: client('say a', { expect: { stdout: 'a' } }), otherwise: '' },
  'expect.stderr': { step: client('warn a', { expect: { stderr: 'a' } }), otherwise: '' },
  'expect.output': { step: client('warn a', { expect: { output: 'a' } }), otherwise: '' },
  'expect.exit': { step: client('exit 7', { expect: { exit: 7 } }), otherwise: 8 },
  'expect.took': {
    step: client('sleep 200', { expect: { took: 'at least 200ms' } }),
    otherwise: 'at most 100ms',
  },
  within: {
    step: shell('Client say x >> /tmp/said; wc -l < /tmp/said', { expect: '2', ...SOON }),
  },
  every: {
    step: shell('pgrep Member >> /tmp/said; wc -l < /tmp/said', {
      host: 's1',
      expect: '5',
      within: '300ms',
      every: '1ms',
    }),
  },
  since: {
    before: LONG_AGO,
    step: shell('pgrep Member', { host: 's1', ...SINCE_LONG_AGO }),
    isStricter: true,
  },
  stdin: { step: client('cat', { stdin: 'a\nb\n', expect: 'a\nb' }), otherwise: '' },
  env: { step: client('env X', { env: { X: 'set' }, expect: 'set' }) },
  dir: {
    step: client('pwd 2>&1', { dir: '/tmp' }),
    isNotedAs: 'check/misplaced-option',
    for: { 'simulated role': { step: client('pwd', { dir: '/tmp', expect: '/tmp' }) } },
  },
  user: { step: client('say a', { user: 'hdfs' }), rejectedFor: ALL },
};

const TYPE: Cases = {
  host: {
    step: { type: 'Client host', terminal: 'bob', host: 's2', expect: 's2' },
    otherwise: 's1',
  },
  terminal: {
    before: [shell('export X=hers', ALICE)],
    step: { type: 'Client env X', ...ALICE, expect: 'hers' },
    otherwise: 'bob',
  },
  expect: { step: { type: 'Client say a', ...ALICE, expect: 'b' }, isStricter: true },
  within: {
    step: { type: 'Client say late &', ...ALICE, expect: { contains: '\nlate' }, ...SOON },
  },
  since: {
    before: LONG_AGO,
    step: { type: 'pgrep -c Member', ...ALICE, host: 's1', expect: '1', ...SINCE_LONG_AGO },
    isStricter: true,
  },
};

const WRITE: Cases = {
  host: {
    step: { write: '/tmp/file', host: 's2', content: 'a' },
    after: [fileIs('a', 's2')],
    otherwise: 's1',
  },
  'at once': {
    before: [{ wait: '1ms', as: 'mark' }],
    step: { write: '/tmp/file', host: ['s1', 's2', 'c1'], 'at once': true, content: 'a' },
    after: [{ expect: { event: 'file/edited', times: 3 }, since: 'mark', within: '2ms' }],
  },
  content: {
    step: { write: '/tmp/file', host: 'c1', content: 'a' },
    after: [fileIs('a')],
    otherwise: 'b',
  },
  append: {
    before: [{ write: '/tmp/file', host: 'c1', content: 'a' }],
    step: { write: '/tmp/file', host: 'c1', append: 'b' },
    after: [fileIs('ab')],
    otherwise: 'c',
  },
  from: {
    before: [{ ...ZOO_CFG, unset: 'tickTime' }],
    step: { write: 'zoo.cfg', host: 'z1', from: 'conf' },
    after: [zooCfgHas('tickTime')],
    needs: ZOOKEEPER,
    withoutStep: true,
  },
};

const ONLY_PROGRAMS = ['simulated role'] as const;

const CONFIGURE: Cases = {
  host: {
    step: { ...RECONFIGURE, env: { X: 'new' } },
    after: restartsWith('up args= X=new'),
    otherwise: 's2',
    rejectedFor: ONLY_PROGRAMS,
  },
  set: {
    step: { ...ZOO_CFG, set: { snapCount: 500 } },
    after: [zooCfgHas('snapCount')],
    otherwise: { maxClientCnxns: 9 },
    needs: ZOOKEEPER,
  },
  unset: {
    before: [{ ...RECONFIGURE, env: { X: 'new' } }],
    step: { ...RECONFIGURE, unset: 'X' },
    after: restartsWith('up args= X=undefined'),
    otherwise: 'Y',
    for: {
      'simulated role': {
        step: { ...ZOO_CFG, unset: 'tickTime' },
        after: [zooCfgHas('tickTime', 1)],
        otherwise: 'initLimit',
        needs: ZOOKEEPER,
      },
    },
  },
  args: {
    step: { ...RECONFIGURE, args: ['join'] },
    after: restartsWith('up args=join X=undefined'),
    otherwise: ['leave'],
    rejectedFor: ONLY_PROGRAMS,
  },
  env: {
    step: { ...RECONFIGURE, env: { X: 'new' } },
    after: restartsWith('up args= X=new'),
    otherwise: { X: 'other' },
    rejectedFor: ONLY_PROGRAMS,
  },
};

const EXPECT: Cases = {
  terminal: {
    before: [
      shell('true', { host: 'c1', terminal: 'bob' }),
      shell('(sleep 0.1; Client say late; touch /tmp/done) &', ALICE),
      { expect: { file: '/tmp/done', host: 'c1' }, ...SOON },
    ],
    step: { expect: { contains: 'late' }, terminal: 'alice' },
    otherwise: 'bob',
  },
  within: { before: [BRIEF_PAUSE], step: { expect: RUNNING, ...SOON } },
  since: {
    before: [BRIEF_PAUSE, { wait: 'pause' }, ...LONG_AGO],
    step: { expect: RESUMED, ...SINCE_LONG_AGO },
    isStricter: true,
  },
  for: { before: [BRIEF_PAUSE], step: { expect: PAUSED, for: '1m' }, isStricter: true },
};

const WAIT: Cases = {
  within: { before: [BRIEF_PAUSE], step: { wait: RESUMED, within: '10ms' }, isStricter: true },
  since: {
    before: [BRIEF_PAUSE, { wait: 'pause' }],
    step: { wait: RESUMED, since: 'pause', within: '400ms' },
  },
  'if possible': { step: { wait: RESUMED, within: '10ms', 'if possible': true } },
};

const REQUESTS = { network: true };
const GONE = { expect: memberIs('gone'), ...SOON };
/** The member survives the first request, and ends at the second. */
const SECOND_REQUEST_KILLS = [
  client('get s1:8080/first'),
  { expect: RUNNING, for: '100ms' },
  client('get s1:8080/second', { exit: 'any' }),
  GONE,
];

/** The cases of `before` or `after`. Without its trigger, the fault strikes too soon. */
function triggerCases(word: 'before' | 'after'): Cases {
  const atSecond = (trigger: Plain): Case => ({
    step: { ...KILL, [word]: { ...trigger, nth: 2 } },
    after: SECOND_REQUEST_KILLS,
    needs: REQUESTS,
  });
  const atSecondRequest = {
    ...atSecond({ call: 'send' }),
    for: { 'real process': atSecond({ event: 'node/printed' }) },
  };
  const neverFiring = (trigger: Plain, otherwise: string): Case => ({
    step: { ...KILL, [word]: trigger },
    after: [client('get s1:8080/first', { exit: 'any' }), { wait: '300ms' }],
    otherwise,
    isStricter: true,
    needs: REQUESTS,
  });
  const missingSave = (trigger: Plain, otherwise: string): Case => ({
    step: { fault: 'disk', host: 'c1', is: 'slow', [word]: trigger },
    after: [client('save saved')],
    otherwise,
    isStricter: true,
    needs: { disk: true },
  });
  return {
    [word]: atSecondRequest,
    [`${word}.nth`]: atSecondRequest,
    [`${word}.call`]: {
      ...neverFiring({ call: 'symlink' }, 'send'),
      for: { 'real process': missingSave({ call: 'unlink' }, 'fsync') },
    },
    [`${word}.path`]: {
      ...missingSave({ call: 'fsync', path: 'other' }, 'saved'),
      rejectedFor: ['simulated role', 'Node program'],
    },
    [`${word}.event`]: {
      ...neverFiring({ event: 'workload/stopping' }, 'node/printed'),
      for: { 'simulated role': neverFiring({ event: 'workload/stopping' }, 'subject/asked') },
    },
  };
}

const FAULT: Cases = {
  for: { step: BRIEF_PAUSE, after: [{ expect: RUNNING, within: '400ms' }] },
  'if possible': { before: [PAUSE], step: { ...PAUSE, 'if possible': true } },
  ...triggerCases('before'),
  ...triggerCases('after'),
};

const GROUP: Cases = {
  always: { step: { steps: [PAUSE], always: RUNNING }, isStricter: true },
  never: { step: { steps: [PAUSE], never: PAUSED }, isStricter: true },
  whenever: {
    // biome-ignore lint/suspicious/noThenProperty: a keyword of the language
    step: { steps: [PAUSE], whenever: { when: PAUSED, then: RUNNING, within: '10ms' } },
    isStricter: true,
  },
  repeat: { step: { steps: [SAY_ONCE], repeat: 2 }, after: [saidTimes(2)] },
  each: { step: { steps: [SAY_ONCE], each: { n: [1, 2] } }, after: [saidTimes(2)] },
  batch: {
    step: { steps: [{ host: 'h', run: BUSY }], each: { h: ['s1', 's2'] }, batch: 2 },
    after: BEGAN_TOGETHER,
  },
  choose: { step: { steps: [SAY_ONCE, SAY_ONCE], choose: 1 }, after: [saidTimes(1)] },
};

export const VERB_CASES: Readonly<Record<string, Cases>> = {
  run: RUN,
  type: TYPE,
  write: WRITE,
  configure: CONFIGURE,
  expect: EXPECT,
  wait: WAIT,
  fault: FAULT,
  heal: {
    roles: {
      before: [KILL, { expect: memberIs('gone'), ...SOON }],
      step: { heal: 'daemons', roles: 'QuorumPeerMain' },
      after: [{ expect: memberIs('gone'), for: '300ms' }],
      needs: ZOOKEEPER,
    },
  },
  steps: GROUP,
  use: {
    with: {
      step: { use: resolve('test/fixtures/node/options/steps.yaml'), with: { word: 'right' } },
    },
  },
};
