/** A case for each option of each fault that can hit any program. */

import {
  ALL,
  type Case,
  type Cases,
  client,
  memberIs,
  PAUSE,
  type Plain,
  REAL,
  SOON,
  shell,
} from './case.ts';

const NETWORK = { network: true };
const ZOOKEEPER = { zookeeper: true };

const misses = (url: string) => client(`get ${url}`, { exit: 1 });

/** `event` is what the fault makes a process emit. The first one must be that of the member on s1. */
function processCases(fault: string, event: string): Cases {
  const step = { fault, process: 'Member', host: 's1', as: 'hit' };
  const after = [
    { expect: { event, since: 'hit' }, ...SOON },
    { expect: { event, since: 'hit', host: 's1', program: 'Member' } },
  ];
  return { process: { step, after, otherwise: 'sshd' }, host: { step, after, otherwise: 's2' } };
}

function hostCase(fault: string, more: Plain = {}): Case {
  const after = [{ expect: memberIs('gone'), within: '1s' }];
  return { step: { fault, host: 's1', ...more }, after, otherwise: 's2' };
}

/** `severe` makes the fault bad enough that no request gets through in time. */
function linkCases(fault: string, severe: Plain): Cases {
  const hitting = (links: Plain, otherwise: unknown): Case => ({
    step: { fault, ...links, ...severe },
    after: [misses('s1:8080')],
    otherwise,
    needs: NETWORK,
  });
  return {
    between: hitting({ between: ['c1', 's1'] }, ['c1', 's2']),
    from: hitting({ from: 'c1', to: 's1' }, 's2'),
    to: hitting({ from: 'c1', to: 's1' }, 's2'),
    ports: hitting({ between: ['c1', 's1'], ports: 8080 }, 8081),
  };
}

const CUT = { between: ['c1', 's1'] };
/** Eight files, each with a record that spans two sectors. A power loss leaves some of them whole, but not all. */
const UNSYNCED = shell(
  `for n in $(seq 8); do touch /tmp/log$n; sync; done; for n in $(seq 8); do Client append /tmp/log$n ${'0'.repeat(1_000)}; done`,
  { host: 's1' },
);
const BOOTS = [{ heal: 'all' }, { wait: '10ms' }];
const logsHave = (bytes: number) =>
  shell('cat /tmp/log? | wc -c', { host: 's1', expect: `${bytes}` });

/** Real processes keep their data, so `synced` only takes back the note that says so. */
function syncedCase(fault: string): Case {
  const step = { fault, host: 's1', synced: true };
  return {
    before: [UNSYNCED],
    step,
    after: [...BOOTS, logsHave(8_000)],
    for: { 'real process': { step, failsByNote: 'check/real-disk' } },
  };
}

function diskCase(options: Plain, after: Plain, otherwise?: unknown): Case {
  return {
    step: { fault: 'disk', host: 's1', ...options },
    after: [after],
    otherwise,
    rejectedFor: REAL,
  };
}

const saves = (more: Plain = {}) => client('save /tmp/file', { host: 's1', ...more });

/** The clock of s1 must be this many seconds ahead of that of c1, ten seconds after the fault. */
function clockCase(options: Plain, seconds: number, otherwise: unknown): Case {
  const after = [
    { wait: '10s' },
    client('now', { host: ['s1', 'c1'], 'at once': true, as: 'now' }),
    shell(`echo $(( (\${{ now.s1.stdout }} - \${{ now.c1.stdout }} + 3600500) / 1000 - 3600 ))`, {
      expect: `${seconds}`,
    }),
  ];
  return { step: { fault: 'clock', host: 's1', ...options }, after, otherwise, rejectedFor: REAL };
}

/** A fault that no call has matched fails the run. So does every one on a Node program, whose calls are not seen. */
function callCases(fault: string, more: Plain = {}): Cases {
  const matching = (options: Plain, otherwise?: unknown): Case => ({
    step: { fault, host: 'c1', method: 'create', ...more, ...options },
    after: [client('zk create /a getData /a create /b', { exit: 'any' })],
    otherwise,
    isStricter: otherwise === undefined,
    needs: ZOOKEEPER,
    rejectedFor: ['Node program'],
  });
  return {
    process: {
      ...matching({ process: 'Member', host: 's1' }),
      after: [client('zk create /a', { host: 's1', exit: 'any' })],
    },
    host: matching({}, 's1'),
    method: matching({ method: 'getData' }, 'delete'),
    path: matching({ path: '/b' }, '/c'),
    nth: matching({ nth: 2 }, 3),
    in: matching({ in: 'nowhere' }),
  };
}

const OPENS_SESSION = [
  shell('Client session > /tmp/out &'),
  { expect: { file: '/tmp/out', host: 'c1', contains: 'has a session' }, ...SOON },
];

function sessionCase(options: Plain): Case {
  const step = { fault: 'expire-session', ...options };
  const after = [{ expect: { event: 'zookeeper/session-expired' }, ...SOON }];
  return { before: OPENS_SESSION, step, after, isStricter: true, needs: ZOOKEEPER };
}

const KEEPS_CONNECTION: Case = {
  before: [
    shell(
      `(until [ -e /tmp/go ]; do sleep 0.1; done | Client later s1 > /tmp/out; echo $? > /tmp/status) &`,
    ),
    { expect: { file: '/tmp/out', host: 'c1', contains: 'connected' }, ...SOON },
  ],
  step: { fault: 'partition', ...CUT, 'only-new': true },
  after: [shell('touch /tmp/go; wait'), { expect: { file: '/tmp/status', host: 'c1', is: '0' } }],
  needs: NETWORK,
};

