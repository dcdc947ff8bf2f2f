/** ip and ifconfig: the addresses of this host, which has one network card. Changing them is not modelled. */

import { command, rawCommand } from '../lib/command.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';

const FOREVER = '       valid_lft forever preferred_lft forever';

export const ip = rawCommand({
  name: 'ip',
  summary: "Prints this host's addresses",
  usage: 'ip [-4] [-br] addr [show] [dev DEVICE]',
  main(sys, args) {
    const options = args.filter((word) => word.startsWith('-'));
    const [object = '', ...words] = args.filter((word) => !word.startsWith('-'));
    const unknown = options.find((option) => !/^-(4|br|brief)$/.test(option));
    if (unknown !== undefined) throw new NotModelled(`option ${unknown}`);
    if (object === '') throw new CommandError('an object is needed, such as `addr`');
    if (!/^a(d|dd|ddr|ddress)?$/.test(object)) throw new NotModelled(`ip ${object}`);

    const [device, ...more] = words.filter((word) => !/^(s|sh|show|l|ls|list|dev)$/.test(word));
    if (more.length > 0) throw new NotModelled(`ip addr ${words.join(' ')}`);

    const { address } = sys.host;
    const { hardware, broadcast } = cardOf(address);
    const cards = [
      {
        name: 'lo',
        brief: 'lo               UNKNOWN        127.0.0.1/8 ',
        lines: [
          '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000',
          '    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
          '    inet 127.0.0.1/8 scope host lo',
          FOREVER,
        ],
      },
      {
        name: 'eth0',
        brief: `eth0             UP             ${address}/24 `,
        lines: [
          '2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP group default qlen 1000',
          `    link/ether ${hardware} brd ff:ff:ff:ff:ff:ff`,
          `    inet ${address}/24 brd ${broadcast} scope global eth0`,
          FOREVER,
        ],
      },
    ].filter(({ name }) => device === undefined || name === device);
    if (cards.length === 0) return sys.fail(1, `Device "${device}" does not exist.`);

    const isBrief = options.some((option) => option.startsWith('-b'));
    const isInet = options.includes('-4');
    for (const { brief, lines } of cards) {
      const shown = lines.filter((line) => !isInet || !line.startsWith('    link/'));
      for (const line of isBrief ? [brief] : shown) sys.print(line);
    }
    return 0;
  },
});

/** Omits the packet counters, which are not modelled. */
export const ifconfig = command({
  name: 'ifconfig',
  summary: "Prints this host's addresses",
  usage: 'ifconfig [-a] [DEVICE]',
  options: { flags: 'a' },
  main(sys, { operands }) {
    const [device, ...more] = operands;
    if (more.length > 0) throw new NotModelled('changing a network card');

    const { address } = sys.host;
    const { hardware, broadcast } = cardOf(address);
    const cards = [
      `eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500
        inet ${address}  netmask 255.255.255.0  broadcast ${broadcast}
        ether ${hardware}  txqueuelen 1000  (Ethernet)`,
      `lo: flags=73<UP,LOOPBACK,RUNNING>  mtu 65536
        inet 127.0.0.1  netmask 255.0.0.0
        loop  txqueuelen 1000  (Local Loopback)`,
    ].filter((text) => device === undefined || text.startsWith(`${device}: `));
    for (const text of cards) sys.print(`${text}\n`);
    if (cards.length > 0) return 0;
    return sys.fail(1, `${device}: error fetching interface information: Device not found`);
  },
});

function cardOf(address: string): { readonly hardware: string; readonly broadcast: string } {
  const bytes = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  return { hardware: `02:42:${bytes.join(':')}`, broadcast: address.replace(/\d+$/, '255') };
}
