/** Says what this machine lacks for an isolated network, and how to get it. */

import { readFileSync } from 'node:fs';
import { release } from 'node:os';
import { dirname } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { keeperScript, NO_REMEDY } from '../keeper/link.ts';
import { missingNetworkTools } from '../tools/programs.ts';
import { IsolatedNetwork } from './isolated-network.ts';

// The tools run without the user's environment, so their errors are in English.
const FORBIDDEN =
  /(^unshare: (?!failed to execute)|^mount: |^RTNETLINK |\/proc\/sys\/).*(not permitted|permission denied|read-only)/im;
const NAMESPACE_LIMIT = /unshare failed: No space left/;
/** A container's seccomp profile refuses the call itself. */
const CALL_REFUSED = /unshare failed: Operation not permitted/;
/** Ubuntu's AppArmor policy allows the call, and refuses what follows, such as the write to uid_map. */
const USE_REFUSED = /(?<!unshare failed: )Operation not permitted|permission denied/i;
const MISSING_MODULE =
  /Unknown device type|(netlink|process rule).* not supported|process rule: No such file/i;

/** A container sees its host's settings, so a setting counts only if the error is its symptom. */
const SYSCTLS = [
  {
    name: 'kernel.apparmor_restrict_unprivileged_userns',
    forbids: '1',
    allows: '0',
    symptom: USE_REFUSED,
  },
  { name: 'kernel.unprivileged_userns_clone', forbids: '0', allows: '1', symptom: CALL_REFUSED },
  { name: 'user.max_user_namespaces', forbids: '0', allows: '15000', symptom: NAMESPACE_LIMIT },
  { name: 'user.max_net_namespaces', forbids: '0', allows: '15000', symptom: NAMESPACE_LIMIT },
];

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    FORBIDDEN,
    'If this is a Docker container, it needs `--privileged`. That gives it full access to its host, so use it only for code that you trust.',
  ],
  [MISSING_MODULE, 'Run `sudo modprobe -a bridge veth nf_tables`.'],
  [/^unshare: unrecognized option/m, 'Install util-linux 2.36 or later.'],
  [/hostname is invalid/, 'Rename the host, or install Python 3, which can set any name.'],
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

/** Creates the namespaces once, to see whether that works. @throws QuorateError services/no-isolation */
export async function requireNetworkSupport(): Promise<void> {
  checkTools();
  const isolation = await IsolatedNetwork.open().catch((error) =>
    Promise.reject(withRemedy(error)),
  );
  await isolation.close();
}

/** The directories of Node, Quorate and the user's programs. */
export function neededDirectories(projects: readonly string[]): string[] {
  return [dirname(process.execPath), dirname(keeperScript()), ...projects];
}

/**
 * Checks that root can enter the needed directories from inside the namespace. Node would report an inaccessible
 * directory as a missing module, or as a shell that cannot start.
 * @throws QuorateError services/no-isolation
 */
export async function checkAccess(
  isolation: IsolatedNetwork,
  projects: readonly string[],
): Promise<void> {
  if (process.getuid!() !== 0) return;
  const paths = [...neededDirectories(projects), isolation.directory].map((path) => `${path}/.`);
  await isolation.configure(['ls', '-d', ...paths], '').catch(({ parameters }: QuorateError) => {
    const [why] = /.*Permission denied/.exec(String(parameters.why)) ?? [];
    const remedy =
      "On an isolated host, root cannot enter other users' private directories. Run Quorate as the directory's owner.";
    if (why) throw new QuorateError('services/no-isolation', { why, remedy });
  });
}

/** Replaces the error of a failed network tool. Other errors are returned as they are. */
export function withRemedy(error: unknown, read = readSysctl): unknown {
  if (!(error instanceof QuorateError) || error.code !== 'real/no-isolation') return error;
  const why = String(error.parameters.why);
  return new QuorateError('services/no-isolation', { why, remedy: remedyFor(why, read) });
}

export function remedyFor(why: string, read = readSysctl): string {
  const [, generalRemedy] = REMEDIES.find(([symptom]) => symptom.test(why)) ?? [];
  const remedies = [sysctlRemedyFor(why, read), generalRemedy].filter(Boolean);
  return remedies.join(' ') || NO_REMEDY;
}

function sysctlRemedyFor(why: string, read: typeof readSysctl): string | undefined {
  const isRefusedByKernel = FORBIDDEN.test(why) || NAMESPACE_LIMIT.test(why);
  const blocking = SYSCTLS.filter(
    ({ name, forbids, symptom }) => symptom.test(why) && read(name) === forbids,
  );
  if (!isRefusedByKernel || blocking.length === 0) return undefined;

  const settings = blocking.map(({ name, allows }) => `${name}=${allows}`).join(' ');
  return `Run \`sudo sysctl -w ${settings}\`. This lifts a security restriction for all users until the next boot, so on a shared machine, use a virtual machine instead.`;
}

export function delayError(why: string, kernelRelease = release()): QuorateError {
  const forModules = kernelRelease.includes('WSL2')
    ? "WSL2's kernel lacks `nft_fwd_netdev`. Use another Linux virtual machine."
    : 'It needs two kernel modules. Run `sudo modprobe -a vxlan nft_fwd_netdev`.';
  const remedy = MISSING_MODULE.test(why) ? forModules : NO_REMEDY;
  return new QuorateError('services/no-delay', { why, remedy });
}

function readSysctl(name: string): string | undefined {
  const path = `/proc/sys/${name.replaceAll('.', '/')}`;
  try {
    return readFileSync(path, 'utf8').trim();
  } catch {
    return undefined;
  }
}