function linkCase(fault: string, options: Plain, otherwise?: unknown): Case {
  return {
    step: { fault, ...CUT, ...options },
    after: [misses('s1:8080')],
    otherwise,
    needs: NETWORK,
  };
}

function nameCase(step: Plain, after: readonly Plain[], otherwise?: unknown): Case {
  return { step, after, otherwise, needs: NETWORK };
}

const DROPS_UNSYNCED = { fault: 'power-off', host: 's1', 'drop-unsynced': true };
const REPLACE = { fault: 'replace', host: 's1' };

export const FAULT_CASES: Readonly<Record<string, Cases>> = {
  kill: processCases('kill', 'process/exited'),
  stop: {
    ...processCases('stop', 'process/exited'),
    timeout: {
      before: [{ ...PAUSE, for: '2s' }],
      step: { fault: 'stop', process: 'each Member', timeout: '1m' },
      otherwise: '100ms',
      after: [{ expect: { not: { event: 'process/exited', program: 'Member', signal: 'KILL' } } }],
    },
  },
  restart: processCases('restart', 'process/exited'),
  pause: processCases('pause', 'process/stopped'),
  'power-off': {
    host: hostCase('power-off'),
    torn: {
      before: [UNSYNCED],
      step: { fault: 'power-off', host: 's1', torn: true },
      after: [...BOOTS, logsHave(4_000)],
      for: {
        'real process': {
          step: { fault: 'power-off', host: 's1', torn: true },
          isNotedAs: 'check/real-disk',
        },
      },
    },
    synced: syncedCase('power-off'),
    'drop-unsynced': {
      before: [UNSYNCED],
      step: DROPS_UNSYNCED,
      after: [...BOOTS, logsHave(0)],
      for: { 'real process': { step: DROPS_UNSYNCED, isNotedAs: 'check/real-disk' } },
    },
  },
  reboot: { host: hostCase('reboot') },
  partition: { ...linkCases('partition', {}), 'only-new': KEEPS_CONNECTION },
  delay: {
    ...linkCases('delay', { by: '1m' }),
    by: linkCase('delay', { by: '1m' }, '1ms'),
    jitter: linkCase('delay', { by: '1ms', jitter: '10m' }),
  },
  loss: {
    ...linkCases('loss', { rate: '100%' }),
    rate: linkCase('loss', { rate: '100%' }, '0.01%'),
  },
  disk: {
    host: diskCase({ is: 'failing' }, saves({ exit: 1 }), 's2'),
    is: diskCase({ is: 'failing' }, saves({ exit: 1 }), 'slow'),
    dir: diskCase({ is: 'failing', dir: '/opt' }, saves()),
    free: diskCase({ is: 'full', free: '1MB' }, saves()),
    factor: diskCase({ is: 'slow', factor: 5_000 }, saves({ expect: { took: 'at least 5s' } })),
    from: diskCase({ is: 'hung', from: 'rename' }, saves({ within: '10s' })),
  },
  clock: {
    host: clockCase({ offset: '1m' }, 60, 's2'),
    offset: clockCase({ offset: '1m' }, 60, '2m'),
    behind: clockCase({ behind: '1m' }, -60, '2m'),
    rate: clockCase({ rate: 500_000 }, 5, 1),
  },
  replace: {
    host: hostCase('replace'),
    ip: nameCase({ ...REPLACE, ip: '192.168.0.77' }, [
      ...BOOTS,
      client('resolve s1', { expect: '192.168.0.77' }),
    ]),
    dns: nameCase({ ...REPLACE, dns: 'stale' }, [client('resolve s1')]),
    synced: syncedCase('replace'),
  },
  unresolvable: {
    host: nameCase(
      { fault: 'unresolvable', host: 's1' },
      [client('resolve s1', { exit: 1 })],
      's2',
    ),
  },
  'fail-call': callCases('fail-call'),
  'hold-call': callCases('hold-call', { for: '10ms' }),
  'lose-answer': callCases('lose-answer'),
  'expire-session': {
    session: sessionCase({ session: '0x1' }),
    process: sessionCase({ process: 'each Member' }),
    host: sessionCase({ host: 's1' }),
  },
  'recipes/ignore-lost-lock': ofOtherRole('recipes/ignore-lost-lock', 'recipes'),
  'hbase/slow-listener': ofOtherRole('hbase/slow-listener', 'hbase'),
};

/** A fault that is made for another plugin's daemons must not pass on ours. */
function ofOtherRole(fault: string, plugin: string): Cases {
  const rejected: Case = {
    step: { fault, process: 'Member', host: 's1' },
    rejectedFor: ALL,
    needs: { plugin },
  };
  return { process: rejected, host: rejected };
}

/** These faults select no process. The scenarios in each directory fail as they claim only with the option's value. */
export const SHOWN_BY_SCENARIOS: Readonly<Record<string, string>> = {
  'hdfs-ha/behaviour': 'clusters/ha-hdfs/bugs',
  'hbase/behaviour': 'clusters/hbase/bugs',
  'yarn-ha/behaviour': 'clusters/yarn-ha/bugs',
};
