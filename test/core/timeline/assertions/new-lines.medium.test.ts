/** Which lines of a log satisfy a check after a fault. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const SERVERS = { log: 'QuorumPeerMain', 'any-host': ['m1', 'm3'] };
const FOLLOWS = { ...SERVERS, contains: '- FOLLOWING' };
const STARTED = { ...SERVERS, contains: 'Reading configuration' };
const KILL_LEADER = { fault: 'kill', process: 'leader QuorumPeerMain', as: 'kill' };
const BRIEF_PAUSE = { fault: 'pause', process: 'QuorumPeerMain', host: 'm1', for: '1ms' };
const WAIT = { wait: '5s' };

test.each<[string, object[], string | undefined]>([
  ['any line counts before a fault', [{ expect: STARTED }], undefined],
  ['a line of the start is old', [KILL_LEADER, WAIT, { expect: STARTED }], 'expectation'],
  [
    'a repeated line is new, and gets no note',
    [KILL_LEADER, { expect: FOLLOWS, within: '10s' }],
    undefined,
  ],
  [
    'the last fault counts',
    [KILL_LEADER, WAIT, BRIEF_PAUSE, WAIT, { expect: FOLLOWS }],
    'expectation',
  ],
  [
    '`since` names an earlier fault',
    [KILL_LEADER, WAIT, BRIEF_PAUSE, { expect: FOLLOWS, since: 'kill', within: '10s' }],
    undefined,
  ],
  [
    'a restarted daemon writes its log anew',
    [
      { fault: 'restart', process: 'QuorumPeerMain', host: 'm1' },
      { expect: STARTED, within: '10s' },
    ],
    undefined,
  ],
  ['`not` reads old lines', [KILL_LEADER, WAIT, { expect: { not: STARTED } }], 'expectation'],
  [
    'a forbidden line may be old',
    [KILL_LEADER, WAIT, { expect: { ...FOLLOWS, is: { not: { contains: STARTED.contains } } } }],
    'expectation',
  ],
])('%s', async (_, timeline, kind) => {
  const { failure } = await play(
    { cluster: 'quorate/zookeeper', timeline },
    { executor: 'inline', strict: true },
  );
  expect(failure?.kind).toBe(kind);
});
