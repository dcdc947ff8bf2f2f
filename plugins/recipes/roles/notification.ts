/** Notification: every listener receives each message, in the order of their sequence numbers. */

import { followChildren } from '../../../core/plugin/zookeeper.ts';
import { connectToZooKeeper, type Sys } from '../connection.ts';

export const listener = {
  summary: 'Receives each message under `/messages`, in order',
  states: ['listening'],
  async main(sys: Sys<'listening'>) {
    const zk = await connectToZooKeeper(sys);
    await zk.ensure('/messages');
    sys.state('listening');

    let next = 0;
    await followChildren(zk, '/messages', async (names) => {
      // Sort by sequence number, because the sender chooses the rest of the name.
      const messages = names.map((name) => ({ name, message: Number(name.slice(-10)) }));
      for (const { name, message } of messages.toSorted((a, b) => a.message - b.message)) {
        if (!(message >= next)) continue;
        const node = await zk.tryGet(`/messages/${name}`);
        sys.observe('heard', { message, text: node?.text ?? '' });
        next = message + 1;
      }
    });
  },
} as const;
