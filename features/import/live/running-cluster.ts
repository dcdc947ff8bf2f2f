/** A running cluster as the source of an import: over the network, or from its saved pages. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  NoAnswer,
} from '../../../core/plugin/declarations/published.ts';
import type { ImportInput } from '../input.ts';
import type { SourceContents, SourceHost } from '../reading.ts';
import { readDirectory } from '../sources/directory.ts';
import type { PluginCatalog } from '../systems.ts';
import { formatAddress, type GivenAddress, parseConnectTo } from './address.ts';
import { crawl, type FoundDaemon, reportOf, type Survey } from './crawl.ts';
import { describeFailure, isDown, supplyFor } from './failures.ts';
import { CANNOT_PATCH, hostFiles } from './host-files.ts';
import { askOverNetwork } from './network.ts';
import { askSavedFiles, PAGES_DIRECTORY, saveCommand, savedAddresses } from './saved.ts';
import { WEB_QUESTIONS } from './web-daemon.ts';
import { assume } from './wordings.ts';

/** @throws QuorateError import/no-answer, import/bad-connect-to */
export function readRunningCluster(
  given: readonly GivenAddress[],
  connectTo: readonly string[],
  systems: PluginCatalog,
): Promise<SourceContents> {
  return readDaemons(
    given,
    askOverNetwork({ given, connectTo: connectTo.map(parseConnectTo) }),
    systems,
  );
}

/** Undefined if the folder has no saved pages. Configuration files beside them replace what the pages say. */
export async function readSavedPages(
  input: ImportInput,
  systems: PluginCatalog,
): Promise<SourceContents | undefined> {
  const saved = savedAddresses(input);
  if (saved.length === 0) return undefined;

  const { copies: beside, assumptions = [] } = readDirectory(input, systems, input.directoryFiles);
  const replaced = beside.map(({ name }) => name);

  const documents = new Set<string>();
  const reading = await readDaemons(saved, askSavedFiles(input, documents), systems, replaced);
  const kept = reading.copies.filter(({ name }) => !replaced.includes(name));

  return {
    ...reading,
    source: 'the saved pages of a running cluster',
    documents: [...documents],
    copies: [...kept, ...beside],
    assumptions: [...(reading.assumptions ?? []), ...assumptions],
  };
}

/** @param replaced the files that the user supplied. Gaps in the daemons' view of these files do not matter. */
async function readDaemons(
  urls: readonly DaemonAddress[],
  ask: Ask,
  systems: PluginCatalog,
  replaced: readonly string[] = [],
): Promise<SourceContents> {
  const survey = await crawl(urls, ask, systems);
  const { daemons, given, first, asked } = survey;
  const commands = saveCommands(survey);
  const silent = given.flatMap((address, at) =>
    'failure' in first[at]! ? { address, ...first[at] } : [],
  );

  const reports = unique(
    [...first, ...daemons.map(({ answer }) => answer)].flatMap(
      (answer) => reportOf({ answer }) ?? [],
    ),
  );
  if (reports.length === 0) {
    const { address, ...failure } = silent[0]!;
    throw new QuorateError('import/no-answer', {
      url: formatAddress(address),
      why: describeFailure(failure).lead,
      supply: supplyFor(failure),
      commands: commands.join('\n'),
    });
  }

  const isGone = ({ role, state }: FoundDaemon) => state === 'dead' && systems.isWorker(role);
  const running = daemons.filter((daemon) => !isGone(daemon));
  const files = hostFiles(running, systems);

  // The user's URLs that failed and belong to no known daemon. `unreadDaemons` reports the other failures.
  const strangers = silent.filter(
    ({ address }) =>
      !daemons.some(
        (daemon) => daemon.address && formatAddress(daemon.address) === formatAddress(address),
      ),
  );

  const contacted = unique(
    asked
      .filter(({ failure }) => failure !== 'not-saved' && failure !== 'forbidden')
      .map(({ address }) => formatAddress(address)),
  );

  const starts = groupBy(
    reports.filter(({ startMs }) => startMs),
    ({ role }) => role,
  );

  return {
    source: 'a running cluster',
    isPublished: true,
    usesRacks: reports.some(({ usesRacks }) => usesRacks),
    copies: files.copies,
    machines: machinesOf(running, survey),
    releases: reports.flatMap(({ role, version }) => (version ? { role, version } : [])),
    startTimes: Object.fromEntries(
      starts.map((group) => [group[0]!.role, Math.max(...group.map(({ startMs }) => startMs!))]),
    ),
    saveCommands: commands,
    assumptions: compact<Assumption>([
      stated(assume('queried', { addresses: contacted })),
      ...strangers.map(({ address, ...failure }) => ({
        ...assume('unread-address', {
          address: formatAddress(address),
          failure: describeFailure(failure),
        }),
        supply: orSavedPages(failure, saveCommands(survey, [formatAddress(address)])),
      })),
      ...groupBy(daemons.filter(isGone), ({ role }) => role).map((group) =>
        outside(assume('workers-down', { role: group[0]!.role, hosts: namesOf(group) })),
      ),
      ...groupBy(running, ({ role }) => role).flatMap((group) =>
        unreadDaemons(group, running, survey, systems),
      ),
      ...groupBy(running, ({ role }) => role).flatMap((group) => elections(group, running)),
      ...unlistedWorkers(running, systems),
      ...files.assumptions,
      ...reports.flatMap(({ keys, assumptions = [] }) =>
        keys.every(({ from }) => replaced.includes(from)) ? [] : assumptions,
      ),
    ]),
    editNew: () => () => CANNOT_PATCH,
  };
}

