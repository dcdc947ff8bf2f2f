/** A fault can fire after each system call that a scenario may name, and before the next statement. */

import { test } from 'vitest';
import { definePlugin, type System } from '../../../../../core/plugin/index.ts';
import { play } from '../../../../support/play.ts';

const CALLS: Record<string, (sys: System) => unknown> = {
  listen: (sys) => sys.net.listen(7000, () => {}),
  connect: (sys) => sys.net.connect('m1', 22),
  close: (sys) => sys.net.connect('m1', 22).close(),
  spawn: (sys) => sys.spawn(['sleep', '1']),
  kill: (sys) => sys.kill(sys.spawn(['sleep', '1']).pid, 'TERM'),
  lock: (sys) => sys.lock('a').acquire(),
  unlock: (sys) => sys.lock('a').release(),
  read: (sys) => sys.stdin.readLine(),
  exit: (sys) => sys.exit(0),
};

test.each(Object.entries(CALLS))('an armed fault fires after a `%s` call', async (call, make) => {
  const app = definePlugin({
    name: 'app',
    summary: 'Makes one call',
    roles: {
      Caller: {
        summary: 'Makes the call',
        states: ['up'],
        async main(sys) {
          sys.state('up');
          await sys.sleep(2_000);
          await make(sys);
          sys.disk.write('/tmp/next', '');
        },
      },
    },
  });
  const timeline = [
    { fault: 'kill', process: 'Caller', after: { call } },
    { expect: { file: '/tmp/next', host: 'm1', exists: false }, for: '3s' },
  ];
  const cluster = { hosts: { m1: { roles: ['Caller'] } } };
  (await play({ cluster, timeline }, { plugins: [app] })).expectPassed();
});
