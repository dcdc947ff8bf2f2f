/**
 * Rebuilds the configuration files of each host from the keys that its daemons publish, without their secrets.
 *
 * A key that a daemon has overwritten (see `reader.ts`) hides the file's value, so that value has to come from another
 * daemon.
 */

import { basename } from 'node:path';
import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../../core/plugin/declarations/assumption.ts';
import { ConfFileRedactor } from '../../../report/redaction/redacted-files.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { shortName } from '../hosts.ts';
import type { ConfFile } from '../reading.ts';
import { HIDDEN_VALUE, isSetByUser } from '../sources/conf-page.ts';
import type { PluginCatalog } from '../systems.ts';
import { type FoundDaemon, reportOf } from './found-daemons.ts';
import { lacksValue, type Reader, readerOf, type Setting } from './reader.ts';
import { assume } from './wordings.ts';

export const CANNOT_PATCH =
  "A running cluster has no local files to patch. Change the property wherever its hosts' configuration is managed.";

type SettingsByHost = ReadonlyMap<string, readonly Setting[]>;

/** A key for which some hosts have another value than their peers. */
interface Disagreement {
  readonly key: string;
  readonly role: string;
  readonly hosts: readonly string[];
}

export function hostFiles(
  daemons: readonly FoundDaemon[],
  systems: PluginCatalog,
): { copies: ConfFile[]; assumptions: Assumption[] } {
  const readers = daemons.flatMap((daemon) => {
    const report = reportOf(daemon);
    return report ? readerOf(daemon.host, report, systems) : [];
  });
  const settings = settingsByHost(daemons, readers);

  const assumptions = [
    ...differences(readers, daemons, systems),
    ...hiddenKeys(daemons, systems),
    ...unfilledKeys(daemons, systems),
  ];
  return { copies: [...filesOf(settings, systems), ...scriptsOf(daemons)], assumptions };
}

/** For a daemon that was not queried, copies the files that its host lacks from a queried daemon of the same role. */
function settingsByHost(
  daemons: readonly FoundDaemon[],
  readers: readonly Reader[],
): SettingsByHost {
  const queried = settingsOfQueriedHosts(readers);
  const hostSpecific = hostSpecificSettings(queried);
  const settings = new Map(queried);

  for (const { host, role } of daemons) {
    const present = settings.get(host) ?? [];
    const peer = readers.find((reader) => reader.role === role);
    if (!peer) {
      settings.set(host, present);
      continue;
    }

    const presentFiles = new Set(present.map(({ file }) => file));
    const lacking = queried.get(peer.host)!.filter(({ file }) => !presentFiles.has(file));
    const copied = lacking.map((setting) => {
      if (!hostSpecific.has(setting)) return setting;
      return { ...setting, value: withHostRenamed(setting.value, peer.host, host) };
    });
    settings.set(host, [...present, ...copied]);
  }

  return settings;
}

function settingsOfQueriedHosts(readers: readonly Reader[]): SettingsByHost {
  const byHost = groupBy(readers, ({ host }) => host);
  return new Map(
    byHost.map((hostReaders) => [hostReaders[0]!.host, settingsOf(hostReaders, readers)]),
  );
}

function hostSpecificSettings(queried: SettingsByHost): Set<Setting> {
  return new Set(
    [...queried].flatMap(([host, settings]) =>
      settings.filter((setting) => isHostSpecific(setting, host, queried)),
    ),
  );
}

/**
 * Merges the settings of one host's daemons. For each key, the first of these wins:
 * 1. A value that one of them read from a file.
 * 2. If they overwrote the key, a value that any other daemon read from a file.
 * 3. A value that one of them set at run time.
 *
 * `isAbsent` rules out 2 and 3: a daemon that loaded the file and left the key alone shows what the file really has.
 */
function settingsOf(hostReaders: readonly Reader[], clusterReaders: readonly Reader[]): Setting[] {
  const settingsFromFiles = (readers: readonly Reader[]) =>
    readers.flatMap(({ settings }) => settings.filter(({ isWritten }) => isWritten));

  const overwritten = new Set(hostReaders.flatMap((reader) => [...reader.overwritten]));
  const isAbsent = ({ file, key }: Setting, readers: readonly Reader[]) =>
    readers.some((reader) => reader.files.has(file) && !reader.overwritten.has(key));
  const candidates = [
    ...settingsFromFiles(hostReaders),
    ...settingsFromFiles(clusterReaders).filter(
      (setting) => overwritten.has(setting.key) && !isAbsent(setting, hostReaders),
    ),
    ...hostReaders.flatMap(({ settings }) =>
      settings.filter((setting) => !setting.isWritten && !isAbsent(setting, clusterReaders)),
    ),
  ];
  return groupBy(candidates, ({ file, key }) => `${file} ${key}`).map((group) => group[0]!);
}

function withHostRenamed(value: string, from: string, to: string): string {
  const names = [from, shortName(from)].map((name) => name.replace(/[.]/g, '\\.'));
  return value.replace(new RegExp(`(?<![\\w.-])(${names.join('|')})(?![\\w.-])`, 'g'), to);
}

/**
 * Whether a setting is host-specific, like `dfs.datanode.hostname`: another host has its own name in the same value.
 */
function isHostSpecific({ key, value }: Setting, host: string, queried: SettingsByHost): boolean {
  return [...queried].some(
    ([otherHost, settings]) =>
      otherHost !== host &&
      settings.some(
        (setting) =>
          setting.key === key && setting.value === withHostRenamed(value, host, otherHost),
      ),
  );
}

