/**
 * Each fault and check of the cheat sheet that fits any program, directly followed by the step that its sentence there
 * invites. No `wait` or `within` comes between the two, unless the sentence asks for one.
 */

import { test } from 'vitest';
import {
  client,
  KILL,
  memberIs,
  PAUSE,
  type Plain,
  SOON,
  shell,
} from '../../core/scenario/options/case.ts';
import { type Needs, type SubjectName, setUp } from '../../core/scenario/options/subjects.ts';
import { lacksDisks } from '../../features/machine/disk/support.ts';
import { play } from '../../support/play.ts';

interface Pair {
  readonly claim: string;
  readonly steps: readonly Plain[];
  readonly needs?: Needs;
}

const NETWORK = { network: true };
const ZOOKEEPER = { zookeeper: true };
const OWN_DISK = { disk: true };
const STOP = { ...KILL, fault: 'stop' };
const RESTART = { ...KILL, fault: 'restart' };
const REBOOT = { fault: 'reboot', host: 's1' };
const POWER_OFF = { fault: 'power-off', host: 's1', synced: true };
const PARTITION = { fault: 'partition', between: ['s1', 'rest'] };
const DISK = { fault: 'disk', host: 's1' };
const ON_S1 = { host: 's1' };

const GONE = { expect: [memberIs('gone'), { count: 'Member', is: 1 }] };
const RUNNING = { expect: [memberIs('running'), { count: 'Member', is: 2 }] };
const UP_AGAIN = { expect: { role: 'Member', host: 's1', is: 'up' }, ...SOON };
const ANSWERS = client('get s1:8080');
const NO_ANSWER = client('get s1:8080', { exit: 1 });
const save = (more: Plain = {}) => client('save a', { ...ON_S1, ...more });

const PAIRS: readonly Pair[] = [
  ...[KILL, STOP].flatMap((fault) => [
    { claim: `\`${fault.fault}\` leaves the process gone`, steps: [fault, GONE] },
    {
      claim: `\`${fault.fault}\` frees the port for the next start`,
      steps: [fault, { heal: 'daemons' }, UP_AGAIN, ANSWERS],
      needs: NETWORK,
    },
    { claim: `\`${fault.fault}\` ends the answers`, steps: [fault, NO_ANSWER], needs: NETWORK },
  ]),
  {
    claim: '`stop` kills a paused process after its timeout',
    steps: [PAUSE, { ...STOP, timeout: '1s' }, GONE],
  },
  { claim: '`restart` leaves the daemon running', steps: [RESTART, RUNNING] },
  { claim: '`restart` can be repeated', steps: [RESTART, RESTART, UP_AGAIN] },
  { claim: '`heal: everything` starts the daemon', steps: [KILL, { heal: 'everything' }, RUNNING] },
  {
    claim: '`heal: daemons` begins to start it',
    steps: [KILL, { heal: 'daemons' }, { ...RUNNING, ...SOON }],
  },
  {
    claim: '`pause` freezes the process, and `heal` resumes it',
    steps: [PAUSE, { expect: memberIs('paused') }, { heal: 'all' }, RUNNING],
  },
  {
    claim: '`pause` ends the answers, and `heal` brings them back',
    steps: [PAUSE, NO_ANSWER, { heal: 'all' }, ANSWERS],
    needs: NETWORK,
  },
  {
    claim: '`for` does not hold up the timeline, and `wait` does',
    steps: [
      { ...PAUSE, for: '2s', as: 'f' },
      { expect: memberIs('paused') },
      { wait: 'f' },
      RUNNING,
    ],
  },
  ...[REBOOT, POWER_OFF].flatMap((fault) => [
    {
      claim: `\`${fault.fault}\` ends the daemon, and the host takes commands after \`heal\``,
      steps: [fault, GONE, { heal: 'all' }, shell('true', ON_S1), GONE],
    },
    {
      claim: `the daemon starts once the host is back from \`${fault.fault}\``,
      steps: [{ ...fault, for: '2s', as: 'f' }, { wait: 'f' }, { heal: 'daemons' }, UP_AGAIN],
    },
  ]),
  {
    claim: '`reboot` keeps what was just written',
    steps: [
      shell('echo x > /root/a', ON_S1),
      REBOOT,
      { heal: 'all' },
      shell('cat /root/a', { ...ON_S1, expect: 'x' }),
    ],
  },
  ...[
    PARTITION,
    { ...PARTITION, fault: 'delay', by: '1m' },
    { ...PARTITION, fault: 'loss', rate: '100%' },
  ].map((fault) => ({
    claim: `\`${fault.fault}\` from \`rest\` hits the client, and \`heal\` ends that`,
    steps: [fault, NO_ANSWER, client('get s2:8080'), { heal: 'all' }, ANSWERS],
    needs: NETWORK,
  })),
  ...['full', 'failing'].map((is) => ({
    claim: `a disk that is \`${is}\` refuses a write, and takes it after \`heal\``,
    steps: [{ ...DISK, is }, save({ exit: 'nonzero' }), { heal: 'all' }, save()],
    needs: OWN_DISK,
  })),
  {
    claim: 'a disk that is `hung` holds a write until the fault ends',
    steps: [{ ...DISK, is: 'hung', for: '10s' }, save({ expect: { took: 'at least 5s' } })],
    needs: OWN_DISK,
  },
  {
    claim: 'a disk that is `slow` delays a write',
    steps: [{ ...DISK, is: 'slow', factor: 1_000 }, save({ expect: { took: 'at least 2s' } })],
    needs: OWN_DISK,
  },
  ...['fail-call', 'lose-answer'].map((fault) => ({
    claim: `\`${fault}\` hits the next call, and only that one`,
    steps: [
      { fault, host: 'c1', method: 'create' },
      client('zk create /a', { exit: 1 }),
      { expect: { znode: '/a', exists: fault === 'lose-answer' } },
      client('zk create /b'),
    ],
    needs: ZOOKEEPER,
  })),
  {
    claim: '`hold-call` delays the next call until the fault ends',
    steps: [
      { fault: 'hold-call', host: 'c1', method: 'create', for: '2s' },
      client('zk create /a', { expect: { took: 'at least 2s' } }),
      { expect: { znode: '/a', exists: true } },
    ],
    needs: ZOOKEEPER,
  },
];

export function testPairsOn(subject: SubjectName): void {
  for (const { claim, steps, needs = {} } of PAIRS) {
    test.skipIf(subject === 'real process' && needs.disk && lacksDisks)(claim, async () => {
      const { cluster, options } = setUp(subject, needs);
      (await play({ cluster, timeline: steps }, options)).expectPassed();
    });
  }
}
