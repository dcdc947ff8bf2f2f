/**
 * Discovers the daemons of a running cluster, starting at the user's URLs and following the peers that each reports.
 */

import { SIZE_LIMITS } from '../../../core/base/errors/limits.ts';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  NoAnswer,
  Question,
} from '../../../core/plugin/declarations/published.ts';
import { validHostName } from '../../source-files/host-names.ts';
import { HostRegistry } from '../hosts.ts';
import type { PluginCatalog } from '../systems.ts';
import { formatAddress } from './address.ts';
import { type FoundDaemon, FoundDaemons, reportOf } from './found-daemons.ts';
import { findPages, readWebDaemon } from './web-daemon.ts';

const REQUESTS_AT_ONCE = 4;
/** How many workers of each role are queried. `host-files.ts` gives the others a copy of a queried worker's files. */
const WORKERS_READ = 3;

export interface Survey {
  readonly daemons: readonly FoundDaemon[];
  readonly hosts: HostRegistry;
  /** The given addresses, each with the path below which it has its pages. */
  readonly given: readonly DaemonAddress[];
  /** The answers at the given addresses, in their order. */
  readonly givenAnswers: readonly (DaemonReport | NoAnswer)[];
  readonly asked: readonly AskedQuestion[];
}

/** A question, with its failure if it had no answer. */
export interface AskedQuestion extends Partial<NoAnswer> {
  readonly address: DaemonAddress;
  readonly question: Question;
}

type Pass = Omit<Survey, 'given' | 'asked'>;

export async function crawl(
  urls: readonly DaemonAddress[],
  askOnce: Ask,
  systems: PluginCatalog,
): Promise<Survey> {
  const { ask, asked } = withResponseCache(askOnce);
  const given = await mapConcurrently(urls, (url) => findPages(url, ask));
  let pass = await visit(given, ask, systems, new HostRegistry());

  // Responses are cached, so a second pass does not repeat requests.
  const renamed = renamedHosts(pass);
  if (renamed.all.length > 0) pass = await visit(given, ask, systems, renamed);

  return { ...pass, given, asked: await asked() };
}

/**
 * Clients and peers may know a server by different names, which only its response reveals. Returns such hosts under
 * the names that they report, with their earlier names as aliases.
 */
function renamedHosts({ daemons, hosts }: Pass): HostRegistry {
  const renamed = new HostRegistry();

  for (const daemon of daemons) {
    const { host: reportedName, isListed } = reportOf(daemon) ?? {};
    const earlier = hosts.find(daemon.host)!;
    if (!reportedName || !isListed || hosts.find(reportedName) === earlier) continue;

    const host = renamed.add(reportedName);
    const isNamedAfterAddress = earlier.address && earlier.name === validHostName(earlier.address);
    const aliases = compact([
      !isNamedAfterAddress && earlier.name,
      earlier.address,
      ...earlier.aliases,
    ]);
    for (const alias of aliases) renamed.addAlias(host, alias);
  }

  return renamed;
}

/**
 * Makes one breadth-first pass: queries the given addresses, then the members that the responses list, until `toAsk`
 * selects none or the limit on queried daemons is reached.
 */
async function visit(
  given: readonly DaemonAddress[],
  ask: Ask,
  systems: PluginCatalog,
  hosts: HostRegistry,
): Promise<Pass> {
  const daemons = new FoundDaemons(hosts);

  const givenAnswers = await mapConcurrently(given, (address) => query(address, ask, systems));
  for (const [at, answer] of givenAnswers.entries()) {
    if ('role' in answer) daemons.addReport(given[at]!, answer);
  }

  let queriesLeft = SIZE_LIMITS.daemonsAsked.most - given.length;
  while (queriesLeft > 0) {
    const batch = toAsk(daemons.inOrderFound(), systems).slice(0, queriesLeft);
    if (batch.length === 0) break;

    queriesLeft -= batch.length;
    const answers = await mapConcurrently(batch, ({ address, role }) =>
      query(address!, ask, systems, role),
    );
    for (const [at, daemon] of batch.entries()) daemons.addAnswer(daemon, answers[at]!);
  }

  return { daemons: daemons.sortedByHost(), hosts, givenAnswers };
}

function query(
  address: DaemonAddress,
  ask: Ask,
  systems: PluginCatalog,
  expectedRole?: string,
): Promise<DaemonReport | NoAnswer> {
  if (address.scheme === 'zk') return systems.readServer(address, ask);
  return readWebDaemon(address, ask, systems, expectedRole);
}

/** Every master that was not asked yet, and a few workers of each role, from different racks if there are some. */
function toAsk(daemons: readonly FoundDaemon[], systems: PluginCatalog): FoundDaemon[] {
  return groupBy(daemons, ({ role }) => role).flatMap((group) => {
    const unasked = group.filter(({ address, answer }) => address && !answer);
    if (!systems.isWorker(group[0]!.role)) return unasked;
    const alive = unasked
      .filter(({ state }) => state !== 'dead')
      .sort((a, b) => (a.host < b.host ? -1 : 1));
    const firstPerRack = groupBy(alive, ({ rack = '' }) => rack).map((rack) => rack[0]!);
    const queriesLeft = WORKERS_READ - group.filter(({ answer }) => answer).length;
    return [...new Set([...firstPerRack, ...alive])].slice(0, Math.max(0, queriesLeft));
  });
}

/** Wraps `askOnce` with a response cache. `asked` lists all requests, each with its failure, if any. */
function withResponseCache(askOnce: Ask) {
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
        const { answer, ...request } = requests.get(id)!;
        const response = await answer;
        return typeof response === 'string' ? request : { ...request, ...response };
      }),
    );

  return { ask, asked };
}

/** Maps the items with limited concurrency, keeping their order. The loops share one iterator as their queue. */
async function mapConcurrently<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const drain = async () => {
    for (const [at, item] of queue) results[at] = await work(item);
  };
  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, drain));
  return results;
}
