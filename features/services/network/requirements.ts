/** Says what this machine lacks for an isolated network, and how to get it. */

import { readFileSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { missingNetworkTools } from '../../real/machine/programs.ts';

const SYSCTLS = [
  { name: 'kernel.apparmor_restrict_unprivileged_userns', forbids: '1', allows: '0' },
  { name: 'kernel.unprivileged_userns_clone', forbids: '0', allows: '1' },
  { name: 'user.max_user_namespaces', forbids: '0', allows: '15000' },
  { name: 'user.max_net_namespaces', forbids: '0', allows: '15000' },
];

/** @throws QuorateError services/no-isolation */
export function checkTools(): void {
  const missing = missingNetworkTools({ hostname: 'hostname' });
  if (missing.length === 0) return;
  const remedy =
    process.platform === 'linux'
      ? 'On Debian or Ubuntu, run `sudo apt-get install iproute2 nftables util-linux hostname`.'
      : 'Run Quorate in a Linux virtual machine.';
  throw new QuorateError('services/no-isolation', {
    why: `it needs ${missing.join(', ')}`,
    remedy,
  });
}

/** Replaces the error of a failed network tool. Other errors are returned as they are. */
export function withRemedy(error: unknown, read = readSysctl): unknown {
  if (!(error instanceof QuorateError) || error.code !== 'real/no-isolation') return error;
  const blocking = SYSCTLS.filter(({ name, forbids }) => read(name) === forbids);
  const settings = blocking.map(({ name, allows }) => `${name}=${allows}`).join(' ');
  const remedy =
    blocking.length > 0
      ? `Run \`sudo sysctl -w ${settings}\`.`
      : 'Start a Docker container with `--privileged`. Elsewhere, run `sudo modprobe -a bridge veth nf_tables`.';
  return new QuorateError('services/no-isolation', { ...error.parameters, remedy });
}

function readSysctl(name: string): string | undefined {
  const path = `/proc/sys/${name.replaceAll('.', '/')}`;
  try {
    return readFileSync(path, 'utf8').trim();
  } catch {
    return undefined;
  }
}
