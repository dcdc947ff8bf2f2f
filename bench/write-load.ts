/** Measures ZooKeeper's write throughput inline, with 100 requests in flight. */

import { connect } from '../core/plugin/zookeeper.ts';
import type { Program } from '../core/simulator/host/system.ts';
import { quorumPeerMain } from '../plugins/zookeeper/quorum-peer-main.ts';
import { playStage, start } from './stage.ts';

const ON_THE_WAY = 100;
const FOLDERS = 100;

interface Load {
  readonly writes: number;
  /** 3 by default. */
  readonly servers?: number;
  /** Each write creates a node, instead of changing one. */
  readonly creates?: boolean;
}

function writer({ writes, creates = false }: Load): Program {
  return {
    name: 'writer',
    kind: 'role',
    jvm: false,
    startup: { minMs: 2_000, maxMs: 2_000 },
    async main(sys) {
      const zk = await connect(sys, 'm1:2181', { timeout: 30_000 });
      const data = new Uint8Array(creates ? 10 : 100);
      for (let at = 0; at < (creates ? FOLDERS : 1); at++) await zk.create(`/${at}`, data);
      let left = writes;
      const lane = async () => {
        for (let at = left--; at > 0; at = left--) {
          if (creates) await zk.create(`/${at % FOLDERS}/node-${at}`, data);
          else await zk.setData('/0', data);
        }
      };
      await Promise.all(Array.from({ length: ON_THE_WAY }, lane));
      sys.observe('bench/written', {});
    },
  };
}

export async function writeLoad(load: Load): Promise<{
  readonly events: number;
  readonly writes: number;
  readonly seconds: number;
}> {
  const hosts = Array.from({ length: load.servers ?? 3 }, (_, at) => `m${at + 1}`);
  const members = hosts.map((name, at) => `server.${at + 1}=${name}:2888:3888\n`).join('');
  const cfg = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/data
clientPort=2181
${hosts.length === 1 ? '' : members}`;
  const played = await playStage({
    hosts,
    programs: [quorumPeerMain, writer(load)],
    image: (_, at) => ({ '/zoo.cfg': cfg, '/data/myid': `${at + 1}\n` }),
    play: (timeline) => {
      timeline.on('bench/written', () => timeline.end());
      for (const host of hosts) start(timeline, host, 'QuorumPeerMain', '/zoo.cfg');
      start(timeline, hosts.at(-1)!, 'writer');
    },
  });
  return { ...played, writes: load.writes };
}