function machinesOf(daemons: readonly FoundDaemon[], { hosts }: Survey): SourceHost[] {
  return groupBy(daemons, ({ host }) => host).map((hostDaemons) => {
    const { name, aliases, address } = hosts.find(hostDaemons[0]!.host)!;
    const rack = hostDaemons.find((daemon) => daemon.rack)?.rack;
    return {
      name,
      aliases: [...aliases],
      address,
      rack,
      roles: hostDaemons.map(({ role }) => role),
      isExact: true,
    };
  });
}

/** Notes the workers that no master has listed, as when only a standby answers. */
function unlistedWorkers(daemons: readonly FoundDaemon[], systems: PluginCatalog): Assumption[] {
  const has = (role: string) => daemons.some((daemon) => daemon.role === role);
  const isListed = (role: string) => daemons.some((daemon) => daemon.role === role && daemon.state);
  return systems.plugins
    .flatMap(({ service }) =>
      Object.keys(service?.masters ?? {}).some(has) ? (service?.workers ?? []) : [],
    )
    .filter((role) => !isListed(role))
    .map((role) => ({
      ...assume('no-workers-listed', { role }),
      affects: { verdicts: 'services', roles: [role] },
      supply: "the active master's URL as well",
    }));
}

/**
 * Says which daemons of one role were not read, and what depends on them.
 *
 * Which verdicts a failed query affects (see `AffectedVerdicts`) depends on what else is known:
 * - The daemon is reported alive: none, or `defaults` if it is a worker and no worker of its role was read.
 * - It may be down: `losses`, or `services` if it is a master and no master of its role was read.
 */
