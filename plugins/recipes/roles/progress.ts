/**
 * Progress of tasks: each worker writes its percentage into an ephemeral znode. The znode also shows
 * that the worker is alive, and its progress is lost with its session.
 */

import { followChildren, followData, is } from '../../../core/plugin/zookeeper.ts';
import { isOutage } from '../../zookeeper/api.ts';
import { connectToZooKeeper, processName, type Sys } from '../connection.ts';

const STEP_PERCENT = 10;

export const taskWorker = {
  summary: 'Works on a task, and writes its progress under `/tasks`',
  states: ['working', 'done'],
  async main(sys: Sys<'working' | 'done'>) {
    const { every } = sys.conf('recipes.properties');
    const zk = await connectToZooKeeper(sys);
    const path = `/tasks/${processName(sys)}`;
    await zk.ensure('/tasks');

    for (;;) {
      sys.state('working');
      await zk.tryCreate(path, '0', { mode: 'ephemeral' });

      try {
        for (let percent = STEP_PERCENT; percent <= 100; percent += STEP_PERCENT) {
          await sys.sleep(every);
          await zk.setData(path, String(percent));
        }
        sys.state('done');
        await zk.untilDeleted(path);
      } catch (error) {
        // The progress was lost with the session, so the task starts again.
        if (!isOutage(error) && !is(error, 'noNode')) throw error;
        await zk.connected();
      }
    }
  },
} as const;

export const taskMonitor = {
  summary: 'Reports the progress of each worker under `/tasks`',
  states: ['watching'],
  async main(sys: Sys<'watching'>) {
    const zk = await connectToZooKeeper(sys);
    const followed = new Set<string>();
    sys.state('watching');
    await followChildren(zk, '/tasks', (names) => {
      for (const member of names) {
        if (followed.has(member)) continue;
        followed.add(member);
        void followData(zk, `/tasks/${member}`, (node) => {
          if (!node) return;
          const session = node.stat.ephemeralOwner;
          sys.observe('progress-seen', { member, session, percent: Number(node.text) });
        });
      }
    });
  },
} as const;
