/** The handle and the captures of a command that runs on several hosts. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { failureOf, resultOf } from '../lamp.ts';

const NAMES = '{ host: [m2, m1], run: "hostname; hostname | grep -q 2", exit: any, as: h }';

const echoes = (placeholder: string, text: string) =>
  JSON.stringify({ host: 'm1', run: `echo '\${{ ${placeholder} }}'`, expect: text });

async function noteEffects(...steps: string[]): Promise<number[]> {
  const { failure, vacuous } = await resultOf(steps);
  expect(failure).toBeUndefined();
  return vacuous.filter(({ code }) => code === 'check/some-hosts').map(({ effect }) => effect);
}

test.each([
  ['h.all.stdout', 'm2\nm1'],
  ['h.all.exit', '0\n1'],
  ['h.m2.output', 'm2'],
  ['h.m1.exit', '1'],
  ['h.other.stdout', 'm2'],
])('`%s` is %j, without a note', async (placeholder, text) => {
  expect(await noteEffects(NAMES, '{ let: { other: m2 } }', echoes(placeholder, text))).toEqual([]);
});

test('`all` keeps the order of the hosts when they finish in another', async () => {
  const run = 'hostname | grep -q 1 && sleep 1; hostname';
  const step = JSON.stringify({ host: ['m1', 'm2'], 'at once': true, run, as: 'h' });
  expect(await noteEffects(step, echoes('h.all.stdout', 'm1\nm2'))).toEqual([]);
});

test('a loop can ask for the result of each host', async () => {
  const steps = [{ host: 'n', run: 'hostname', expect: '${{ h.${{ n }}.stdout }}' }];
  expect(await noteEffects(NAMES, JSON.stringify({ each: { n: ['m1', 'm2'] }, steps }))).toEqual(
    [],
  );
});

test('a value without a host gets a note, which fails a strict run if the hosts differ', async () => {
  expect(await noteEffects(NAMES, echoes('h.stdout', 'm1'))).toEqual(['doubts']);
  expect(await noteEffects(NAMES, echoes('h.stderr', ''))).toEqual(['informs']);
});

test('a capture from several hosts gets the note once it is used', async () => {
  const captures = '{ host: [m1, m2], run: hostname, expect: "m<int as n>" }';
  const again = '{ host: m1, run: hostname, expect: "m<int as n>" }';
  expect(await noteEffects(captures)).toEqual([]);
  expect(await noteEffects(`{ parallel: [${captures}] }`, echoes('n', '2'))).toEqual(['doubts']);
  expect(await noteEffects(captures, again, echoes('n', '1'))).toEqual([]);
});

test('`since` counts the events of every host', async () => {
  const turns = '{ host: [m1, m2], run: turn on, as: h }';
  const both = '{ expect: { event: lamp/turned, times: 2 }, since: h, within: 1s }';
  expect(await noteEffects(turns, both)).toEqual([]);
});

test('a host on which the command did not run fails the step', async () => {
  const failure = await failureOf(['{ host: m1, run: "true", as: h }', echoes('h.m2.exit', '0')]);
  expect(failure?.message).toContain('no result on m2');
});

test('an unknown host is rejected', async () => {
  await expect(resultOf([NAMES, echoes('h.m3.stdout', '')])).rejects.toThrow('`m3`');
});

test('a host without output keeps its line in `all`', async () => {
  const step = '{ host: [m2, m1], run: "hostname | grep 1", exit: any, as: h }';
  const count = JSON.stringify({
    host: 'm1',
    run: "echo '${{ h.all.stdout }}' | wc -l",
    expect: '2',
  });
  expect(await noteEffects(step, count)).toEqual([]);
});

test('a short name selects the result of its host', async () => {
  const timeline = [
    { host: 'all', run: 'hostname -s', as: 'h' },
    { host: 'm2', run: 'echo ${{ h.m1.stdout }}', expect: 'm1' },
  ];
  (
    await play({ cluster: { hosts: ['m1.example.com', 'm2.example.com'] }, timeline })
  ).expectPassed();
});
