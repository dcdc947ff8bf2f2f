/**
 * `sshfence([user][:port])` logs in to the target's host, and kills the process on the target's port with
 * `fuser`. If `fuser` finds no process, the target counts as fenced when `nc` cannot connect.
 */

import { JavaException } from '../../../../core/stdlib/java/index.ts';
import { resultOrException } from '../../async-helpers.ts';
import { userOf } from '../../ipc/rpc-client.ts';
import type { NetAddress } from '../../ipc/types.ts';
import { commonKeys } from '../../keys.ts';
import { LinePump } from '../../log/line-pump.ts';
import type { HAContext } from '../ha-context.ts';
import { badFencingConfiguration, type FenceMethod } from './fence-method.ts';
import { JSchSession, plainCause, readIdentity } from './jsch-session.ts';

const LOGGER = 'ha.SshFenceByTcpPort';

export const sshFence: FenceMethod = (argument = '') => {
  const [isValid, name, digits = '22'] = /^([^:]*)(?::(\d+))?$/.exec(argument) ?? [];
  if (isValid === undefined) {
    throw badFencingConfiguration(`Unable to parse user and SSH port: ${argument}`);
  }

  return async (context, { address }) => {
    const { conf, log, sys } = context;
    const { host } = address;
    const user = name || userOf(sys);
    const files = conf.read(commonKeys['dfs.ha.fencing.ssh.private-key-files']);
    const keys = await resultOrException(() => files.map((path) => readIdentity(sys, path)));
    if (keys instanceof JavaException) {
      log.warn(LOGGER, 'Unable to create SSH session', keys);
      return false;
    }

    log.info(LOGGER, `Connecting to ${host}...`);
    const server = { host, address: '', port: Number(digits) };
    const attempt = sys.logCall({ protocol: 'ssh', method: 'sshfence', paths: () => [] });
    attempt.to(server);

    const session = await resultOrException(() => {
      const key = commonKeys['dfs.ha.fencing.ssh.connect-timeout'];
      const limit = { timeoutMs: conf.read(key), timeoutKey: key.name };
      return JSchSession.connect(sys, { user, host, port: server.port, ...limit, keys });
    });
    if (session instanceof JavaException) {
      attempt.end('refused', plainCause(session));
      log.warn(LOGGER, `Unable to connect to ${host} as user ${user}`, session);
      return false;
    }

    attempt.sent(server);
    log.info(LOGGER, `Connected to ${host}`);

    const isFenced = await resultOrException(() => clearPort(context, session, address));
    if (isFenced instanceof JavaException) {
      log.warn(LOGGER, 'Unknown failure while trying to fence via ssh', isFenced);
      attempt.end('lost', isFenced.message);
    } else if (isFenced) attempt.end('answered');
    else attempt.end('error', 'Unable to fence');

    session.disconnect();
    return isFenced === true;
  };
};

/** Kills the process that listens on the target's port. Returns whether the target is fenced. */
async function clearPort(
  { log }: HAContext,
  session: JSchSession,
  { host, port }: NetAddress,
): Promise<boolean> {
  const run = (command: string): Promise<number> =>
    session.execute(
      command,
      new LinePump((line) => log.info(LOGGER, `${command} via ssh: ${line}`)),
      new LinePump((line) => log.warn(LOGGER, `${command} via ssh: ${line}`)),
    );

  log.info(LOGGER, `Looking for process running on port ${port}`);
  const code = await run(`PATH=$PATH:/sbin:/usr/sbin fuser -v -k -n tcp ${port}`);
  if (code !== 1) {
    const killed = `Successfully killed process that was listening on port ${port}`;
    log.info(LOGGER, code === 0 ? killed : `rc: ${code}`);
    return code === 0;
  }

  log.info(
    LOGGER,
    'Indeterminate response from trying to kill service. Verifying whether it is running using nc...',
  );

  const isRunning = (await run(`nc -z ${host} ${port}`)) === 0;
  if (isRunning) log.warn(LOGGER, 'Unable to fence - it is running but we cannot kill it');
  else log.info(LOGGER, 'Verified that the service is down.');
  return !isRunning;
}
