/** What an import assumes where the survey of a running cluster is incomplete. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import type { NoAnswer } from '../../../core/plugin/declarations/published.ts';
import type { PluginCatalog } from '../systems.ts';
import { formatAddress } from './address.ts';
import type { Survey } from './crawl.ts';
import { describeFailure, isDown, supplyFor } from './failures.ts';
import { type FoundDaemon, reportOf } from './found-daemons.ts';
import { saveCommandsForUrls } from './save-commands.ts';
import { PAGES_DIRECTORY } from './saved.ts';
import { assume } from './wordings.ts';

interface SurveyContext {
  readonly survey: Survey;
  readonly running: readonly FoundDaemon[];
  readonly systems: PluginCatalog;
}

/** @param running the survey's daemons without the dead workers */
export function surveyAssumptions(
  survey: Survey,
  running: readonly FoundDaemon[],
  systems: PluginCatalog,
): Assumption[] {
  const byRole = groupBy(running, ({ role }) => role);

  return [
    stated(assume('queried', { addresses: contactedAddresses(survey) })),
    ...unreadUrls(survey),
    ...deadWorkers(survey, systems),
    ...byRole.flatMap((peers) => unreadDaemons(peers, { survey, running, systems })),
    ...byRole.flatMap((peers) => elections(peers, running)),
    ...unlistedWorkers(running, systems),
  ];
}

function contactedAddresses({ asked }: Survey): string[] {
  const sent = asked.filter(({ failure }) => failure !== 'not-saved' && failure !== 'forbidden');
  return unique(sent.map(({ address }) => formatAddress(address)));
}

/** The user's URLs that gave no report. */
export function failedUrls({ given, givenAnswers }: Survey): { url: string; failure: NoAnswer }[] {
  return givenAnswers.flatMap((answer, at) =>
    'failure' in answer ? { url: formatAddress(given[at]!), failure: answer } : [],
  );
}

/** Reports the user's URLs that failed and belong to no known daemon. `unreadDaemons` reports the other failures. */
function unreadUrls(survey: Survey): Assumption[] {
  const daemonUrls = survey.daemons.map(({ address }) => address && formatAddress(address));

  return failedUrls(survey)
    .filter(({ url }) => !daemonUrls.includes(url))
    .map(({ url, failure }) => ({
      ...assume('unread-address', { address: url, failure: describeFailure(failure) }),
      supply: orSavedPages(failure, saveCommandsForUrls(survey, [url])),
    }));
}

export function isDeadWorker({ role, state }: FoundDaemon, systems: PluginCatalog): boolean {
  return state === 'dead' && systems.isWorker(role);
}

function deadWorkers({ daemons }: Survey, systems: PluginCatalog): Assumption[] {
  const dead = daemons.filter((daemon) => isDeadWorker(daemon, systems));
  return groupBy(dead, ({ role }) => role).map((group) =>
    outside(assume('workers-down', { role: group[0]!.role, hosts: namesOf(group) })),
  );
}

/** Notes the workers that no master has listed, as when only a standby answers. */
function unlistedWorkers(daemons: readonly FoundDaemon[], systems: PluginCatalog): Assumption[] {
  const hasRole = (role: string) => daemons.some((daemon) => daemon.role === role);
  const isListed = (role: string) => daemons.some((daemon) => daemon.role === role && daemon.state);
  return systems.plugins
    .flatMap(({ service }) =>
      Object.keys(service?.masters ?? {}).some(hasRole) ? (service?.workers ?? []) : [],
    )
    .filter((role) => !isListed(role))
    .map((role) => ({
      ...assume('no-workers-listed', { role }),
      affects: { verdicts: 'services', roles: [role] },
      supply: "the active master's URL as well",
    }));
}

/** Says which daemons of one role were not read, and what depends on them. */
function unreadDaemons(peers: readonly FoundDaemon[], context: SurveyContext): Assumption[] {
  const { role } = peers[0]!;
  if (peers.every(({ address }) => !address))
    return [stated(assume('publishes-nothing', { role, hosts: namesOf(peers) }))];

  const isAnyPeerRead = peers.some(reportOf);
  const failed = peers.flatMap(({ answer, ...daemon }) =>
    answer && 'failure' in answer ? { ...daemon, ...answer } : [],
  );
  const byFailure = groupBy(failed, ({ failure, detail }) => `${failure} ${detail}`);

  return [
    ...byFailure.map((daemons) => failedQueries(daemons, isAnyPeerRead, context)),
    ...unqueriedDaemons(peers, context.systems),
  ];
}

