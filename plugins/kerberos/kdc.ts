/** `krb5kdc`: the KDC, and the command that starts it in the background. */

import {
  type CommandDefinition,
  formatTime,
  type RoleDefinition,
  type System,
  SystemError,
} from '../../core/plugin/index.ts';
import {
  encodeKdcMessage,
  KDC_PORT,
  KdcMessageReader,
  type KdcReply,
  type KdcRequest,
  Krb5Conf,
  realmOf,
} from '../../core/plugin/kerberos.ts';
import { answerTicketRequest } from './answer.ts';
import { type Database, databaseReader, limitsOf, readDatabase } from './database.ts';

const LOG = '/var/log/krb5kdc.log';

export const kdc = {
  summary: 'Issues Kerberos tickets. If a cluster has a KDC, daemons and users must log in',
  aliases: ['kdc'],
  states: ['serving'],
  jvm: false,
  startup: { minMs: 5, maxMs: 20 },
  startedWith: 'krb5kdc',
  port: () => KDC_PORT,
  main(sys: System): Promise<never> {
    const database = databaseReader(sys);
    sys.net.listen(KDC_PORT, (connection) => {
      const reader = new KdcMessageReader<KdcRequest>();
      connection.onData = (bytes) => {
        const request = reader.push(bytes);
        if (request === undefined) return;
        if (typeof request?.server === 'string') {
          const answer = reply(sys, database, request, connection.remote.address);
          connection.write(encodeKdcMessage(answer));
        }
        connection.close();
      };
      connection.onEnd = () => connection.close();
    });
    log(sys, 'commencing operation');
    sys.state('serving');
    return sys.forever();
  },
} satisfies RoleDefinition;

function reply(sys: System, database: () => Database, request: KdcRequest, from: string): KdcReply {
  const realm = realmOf(request.ticket?.client ?? request.client ?? '');
  const result = ignoringDiskErrors<KdcReply>({ error: 'NO_DATABASE' }, () => {
    return answerTicketRequest(request, database(), limitsOf(sys, realm), sys.clock.wall());
  });
  const kind = request.ticket ? 'TGS_REQ' : 'AS_REQ';
  const client = request.client ?? request.ticket?.client;
  const what =
    'error' in result
      ? result.error
      : `ISSUE: authtime ${Math.floor(result.ticket.startsMs / 1_000)}, etypes {rep=aes256-cts-hmac-sha1-96(18)}`;
  log(sys, `${kind} ${from}: ${what}, ${client} for ${request.server}`);
  return result;
}

function log(sys: System, text: string): void {
  const time = formatTime(sys.clock.wall(), '%b %d %H:%M:%S');
  const line = `${time} ${sys.host.name} krb5kdc[${sys.pid}](info): ${text}\n`;
  ignoringDiskErrors(undefined, () => sys.disk.append(LOG, line));
  sys.disk.markDisposable?.(LOG);
}

/** Returns `otherwise` after a disk error, so that a full disk or a missing file does not crash the KDC. */
function ignoringDiskErrors<T>(otherwise: T, use: () => T): T {
  try {
    return use();
  } catch (error) {
    if (error instanceof SystemError) return otherwise;
    throw error;
  }
}

/** The command `krb5kdc`, which leaves the KDC running in the background. */
export const startKdc: CommandDefinition = {
  summary: 'Starts the KDC on this host: krb5kdc',
  usage: 'krb5kdc [-n]',
  startup: { minMs: 5, maxMs: 20 },
  async main(sys, args) {
    if (args.some((arg) => arg !== '-n')) return sys.usage() - 1;

    const realm = Krb5Conf.load(sys.disk).defaultRealm ?? '';
    try {
      readDatabase(sys);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      return sys.fail(1, `krb5kdc: cannot initialize realm ${realm} - see log file for details`);
    }

    // The real KDC reports a port in use only in its log.
    if (sys.net.holders(KDC_PORT).length > 0) {
      log(sys, 'Address already in use - Error setting up network');
      return 1;
    }

    const isForeground = args.length > 0;
    if (isForeground) sys.stderr.write('krb5kdc: starting...\n');
    const child = sys.spawnProgram('krb5kdc', ['krb5kdc'], { detached: !isForeground });
    if (isForeground) return (await child.exited).code;

    // The command returns once the KDC listens.
    const isRunning = () => sys.processes().some(({ pid }) => pid === child.pid);
    while (isRunning() && sys.net.holders(KDC_PORT).length === 0) await sys.sleep(1, child.exited);
    return isRunning() ? 0 : 1;
  },
};
