/**
 * Master election: all candidates try to create the same ephemeral znode, and the losers wait until it is
 * deleted. Each write of the master is conditional on this znode, so a former master does no harm.
 */

import { NaiveMutex } from '../../../core/plugin/zookeeper.ts';
import { ensembleInReach, zooKeeperPeers } from '../../zookeeper/api.ts';
import { connectToZooKeeper, processName, type Sys } from '../connection.ts';

export const masterCandidate = {
  summary: 'Acts as the master while it owns `/master/lock`',
  aliases: ['candidate'],
  states: ['backup', 'master'],
  standing: { master: 'leads' },
  quorum: ensembleInReach,
  hooks: { careless: 'keeps working after it has stopped being the master' },
  async main(sys: Sys<'backup' | 'master', 'careless'>) {
    const { every, quorum } = sys.conf('recipes.properties');
    const zk = await connectToZooKeeper(sys);
    sys.publish({ peers: zooKeeperPeers(quorum) });

    const isCareless = () => sys.hook('careless');
    for (;;) {
      sys.state('backup');
      const held = await new NaiveMutex(zk, '/master').acquire(processName(sys));
      sys.state('master');
      while (!held.lost.settled || isCareless()) {
        const number = await zk.increment('/jobs', isCareless() ? undefined : held);
        if (number !== undefined) sys.observe('master-worked', { number, token: held.token });
        await sys.sleep(every, isCareless() ? undefined : held.lost);
      }
      await held.release();
    }
  },
} as const;
