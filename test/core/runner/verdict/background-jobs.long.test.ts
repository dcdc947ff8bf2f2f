/** A background job that outlives the run leaves it unknown only if it would have caused a disruption. */

import { expect, test } from 'vitest';
import { strictResult, strictVerdict } from '../../../support/strict.ts';

const NOTE = 'check/harm-pending';
const BOTH_RUN = '{ expect: { count: Agent, is: 2 } }';
const scenario = (command: string, last = BOTH_RUN) => `timeline:
  - { wait: 1s }
  - { host: m1, run: ${JSON.stringify(command)} }
  - ${last}`;

test.each([
  ['ssh m2 COMMAND &', 'reboot'],
  ['nohup sh -c "sleep 2; COMMAND" &', 'reboot'],
  ['(sleep 30; COMMAND) &', 'pkill -f Agent'],
  ['(sleep 30; COMMAND) &', 'pkill -STOP -f Agent'],
  ['(sleep 30; COMMAND) &', 'tool=iptables; $tool -A INPUT -j DROP'],
  ['(sleep 3600; COMMAND) &', 'shutdown -r +5'],
  ['echo "sleep 5; COMMAND" >job.sh; bash job.sh &', 'poweroff'],
  ['ssh m2 "(sleep 5; COMMAND) >/dev/null 2>&1 &"', 'reboot'],
  ['while true; do sleep 100; COMMAND; done &', 'reboot'],
])('`%s` is in doubt with %s, but not with a harmless command', async (job, disruption) => {
  const resultWith = (command: string) => strictResult(scenario(job.replace('COMMAND', command)));
  const disrupted = await resultWith(disruption);
  expect(disrupted.passed).toBe(false);
  expect(disrupted.vacuous).toContainEqual(
    expect.objectContaining({ code: NOTE, at: expect.objectContaining({ line: 3 }) }),
  );
  expect((await resultWith('date')).failure).toBeUndefined();
});

test.each([
  '{ expect: { file: /etc/hosts, host: m1 } }',
  '{ wait: 1s }\nalways: { file: /etc/hosts, host: m1 }',
  '{ wait: 1s }\neventually: { file: /etc/hosts, host: m1 }',
  '{ wait: 1s }\neventually: { host: m1, run: test -e /etc/hosts }',
  '{ wait: 1s }\neventually: [{ file: /etc/hosts, host: m1 }, { host: m1, run: mkdir /once }]',
  `{ expect: { file: /etc/hosts, host: m1 } }
eventually: { name: known, file: /missing, host: m1 }
fails: { by: known }`,
])('a background job counts as disruptive if it makes this check false: %s', async (last) => {
  expect(await strictVerdict(scenario('(sleep 2000; rm /etc/hosts) &', last))).toBe(NOTE);
  expect(await strictVerdict(scenario('(sleep 9; ls /etc/hosts) &', last))).toBe('passed');
});

test.each([
  ['sleep 100000 &', BOTH_RUN],
  ['(sleep 9; reboot) & kill $!', '{ wait: 1s }'],
  ['(sleep 9; pkill -f Agent) &', '{ wait: 10s }'],
])('`%s` leaves no pending job after %s', async (command, last) => {
  const { vacuous } = await strictResult(scenario(command, last));
  expect(vacuous.filter(({ code }) => code)).toEqual([]);
});

test('the note says what a disruptive background job would have done', async () => {
  const { failure } = await strictResult(scenario('(sleep 2000; reboot) &'));
  expect(failure?.message).toContain('m1 shuts down');
});

test('a job that sleeps too long to be observed is not assumed to be harmless', async () => {
  expect(await strictVerdict(scenario('(sleep 30d; reboot) &'))).toBe(NOTE);
});

test('a cluster can suppress the pending-harm note', async () => {
  const without = [{ warning: NOTE, because: 'it is a safety net' }];
  expect((await strictResult(scenario('(sleep 2000; reboot) &'), { without })).passed).toBe(true);
});

test.each([
  ['echo reboot | at now + 1 minute || true', true],
  ['sudo systemd-run --on-active=5 reboot || true', true],
  ['echo reboot | /usr/bin/at now || true', true],
  ['echo "* * * * * reboot" | crontab - || true', true],
  ['crontab -u root -l || crontab -r || true', false],
  ['command -v at || echo at noon', false],
])('`%s` would have scheduled a job: %s', async (command, isNoted) => {
  const { vacuous } = await strictResult(scenario(command));
  expect(vacuous.some(({ code }) => code === 'check/job-not-scheduled')).toBe(isNoted);
});

test('a background client may exit after the checks that rely on it, but must not cause a disruption afterwards', async () => {
  const last = '{ wait: 1s }\neventually: { file: /root/out, host: m1 }';
  const client = '(echo held; sleep 60) | cat >out; rm out';
  expect((await strictResult(scenario(`(${client}) &`, last))).failure).toBeUndefined();
  expect((await strictResult(scenario(`(${client}; reboot) &`, last))).failure?.by).toBe(NOTE);
});
