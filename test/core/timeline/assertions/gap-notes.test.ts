/** A command that did not run proves nothing. */

import { expect, test } from 'vitest';
import { failingLevel } from '../../../../core/scenario/strict-levels.ts';
import { resultOf } from '../lamp.ts';

/** `strict`: the step's note fails a strict run. */
async function noteOf(step: object, script = ''): Promise<'strict' | 'informs' | 'none'> {
  const steps = [{ write: '/tmp/script', content: script }, step];
  const { failure, vacuous } = await resultOf(
    steps.map((one) => JSON.stringify({ host: 'm1', ...one })),
  );
  expect(failure).toBeUndefined();
  const levels = vacuous.filter(({ code }) => code === 'check/script-incomplete').map(failingLevel);
  if (levels.length === 0) return 'none';
  return Math.min(...levels) === 5 ? 'strict' : 'informs';
}

test.each([
  { run: 'psql -c select', exit: 'nonzero' },
  { run: 'psql 2>/dev/null', exit: 'any', expect: '' },
  { run: 'psql 2>/dev/null || echo unavailable', expect: 'unavailable' },
  { run: '! psql' },
  { run: 'psql > out; wc -l < out', expect: '0' },
  { run: 'kubectl get pod', exit: 'any', expect: { output: { contains: 'not found' } } },
  { type: 'INSERT INTO t', terminal: 'alice' },
  { run: 'if psql; then echo up; fi' },
  { run: 'psql | wc -l', expect: { stdout: '0' } },
  { run: 'test -z "$(psql)"' },
  { run: "bash -c 'psql; exit 1'", exit: 1 },
  { run: 'timeout 5 psql', exit: 'nonzero' },
  { run: 'sudo psql', exit: 'nonzero' },
  { run: './psql', exit: 'nonzero' },
  { run: 'sh ./write.sh', exit: 'nonzero' },
  { run: '. ./write.sh || echo refused', expect: 'refused' },
  { run: 'touch write.sh; ./write.sh', exit: 'nonzero' },
  { run: 'psql; test $? -ne 0' },
  { run: 'psql', exit: 'any', as: 'written' },
  { run: 'psql || true', expect: '' },
  { run: 'psql | grep -c secret || true', expect: '0' },
  { run: 'ssh m2 psql | grep -c secret || true', expect: '0' },
  { run: 'sudo psql || echo unavailable', expect: 'unavailable' },
  { run: "bash -c 'cd; psql' || echo unavailable", expect: 'unavailable' },
  { run: 'psql; echo done', expect: { not: { contains: 'secret' } } },
  { run: 'etcdctl get k', exit: 'nonzero', expect: { stderr: { contains: 'not found' } } },
  { run: "bash -c 'echo > /dev/tcp/m2/22'", exit: 'nonzero' },
  { run: 'ssh m2 psql', exit: 'nonzero' },
  { run: "ssh m2 'psql || echo unavailable'", expect: { contains: 'unavailable' } },
  { run: 'ps --forest || echo refused', expect: 'refused' },
])('the pass of %j rests on a command that did not run', async (step) => {
  expect(await noteOf(step)).toBe('strict');
});

test.each([
  { run: 'psql; echo next', expect: { contains: 'next' } },
  { run: 'psql || true' },
  { run: 'psql', exit: 'any' },
  { run: 'tput bold >> log; hostname' },
  { run: '{ tput bold; hostname; } > log' },
  { run: 'hostname; tput sgr0', exit: 'any', expect: 'm1' },
  { run: 'f() { tput bold; hostname; }; f | grep m1' },
  { run: 'tput bold || true; hostname | grep ERROR || true', expect: '' },
  { run: "bash -c '. /etc/default/app; hostname' && echo up", expect: 'm1\nup' },
  { run: "bash -c 'tput bold; hostname' | cat", expect: 'm1' },
  { run: 'psql; echo $?', expect: '127' },
  { run: 'bold=$(tput bold || true); echo done', expect: 'done' },
  { run: "bash -c 'tput bold || true; echo done' | cat", expect: 'done' },
  { run: "bash -c 'tput bold || true; exit 3'", exit: 3 },
  { run: "ssh m2 'tput bold || true' && echo reached", expect: 'reached' },
])('%j only informs, since nothing uses the result', async (step) => {
  expect(await noteOf(step)).toBe('informs');
});

test.each([
  { run: 'psql', exit: 127 },
  { run: 'psql', exit: 'nonzero', expect: { stderr: { contains: 'command not found' } } },
  { run: 'which psql', exit: 1 },
  { run: 'timeout 3 ssh m2 hostname', expect: 'm2' },
  { run: 'false', exit: 'nonzero' },
])('%j gets no note', async (step) => {
  expect(await noteOf(step)).toBe('none');
});

test('the gap of a background job belongs to the step that has started it', async () => {
  const { vacuous } = await resultOf([
    '{ host: m1, run: "(sleep 1; psql) &" }',
    '{ host: m1, run: "sleep 2; false", exit: nonzero }',
  ]);
  const notes = vacuous.filter(({ code }) => code === 'check/script-incomplete');
  expect(notes).toMatchObject([{ at: { line: 2 }, isMinor: true }]);
});

test.each([
  ['mail root || true; exit 2', '', 'informs'],
  ['pg_dump -f dump; test -s dump', '', 'strict'],
  ['psql 2> errors; if [ -s errors ]; then exit 1; fi', '', 'strict'],
  ['psql', '', 'strict'],
  ['psql || exit 1', '', 'strict'],
  ['psql > out; grep -q row out', '', 'strict'],
  ['psql; echo done', '| grep -q row', 'strict'],
  ["ssh m2 'psql; echo done' | grep -q row", '', 'strict'],
  ["trap 'exit 1' ERR; psql", '', 'strict'],
  ['set -e; . /etc/default/app; true', '', 'strict'],
])('the expected failure of the script `%s` %s gets a note: %s', async (script, rest, note) => {
  expect(await noteOf({ run: `bash /tmp/script ${rest}`, exit: 'nonzero' }, script)).toBe(note);
});
