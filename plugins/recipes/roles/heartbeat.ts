/**
 * Failure detection without a direct connection: each member owns an ephemeral znode, and the monitor
 * watches the parent znode. ZooKeeper deletes a member's znode when its session ends.
 */

import { followChildren } from '../../../core/plugin/zookeeper.ts';
import { connectToZooKeeper, processName, type Sys } from '../connection.ts';

export const heartbeat = {
  summary: 'Stays registered under `/members` for as long as it runs',
  states: ['joining', 'member'],
  standing: { joining: 'seeks' },
  async main(sys: Sys<'joining' | 'member'>) {
    const zk = await connectToZooKeeper(sys);
    const member = processName(sys);
    const path = `/members/${member}`;
    await zk.ensure('/members');

    for (;;) {
      sys.state('joining');
      const stat = await zk.tryCreate(path, member, { mode: 'ephemeral' });
      if (stat) {
        sys.observe('member-joined', { member, session: stat.ephemeralOwner });
        sys.state('member');
      }
      await zk.untilDeleted(path);
    }
  },
} as const;

export const heartbeatMonitor = {
  summary: 'Reports members that join and leave `/members`',
  states: ['watching'],
  async main(sys: Sys<'watching'>) {
    const zk = await connectToZooKeeper(sys);
    const members = new Map<string, bigint>();
    sys.state('watching');
    await followChildren(zk, '/members', async (names) => {
      for (const [member, session] of members) {
        if (names.includes(member)) continue;
        members.delete(member);
        sys.observe('member-missed', { member, session });
      }

      for (const member of names) {
        if (members.has(member)) continue;
        const node = await zk.tryGet(`/members/${member}`);
        if (!node) continue;
        members.set(member, node.stat.ephemeralOwner);
        sys.observe('member-seen', { member, session: node.stat.ephemeralOwner });
      }
    });
  },
} as const;
