/** A naming service: ZooKeeper numbers sequential znodes, so their names are unique. */

import { isOutage } from '../../zookeeper/api.ts';
import { connectToZooKeeper, type Sys } from '../connection.ts';

export const idMaker = {
  summary: 'Periodically allocates a unique name under `/names`',
  states: ['naming'],
  async main(sys: Sys<'naming'>) {
    const { every } = sys.conf('recipes.properties');
    const zk = await connectToZooKeeper(sys);
    await zk.ensure('/names');
    sys.state('naming');

    for (;;) {
      try {
        const path = await zk.create('/names/id-', null, { mode: 'persistentSequential' });
        sys.observe('named', { name: path.slice('/names/'.length) });
      } catch (error) {
        // Ignores outages. If the znode was created anyway, its name just stays unused.
        if (!isOutage(error)) throw error;
      }
      await sys.sleep(every);
    }
  },
} as const;
