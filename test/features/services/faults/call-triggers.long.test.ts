/** Faults that wait for a call of a real process, or for its next start. */

import { describe, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { IDLE, ONE } from '../support.ts';

const inData = (script: string) => ({ command: `cd \${{ data }} && ${script}` });
/** Runs the script once `Go` has created the file. It prints `returned` if nothing has stopped it. */
const memberThat = (script: string) => ({
  ...IDLE,
  ...inData(
    `echo is up; until [ -e go ]; do sleep 0.01; done; ${script}; echo returned; exec sleep 600`,
  ),
});
const CLIENTS = {
  Go: inData(': >go'),
  Show: inData('for f in *; do [ $f = go ] || printf "%s " "$f=$(cat $f)"; done; echo .'),
  Size: inData('wc -c <log'),
  Put: inData('echo x >>other'),
};

const KILL = { fault: 'kill', process: 'Member', host: 's1' };
const GO = { host: 's1', run: 'Go' };
const GONE = { expect: { process: 'Member', host: 's1', is: 'gone' }, within: '1m' };
const RETURNED = { event: 'node/printed', text: 'returned' };
const shows = (files: string) => ({ host: 's1', run: 'Show', expect: `${files} .` });

function run(member: object, timeline: readonly object[], { cluster = {}, ...more }: Extras = {}) {
  const programs = { Member: member, ...CLIENTS };
  const base = { plugins: [], programs, hosts: ONE, network: { isolated: false } };
  return play(
    { cluster: { ...base, ...cluster }, timeline, ...more },
    { allowCommands: true, folder: scratchDirectory() },
  );
}

interface Extras {
  readonly cluster?: object;
  readonly never?: object;
}

describe.skipIf(lacksDisks)('a fault at a call', () => {
  const CALLS = 'printf 1 >a; printf 2 >b; printf 3 >>b; mv b c; rm a c';

  test.each([
    ['before', { call: 'write', path: 'b', nth: 2 }, 'a=1 b=2'],
    ['after', { call: 'write', path: 'b', nth: 2 }, 'a=1 b=23'],
    ['before', { call: 'rename', path: 'c' }, 'a=1 b=23'],
    ['after', { call: 'rename' }, 'a=1 c=23'],
    ['before', { call: 'unlink' }, 'a=1 c=23'],
    ['after', { call: 'unlink' }, 'c=23'],
  ])('kills %s %j', async (when, trigger, files) => {
    const timeline = [{ ...KILL, [when]: trigger }, GO, GONE, shows(files)];
    (await run(memberThat(CALLS), timeline, { never: RETURNED })).expectPassed();
  });

  test.each([
    ['before', 'a=1'],
    ['after', 'a=12'],
  ])('cuts the power %s an fsync', async (when, files) => {
    const script =
      '[ -e a ] || { printf 1 >a; sync a; printf 2 >>a; sync a; printf 3 >>a; sync a; }';
    const cut = { fault: 'power-off', host: 's1', [when]: { call: 'fsync', nth: 2 }, as: 'cut' };
    const timeline = [
      cut,
      { ...GO, run: 'Go &' },
      { ...GONE, since: 'cut' },
      { heal: 'everything' },
      shows(files),
    ];
    const cluster = { network: { isolated: true } };
    (await run(memberThat(script), timeline, { cluster })).expectPassed();
  });

  test('takes a write that Linux passes on in parts for one call', async () => {
    const writes =
      'os.write(1, bytes(3000)); os.write(1, bytes(300000)); os.writev(1, [bytes(3000)] * 2)';
    const script = `python3 -c 'import os; ${writes}; os.write(1, bytes(1))' >log`;
    const kill = { ...KILL, after: { call: 'write', nth: 3 } };
    const size = { host: 's1', run: 'Size', expect: '309000' };
    (await run(memberThat(script), [kill, GO, GONE, size])).expectPassed();
  });

  test('is in force for the call that it precedes', async () => {
    const failing = { fault: 'disk', host: 's1', is: 'failing', before: { call: 'fsync' } };
    const failed = { expect: { log: 'Member', host: 's1', contains: 'failed' }, within: '1m' };
    const member = memberThat('echo 1 >a; sync a || echo failed');
    (await run(member, [failing, GO, failed])).expectPassed();
  });

  test('keeps the call of a paused process from taking effect until it is resumed', async () => {
    const pause = { ...KILL, fault: 'pause', before: { call: 'write', nth: 2 }, as: 'pause' };
    const timeline = [
      pause,
      GO,
      { expect: { process: 'Member', host: 's1', is: 'paused' }, within: '1m' },
      { host: 's1', run: 'Size', expect: '1' },
      { heal: 'pause' },
      { wait: RETURNED, within: '1m' },
      { host: 's1', run: 'Size', expect: '2' },
    ];
    (await run(memberThat('printf 1 >log; printf 2 >>log'), timeline)).expectPassed();
  });

  test('counts neither printed lines nor the writes of another process', async () => {
    const timeline = [{ ...KILL, after: { call: 'write' } }, { host: 's1', run: 'Put' }, GO, GONE];
    const { result } = await run(memberThat('echo a line; echo 1 >own'), timeline);
    expect(result.failure).toBeUndefined();
    expect(result.steps.find(({ verb }) => verb === 'fault')!.hitCall?.paths).toEqual(['own']);
  });

  test('does not pass with `if possible` if the call was made unseen', async () => {
    const kill = { ...KILL, after: { call: 'fsync' }, 'if possible': true };
    const member = memberThat('echo 1 >${{ dir }}/a; sync ${{ dir }}/a');
    const { result } = await run(member, [kill, GO, { wait: RETURNED, within: '1m' }]);
    expect(result.vacuous.map(({ code }) => code)).toContain('check/real-disk');
    expect(result.steps.find(({ verb }) => verb === 'fault')).not.toHaveProperty('hit');
  });

  test('passes with `if possible` once it has fired', async () => {
    const kill = { ...KILL, after: { call: 'write' }, 'if possible': true };
    const { result } = await run(memberThat('echo 1 >a'), [kill, GO, GONE]);
    expect(result).toMatchObject({ passed: true, vacuous: [] });
  });

  test('is rejected at run time if its target turns out to be real', async () => {
    const cut = { fault: 'power-off', host: 'old', after: { call: 'send' }, 'if possible': true };
    const cluster = { hosts: { ...ONE, c1: {} } };
    const { result } = await run(IDLE, [{ let: { old: 'any Member' } }, cut], { cluster });
    expect(result.failure).toMatchObject({ kind: 'cluster/unseen-call', exit: 2 });
  });
});

describe.skipIf(lacksDisks)('a trigger waits for the next start', () => {
  const RECOVERS = {
    ...IDLE,
    ...inData(
      '[ -e key ] && { echo recovering; rm key; sleep 600; }; echo 1 >key; echo is up; exec sleep 600',
    ),
  };
  const AT_LINE = { after: { event: 'node/printed', text: 'recovering' } };
  const AT_CALL = { before: { call: 'unlink', path: 'key' } };

  test.each([AT_LINE, AT_CALL])('of a running member: %j', async (trigger) => {
    const restart = { fault: 'restart', process: 'Member' };
    const timeline = [{ ...KILL, ...trigger, as: 'kill' }, restart, { ...GONE, since: 'kill' }];
    (await run(RECOVERS, timeline)).expectPassed();
  });

  test.each([AT_LINE, AT_CALL])('of a member that is down: %j', async (trigger) => {
    const pause = { ...KILL, fault: 'pause', ...trigger, as: 'pause' };
    const timeline = [
      KILL,
      pause,
      { heal: 'daemons' },
      { expect: { process: 'Member', host: 's1', is: 'paused' }, within: '1m' },
      { heal: 'pause' },
      { expect: { not: { process: 'Member', host: 's1', is: 'paused' } }, within: '1m' },
    ];
    (await run(RECOVERS, timeline)).expectPassed();
  });
});

test.skipIf(lacksDisks)(
  'a member that is down when the trigger fires is not reported as hit',
  async () => {
    const timeline = [
      { fault: 'pause', process: 'each Member', after: { call: 'write', path: 'a' } },
      { ...KILL, host: 's2' },
      { expect: { process: 'Member', host: 's2', is: 'gone' }, within: '1m' },
      GO,
      { expect: { process: 'Member', host: 's1', is: 'paused' }, within: '1m' },
    ];
    const cluster = { hosts: { 's[1:2]': { roles: 'Member' } } };
    const { result } = await run(memberThat('echo >a'), timeline, { cluster });
    expect(result.steps.find(({ verb }) => verb === 'fault')!.hit).toEqual(['s1']);
  },
);
