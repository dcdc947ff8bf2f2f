/** Which chains check the service before healing. A check after more than one survivable loss would raise false alarms. */

import { expect, test } from 'vitest';
import { onlyLoss } from '../../../../features/explore/storm/ending.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  RESTART_DAEMONS_ACTION,
  type StormAction,
} from '../../../../features/explore/storm/storm.ts';

function fault(kind: string, hosts: string[], options = {}): StormAction {
  const victims = [{ hosts, hitsOne: false, role: 'Worker' }];
  return { kind, step: { fault: kind, ...options }, victims, isUntimed: true };
}

const KILL = fault('kill', ['a']);
const SURVIVABLE = [KILL, fault('pause', ['a']), fault('partition', ['a'])];
const COMMAND: StormAction = { kind: 'drain', step: { run: 'drain' } };
const HEALTHY: StormAction = { step: { expect: { cluster: 'whole' } }, phase: 'after-healing' };

const lossOf = (actions: StormAction[]) => onlyLoss([...actions, createWaitAction(1)], SURVIVABLE);

test.each([
  ['one survivable loss', [KILL]],
  ['a command and a loss', [COMMAND, KILL]],
  ['a loss that follows a verified recovery', [KILL, HEAL_EVERYTHING_ACTION, HEALTHY, KILL]],
])('the service is checked after %s', (_, actions) => {
  expect(lossOf(actions)).toBe(KILL);
});

test.each([
  ['a command alone', [COMMAND]],
  ['the loss of a single point of failure', [fault('kill', ['b'])]],
  ['two faults', [fault('pause', ['a']), KILL]],
  ['two faults around a command', [KILL, COMMAND, KILL]],
  ['the loss of two hosts', [fault('kill', ['a', 'b'])]],
  ['the loss of all processes on a host', [fault('kill', ['a'], { process: 'each Worker' })]],
  ['a partition', [fault('partition', ['a'])]],
  ['a fault that ends by itself', [fault('pause', ['a'], { for: '1s' })]],
  ['a restart', [KILL, RESTART_DAEMONS_ACTION]],
  ['a command that stops the service', [{ ...COMMAND, stops: true }, KILL]],
  ['a command that may remove the spare worker', [{ ...COMMAND, undo: {} }, KILL]],
])('the service is not checked after %s', (_, actions) => {
  expect(lossOf(actions)).toBeUndefined();
});

test('a command that must be undone may also have removed the successor of the leader', () => {
  const killLeader = fault('kill', ['a'], { process: 'leader Worker' });
  const selectedBy = { role: 'Worker', state: 'leader' };
  const loss = {
    ...killLeader,
    victims: [{ ...killLeader.victims![0]!, hitsOne: true, selectedBy }],
  };

  expect(onlyLoss([COMMAND, KILL, createWaitAction(1)], [loss])).toBe(loss);
  expect(onlyLoss([{ ...COMMAND, undo: {} }, KILL, createWaitAction(1)], [loss])).toBeUndefined();
});
