/** A simulated command that cannot reach a real process does not prove a refusal. */

import { expect, test } from 'vitest';
import { IDLE, playMember, TWO } from './support.ts';

const CODES = ['check/script-incomplete', 'check/real-disk'];

async function strictNotes(step: object): Promise<unknown[]> {
  const run = await playMember(IDLE, [step], TWO);
  run.expectPassed();
  return run.result.vacuous
    .filter((note) => note.effect !== 'informs' && CODES.includes(note.code!))
    .map(({ code }) => code);
}

test.each([
  { host: 'c1', run: 'nc -z s1 5432', exit: 1 },
  { host: 'c1', run: 'curl -s s1:2379/health || echo down', expect: 'down' },
  { host: 's1', run: 'nc -z localhost 5432', exit: 1 },
  { host: 's1', run: 'pgrep sleep', exit: 1 },
  { host: 's1', run: 'pkill postgres', exit: 1 },
  { host: 's1', run: '! pidof sleep' },
  { host: 's1', run: 'ps -e' },
  { host: 's1', run: 'pkill postgres || true' },
  { host: 's1', run: 'pgrep -f Member-worker', exit: 1 },
  { host: 's1', run: 'systemctl is-active postgresql', exit: 3 },
  { host: 's1', run: 'ss -ltn | grep -q 5432 || echo closed', expect: 'closed' },
  { host: 's1', run: 'ps -e', expect: { not: { contains: 'sleep' } } },
  { host: 's1', run: 'ss -ltnp | grep Member', exit: 1 },
  { host: 'c1', run: 'Member < package.json', exit: 1 },
  { host: 's1', run: 'lsof -i :5432', exit: 1 },
  { host: 's1', run: 'ss -ltn | grep 5432', exit: 1 },
  { host: 'c1', run: 'ssh s1 pgrep sleep', exit: 1 },
])('%j fails a strict run', async (step) => {
  expect(await strictNotes(step)).toEqual(['check/script-incomplete']);
});

test('so does setting the clock of its host', async () => {
  const step = { host: 's1', run: "date -s '2030-01-01 00:00:00'" };
  expect(await strictNotes(step)).toEqual(['check/real-disk']);
});

test.each([
  { host: 's1', run: 'nc -z c1 5432', exit: 1 },
  { host: 'c1', run: 'pgrep sleep', exit: 1 },
  { host: 's1', run: 'pgrep Member' },
  { host: 's1', run: 'ps aux | grep "[M]ember"' },
  {
    host: 'c1',
    run: 'Member > /no/out',
    expect: { exit: 1, stderr: { contains: 'No such file' } },
  },
  { host: 'c1', run: 'cat < package.json', exit: 1 },
  { host: 's1', run: 'ss -ltn | grep -w 22' },
])('%j does not', async (step) => {
  expect(await strictNotes(step)).toEqual([]);
});