/**
 * Describes daemons of one role whose queries failed in the same way.
 *
 * Which verdicts that affects (see `AffectedVerdicts`) depends on what else is known:
 * - The daemon is reported alive: none, or `defaults` if it is a worker and no worker of its role was read.
 * - It may be down: `losses`, or `services` if it is a master and no master of its role was read.
 */
function failedQueries(
  daemons: readonly (FoundDaemon & NoAnswer)[],
  isAnyPeerRead: boolean,
  { survey, running, systems }: SurveyContext,
): Assumption {
  const failure = daemons[0]!;
  const { role } = failure;
  const addresses = daemons.map(({ address }) => formatAddress(address!));
  const facts = { role, addresses, failure: describeFailure(failure) };

  const isWorker = systems.isWorker(role);
  const countsAsDown = isDown(failure) && !isWorker;
  // If the master reports these daemons as alive, only their configuration is unknown.
  const isAlive = !countsAsDown && daemons.every(({ state }) => state === 'alive');
  if (isAlive && (isAnyPeerRead || !isWorker)) return stated(assume('unread-live-daemon', facts));

  const statement = assume('unread-daemon', facts);
  const supply = countsAsDown
    ? supplyFor(failure)
    : orSavedPages(failure, saveCommandsForUrls(survey, addresses));
  if (isAlive) return { ...statement, supply, affects: { verdicts: 'defaults' } };

  const verdicts = !isAnyPeerRead && systems.isMaster(role) ? 'services' : 'losses';
  return { ...statement, supply, affects: { verdicts, roles: withCompanions(daemons, running) } };
}

function unqueriedDaemons(peers: readonly FoundDaemon[], systems: PluginCatalog): Assumption[] {
  const unqueried = peers.filter(({ answer }) => !answer);
  if (unqueried.length === 0) return [];

  const { role } = peers[0]!;
  const statement = assume('not-queried', { role, hosts: namesOf(unqueried) });
  if (systems.isWorker(role)) return [stated(statement)];
  return [
    { ...statement, affects: { verdicts: 'losses', roles: [role] }, supply: 'its URL as well' },
  ];
}

/** The role of these daemons, and those without pages on their hosts, such as a failover controller. */
function withCompanions(group: readonly FoundDaemon[], running: readonly FoundDaemon[]): string[] {
  const companions = running.filter(
    (other) => !other.address && group.some(({ host }) => host === other.host),
  );
  return unique([...group, ...companions].map(({ role }) => role));
}

/** Returns an assumption for each HA group that has no active or no standby master, unlike its simulation. */
function elections(peers: readonly FoundDaemon[], running: readonly FoundDaemon[]): Assumption[] {
  const voters = peers.flatMap((daemon) => {
    const election = reportOf(daemon)?.election;
    return election ? { daemon, ...election } : [];
  });

  // An unread peer may be the active one, and already has its own assumption.
  if (peers.some((daemon) => !reportOf(daemon))) return [];
  return groupBy(voters, ({ group }) => group).flatMap((group): Assumption[] => {
    const lacking = ['active', 'standby'].find((required) =>
      group.every(({ state }) => state !== required),
    );
    if (!lacking || (lacking === 'standby' && group.length === 1)) return [];

    const daemons = group.map(({ daemon }) => daemon);
    const states = group.map(({ daemon, state }) =>
      assume('host-state', { host: daemon.host, state }),
    );
    const verdicts = lacking === 'active' ? 'services' : 'losses';

    return [
      {
        ...assume('missing-state', { role: daemons[0]!.role, lacking, states }),
        affects: { verdicts, roles: withCompanions(daemons, running) },
        supply: `the URL again, when one is ${lacking}`,
      },
    ];
  });
}

function orSavedPages(failure: NoAnswer, commands: readonly string[]): string {
  return `${supplyFor(failure)}; or the directory \`${PAGES_DIRECTORY}\` with the pages of all daemons; for these: \`${commands.join('; ')}\``;
}

function namesOf(daemons: readonly FoundDaemon[]): string[] {
  return daemons.map(({ host }) => host);
}
