/** Reads the pages `/conf` and `/jmx`, which all daemons of Hadoop and HBase have. */

import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  NoAnswer,
  PublishedBean,
  PublishedHints,
  PublishedKey,
} from '../../../core/plugin/declarations/published.ts';
import { keysOfPage } from '../sources/conf-page.ts';
import type { PluginCatalog } from '../systems.ts';
import { withVariablesFilled } from './variables.ts';

export const WEB_QUESTIONS = ['/conf', '/jmx'].map((text) => ({ kind: 'page', text }) as const);
const RUNTIME_BEAN = 'java.lang:type=Runtime';
/** Matches `NaN` and `Infinity` as values. Hadoop prints them although they are invalid JSON, so they become `null`. */
const NON_FINITE_NUMBER = /([:[,]\s*)(?:NaN|-?Infinity)(?=\s*[,\]}])/g;
/** Failures that suggest a wrong base path, so that the parent path is worth trying. */
const WRONG_PATH_FAILURES: readonly NoAnswer['failure'][] = [
  'missing',
  'web-page',
  'invalid',
  'status',
];
const MAX_PATH_SEGMENTS = 8;

type Candidate = readonly [role: string, hints: PublishedHints];
type Found = { readonly candidate: Candidate; readonly beans: readonly PublishedBean[] };

/**
 * Finds the base path of `/conf` and `/jmx` by dropping segments from the user's URL, which may point at a gateway or
 * at any page of the daemon, such as `/cluster/apps`. If none works, returns the one with the most informative failure.
 */
export async function findPages(given: DaemonAddress, ask: Ask): Promise<DaemonAddress> {
  const segments = given.path?.split('/').slice(0, MAX_PATH_SEGMENTS) ?? [];
  let best = given;
  for (let count = segments.length; count > 0; count--) {
    const address = { ...given, path: segments.slice(0, count).join('/') || undefined };
    const keys = await readKeys(address, ask);
    if (!('failure' in keys)) return address;
    if (WRONG_PATH_FAILURES.includes(keys.failure)) continue;
    // A server may ask for a login even at a wrong path, so keep trying then. After any other failure, a retry would
    // only wait again, or count as another failed login.
    if (keys.failure !== 'login' && keys.failure !== 'redirect') return address;
    best = address;
  }

  return best;
}

/** @param expected the role that another daemon names at this address */
export async function readWebDaemon(
  address: DaemonAddress,
  ask: Ask,
  systems: PluginCatalog,
  expected?: string,
): Promise<DaemonReport | NoAnswer> {
  const rawKeys = await readKeys(address, ask);
  if ('failure' in rawKeys) return rawKeys;

  const candidates = systems.hints
    .flatMap(({ daemons = {} }) => Object.entries(daemons))
    .flatMap(([role, { published }]): Candidate[] => (published ? [[role, published]] : []))
    .sort(([a], [b]) => Number(b === expected) - Number(a === expected));
  const identified = await identify(address, ask, candidates, expected);
  if ('failure' in identified) return identified;

  const [role, hints] = identified.candidate;
  const bean = (part: string) =>
    identified.beans.find(({ name }) => String(name).includes(part)) ?? {};
  try {
    const keys = await withVariablesFilled(rawKeys, bean(RUNTIME_BEAN), (page) =>
      ask(address, page),
    );
    const values = Object.fromEntries(keys.map(({ key, value }) => [key, value]));
    const name = 'core-site.xml';
    const plan = {
      ...systems.parseUnchecked([]),
      conf: { [name]: { name, path: name, text: '', keys: values } },
    };
    const facts = await hints.read?.({ address, plan, ask, bean });
    const named = systems.hints.flatMap(({ members }) => members?.(plan) ?? []);

    // A name with a variable in it is no host.
    const members = [
      ...(facts?.members ?? []),
      ...named.filter(({ host }) => !host.includes('${')),
    ];
    return { ...facts, role, keys, members };
  } catch (error) {
    // Whatever is at this address sent values that no daemon has.
    return { failure: 'invalid', detail: `${(error as Error).name} in its keys or beans` };
  }
}

async function readKeys(address: DaemonAddress, ask: Ask): Promise<PublishedKey[] | NoAnswer> {
  const page = await ask(address, WEB_QUESTIONS[0]!);
  if (typeof page !== 'string') return page;
  try {
    const keys = keysOfPage(page);
    return keys.length > 0 ? keys : unreadable(page, '`/conf` has no properties');
  } catch {
    return unreadable(page, '`/conf` is not complete XML');
  }
}

/**
 * Identifies the daemon by probing for each role's first JMX bean, then reads that role's other beans. Fetching all of
 * `/jmx` can take minutes on a large daemon.
 */
async function identify(
  address: DaemonAddress,
  ask: Ask,
  candidates: readonly Candidate[],
  expected: string | undefined,
): Promise<Found | NoAnswer> {
  let failure: NoAnswer = { failure: 'invalid', detail: '`/jmx` has no bean of a known daemon' };
  for (const candidate of candidates) {
    const [, hints] = candidate;
    if (!hints.beans) continue;

    const [mainBean, ...furtherBeans] = hints.beans;
    const beans = await readBeans(address, ask, mainBean);
    if ('failure' in beans) {
      failure = beans;
      break;
    }
    if (beans.length === 0) continue;

    for (const query of [...furtherBeans, RUNTIME_BEAN]) {
      const more = await readBeans(address, ask, query);
      if ('failure' in more) return more;
      beans.push(...more);
    }
    return { candidate, beans };
  }

  for (const candidate of candidates.filter(([role]) => role === (expected ?? role))) {
    const [, hints] = candidate;
    const answer = await hints.isWithoutBeans?.({ address, ask });
    if (answer === true) return { candidate, beans: [] };
    if (answer && answer.failure === 'not-saved') return answer;
  }
  return failure;
}

async function readBeans(
  address: DaemonAddress,
  ask: Ask,
  query: string,
): Promise<PublishedBean[] | NoAnswer> {
  const page = await ask(address, { kind: 'page', text: `/jmx?qry=${query}` });
  if (typeof page !== 'string') return page;

  // Apply the query here too, since a saved page contains all beans.
  const wanted = new RegExp(`^${query.replaceAll('.', '\\.').replaceAll('*', '.*')}$`);
  try {
    const { beans } = JSON.parse(page.replace(NON_FINITE_NUMBER, '$1null')) as {
      beans: PublishedBean[];
    };
    return beans.filter(({ name }) => wanted.test(String(name)));
  } catch {
    return unreadable(page, '`/jmx` is not a complete list of beans');
  }
}

function unreadable(page: string, detail: string): NoAnswer {
  const isHtml = /<(!doctype html|html|body|form)\b/i.test(page.slice(0, 1_000));
  return isHtml ? { failure: 'web-page' } : { failure: 'invalid', detail };
}
