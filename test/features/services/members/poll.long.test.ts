/** States that come from polling a command or URL. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { ONE, playMember } from '../support.ts';

const STATES = { master: { matches: '^master$' }, replica: 'replica' };
const WAIT = [{ wait: '1ms' }];
const isIn = (is: unknown) => ({ role: 'Member', host: 's1', is });
const becomes = (state: string) => ({ expect: isIn(state), within: '1m' });

/** The member answers `master`, until SIGTERM makes it replace its poll with `script`. */
function playChange(script: string, timeline: readonly object[], timeout = '1m') {
  const member = {
    command: `cd \${{ dir }}; trap 'mv later poll' TERM; mv first poll
echo replica; while :; do sleep 0.05; done`,
    files: { first: 'printf "role:\\r\\nmaster\\r\\n"', later: script },
    poll: { command: 'sh ${{ dir }}/poll', every: '20ms', timeout },
    states: STATES,
    standing: { master: 'leads' },
  };
  return playMember(member, [
    becomes('master'),
    { host: 's1', run: 'pkill -f Member' },
    ...timeline,
  ]);
}

test('the state follows the answers', async () => {
  (await playChange('echo replica', [becomes('replica')])).expectPassed();
});

test.each([
  ['fails', 'echo master; exit 1', undefined],
  ['hangs', 'echo master; sleep 600', '500ms'],
  ['matches no state', 'echo loading', undefined],
  ['prints without end', 'yes master', undefined],
])('a poll that %s leaves no stale state', async (_, script, timeout) => {
  const decided = [{ count: 'master Member', is: 'at most 1' }, { not: isIn('gone') }];
  (await playChange(script, [becomes('unknown'), { expect: decided }], timeout)).expectPassed();
});

test('neither a check on an unknown state nor its negation holds', async () => {
  const checks = [
    isIn('master'),
    isIn({ not: 'master' }),
    { ...isIn('master'), ready: true },
    { count: 'master Member', is: 0 },
    { count: ['master Member', 'replica Member'], is: 0 },
    { cluster: 'led' },
  ];
  const any = checks.flatMap((check) => [check, { not: check }]);
  const { result } = await playChange('exit 1', [becomes('unknown'), { expect: { any } }]);
  expect(result.failure?.step).toBe('4');
});

test('the body of a URL shows the state, unless its status is an error', async () => {
  const server = `let status = 200;
process.on('SIGTERM', () => { status = 503; });
require('node:http')
  .createServer((_, response) => response.writeHead(status).end('master'))
  .listen(\${{ port }}, '127.0.0.1');`;
  const member = {
    command: `exec '${process.execPath}' \${{ dir }}/server.cjs`,
    files: { 'server.cjs': server },
    poll: { url: 'http://127.0.0.1:${{ port }}/?a&b', every: '50ms', timeout: '1m' },
    states: STATES,
  };
  const timeline = [becomes('master'), { host: 's1', run: 'pkill -f Member' }, becomes('unknown')];
  (await playMember(member, timeline)).expectPassed();
});

test.each([
  [{ poll: {} }, 'language/needs'],
  [{ poll: { command: 'x', url: 'http://x' } }, 'language/both'],
  [{ poll: { url: '/status' } }, 'language/wrong-shape'],
  [{ poll: { command: 'x ${{ prot }}' } }, 'language/unbound-name'],
  [{ states: undefined }, 'language/needs'],
  [{ states: { unknown: 'x' } }, 'language/name-taken'],
  [{ exclusive: { master: 'acts' } }, 'language/both'],
  [{ command: undefined, script: import.meta.filename }, 'language/needs'],
])('%j is invalid', async (change, code) => {
  const Member = { command: 'x', poll: { command: 'x' }, states: STATES, ...change };
  const cluster = { plugins: ['node'], programs: { Member }, hosts: ONE };
  await expect(play({ cluster, timeline: WAIT })).rejects.toMatchObject({ problems: [{ code }] });
});
