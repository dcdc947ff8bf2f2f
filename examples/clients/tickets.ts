/** Hands out ticket numbers, each once. The leader is elected in ZooKeeper, and checkpoints to HDFS. */

import { definePlugin, t } from 'quorate/plugin';
import { joinElection } from 'quorate/plugin/elector';
import { connectHdfs, type Hdfs, type HdfsWriter } from 'quorate/plugin/hdfs';
import { serveHttp } from 'quorate/plugin/http';
import { connectRpc, RpcError, StandbyError, serveRpc } from 'quorate/plugin/rpc';

interface Tickets {
  take(): number;
}

const PORT = 7300;
const WEB_PORT = 7380;
const CHECKPOINTS = '/tickets/checkpoints';

export default definePlugin({
  name: 'tickets',
  summary: 'Hands out numbers, each once',
  requires: { 'hadoop-common': '^1', 'hdfs-ha': '^1' },
  configuration: {
    'tickets.properties': {
      quorum: t.text({ about: 'where ZooKeeper is', from: (c) => c.clients('QuorumPeerMain') }),
      servers: t.text({ about: 'where the servers are', from: (c) => c.clients('TicketServer') }),
      session: t.duration({ about: 'the timeout of a session', default: '6s' }),
    },
  },
  events: { taken: t.event({ ticket: t.int() }, ({ ticket }) => `gets ticket ${ticket}`) },
  roles: {
    TicketServer: {
      summary: 'Hands out tickets while it leads',
      states: ['standby', 'active'],
      standing: { active: 'leads' },
      port: () => PORT,
      webPort: () => WEB_PORT,
      async main(sys) {
        const { quorum, session } = sys.conf('tickets.properties');
        let file: HdfsWriter | undefined;
        let last = 0;
        serveHttp(sys, WEB_PORT, { 'GET /status': () => ({ json: { active: !!file, last } }) });
        serveRpc<Tickets>(sys, PORT, {
          async take() {
            const own = file;
            if (!own) throw new StandbyError();
            const ticket = ++last;
            try {
              await own.write(`${ticket}\n`);
              await own.hflush();
            } catch (error) {
              if (file === own) file = undefined;
              throw error;
            }
            return ticket;
          },
        });
        const timeout = { timeoutMs: session, timeoutKey: 'session' };
        const elector = await joinElection(sys, { quorum, path: '/tickets', ...timeout });
        for (;;) {
          sys.state('standby');
          const { lost } = await elector.lead();
          const hdfs = connectHdfs(sys);
          const own = await takeOver(hdfs, () => sys.sleep(1_000));
          last = Number((await hdfs.readText(CHECKPOINTS)).split('\n').at(-2) ?? 0);
          file = own;
          sys.state('active');
          while (file && !lost.settled) await sys.sleep(1_000, lost);
          file = undefined;
          own.abort();
          hdfs.close();
        }
      },
    },
  },
  workloads: {
    take: {
      summary: 'A client takes tickets',
      options: { every: t.duration({ about: 'the pause between two', default: '200ms' }) },
      example: { workload: 'tickets/take', host: 'm3' },
      isWrite: () => true,
      async main(sys, { every }, operations) {
        const tickets = connectRpc<Tickets>(sys, sys.conf('tickets.properties').servers);
        while (await operations.pause(every)) {
          const operation = operations.begin('take a ticket');
          try {
            sys.observe('taken', { ticket: await tickets.take() });
            operation.acknowledged();
          } catch (error) {
            if (!(error instanceof RpcError)) throw error;
            if (error.outcome === 'unserved') operation.failed(error.message);
            else operation.unknown(error.message);
          }
        }
      },
    },
  },
  invariants: {
    once: {
      summary: 'No ticket is handed out twice',
      start: () => new Set<number>(),
      on: {
        taken(seen, { data: { ticket } }, fail) {
          if (seen.has(ticket)) fail(`ticket ${ticket} is handed out twice`);
          seen.add(ticket);
        },
      },
    },
  },
});

/** Takes the lease of the file. That fences the old leader: what it still writes is refused. */
async function takeOver(hdfs: Hdfs, pause: () => Promise<void>): Promise<HdfsWriter> {
  if (!(await hdfs.status(CHECKPOINTS))) return hdfs.create(CHECKPOINTS);
  while (!(await hdfs.recoverLease(CHECKPOINTS))) await pause();
  return hdfs.append(CHECKPOINTS);
}
