/** `node:os`: the simulated host. Properties that are not modelled have fixed values. */

import { constants } from 'node:os';
import { refusingStubs } from '../runtime/refusal.ts';
import type { Runtime } from '../runtime/runtime.ts';

const GIB = 2 ** 30;

export function createOs(runtime: Runtime): object {
  const { sys, loop, launch } = runtime;
  const homedir = () => launch.env.HOME ?? '/root';
  const id = sys.user === 'root' ? 0 : 1_000;
  const times = { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 };

  const card = (address: string, internal: boolean) => {
    const [netmask, bits] = internal ? ['255.0.0.0', 8] : ['255.255.255.0', 24];
    const mac = '00:00:00:00:00:00';
    return [{ address, netmask, family: 'IPv4', mac, internal, cidr: `${address}/${bits}` }];
  };

  return {
    EOL: '\n',
    devNull: '/dev/null',
    constants,
    hostname: () => sys.host.name,
    networkInterfaces: () => ({ lo: card('127.0.0.1', true), eth0: card(sys.host.address, false) }),
    uptime: () => loop.monotonic() / 1_000,
    homedir,
    tmpdir: () => launch.env.TMPDIR ?? '/tmp',
    userInfo: () => ({
      uid: id,
      gid: id,
      username: sys.user,
      homedir: homedir(),
      shell: '/bin/bash',
    }),
    platform: () => 'linux',
    type: () => 'Linux',
    release: () => '6.1.0',
    version: () => '#1 SMP',
    arch: () => 'x64',
    machine: () => 'x86_64',
    endianness: () => 'LE',
    availableParallelism: () => 1,
    cpus: () => [{ model: 'Quorate', speed: 2_000, times }],
    ...refusingStubs(runtime, 'os', 'setPriority'),
    getPriority: () => 0,
    loadavg: () => [0, 0, 0],
    totalmem: () => 8 * GIB,
    freemem: () => 4 * GIB,
  };
}
