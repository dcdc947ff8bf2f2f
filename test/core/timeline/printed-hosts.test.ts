/** A host as a text that a command has printed. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  hosts: { 'm1.example.com': {}, m2: { ip: '10.0.0.2' }, m3: { aliases: ['nn'] } },
};

function playWith(printed: string, step: unknown) {
  const ask = { host: 'm2', run: `printf '${printed}'`, as: 'asked' };
  return play({
    cluster,
    start: 'bare',
    timeline: [ask, { let: { named: '${{ asked.stdout }}' } }, step],
  });
}

test.each([
  ['m1', ['m1.example.com']],
  ['10.0.0.2:9866', ['m2']],
  ['nn,16020,1735689600000', ['m3']],
  ['m3\\nm2\\n', ['m3', 'm2']],
  ['m2:2181,m3:2181', ['m2', 'm3']],
])('the output `%s` selects the hosts %j', async (printed, hosts) => {
  const steps = [
    { host: '${{ asked.stdout }}', run: 'true' },
    { host: 'named', run: 'true' },
    { each: { h: '${{ named }}' }, steps: [{ host: 'h', run: 'true' }] },
  ];
  const run = (await playWith(printed, { steps })).expectPassed();
  const typedOn = run.steps.flatMap(({ commands }) => commands).map(({ host }) => host);
  expect(typedOn.slice(1)).toEqual([...hosts, ...hosts, ...hosts]);
});

test.each([
  ['', '`named` is empty, so it names no host'],
  ['m2 m9', '`named` has `m9`, which is no host of the cluster'],
])('using the output `%s` as a selector fails the step', async (printed, message) => {
  const run = await playWith(printed, { fault: 'power-off', host: 'named' });
  expect(run.failure?.message).toBe(message);
});
