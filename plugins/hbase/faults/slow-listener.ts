/** `hbase/slow-listener`: shows why a listener of the ZooKeeper watcher must not block. */

import { defineFault, t } from '../../../core/plugin/index.ts';

export const slowListener = defineFault({
  summary: 'Each listener of the ZooKeeper watcher takes 5 s, and delays the others',
  options: {
    process: t.oneOf(['HMaster', 'HRegionServer'], { about: 'whose watcher', default: 'HMaster' }),
    host: t.selector({ about: 'the host of the process', default: 'active HMaster' }),
  },
  example: { fault: 'hbase/slow-listener', host: 'm1', for: '30s' },
  draw: () => undefined,
  begin: (world, { process, host }) => world.process(process, host).hook('slow-listener', true),
  end: (world, { process, host }) => world.process(process, host).hook('slow-listener', false),
  kinds: ['hbase/listener-called'],
  tookEffect: (trace) => trace.any('listener-called'),
});
