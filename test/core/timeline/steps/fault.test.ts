/** A plugin's fault sees the same world whether it is injected at once or armed. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const mine = definePlugin({
  name: 'mine',
  summary: 'A fault that depends on an event of its plugin',
  events: { hello: t.event({}, () => 'hello') },
  commands: {
    hi: { summary: 'Says hello', usage: 'hi', main: (sys) => void sys.observe('hello') },
  },
  faults: {
    off: {
      summary: 'Powers off m2 if a host has said hello',
      options: {},
      kinds: ['mine/hello'],
      example: { fault: 'mine/off' },
      begin(world) {
        if (world.any('hello')) world.power('m2', false);
      },
    },
  },
});

test("an armed fault matches its plugin's events without their prefix", async () => {
  const timeline = [
    { host: 'm1', run: 'hi' },
    { host: 'm2', run: '(sleep 1; hi) &' },
    { fault: 'mine/off', after: { event: 'mine/hello' } },
    { wait: '2s' },
  ];
  const cluster = { plugins: ['mine'], hosts: ['m1', 'm2'] };
  const { result } = await play({ cluster, timeline }, { plugins: [mine] });
  expect(result.failure).toBeUndefined();
});