/** Reports the simulated keys on which daemons of one role disagree, apart from the names of their own hosts. */
function differences(
  readers: readonly Reader[],
  daemons: readonly FoundDaemon[],
  systems: PluginCatalog,
): Assumption[] {
  const byRole = groupBy(readers, ({ role }) => role);
  const disagreements = byRole.flatMap((peers) => disagreementsAmong(peers, systems));

  const byHosts = groupBy(disagreements, ({ hosts }) => hosts.join());
  return byHosts.map((group) => describeDisagreements(group, daemons));
}

function disagreementsAmong(peers: readonly Reader[], systems: PluginCatalog): Disagreement[] {
  const simulated = peers
    .flatMap((reader) => reader.settings)
    .filter(({ file, key, isWritten }) => isWritten && systems.isSimulated(file, key));

  return uniqueBy(simulated, ({ key }) => key)
    .map((setting) => ({
      key: setting.key,
      role: peers[0]!.role,
      hosts: deviatingHosts(setting, peers),
    }))
    .filter(({ hosts }) => hosts.length > 0);
}

/** The hosts that differ from the most common value, or all hosts if there is a tie. */
function deviatingHosts({ file, key }: Setting, peers: readonly Reader[]): string[] {
  const comparable = peers.filter(
    ({ files, overwritten }) => files.has(file) && !overwritten.has(key),
  );
  const valueOn = (reader: Reader) =>
    reader.settings.find((setting) => setting.key === key)?.value.trim() ?? '';

  const groups = groupBy(comparable, valueOn).sort((a, b) => b.length - a.length);
  const valuesWithoutHost = new Set(
    comparable.map((reader) => withHostRenamed(valueOn(reader), reader.host, '')),
  );
  if (groups.length < 2 || valuesWithoutHost.size < 2) return [];

  const isTie = groups[0]!.length === groups[1]!.length;
  const deviating = isTie ? groups : groups.slice(1);
  return deviating.flat().map(({ host }) => host);
}

/** @param group disagreements that concern the same hosts */
function describeDisagreements(
  group: readonly Disagreement[],
  daemons: readonly FoundDaemon[],
): Assumption {
  const facts = { hosts: group[0]!.hosts, keys: unique(group.map(({ key }) => key)) };
  const roles = group.map(({ role }) => role);
  const hasUnreadPeer = daemons.some(
    ({ answer, state, role }) => !answer && state !== 'dead' && roles.includes(role),
  );
  if (!hasUnreadPeer) return stated(assume('hosts-differ', facts));

  return {
    ...assume('workers-may-differ', facts),
    affects: { verdicts: 'defaults' },
    supply: 'the URL of one worker of each kind as well',
  };
}

function hiddenKeys(daemons: readonly FoundDaemon[], systems: PluginCatalog): Assumption[] {
  const keys = daemons
    .flatMap((daemon) => reportOf(daemon)?.keys ?? [])
    .filter(
      ({ key, value, from }) =>
        HIDDEN_VALUE.test(value) &&
        isSetByUser(from) &&
        systems.isSimulated(systems.fileOf(key) ?? basename(from), key),
    );
  if (keys.length === 0) return [];

  const statement = assume('hidden-properties', { keys: unique(keys.map(({ key }) => key)) });
  return [
    { ...statement, affects: { verdicts: 'failures' }, supply: 'the configuration files instead' },
  ];
}

/** Only the daemons that read a key need its variables, so it is enough that one has filled them in. */
function unfilledKeys(daemons: readonly FoundDaemon[], systems: PluginCatalog): Assumption[] {
  const publishedKeys = daemons.flatMap((daemon) => reportOf(daemon)?.keys ?? []);
  const isFilled = (name: string) =>
    publishedKeys.some(
      ({ key, from, isUnfilled }) => key === name && !isUnfilled && isSetByUser(from),
    );
  const names = unique(
    publishedKeys.filter((key) => lacksValue(key, systems)).map(({ key }) => key),
  );
  const unfilledNames = names.filter((name) => !isFilled(name));
  if (unfilledNames.length === 0) return [];
  const statement = assume('unfilled-properties', { keys: unfilledNames });
  return [
    { ...statement, supply: 'their values, in the files that `quorate init --conf URL` writes' },
  ];
}

function filesOf(settings: SettingsByHost, systems: PluginCatalog): ConfFile[] {
  const files = [...settings].flatMap(([host, hostSettings]) =>
    groupBy(
      hostSettings.toSorted((a, b) => (a.key < b.key ? -1 : 1)),
      ({ file }) => file,
    ).map((group) => ({
      host,
      name: group[0]!.file,
      keys: group.map(({ key, value }) => [key, value] as const),
    })),
  );
  const versions = groupBy(files, ({ name, keys }) => name + keys.join('\n'));
  const hosts = versions.map(([first]) => {
    const { name, keys } = first!;
    return systems.parseUnchecked([{ name, text: systems.formatFile(name, keys) }]);
  });

  const redactor = new ConfFileRedactor(
    [{ registry: systems.registry, model: { hosts, plugins: [] } }],
    new Secrets(),
    '',
  );

  return versions.map((version, at) => {
    const { name } = version[0]!;
    const text = redactor.redactPlan(name, hosts[at]!.conf[name]);
    return { name, text, hosts: version.map(({ host }) => host), edit: () => CANNOT_PATCH };
  });
}

/** Joins the lines of `-env.sh` scripts. Their variables are named after the daemon, so all hosts can share them. */
function scriptsOf(daemons: readonly FoundDaemon[]): ConfFile[] {
  const lines = daemons
    .flatMap((daemon) => Object.entries(reportOf(daemon)?.scripts ?? {}))
    .filter(([, text]) => text !== '');
  return groupBy(lines, ([name]) => name).map((group) => ({
    name: group[0]![0],
    text: unique(group.map(([, text]) => text)).join(''),
    edit: () => CANNOT_PATCH,
  }));
}
