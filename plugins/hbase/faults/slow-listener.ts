/** `hbase/slow-listener`: shows why a listener of the ZooKeeper watcher must not block. */

import { defineFault, t } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export const slowListener = defineFault({
  summary: 'Makes each listener on the ZooKeeper watcher take 5 s, which delays the others',
  options: {
    process: t.oneOf(['HMaster', 'HRegionServer'], {
      about: 'the process whose watcher is slowed down',
      default: 'HMaster',
    }),
    host: t.selector({ about: 'the host that runs the process', default: 'active HMaster' }),
  },
  example: { fault: 'hbase/slow-listener', host: 'm1', for: '30s' },
  draw: () => undefined,
  begin: (world, { process, host }) => world.process(process, host).hook('slow-listener', true),
  end: (world, { process, host }) => world.process(process, host).hook('slow-listener', false),
  kinds: ['hbase/listener-called'],
  tookEffect: (trace) => trace.any('listener-called'),
  describe: (world, { process, host }) => [
    msg`[listeners-have-been-slow] the ZooKeeper listeners of ${process} on ${world.process(process, host).host} have been slow`,
  ],
});
