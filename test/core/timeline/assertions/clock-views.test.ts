/** A view that reads the clock changes without an event, and a check must still see that. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const LEASE_MS = 5_000;

async function watch(wait: string, readsClock = true) {
  let readings = 0;
  const lease = definePlugin({
    name: 'lease',
    summary: 'A spare daemon that never renews its lease',
    roles: {
      Spare: {
        summary: 'Can take over until its lease expires',
        states: ['up'],
        main(sys) {
          const untilMs = sys.clock.monotonic() + LEASE_MS;
          sys.expose('has-lease', () => {
            readings++;
            return !readsClock || sys.clock.monotonic() < untilMs;
          });
          sys.state('up');
          return sys.forever();
        },
      },
    },
    redundancy: {
      asks: { role: 'Spare', view: 'has-lease' },
      check: (world, answerOf) => ({
        holds: world.processes('Spare').every((spare) => answerOf(spare) === true),
        saw: 'the lease has expired',
      }),
    },
  });
  const cluster = { hosts: { h1: { roles: 'Spare' } } };
  const scenario = { cluster, timeline: [{ wait }], always: { cluster: 'redundant' } };
  const { result } = await play(scenario, { plugins: [lease] });
  return { result, readings };
}

test('`always` fails when a lease expires on an idle host', async () => {
  const { result } = await watch('1m');
  expect(result.failure).toMatchObject({ by: 'always' });
  expect(result.failure!.atMs).toBeLessThan(LEASE_MS + 1_100);
});

test('a view that reads the clock does not change the trace while its answer stays the same', async () => {
  const [polled, plain] = [await watch('3s'), await watch('3s', false)];
  expect(polled.result).toMatchObject({ passed: true, traceHash: plain.result.traceHash });
});

test('a view that does not read the clock is not polled', async () => {
  expect((await watch('1m', false)).readings).toBeLessThan(10);
});