function unreadDaemons(
  group: readonly FoundDaemon[],
  all: readonly FoundDaemon[],
  survey: Survey,
  systems: PluginCatalog,
): Assumption[] {
  const { role } = group[0]!;
  if (group.every(({ address }) => !address))
    return [stated(assume('publishes-nothing', { role, hosts: namesOf(group) }))];

  const unasked = group.filter(({ answer }) => !answer);
  const isAnyRead = group.some(reportOf);
  const isWorker = systems.isWorker(role);
  const failed = group.flatMap(({ answer, ...daemon }) =>
    answer && 'failure' in answer ? { ...daemon, ...answer } : [],
  );
  const notes = groupBy(failed, ({ failure, detail }) => `${failure} ${detail}`).map(
    (alike): Assumption => {
      const failure = alike[0]!;
      const addresses = alike.map(({ address }) => formatAddress(address!));
      const facts = { role, addresses, failure: describeFailure(failure) };
      const statement = assume('unread-daemon', facts);
      const supply =
        isDown(failure) && !isWorker
          ? supplyFor(failure)
          : orSavedPages(failure, saveCommands(survey, addresses));

      // If the master reports these daemons as alive, only their configuration is unknown.
      const isAlive =
        alike.every(({ state }) => state === 'alive') && (isWorker || !isDown(failure));
      if (isAlive && (isAnyRead || !isWorker)) return stated(assume('unread-live-daemon', facts));
      if (isAlive) return { ...statement, supply, affects: { verdicts: 'defaults' } };

      const isNeeded = !isAnyRead && systems.isMaster(role);
      return {
        ...statement,
        supply,
        affects: {
          verdicts: isNeeded ? 'services' : 'losses',
          roles: withCompanions(alike, all),
        },
      };
    },
  );
  if (unasked.length === 0) return notes;

  const statement = assume('not-queried', { role, hosts: namesOf(unasked) });
  return [
    ...notes,
    isWorker
      ? stated(statement)
      : { ...statement, affects: { verdicts: 'losses', roles: [role] }, supply: 'its URL as well' },
  ];
}

/** The role of these daemons, and those without pages on their hosts, such as a failover controller. */
function withCompanions(group: readonly FoundDaemon[], running: readonly FoundDaemon[]): string[] {
  const beside = running.filter(
    (other) => !other.address && group.some(({ host }) => host === other.host),
  );
  return unique([...group, ...beside].map(({ role }) => role));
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

/**
 * Returns shell commands that save the responses from `addresses`. Without `addresses`, covers every daemon, but only
 * if some response is missing.
 */
function saveCommands(survey: Survey, addresses?: readonly string[]): string[] {
  const { daemons, first, given } = survey;
  // Leaves out the paths that were tried in vain, and the redirects of a daemon that was read without that page.
  const isSamePort = (address: DaemonAddress) => (other: DaemonAddress) =>
    other.host === address.host && other.port === address.port;
  const read = daemons.flatMap((daemon) =>
    reportOf(daemon) ? formatAddress(daemon.address!) : [],
  );
  const asked = survey.asked.flatMap((one) => {
    const urls = given.filter(isSamePort(one.address)).map(formatAddress);
    const url = formatAddress(one.address);
    if (urls.length > 0 && !urls.includes(url)) return [];
    return one.failure === 'redirect' && read.includes(url) ? { ...one, failure: undefined } : one;
  });

  const answers = [...asked, ...first, ...daemons.map(({ answer = {} }) => answer)];
  const failures = answers.flatMap(
    (answer: { failure?: NoAnswer['failure'] | undefined } | DaemonReport) =>
      'failure' in answer && answer.failure ? { failure: answer.failure } : [],
  );

  // Saving does not help if the daemon is down or lacks the page, unless nothing answers at all.
  const isOfUse =
    failures.some((one) => !isDown(one) && !['missing', 'forbidden'].includes(one.failure)) ||
    !daemons.some(reportOf);
  if (!addresses && !isOfUse) return [];

  // True if the source is a directory of saved pages with gaps. Then only the failed requests need a command.
  const isSaved = asked.some(({ failure }) => failure === 'not-saved');
  const chosen = asked.filter(
    ({ address, failure }) =>
      failure !== 'forbidden' &&
      (addresses?.includes(formatAddress(address)) ?? (!isSaved || failure)),
  );
  const commands = chosen.flatMap(({ address, question }) =>
    (question === WEB_QUESTIONS[0] ? WEB_QUESTIONS : [question]).map((own) =>
      saveCommand(address, own),
    ),
  );
  return unique(commands);
}

function namesOf(daemons: readonly FoundDaemon[]): string[] {
  return daemons.map(({ host }) => host);
}
