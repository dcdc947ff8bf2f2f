/** The clock and network interfaces of a process. */

import type { Host, StartOptions } from '../host.ts';
import { JavaDnsCache } from '../network/java-dns-cache.ts';
import { movedPortCaveat } from '../records/release-difference.ts';
import { type Clock, type Network, type SocketInfo, SystemError } from '../system.ts';
import type { Process } from './process.ts';

export function createClock({ lane, clock, control, table }: Host, process: Process): Clock {
  const readNow = () => {
    process.hasReadClock = true;
    return lane.now;
  };

  const wall = () => clock.wallMs(readNow());
  return {
    wall,
    monotonic: () => clock.monotonicMicros(readNow()) / 1_000,
    set(wallMs) {
      if (!process.isPrivileged) throw new SystemError('EPERM', 'settimeofday');
      clock.change(lane.now, wallMs - wall());
      if (table.mayHaveRealServer) control.recordGap(process, { kind: 'clock' });
    },
  };
}

export function createDnsCache(
  { clock, control, disk, lane, net }: Host,
  process: Process,
  start: StartOptions,
  scriptOptions: () => readonly string[],
): JavaDnsCache {
  const settings = {
    get options() {
      return start.java ?? scriptOptions();
    },
    javaHome: start.env.get('JAVA_HOME'),
    readText: (path: string) => disk.textOf(path.startsWith('/') ? path : `${start.cwd}/${path}`),
  };
  const nowMs = () => clock.monotonicMicros(lane.now) / 1_000;
  const onStaleHit = (name: string) =>
    control.observe(process, { kind: 'resolved-only-from-cache', name });
  return new JavaDnsCache(settings, (name) => net.names.lookUp(name), nowMs, onStaleHit);
}

export function createNetwork(machine: Host, process: Process): Network {
  const { net } = machine;
  return {
    listen: (port, accept, options) => {
      process.enterSyscall('listen');
      const listener = net.listen(process, port, accept, options);
      machine.audit.listens(process, listener.port);
      machine.callLog.listens(process, listener.port);
      process.leaveSyscall('listen');
      return listener;
    },
    connect: (host, port, options) => {
      process.enterSyscall('connect');
      machine.audit.connects(process, host, port);
      noteMovedPort(machine, process, port);
      const connection = net.connect(process, host, port, options);
      process.leaveSyscall('connect');
      return connection;
    },
    resolve: (host) => net.resolve(process, host),
    holders: (port) => holdersOf(machine, port),
    sockets: () => socketsOf(machine),
  };
}

function noteMovedPort({ control }: Host, process: Process, port: number): void {
  const caveat = movedPortCaveat(process.program.release, port);
  if (!caveat || process.launchContext.isGenerated) return;

  // A port from a redirect or from a default would be the right one on the real cluster, too.
  const isTyped = process.argv.some((word) => word.split(/\D+/).includes(String(port)));
  if (isTyped) control.recordCaveat(process, caveat);
}

function socketsOf({ net, table }: Host): readonly SocketInfo[] {
  const listedPorts = net.listeners.ports.filter(
    (port) => !net.listeners.get(port)!.onForeignClient,
  );
  const listening = listedPorts.map((port): SocketInfo => {
    const { owner, address, backlog } = net.listeners.get(port)!;
    const local = { address: address ?? '0.0.0.0', port };
    return { state: 'LISTEN', local, remote: undefined, pid: owner.pid, backlog };
  });

  const connected = [...table.living.values()].flatMap(({ pid, sockets }) =>
    [...sockets].flatMap(({ state, local, remote }): SocketInfo[] =>
      state === 'open' ? [{ state: 'ESTABLISHED', local, remote, pid, backlog: 0 }] : [],
    ),
  );
  const byPort = (a: SocketInfo, b: SocketInfo) =>
    a.local.port - b.local.port || (a.remote?.port ?? 0) - (b.remote?.port ?? 0);
  return [...listening.sort(byPort), ...connected.sort(byPort)];
}

function holdersOf({ net, table }: Host, port: number): number[] {
  const { owner: listener, onForeignClient } = net.listeners.get(port) ?? {};
  if (onForeignClient) return [];

  return [...table.living.values()]
    .filter(
      (candidate) =>
        candidate === listener || [...candidate.sockets].some(({ local }) => local.port === port),
    )
    .map(({ pid }) => pid)
    .sort((a, b) => a - b);
}
