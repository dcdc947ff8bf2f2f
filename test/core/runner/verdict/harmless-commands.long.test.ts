/** Of the commands that are not modelled, only the forms that may be disruptive are reported as refused harm. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { strictResult } from '../../../support/strict.ts';

const codesOf = ({ vacuous }) => vacuous.map(({ code }) => code);

// biome-ignore format: a table
const TWINS: readonly (readonly [disruptive: string, harmless: string])[] = [
  ['iptables -I INPUT -s m2 --jump=REJECT', 'iptables -I INPUT -s m2 -j ACCEPT; iptables -D INPUT -j DROP'],
  ['echo "-A INPUT -j DROP" | iptables-restore', 'echo ":INPUT ACCEPT" | iptables-restore'],
  ['echo ":INPUT DROP" >/r; iptables-restore /r', 'iptables-restore /missing; iptables-restore'],
  ['nft "add rule inet f input drop"', 'nft add table inet f; nft add rule inet f input accept'],
  ['echo "policy drop;" >/r; nft -f /r', 'echo "flush ruleset" >/r; nft -f /r'],
  ['ufw deny 2181', 'ufw delete deny 2181; ufw insert 1 allow 2181'],
  ['firewall-cmd --add-rich-rule="rule drop"', 'firewall-cmd --add-rich-rule="rule accept"'],
  ['firewall-cmd --remove-port=2181/tcp', 'firewall-cmd --remove-rich-rule="rule drop"'],
  ['tc qdisc replace dev eth0 root netem loss 5%', 'tc qdisc replace dev eth0 root fq_codel'],
  ['route add -host m2 reject', 'route del -host m2 reject; route add default gw 10.0.0.1'],
  ['ip route add blackhole 10.0.0.2', 'ip route del blackhole 10.0.0.2; ip route flush cache'],
  ['ip addr del 10.0.0.9/24 dev eth0', 'ip addr add 10.0.0.9/24 dev eth0; ip neigh flush all'],
  ['ip link set eth0 down', 'ip link show eth0'],
  ['ifconfig eth0 down', 'ifconfig eth0 up'],
  ['mount -o remount,ro /', 'mount -o remount,rw /; mount -o ro /dev/sr0 /mnt'],
  ['mkdir -p /mnt/d; umount /mnt/d', 'umount /mnt/cdrom'],
  ['mkfs.xfs -f /dev/sdb', 'mkfs.xfs --help'],
  ['wipefs -a /dev/sdb', 'wipefs /dev/sdb'],
  ['fsfreeze -f /', 'fsfreeze -u /'],
  ['fallocate -l 100G /f', 'fallocate -l 1M /f'],
  ['fallocate --length=10M /f', 'fallocate -l 2G /f || sudo dd if=/dev/zero of=/f bs=1 count=1'],
  ['chattr +i /etc/hosts', 'chattr -i /etc/hosts'],
  ['stress --cpu 8', 'stress --dry-run --cpu 8'],
  ['telinit 6', 'telinit q'],
  ['systemctl --no-block stop zookeeper', 'systemctl --no-block stop firewalld'],
];

test.each(TWINS)('`%s` is a refused harm, and `%s` is not', async (disruptive, harmless) => {
  const cluster = { hosts: ['m1', 'm2'], disk: { capacity: '10MB' } };
  const run = (line: string) =>
    play(
      { cluster, start: 'bare', timeline: [{ host: 'm1', run: `${line} || true` }] },
      { strict: true },
    );
  expect(codesOf((await run(disruptive)).result)).toContain('check/harm-refused');
  expect(codesOf((await run(harmless)).result)).not.toContain('check/harm-refused');
});

test.each([
  ['sudo ufw --force enable', 'ufw disable; ufw allow 2181; ufw --dry-run enable'],
  ['ufw delete allow 2181', 'ufw delete deny 2181'],
  ['iptables -A INPUT -j NFQUEUE', 'iptables -P INPUT ACCEPT; iptables -D INPUT -j NFQUEUE'],
  ['firewall-cmd --set-default-zone=drop', 'firewall-cmd --set-default-zone=trusted'],
  ['firewall-cmd --remove-service=cockpit', 'firewall-cmd --add-service=cockpit'],
  ['tc qdisc add dev eth0 root pfifo limit 0', 'tc qdisc del dev eth0 root'],
  ['ip link set eth0 mtu 68', 'ip link set eth0 up; ip addr add 10.0.0.9/24 dev eth0'],
  ['ip r replace default via 10.9.9.9', 'ip route add default via 10.0.0.1'],
  ['route add -host m2 gw 10.9.9.9', 'route -n'],
  ['ifconfig eth0 mtu 68', 'ifconfig eth0 up'],
  ['mount -t tmpfs -o ro none /root', 'mount -t tmpfs; mount -o remount,rw /; mount /dev/sr0 /mnt'],
  ['ssh m2 mkfs.ext4 /dev/sdb', 'mkfs.ext4 --help'],
])('`%s` may cause a disruption, so it is in doubt, unlike `%s`', async (uncertain, harmless) => {
  const resultOf = (line: string) =>
    strictResult(`timeline: [{ wait: 1s }, { host: m1, run: "${line} || true" }]`);
  expect(codesOf(await resultOf(uncertain))).toContain('check/harm-refused');
  expect(codesOf(await resultOf(harmless))).not.toContain('check/harm-refused');
});
