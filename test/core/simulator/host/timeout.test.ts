import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

/** The daemon gives up after a timeout, which the first step matches by its label and the second fails on. */
async function giveUp(label: string, description: string) {
  const plugin = definePlugin({
    name: 'waiter',
    summary: 'Gives up',
    roles: {
      Waiter: {
        summary: 'Gives up',
        states: ['waiting', 'resigned'],
        main(sys) {
          sys.state('waiting');
          sys.timer(5_000, () => sys.state('resigned'), { label, description });
          return sys.forever();
        },
      },
    },
  });
  const timeline = [
    { wait: '6s' },
    { expect: { event: 'process/timed-out', label: 'no reply' } },
    { expect: { role: 'Waiter', host: 'a', is: 'waiting' } },
  ];
  const cluster = { hosts: { a: { roles: ['Waiter'] } } };
  return (await play({ cluster, timeline }, { plugins: [plugin] })).result;
}

test("reports show a timeout's description, while scenarios and the trace hash use its label", async () => {
  const first = await giveUp('no reply', 'a reply');
  const reworded = await giveUp('no reply', 'the peer');
  expect(reworded.failure?.step).toBe('3');
  expect(reworded.failure?.causes.map(({ sentence }) => sentence)).toContain(
    'times out waiting for the peer',
  );
  expect(reworded.traceHash).toBe(first.traceHash);
  expect((await giveUp('silence', 'no reply')).failure?.step).toBe('2');
});
