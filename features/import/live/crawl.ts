/**
 * Discovers the daemons of a running cluster, starting at the user's URLs and following the peers that each reports.
 */

import { SIZE_LIMITS } from '../../../core/base/errors/limits.ts';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  Member,
  NoAnswer,
  Question,
} from '../../../core/plugin/declarations/published.ts';
import { HostRegistry, shortName, validHostName } from '../hosts.ts';
import type { PluginCatalog } from '../systems.ts';
import { formatAddress } from './address.ts';
import { findPages, readWebDaemon } from './web-daemon.ts';

const REQUESTS_AT_ONCE = 4;
/** How many workers of each role are queried. `host-files.ts` gives the others a copy of a queried worker's files. */
const WORKERS_READ = 3;
const OWN_HOST = /^(localhost(\.localdomain)?|127\.0\.0\.1|0\.0\.0\.0|::1?)$/i;
/** The name of the only host of a cluster whose daemons all say `localhost`. */
const SINGLE_HOST = 'm1';

export interface FoundDaemon extends Omit<Member, 'at' | 'via'> {
  readonly address?: DaemonAddress | undefined;
  /** Undefined if it was not asked. */
  readonly answer?: DaemonReport | NoAnswer;
}

export interface Survey {
  readonly daemons: readonly FoundDaemon[];
  readonly hosts: HostRegistry;
  /** The given addresses, each with the path below which it has its pages. */
  readonly given: readonly DaemonAddress[];
  /** The answers at the given addresses, in their order. */
  readonly first: readonly (DaemonReport | NoAnswer)[];
  /** Each question, with its failure if it had no answer. */
  readonly asked: readonly ({
    readonly address: DaemonAddress;
    readonly question: Question;
  } & Partial<NoAnswer>)[];
}

export function reportOf({ answer }: Pick<FoundDaemon, 'answer'>): DaemonReport | undefined {
  return answer && 'role' in answer ? answer : undefined;
}

export async function crawl(
  urls: readonly DaemonAddress[],
  askOnce: Ask,
  systems: PluginCatalog,
): Promise<Survey> {
  const { ask, asked } = remembering(askOnce);
  const given = await inTurns(urls, (url) => findPages(url, ask));
  let pass = await visit(given, ask, systems, new HostRegistry());

  // Clients and peers may know a server by different names, which only its response reveals. Responses are cached, so a
  // second pass does not repeat requests.
  const renamed = pass.daemons.flatMap((daemon) => {
    const { host, isListed } = reportOf(daemon) ?? {};
    const own = pass.hosts.find(daemon.host)!;
    return host && isListed && pass.hosts.find(host) !== own ? { host, own } : [];
  });
  if (renamed.length > 0) {
    const hosts = new HostRegistry();
    for (const { host, own } of renamed) {
      const joined = hosts.add(host);
      const isBare = own.address && own.name === validHostName(own.address);
      for (const alias of compact([!isBare && own.name, own.address, ...own.aliases]))
        hosts.addAlias(joined, alias);
    }
    pass = await visit(given, ask, systems, hosts);
  }

  return { ...pass, given, asked: await asked() };
}

/**
 * Makes one breadth-first pass: queries the given addresses, then the members that the responses list, until `toAsk`
 * selects none or the limit on queried daemons is reached. A daemon is identified by its role and host.
 */
