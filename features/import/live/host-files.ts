/**
 * Rebuilds the configuration files of each host from the keys that its daemons publish, without their secrets.
 *
 * A daemon publishes its configuration in memory, which mixes defaults, keys from the user's files ("written"), and
 * keys that it set at run time ("overwritten"). An overwritten key hides the file's value, so that value has to come
 * from another daemon. A `Reader` is one queried daemon, with its view of the files.
 */

import { basename } from 'node:path';
import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../../core/plugin/declarations/assumption.ts';
import type { DaemonReport, PublishedKey } from '../../../core/plugin/declarations/published.ts';
import { ConfFileRedactor } from '../../../report/redaction/redacted-files.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { shortName } from '../hosts.ts';
import type { ConfFile } from '../reading.ts';
import { DEFAULTS_FILE, HIDDEN_VALUE, isSetByUser } from '../sources/conf-page.ts';
import type { PluginCatalog } from '../systems.ts';
import { type FoundDaemon, reportOf } from './crawl.ts';
import { assume } from './wordings.ts';

export const CANNOT_PATCH =
  "A running cluster has no local files to patch. Change the property wherever its hosts' configuration is managed.";

interface Setting {
  readonly file: string;
  readonly key: string;
  readonly value: string;
  /** False if the daemon set the key, so that the file may have another value, or none. */
  readonly isWritten: boolean;
}

interface Reader {
  readonly host: string;
  readonly role: string;
  readonly settings: readonly Setting[];
  /** The files that the daemon has loaded. */
  readonly files: ReadonlySet<string>;
  /** The keys that the daemon set itself, or whose variables it has no value for. */
  readonly overwritten: ReadonlySet<string>;
}

export function hostFiles(
  daemons: readonly FoundDaemon[],
  systems: PluginCatalog,
): { copies: ConfFile[]; assumptions: Assumption[] } {
  const readers = daemons.flatMap((daemon) => {
    const report = reportOf(daemon);
    return report ? readerOf(daemon.host, report, systems) : [];
  });
  const read = new Map(
    groupBy(readers, ({ host }) => host).map((own) => [own[0]!.host, settingsOf(own, readers)]),
  );

  const all = new Map(read);
  const namingOwnHost = new Set(
    [...read].flatMap(([host, own]) => own.filter((setting) => isOfHost(setting, host, read))),
  );

  for (const own of groupBy(daemons, ({ host }) => host)) {
    const { host } = own[0]!;
    // For a daemon that was not queried, copy the files that its host lacks from a queried daemon of the same role.
    for (const { role } of own) {
      const model = readers.find((reader) => reader.role === role);
      const present = all.get(host) ?? [];
      const lacking = (model ? read.get(model.host)! : []).filter(
        ({ file }) => !present.some((other) => other.file === file),
      );
      const moved = lacking.map((setting) =>
        namingOwnHost.has(setting)
          ? { ...setting, value: renamed(setting.value, model!.host, host) }
          : setting,
      );
      all.set(host, [...present, ...moved]);
    }
  }

  const assumptions = [
    ...differences(readers, daemons, systems),
    ...hiddenKeys(daemons, systems),
    ...unfilledKeys(daemons, systems),
  ];
  return { copies: [...filesOf(all, systems), ...scriptsOf(daemons)], assumptions };
}

/**
 * Selects the published keys that belong in the rebuilt files. A default is kept only if it differs from the simulated
 * default. Any other key is kept if it is written, assumed or an address, unless a plugin lists it in `runtimeKeys`.
 */
function readerOf(
  host: string,
  { role, keys, version }: DaemonReport,
  systems: PluginCatalog,
): Reader {
  const unfilled = keys.filter((key) => lacksValue(key, systems));
  const visible = keys.filter((key) => !HIDDEN_VALUE.test(key.value) && !unfilled.includes(key));
  const fileIn = ({ from }: PublishedKey) => [basename(from)].find((name) => systems.hasKeys(name));

  // A key from an included file belongs to the site file that has such keys.
  const isWritten = (key: PublishedKey) =>
    !key.isAssumed &&
    !DEFAULTS_FILE.test(key.from) &&
    (fileIn(key) !== undefined || isSetByUser(key.from));

  const set = visible.filter(({ from }) => !DEFAULTS_FILE.test(from));
  const byProgram = set.filter((key) => !isWritten(key)).map(({ key }) => key);

  const values = new Map(set.map(({ key, value }) => [key, value]));
  const own = systems.hints.flatMap((hints) => hints.runtimeKeys?.(values, byProgram) ?? []);
  const restored = systems.hints.flatMap(
    (hints) => hints.keysBeforeStart?.(values, byProgram) ?? [],
  );

  const isOfUse = (key: PublishedKey) =>
    DEFAULTS_FILE.test(key.from)
      ? systems.isOtherDefault(role, version, key)
      : !own.includes(key.key) && (isWritten(key) || key.isAssumed || systems.isAddress(key.key));

  const settings = [...visible.filter(isOfUse), ...restored].flatMap((key): Setting[] => {
    const file = fileIn(key) ?? systems.fileOf(key.key);
    return file
      ? [
          {
            file,
            key: key.key,
            value: key.value,
            isWritten: isWritten(key) || DEFAULTS_FILE.test(key.from),
          },
        ]
      : [];
  });

  const files = keys.flatMap(
    (key) =>
      fileIn(key) ?? (DEFAULTS_FILE.test(key.from) ? key.from.replace('-default', '-site') : []),
  );

  const overwritten = new Set([...byProgram, ...unfilled.map(({ key }) => key)]);
  return { host, role, settings, files: new Set(files), overwritten };
}

