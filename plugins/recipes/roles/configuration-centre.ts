/**
 * Publish and subscribe: a watch notifies the reader of each change of the configuration, and the
 * reader then fetches the new value.
 */

import { followData } from '../../../core/plugin/zookeeper.ts';
import { connectToZooKeeper, type Sys } from '../connection.ts';

export const configReader = {
  summary: 'Reads the configuration in `/config`, and watches it for changes',
  states: ['waiting', 'configured'],
  standing: { waiting: 'seeks' },
  // The reader waits until the timeline writes a configuration.
  ready: { role: 'config-reader', host: 'each config-reader', is: '<waiting|configured>' },
  async main(sys: Sys<'waiting' | 'configured'>) {
    sys.state('waiting');
    await followData(await connectToZooKeeper(sys), '/config', (node) => {
      sys.state(node ? 'configured' : 'waiting');
      if (node) sys.observe('config-read', { text: node.text, zxid: node.stat.mzxid });
    });
  },
} as const;
