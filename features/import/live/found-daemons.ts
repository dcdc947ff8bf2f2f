/** The daemons that a survey of a running cluster has found so far. */

import { compact } from '../../../core/base/util/lists.ts';
import type {
  DaemonAddress,
  DaemonReport,
  Member,
  NoAnswer,
} from '../../../core/plugin/declarations/published.ts';
import { validHostName } from '../../source-files/host-names.ts';
import { type HostRegistry, shortName } from '../hosts.ts';

const OWN_HOST = /^(localhost(\.localdomain)?|127\.0\.0\.1|0\.0\.0\.0|::1?)$/i;

/** The name of the only host of a cluster whose daemons all say `localhost`. */
const SINGLE_HOST = 'm1';

export interface FoundDaemon extends Omit<Member, 'at' | 'via'> {
  readonly address?: DaemonAddress | undefined;
  /** Undefined if it was not asked. */
  readonly answer?: DaemonReport | NoAnswer;
}

export function reportOf({ answer }: Pick<FoundDaemon, 'answer'>): DaemonReport | undefined {
  return answer && 'role' in answer ? answer : undefined;
}

export class FoundDaemons {
  readonly #byId = new Map<string, FoundDaemon>();

  constructor(private readonly hosts: HostRegistry) {}

  inOrderFound(): FoundDaemon[] {
    return [...this.#byId.values()];
  }

  sortedByHost(): FoundDaemon[] {
    return this.inOrderFound().sort((a, b) => (idOf(a) < idOf(b) ? -1 : 1));
  }

  /** Records the outcome of querying a daemon that another one has listed. */
  addAnswer(daemon: FoundDaemon, answer: DaemonReport | NoAnswer): void {
    if ('role' in answer && answer.role !== daemon.role) {
      this.#update(daemon, { answer: { failure: 'other-daemon', detail: `a ${answer.role}` } });
      return;
    }

    this.#update(daemon, { answer });
    if ('role' in answer) this.addReport(daemon.address!, answer, daemon);
  }

  /**
   * Registers the daemon that responded, and the members that it lists.
   * @param expected the entry that led to the query. Undefined for the user's URLs.
   */
  addReport(address: DaemonAddress, report: DaemonReport, expected?: FoundDaemon): void {
    const hostName = [expected?.host, report.host, address.host].find(
      (name) => name && !OWN_HOST.test(name),
    );
    const responderHost = hostName ?? SINGLE_HOST;

    // A server behind a tunnel or an alias may not say which member it is. Only its member list is used then.
    if (expected || report.host || isReachedDirectly(address, report, hostName)) {
      const responder = this.#register({ role: report.role, host: responderHost });
      if (!reportOf(responder)) this.#update(responder, { address, answer: report });
    }

    for (const { at, via, ...member } of report.members ?? []) {
      this.#register({
        ...member,
        host: replaceLocalhost(member.host, responderHost),
        address: at && { ...at, host: replaceLocalhost(via ?? member.host, address.host) },
      });
    }
  }

  /** Returns the daemon's entry. For a known daemon, only fills in the fields that are still undefined. */
  #register(daemon: FoundDaemon): FoundDaemon {
    const { hosts } = this;
    // If a worker has both a name and an IP address, reuse the host that is so far known only by that address.
    const hostAtAddress =
      daemon.ip === undefined ? undefined : hosts.find(validHostName(daemon.ip));
    const host = hosts.find(daemon.host) ?? hostAtAddress ?? hosts.add(daemon.host);
    for (const alias of compact([daemon.host, daemon.ip])) hosts.addAlias(host, alias);

    const id = idOf({ role: daemon.role, host: host.name });
    const knownFields = Object.entries(this.#byId.get(id) ?? {}).filter(
      ([, value]) => value !== undefined,
    );
    const entry = { ...daemon, host: host.name, ...Object.fromEntries(knownFields) };
    this.#byId.set(id, entry);
    return entry;
  }

  #update(daemon: FoundDaemon, fields: Pick<FoundDaemon, 'address' | 'answer'>): void {
    const id = idOf(daemon);
    this.#byId.set(id, { ...this.#byId.get(id)!, ...fields });
  }
}

function idOf({ host, role }: FoundDaemon): string {
  return `${host} ${role}`;
}

function replaceLocalhost(name: string, replacement: string): string {
  return OWN_HOST.test(name) ? replacement : name;
}

/** Whether the host of a URL is the host of the daemon that responded. `hostName` is undefined for `localhost`. */
function isReachedDirectly(
  address: DaemonAddress,
  report: DaemonReport,
  hostName: string | undefined,
): boolean {
  // A URL with a path goes through a gateway.
  if (address.path) return false;

  const peers = (report.members ?? []).filter(({ role }) => role === report.role);
  if (peers.length === 0) return true;
  return (
    hostName !== undefined && peers.some(({ host }) => shortName(host) === shortName(hostName))
  );
}
