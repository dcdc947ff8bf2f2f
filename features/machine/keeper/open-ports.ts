/** Finds the ports on which the keeper's host accepts traffic from the network, without connecting to any. */

import type { Port } from '../../../core/plugin/declarations/containers.ts';
import { readProc } from './process-tree.ts';

/** The state of a listening TCP socket, and of a UDP socket without a peer. See include/net/tcp_states.h. */
const LISTENING = { tcp: '0A', udp: '07' };
/** 127.0.0.0/8, also mapped to IPv6, and ::1. The words of an address are little-endian. */
const LOOPBACK = /^(0{16}FFFF0000)?.{6}7F$|^0{24}01000000$/;

export function findOpenPorts(): Port[] {
  return Object.entries(LISTENING).flatMap(([protocol, listening]) =>
    [protocol, `${protocol}6`]
      .flatMap((table) => readProc(process.pid, `net/${table}`).split('\n'))
      .flatMap((line): Port[] => {
        const [, local = '', , state] = line.trim().split(/\s+/);
        const [address = '', port = ''] = local.split(':');
        const isOpen = state === listening && !LOOPBACK.test(address);
        return isOpen ? [`${Number.parseInt(port, 16)}/${protocol}`] : [];
      }),
  );
}
