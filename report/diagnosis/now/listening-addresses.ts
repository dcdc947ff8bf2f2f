/**
 * Finds the daemons that listen on one address while connections to another are refused.
 *
 * Only the present counts: the socket is still open, the refusal came after it was opened, and it has accepted nothing
 * from that host since. A refusal at another port counts only if the role's `port` gives that port for the initial
 * configuration or for the client's, or if a step has put it into the client's address of the daemon, or into the failed
 * command of that daemon's system. So a standby that keeps a port closed on purpose is not reported.
 */

import { groupBy } from '../../../core/base/util/lists.ts';
import { findNamed, type HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { AddressMismatch } from '../../../core/result/failure-facts.ts';
import type {
  ListenerRecord,
  PortRecords,
  Refusal,
} from '../../../core/simulator/host/network/listeners.ts';
import { ANY_ADDRESS } from '../../../core/simulator/host/network/names.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';
import type { RecordedChange } from '../causes/changes.ts';
import type { SymptomSources } from '../causes/symptoms.ts';

const HOST_AND_PORT = /(?<![\w.-])([\w.-]+):(\d+)/g;

interface MismatchSources extends SymptomSources {
  /** The command line whose failure is being explained. */
  readonly failedLine: string | undefined;
}

export async function findAddressMismatches(
  inspect: HostInspector,
  sources: MismatchSources,
): Promise<AddressMismatch[]> {
  const mismatches: AddressMismatch[] = [];

  for (const server of sources.traceIndex.sources.cluster.hosts) {
    const records = (await inspect(server.index, { kind: 'ports' })) as PortRecords | null;
    if (!records) continue;

    for (const listener of records.listeners)
      mismatches.push(...mismatchesOf(listener, records.refusals, server, sources));
  }

  return mismatches;
}

function mismatchesOf(
  listener: ListenerRecord,
  refusals: readonly Refusal[],
  server: HostPlan,
  sources: MismatchSources,
): AddressMismatch[] {
  const { hosts } = sources.traceIndex.sources.cluster;
  const lastAcceptedUs = new Map(listener.lastAccepted);

  const misdirected = hosts
    .flatMap(({ index }) => refusals.filter(({ lane }) => lane === index))
    .filter(({ lane, timeUs }) => timeUs > (lastAcceptedUs.get(lane) ?? listener.openedUs))
    .filter((refusal) => isMeantFor(refusal, listener, server, sources));

  return groupBy(misdirected, ({ address, port }) => `${address}:${port}`).map((alike) => ({
    host: server.name,
    role: listener.program,
    listensOn: { address: listener.address ?? ANY_ADDRESS, port: listener.port },
    refusedAt: { address: alike[0]!.address, port: alike[0]!.port },
    clients: alike.map(({ lane }) => hostOfLane(hosts, lane)!.name),
  }));
}

function isMeantFor(
  refusal: Refusal,
  listener: ListenerRecord,
  server: HostPlan,
  { traceIndex, changes, failedLine = '' }: MismatchSources,
): boolean {
  if (refusal.port === listener.port) return true;

  const { registry, cluster } = traceIndex.sources;
  const role = registry.roles.get(listener.program)?.definition;
  const client = hostOfLane(cluster.hosts, refusal.lane)!;
  const portIn = (conf: HostPlan['conf']) => {
    try {
      return role?.port?.({ ...server, conf: { ...server.conf, ...conf } });
    } catch {
      // Nothing has validated the values that the steps wrote.
      return undefined;
    }
  };

  if (portIn(editedConf(server, changes)) !== listener.port) return false;

  const isTyped = portNamedIn(failedLine, server) === refusal.port;
  if (isTyped && isAskedBy(failedLine, listener.program, registry)) return true;

  const clientConf = editedConf(client, changes);
  if ([server.conf, clientConf].some((conf) => portIn(conf) === refusal.port)) return true;

  return Object.entries(client.conf).some(([file, { keys }]) =>
    Object.entries(keys).some(
      ([key, oldValue]) =>
        portNamedIn(oldValue, server) === listener.port &&
        portNamedIn(clientConf[file]?.keys[key] ?? '', server) === refusal.port,
    ),
  );
}

/** A system's commands ask its masters. */
function isAskedBy(line: string, role: string, { roles, commands }: Registry): boolean {
  const { plugin, definition } = roles.get(role)!;
  const isOfSystem = line.split(/\s+/).some((word) => commands.get(word)?.plugin === plugin);
  return isOfSystem && leadingStates(definition).length > 0;
}

/** The port that a value such as `hdfs://m1:8020/hbase` gives for this host. */
function portNamedIn(value: string, server: HostPlan): number | undefined {
  const addresses = [...value.matchAll(HOST_AND_PORT)];
  const address = addresses.find(([, host]) => findNamed([server], host!));
  return address && Number(address[2]);
}

/** The host's configuration, with the properties that steps have set or removed. */
function editedConf(host: HostPlan, changes: readonly RecordedChange[]): HostPlan['conf'] {
  const edits = changes.filter(({ lane, step }) => step && lane === host.index);

  const files = Object.entries(host.conf).map(([name, file]) => {
    const keys = new Map(Object.entries(file.keys));
    for (const { path, key, value } of edits) {
      if (path !== file.path || key === undefined) continue;
      if (value === undefined) keys.delete(key);
      else keys.set(key, value);
    }
    return [name, { ...file, keys: Object.fromEntries(keys) }];
  });

  return Object.fromEntries(files);
}
