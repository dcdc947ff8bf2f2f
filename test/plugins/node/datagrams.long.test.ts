/** UDP between the Node programs of two hosts. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { printed, project, scenarioOf } from './support.ts';

const SENT = 300;
const ALL = Array.from({ length: SENT }, (_, number) => number);

const APP = `const socket = require('dgram').createSocket('udp4');
const [, , target] = process.argv;
if (!target) socket.on('message', (data) => console.log(String(data))).bind(9, () => socket.addMembership('239.1.1.1'));
else socket.bind(() => {
  socket.setBroadcast(true);
  let number = 0;
  const next = () => socket.send(String(number++), 9, target, () => number < ${SENT} ? setTimeout(next, 2) : socket.close());
  next();
});`;

/** The numbers that m1 gets from m2 under these faults. */
async function received(faults: readonly object[], target = 'm1'): Promise<number[]> {
  const script = join(project({ 'app.js': APP }), 'app.js');
  const timeline = [
    ...faults,
    { host: 'm2', run: `App ${target}` },
    { heal: 'everything' },
    { wait: '1s' },
  ];
  const run = await play(scenarioOf({ script }, timeline, ['m1']));
  run.expectPassed();
  return printed(run, 'm1').map(Number);
}

const between = ['m1', 'm2'];

test.each(['m1', '255.255.255.255', '239.1.1.1'])('all datagrams to %s arrive', async (target) => {
  expect(await received([], target)).toEqual(ALL);
});

test('nothing arrives for a group that the socket has not joined, or through a partition', async () => {
  expect(await received([], '239.1.1.2')).toEqual([]);
  expect(await received([{ fault: 'partition', between }])).toEqual([]);
});

test('lost datagrams are not sent again', async () => {
  const { length } = await received([{ fault: 'loss', between, rate: '50%' }]);
  expect(length).toBeGreaterThan(SENT * 0.4);
  expect(length).toBeLessThan(SENT * 0.6);
});

test('jitter lets datagrams overtake each other', async () => {
  const numbers = await received([{ fault: 'delay', between, by: '10ms', jitter: '50ms' }]);
  expect(numbers).not.toEqual(ALL);
  expect(numbers.toSorted((a, b) => a - b)).toEqual(ALL);
});

test('a paused process gets as many as its buffer holds', async () => {
  expect(await received([{ fault: 'pause', process: 'App' }])).toEqual(ALL.slice(0, 277));
});

test.each([
  ['before', []],
  ['after', ['1']],
])('a program that is paused %s `send` sends nothing more', async (when, arrived) => {
  const app = `const socket = require('dgram').createSocket('udp4');
socket.on('message', (data) => console.log(String(data))).bind(9);
if (require('os').hostname() === 'm2')
  setTimeout(() => ['1', '2'].forEach((text) => socket.send(text, 9, 'm1')), 3000);`;
  const script = join(project({ 'app.js': app }), 'app.js');
  const pause = { fault: 'pause', process: 'App', host: 'm2', [when]: { call: 'send' } };
  const kill = { fault: 'kill', process: 'App', host: 'm2' };
  const run = await play(scenarioOf({ script }, [pause, { wait: '5s' }, kill], between));
  run.expectPassed();
  expect(printed(run, 'm1')).toEqual(arrived);
});
