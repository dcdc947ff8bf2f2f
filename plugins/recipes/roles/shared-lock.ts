/** A shared lock: many readers at once, or one writer. */

import { ReadWriteLock } from '../../../core/plugin/zookeeper.ts';
import { isOutage } from '../../zookeeper/api.ts';
import { connectToZooKeeper, processName, publishWaitingAsIdle, type Sys } from '../connection.ts';

const LOCK = '/shared_lock';
const VALUE = '/shared_value';

type TurnSys = Sys<'waiting' | 'holding'>;

export const sharedReader = {
  summary: 'Repeatedly takes a shared lock and reads `/shared_value` twice',
  states: ['waiting', 'holding'],
  standing: { waiting: 'seeks', holding: 'leads' },
  takesTurnsAt: LOCK,
  async main(sys: TurnSys) {
    const { every } = sys.conf('recipes.properties');
    const zk = await connectToZooKeeper(sys);
    publishWaitingAsIdle(sys, zk);

    const value = async () => Number((await zk.tryGet(VALUE))?.text ?? 0);
    for (;;) {
      sys.state('waiting');
      const held = await new ReadWriteLock(zk, LOCK).read.acquire(processName(sys));
      sys.state('holding');

      try {
        const first = await value();
        await sys.sleep(every);
        const last = await value();
        // Reports the two reads only if the lock is still held after the second.
        const own = await zk.exists(held.held);
        if (own) sys.observe('shared-read', { first, last });
      } catch (error) {
        if (!isOutage(error)) throw error;
      }
      await held.release();
    }
  },
} as const;

export const sharedWriter = {
  summary: 'Repeatedly takes an exclusive lock and adds to `/shared_value`',
  states: ['waiting', 'holding'],
  standing: { waiting: 'seeks', holding: 'leads' },
  takesTurnsAt: LOCK,
  async main(sys: TurnSys) {
    const { every } = sys.conf('recipes.properties');
    const zk = await connectToZooKeeper(sys);
    publishWaitingAsIdle(sys, zk);
    for (;;) {
      sys.state('waiting');
      const held = await new ReadWriteLock(zk, LOCK).write.acquire(processName(sys));
      sys.state('holding');
      const number = await zk.increment(VALUE, held);
      if (number !== undefined) sys.observe('shared-written', { number, token: held.token });
      await sys.sleep(every, held.lost);
      await held.release();
    }
  },
} as const;
