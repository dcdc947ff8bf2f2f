/** The commands that give a host its own network, name and process table, while it keeps the user's identity and files. */

import { existsSync, realpathSync } from 'node:fs';
import { KEEPER_TUNNEL_ADDRESS, TUNNEL_PORTS } from '../keeper/network-protocol.ts';
import { DELAY_DEVICE } from '../network/firewall.ts';
import { findProgram, loaderAssignments } from '../tools/programs.ts';

/** Hosts share /tmp, where programs such as the JVM name files after their pid. So each boot starts at another pid. */
const PIDS_PER_BOOT = 1_000;
const LOWEST_PID_LIMIT = 32_000;
const MAX_KERNEL_NAME_LENGTH = 64;
const SETHOSTNAME_SYSCALLS: Partial<Record<NodeJS.Architecture, number>> = { x64: 170, arm64: 161 };

/**
 * Sets the host name, with fallbacks: only root may write /proc/sys/kernel/hostname, and Debian's `hostname` rejects
 * names such as db_1, which the kernel accepts.
 */
const SET_NAME = `
{
  echo "$name" >/proc/sys/kernel/hostname ||
    hostname "$name" ||
    perl -e 'exit syscall(${SETHOSTNAME_SYSCALLS[process.arch] ?? -1}, $ARGV[0], length $ARGV[0])' "$name" ||
    python3 -c 'import socket, sys; socket.sethostname(sys.argv[1])' "$name"
} 2>/dev/null || hostname "$name"`;

/**
 * Takes only the network devices from a new sysfs, so that mounts such as /sys/fs/cgroup stay visible. The kernel refuses a
 * new sysfs if a container masks part of its own.
 */
const MOUNT_NETWORK_DEVICES = `
mkdir -p "$etc/sys"
if mount -t sysfs -o ro sysfs "$etc/sys" 2>/dev/null; then
  for path in class/net devices/virtual/net; do mount --bind "$etc/sys/$path" "/sys/$path" || true; done
  umount "$etc/sys"
fi`;

/**
 * Shared memory segments are plain files. The machine's directories stay visible, since one may hold the project or TMPDIR.
 * They are reached through the working directory, which remains in the covered file system, and may vanish at any time.
 * A small file may be a key or a configuration, so the host gets a copy.
 */
const MOUNT_SHARED_MEMORY = `
cd /dev/shm
mount -t tmpfs -o nosuid,nodev tmpfs /dev/shm
for entry in * .[!.]*; do
  [ -d "$entry" ] || continue
  mkdir "/dev/shm/$entry"
  mount --no-canonicalize --rbind "./$entry" "/dev/shm/$entry" 2>/dev/null || true
done
find . -maxdepth 1 -type f -size -1024k -exec cp -t /dev/shm {} + 2>/dev/null || true
cd /`;

/**
 * The host's first process. It reaps orphans, and when it exits the kernel kills all that is left. Names must come from
 * /etc/hosts alone, since this machine's resolver daemons could be reached through their Unix sockets.
 */
const INIT_SCRIPT = `
name=$1 etc=$2 last_pid=$3 has_own_shm=$4
shift 4
${SET_NAME}
ip link set lo up
echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
{
  echo 0 65534 >/proc/sys/net/ipv4/ping_group_range || echo 0 0 >/proc/sys/net/ipv4/ping_group_range
  echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6
  echo 0 >/proc/sys/net/ipv6/conf/lo/disable_ipv6
  echo "$last_pid" >/proc/sys/kernel/ns_last_pid
} 2>/dev/null || true
mount --bind "$etc/hosts" /etc/hosts
if [ -e /etc/resolv.conf ]; then mount --bind /dev/null /etc/resolv.conf; fi
if [ -d /var/run/nscd ]; then mount -t tmpfs none /var/run/nscd; fi
if [ -e /etc/nsswitch.conf ]; then
  sed 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf >"$etc/nsswitch.conf"
  mount --bind "$etc/nsswitch.conf" /etc/nsswitch.conf
fi
${MOUNT_NETWORK_DEVICES}
if "$has_own_shm"; then ${MOUNT_SHARED_MEMORY}; fi
"$@"
exit`;

/**
 * Returns the words to put before a command, in the user namespace of the bridge. The command is still root there.
 * @param etc a directory with the host's `hosts` file
 * @param boot counts the boots of all hosts
 * @param needed the directories whose files the host must see
 */
export function namespaceCommand(
  host: string,
  etc: string,
  boot: number,
  needed: readonly string[],
): string[] {
  const lastPid = (boot * PIDS_PER_BOOT) % LOWEST_PID_LIMIT;
  const hasOwnShm = canCover('/dev/shm', needed);

  return [
    ...['unshare', '--net', '--uts', '--ipc', '--pid', '--mount-proc', '--kill-child'],
    ...['sh', '-ec', INIT_SCRIPT, 'init', kernelNameOf(host), etc, `${lastPid}`, `${hasOwnShm}`],
    ...withLoaderVariables(),
  ];
}

export function withLoaderVariables(): string[] {
  return ['env', ...loaderAssignments()];
}

/**
 * Returns the words to put before a command that root of a user namespace starts for the user. A nested user namespace
 * restores the user's ids, and takes away the right to change mounts and the firewall.
 */
export function asOwnUser(): string[] {
  const ids = [`--map-user=${process.getuid!()}`, `--map-group=${process.getgid!()}`];
  return [findProgram('unshare')!, ...ids];
}

/** The same for a command that must stay root, to reach the files of all users. It loses those rights too. */
export function asRootOfFiles(): string[] {
  return [findProgram('setpriv')!, '--bounding-set=-sys_admin,-net_admin'];
}

export function kernelNameOf(host: string): string {
  return host.slice(0, MAX_KERNEL_NAME_LENGTH);
}

/** Whether a tmpfs may be mounted over the directory: not if the host needs the files directly in it. */
function canCover(directory: string, needed: readonly string[]): boolean {
  const isSame = (other: string) => realpathSync(other) === realpathSync(directory);
  return existsSync(directory) && !needed.filter(existsSync).some(isSame);
}

/** Creates the tunnel to the keeper's `DelayLine`. */
export const DELAY_TUNNEL_SCRIPT = `
ip link add ${DELAY_DEVICE} type vxlan id 1 dstport ${TUNNEL_PORTS.kernel} nolearning
bridge fdb append 00:00:00:00:00:00 dev ${DELAY_DEVICE} dst ${KEEPER_TUNNEL_ADDRESS} port ${TUNNEL_PORTS.keeper}
ip link set ${DELAY_DEVICE} up
nft --check 'table netdev probe { chain probe { fwd to ${DELAY_DEVICE}; }; }'
`;