async function visit(
  given: readonly DaemonAddress[],
  ask: Ask,
  systems: PluginCatalog,
  hosts: HostRegistry,
): Promise<Omit<Survey, 'given' | 'asked'>> {
  const daemons = new Map<string, FoundDaemon>();
  // Registers a daemon and returns its id. For a known daemon, only fills in the fields that are still undefined.
  const note = (daemon: FoundDaemon) => {
    // If a worker has both a name and an IP address, reuse the host that is so far known only by that address.
    const known = daemon.ip === undefined ? undefined : hosts.find(validHostName(daemon.ip));
    const host = hosts.find(daemon.host) ?? known ?? hosts.add(daemon.host);
    for (const alias of [daemon.host, daemon.ip ?? '']) if (alias) hosts.addAlias(host, alias);

    const id = `${daemon.role} ${host.name}`;
    const stated = Object.entries(daemons.get(id) ?? {}).filter(([, value]) => value !== undefined);
    daemons.set(id, { ...daemon, host: host.name, ...Object.fromEntries(stated) });
    return id;
  };
  // Registers the daemon that responded, and the members that it lists. `expected` is the entry that led to the query,
  // and is undefined for the user's URLs.
  const record = (address: DaemonAddress, report: DaemonReport, expected?: FoundDaemon) => {
    const named = [expected?.host, report.host, address.host].find(
      (name) => name && !OWN_HOST.test(name),
    );
    const own = named ?? SINGLE_HOST;

    // A server behind a tunnel or an alias may not say which member it is. Only its member list is used then.
    const peers = (report.members ?? []).filter(({ role }) => role === report.role);
    const isPeer = peers.some(({ host }) => shortName(host) === shortName(own));
    // A URL with a path goes through a gateway, so its host is not the daemon's host either.
    const isAtOwnHost = !address.path && (peers.length === 0 || (named && isPeer));
    if (expected || report.host || isAtOwnHost) {
      const id = note({ role: report.role, host: own });
      if (!reportOf(daemons.get(id)!))
        daemons.set(id, { ...daemons.get(id)!, address, answer: report });
    }

    for (const { at, via, ...member } of report.members ?? []) {
      const contact = via ?? member.host;
      const target = at && { ...at, host: OWN_HOST.test(contact) ? address.host : contact };
      note({ ...member, host: OWN_HOST.test(member.host) ? own : member.host, address: target });
    }
  };
  const read = (address: DaemonAddress, expected?: string) =>
    address.scheme === 'zk'
      ? systems.readServer(address, ask)
      : readWebDaemon(address, ask, systems, expected);

  const first = await inTurns(given, (address) => read(address));
  for (const [at, answer] of first.entries()) if ('role' in answer) record(given[at]!, answer);
  for (let count = given.length; ; ) {
    const next = toAsk([...daemons.values()], systems).slice(
      0,
      Math.max(0, SIZE_LIMITS.daemonsAsked.most - count),
    );
    if (next.length === 0) break;

    count += next.length;
    const answers = await inTurns(next, ({ address, role }) => read(address!, role));
    for (const [at, daemon] of next.entries()) {
      const found = answers[at]!;
      const answer =
        'role' in found && found.role !== daemon.role
          ? ({ failure: 'other-daemon', detail: `a ${found.role}` } as const)
          : found;
      daemons.set(`${daemon.role} ${daemon.host}`, {
        ...daemons.get(`${daemon.role} ${daemon.host}`)!,
        answer,
      });
      if ('role' in answer) record(daemon.address!, answer, daemon);
    }
  }
  const order = ({ host, role }: FoundDaemon) => `${host} ${role}`;
  const sorted = [...daemons.values()].sort((a, b) => (order(a) < order(b) ? -1 : 1));
  return { daemons: sorted, hosts, first };
}

/** Every master that was not asked yet, and a few workers of each role, from different racks if there are some. */
function toAsk(daemons: readonly FoundDaemon[], systems: PluginCatalog): FoundDaemon[] {
  return groupBy(daemons, ({ role }) => role).flatMap((group) => {
    const open = group.filter(({ address, answer }) => address && !answer);
    if (!systems.isWorker(group[0]!.role)) return open;
    const alive = open
      .filter(({ state }) => state !== 'dead')
      .sort((a, b) => (a.host < b.host ? -1 : 1));
    const firsts = groupBy(alive, ({ rack = '' }) => rack).map((rack) => rack[0]!);
    const left = WORKERS_READ - group.filter(({ answer }) => answer).length;
    return [...new Set([...firsts, ...alive])].slice(0, Math.max(0, left));
  });
}

/** Wraps `askOnce` with a response cache. `asked` lists all requests, each with its failure, if any. */
function remembering(askOnce: Ask) {
  const requests = new Map<
    string,
    { address: DaemonAddress; question: Question; answer: ReturnType<Ask> }
  >();

  const ask: Ask = (address, question) => {
    const id = `${formatAddress(address)} ${question.text}`;
    if (!requests.has(id))
      requests.set(id, { address, question, answer: askOnce(address, question) });
    return requests.get(id)!.answer;
  };

  const asked = () =>
    Promise.all(
      [...requests.keys()].sort().map(async (id) => {
        const { answer, ...what } = requests.get(id)!;
        const response = await answer;
        return typeof response === 'string' ? what : { ...what, ...response };
      }),
    );

  return { ask, asked };
}

/** Maps the items with limited concurrency, keeping their order. The loops share one iterator as their queue. */
async function inTurns<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const drain = async () => {
    for (const [at, item] of queue) results[at] = await work(item);
  };
  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, drain));
  return results;
}
