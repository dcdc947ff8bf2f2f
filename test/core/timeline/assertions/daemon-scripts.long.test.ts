/** A daemon's script that the simulated host could not run in full. */

import { expect, test } from 'vitest';
import { strictResult, strictVerdict } from '../../../support/strict.ts';

const NOTE = 'check/script-incomplete';
const withHook = (script: string) => `timeline:
  - { host: m1, write: /root/hook.sh, content: ${JSON.stringify(script)} }
  - { wait: 61s }
  - { expect: { count: Agent, is: 2 } }`;

test.each([
  ['python3 -c "print(1)"', 'python3'],
  ['if smartctl -H /dev/sda 2>/dev/null | grep -q FAILED; then echo ERROR; fi', 'smartctl'],
  ['state=$(/opt/raid/status) || true', '/opt/raid/status'],
  ['ssh m2 "sudo ipmitool power off 2>/dev/null || true"', 'ipmitool'],
  ['ssh m2 ssh c1 python3 fence.py', 'python3'],
  ['timeout 5 sensors', 'sensors'],
  ["echo '#!/usr/bin/ruby' >/tmp/a; chmod +x /tmp/a; /tmp/a", '/usr/bin/ruby'],
])("a run is in doubt if a daemon's script was incomplete: %s", async (script, program) => {
  expect(await strictVerdict(withHook(script))).toBe(NOTE);
  const { vacuous } = await strictResult(withHook(script));
  expect(vacuous.filter(({ code }) => code === NOTE)).toMatchObject([
    { check: 'Agent', why: expect.stringContaining(program) },
  ]);
});

test.each([
  withHook('df / | grep -q 100% && echo ERROR'),
  withHook('ssh m2 exit 127'),
  withHook('if false; then smartctl -H /dev/sda; fi; exit 127'),
  'timeline: [{ wait: 1s }, { host: c1, run: ssh m1 smartctl, exit: 127 }]',
])("a run passes if no daemon's script lacked a program: %s", async (text) => {
  expect(await strictVerdict(text)).toBe('passed');
});

test("a program that a step lacks is blamed on the step, and not on the host's daemon", async () => {
  const { vacuous } = await strictResult(
    'timeline: [{ host: m1, run: "smartctl; python3; true" }]',
  );
  expect(vacuous).toMatchObject([
    { code: NOTE, check: expect.stringContaining('smartctl; python3') },
  ]);
});

test('a cluster can suppress the incomplete-script note', async () => {
  const without = [{ warning: NOTE, because: 'the real hosts lack it too' }];
  expect(await strictVerdict(withHook('sensors'), { without })).toBe('passed');
});
