/** An exclusive lock, with or without a queue. One process can open many sessions that contend for the lock. */

import { type Client, Mutex, NaiveMutex } from '../../../core/plugin/zookeeper.ts';
import { withTracedConnections } from '../../zookeeper/api.ts';
import { connectToZooKeeper, processName, publishWaitingAsIdle, type Sys } from '../connection.ts';

const LOCK = '/exclusive_lock';

type LockUserSys = Sys<'waiting' | 'holding', 'careless'>;

export const lockUser = {
  summary: 'Repeatedly acquires the lock `/exclusive_lock` and does work',
  states: ['waiting', 'holding'],
  standing: { waiting: 'seeks', holding: 'leads' },
  takesTurnsAt: LOCK,
  hooks: { careless: 'keeps working after it has lost the lock' },
  async main(sys: LockUserSys) {
    const { clients } = sys.conf('recipes.properties');
    sys.state('waiting');
    const wire = withTracedConnections(sys);
    const takePart = async () => takeTurns(sys, await connectToZooKeeper(sys, wire));
    await Promise.all(Array.from({ length: clients }, takePart));
  },
} as const;

async function takeTurns(sys: LockUserSys, zk: Client): Promise<never> {
  const { every, lock } = sys.conf('recipes.properties');
  const mutex = new (lock === 'naive' ? NaiveMutex : Mutex)(zk, LOCK);
  publishWaitingAsIdle(sys, zk);

  for (;;) {
    const held = await mutex.acquire(processName(sys));
    sys.state('holding');
    do {
      const number = await zk.increment('/pieces', sys.hook('careless') ? undefined : held);
      if (number !== undefined) sys.observe('lock-used', { number, token: held.token });
      await sys.sleep(every);
    } while (sys.hook('careless'));
    sys.state('waiting');
    sys.observe('lock-released');
    await held.release();
  }
}
