/** One callback serves many turns. Each must still be like a turn of the event loop. */

import { expect, test, vi } from 'vitest';
import {
  canDrainNow,
  drainMicrotasks,
  drainNow,
  outsideMicrotasks,
} from '../../../../core/simulator/kernel/microtasks.ts';

const MANY = 100;

test('all woken code has finished after each turn', async () => {
  let finished = 0;
  const woken = async () => {
    for (let hop = 0; hop < 20; hop++) await new Promise((resolve) => process.nextTick(resolve));
    finished++;
  };
  for (let count = 1; count <= MANY; count++) {
    void woken();
    await drainMicrotasks();
    expect(finished).toBe(count);
  }
});

test('outside microtasks, woken code finishes immediately and cannot drain the queue itself', async () => {
  const seen: unknown[] = [];
  const woken = async () => {
    for (let hop = 0; hop < 20; hop++) await new Promise((resolve) => process.nextTick(resolve));
    seen.push(['woken', canDrainNow()]);
  };
  await outsideMicrotasks(() => {
    void woken();
    drainNow();
    seen.push(['kernel', canDrainNow()]);
  });
  expect(seen).toEqual([
    ['woken', false],
    ['kernel', true],
  ]);
  expect(canDrainNow()).toBe(false);
});

test('an unhandled rejection is reported in its own turn', async () => {
  const reported: unknown[] = [];
  const original = process.emit.bind(process) as (name: string, ...rest: unknown[]) => boolean;
  const emit = vi.spyOn(process, 'emit').mockImplementation(((name: string, ...rest: unknown[]) => {
    // The test runner's own messages arrive as events too, and it waits for ever for one that is lost.
    if (name !== 'unhandledRejection') return original(name, ...rest);
    reported.push(rest[0]);
    return true;
  }) as typeof process.emit);
  try {
    for (let count = 0; count < MANY; count++) {
      void Promise.reject(count);
      await drainMicrotasks();
      expect(reported.splice(0)).toEqual([count]);
    }
  } finally {
    emit.mockRestore();
  }
});

test('the thread receives messages during a long series of turns', async () => {
  const { port1, port2 } = new MessageChannel();
  let isHeard = false;
  port1.once('message', () => {
    isHeard = true;
  });
  await drainMicrotasks();
  port2.postMessage('');
  for (let count = 0; count < MANY; count++) await drainMicrotasks();
  port1.close();
  expect(isHeard).toBe(true);
});