function lacksValue({ key, isUnfilled }: PublishedKey, systems: PluginCatalog): boolean {
  return isUnfilled === true && systems.needsValue(systems.fileOf(key) ?? '', key);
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
  const written = (readers: readonly Reader[]) =>
    readers.flatMap(({ settings }) => settings.filter(({ isWritten }) => isWritten));

  const overwritten = new Set(hostReaders.flatMap((reader) => [...reader.overwritten]));
  const isAbsent = ({ file, key }: Setting, readers: readonly Reader[]) =>
    readers.some((reader) => reader.files.has(file) && !reader.overwritten.has(key));
  const candidates = [
    ...written(hostReaders),
    ...written(clusterReaders).filter(
      (setting) => overwritten.has(setting.key) && !isAbsent(setting, hostReaders),
    ),
    ...hostReaders.flatMap(({ settings }) =>
      settings.filter((setting) => !setting.isWritten && !isAbsent(setting, clusterReaders)),
    ),
  ];
  return groupBy(candidates, ({ file, key }) => `${file} ${key}`).map((group) => group[0]!);
}

function renamed(value: string, from: string, to: string): string {
  const names = [from, shortName(from)].map((name) => name.replace(/[.]/g, '\\.'));
  return value.replace(new RegExp(`(?<![\\w.-])(${names.join('|')})(?![\\w.-])`, 'g'), to);
}

/**
 * Whether a setting is host-specific, like `dfs.datanode.hostname`: another host has its own name in the same value.
 */
function isOfHost(
  { key, value }: Setting,
  host: string,
  read: ReadonlyMap<string, readonly Setting[]>,
): boolean {
  return [...read].some(
    ([other, settings]) =>
      other !== host &&
      settings.some(
        (setting) => setting.key === key && setting.value === renamed(value, host, other),
      ),
  );
}

/** Reports the simulated keys on which daemons of one role disagree, apart from the names of their own hosts. */
function differences(
  readers: readonly Reader[],
  daemons: readonly FoundDaemon[],
  systems: PluginCatalog,
): Assumption[] {
  const found = groupBy(readers, ({ role }) => role).flatMap((peers) => {
    const settings = peers
      .flatMap((reader) => reader.settings)
      .filter(({ file, key, isWritten }) => isWritten && systems.isSimulated(file, key));

    return uniqueBy(settings, ({ key }) => key).flatMap(({ file, key }) => {
      const valueOn = (reader: Reader) =>
        reader.settings.find((setting) => setting.key === key)?.value.trim() ?? '';
      const showing = peers.filter(
        ({ files, overwritten }) => files.has(file) && !overwritten.has(key),
      );
      const groups = groupBy(showing, valueOn).sort((a, b) => b.length - a.length);
      const isAlike =
        groupBy(showing, (reader) => renamed(valueOn(reader), reader.host, '')).length < 2;
      if (groups.length < 2 || isAlike) return [];

      // Report the hosts that differ from the most common value, or all hosts if there is a tie.
      const odd = groups[0]!.length > groups[1]!.length ? groups.slice(1) : groups;
      return { key, role: peers[0]!.role, hosts: odd.flat().map(({ host }) => host) };
    });
  });

  return groupBy(found, ({ hosts }) => hosts.join()).map((group) => {
    const facts = { hosts: group[0]!.hosts, keys: unique(group.map(({ key }) => key)) };
    const hasUnread = daemons.some(
      (daemon) =>
        !daemon.answer && daemon.state !== 'dead' && group.some(({ role }) => role === daemon.role),
    );
    if (!hasUnread) return stated(assume('hosts-differ', facts));

    const supply = 'the URL of one worker of each kind as well';
    return {
      ...assume('workers-may-differ', facts),
      affects: { verdicts: 'defaults' },
      supply,
    };
  });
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
  const open = names.filter((name) => !isFilled(name));
  if (open.length === 0) return [];
  const statement = assume('unfilled-properties', { keys: open });
  return [
    { ...statement, supply: 'their values, in the files that `quorate init --conf URL` writes' },
  ];
}

function filesOf(
  settings: ReadonlyMap<string, readonly Setting[]>,
  systems: PluginCatalog,
): ConfFile[] {
  const files = [...settings].flatMap(([host, own]) =>
    groupBy(
      own.toSorted((a, b) => (a.key < b.key ? -1 : 1)),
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

  const reducer = new ConfFileRedactor(
    [{ registry: systems.registry, model: { hosts, plugins: [] } }],
    new Secrets(),
    '',
  );

  return versions.map((version, at) => {
    const { name } = version[0]!;
    const text = reducer.redactPlan(name, hosts[at]!.conf[name]);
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
