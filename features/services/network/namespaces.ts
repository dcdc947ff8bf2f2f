/** The commands that give a host its own network, name and process table, while it keeps the user's identity and files. */

import { DELAY_DEVICE } from '../../real/network/firewall.ts';
import { KEEPER_TUNNEL_ADDRESS, TUNNEL_PORTS } from '../keeper/network-protocol.ts';

/** Hosts share /tmp, where programs such as the JVM name files after their pid. So each boot starts at another pid. */
const PIDS_PER_BOOT = 1_000;
const LOWEST_PID_LIMIT = 32_000;

/**
 * The host's first process. It reaps orphans, and when it exits the kernel kills all that is left. Names must come from
 * /etc/hosts alone, since this machine's resolver daemons could be reached through their Unix sockets.
 */
const INIT_SCRIPT = `
name=$1 etc=$2 last_pid=$3
shift 3
hostname "$name"
ip link set lo up
echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6 || true
echo 0 >/proc/sys/net/ipv6/conf/lo/disable_ipv6 || true
echo "$last_pid" >/proc/sys/kernel/ns_last_pid || true
mount --bind "$etc/hosts" /etc/hosts
if [ -e /etc/resolv.conf ]; then mount --bind /dev/null /etc/resolv.conf; fi
if [ -d /var/run/nscd ]; then mount -t tmpfs none /var/run/nscd; fi
if [ -e /etc/nsswitch.conf ]; then
  sed 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf >"$etc/nsswitch.conf"
  mount --bind "$etc/nsswitch.conf" /etc/nsswitch.conf
fi
"$@"
exit`;

/**
 * Returns the words to put before a command, in the user namespace of the bridge.
 * @param etc a directory with the host's `hosts` file
 * @param boot counts the boots of all hosts
 */
export function namespaceCommand(host: string, etc: string, boot: number): string[] {
  const lastPid = (boot * PIDS_PER_BOOT) % LOWEST_PID_LIMIT;
  return [
    ...['unshare', '--net', '--uts', '--ipc', '--pid', '--mount-proc', '--kill-child'],
    ...['sh', '-ec', INIT_SCRIPT, 'init', host, etc, String(lastPid)],
    // A nested user namespace restores the user's ids, and takes away the right to change the firewall.
    ...['unshare', `--map-user=${process.getuid!()}`, `--map-group=${process.getgid!()}`],
  ];
}

/** Creates the tunnel to the keeper's `DelayLine`. What returns from it must pass for packets that came through eth0. */
export function delayTunnelScript(macAddress: string): string {
  return `
ip link add ${DELAY_DEVICE} address ${macAddress} type vxlan id 1 dstport ${TUNNEL_PORTS.kernel} nolearning
bridge fdb append 00:00:00:00:00:00 dev ${DELAY_DEVICE} dst ${KEEPER_TUNNEL_ADDRESS} port ${TUNNEL_PORTS.keeper}
echo 0 >/proc/sys/net/ipv4/conf/all/rp_filter
echo 0 >/proc/sys/net/ipv4/conf/${DELAY_DEVICE}/rp_filter
ip link set ${DELAY_DEVICE} up
nft --check 'table netdev probe { chain probe { fwd to ${DELAY_DEVICE}; }; }'
`;
}
