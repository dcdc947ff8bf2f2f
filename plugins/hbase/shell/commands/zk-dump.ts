/** `zk_dump`: the znodes of the cluster, and the output of `stat` from each ZooKeeper server. */

import type { System } from '../../../../core/plugin/index.ts';
import { bytesOf, textOfBytes } from '../../protocols/bytes.ts';
import { quorumOf } from '../../zookeeper/zk-watcher.ts';
import type { ShellCommand } from '../command.ts';

const NO_MASTER = "<<FAILED LOOKUP: Can't get master address from ZooKeeper; znode data == null>>";
/** The time-out of `ZKDump.getServerStats`. */
const STAT_TIMEOUT_MS = 60_000;

export const zkDump: ShellCommand = {
  about: 'Show the znodes of HBase and the ZooKeeper servers.',
  async run(shell) {
    const { registry } = shell.connection;
    const master = await registry.activeMaster().catch(() => undefined);
    const meta = await registry.metaLocation().catch(() => undefined);
    const lines = [
      `HBase is rooted at ${registry.baseZNode}`,
      'Active master address: ',
      ` ${master ?? NO_MASTER}`,
      'Backup master addresses:',
      ...(await registry.names('backup-masters')).map((name) => ` ${name}`),
      'Region server holding hbase:meta:',
      ` ${meta ?? null}`,
      'Region servers:',
      ...(await registry.names('rs')).map((name) => ` ${name}`),
      'Quorum Server Statistics:',
    ];

    for (const server of quorumOf(shell.conf).split(',')) {
      const answer = await stat(shell.sys, server);
      lines.push(` ${server}`, ...answer.map((line) => `  ${line}`));
    }
    shell.console.line(lines.join('\n'));
  },
};

/** Sends the four-letter word `stat`. */
async function stat(sys: System, server: string): Promise<readonly string[]> {
  const [host = '', port] = server.split(':');
  const text = await sys.promise<string>((resolve) => {
    const connection = sys.net.connect(host, Number(port), { timeoutMs: STAT_TIMEOUT_MS });
    let received = '';

    connection.onOpen = () => connection.write(new TextEncoder().encode('stat'));
    connection.onData = (bytes) => {
      received += textOfBytes(bytesOf(bytes));
    };
    connection.onEnd = () => {
      connection.close();
      resolve(received);
    };
    connection.onError = (error) => resolve(`ERROR: ${error.message}`);
  });
  return text.replace(/\n+$/, '').split('\n');
}
