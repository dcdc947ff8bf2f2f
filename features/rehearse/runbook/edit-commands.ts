/**
 * Generates the shell commands that back up, edit and restore the configuration files of hosts.
 *
 * OLD and NEW are the user's files before and after the change. An edit is a call of the bash helper `edit_file` (see
 * templates/runbook), which backs a file up and passes it through "filters": commands that print its new content.
 */

import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { ConfPlan } from '../../../core/plugin/cluster-plan.ts';
import type { ConfFolder, SettingChange } from '../../../core/plugin/declarations/procedure.ts';
import { quoted, sh, singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { escapeXml, readHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';
import { propertyLine } from '../../../core/stdlib/formats/properties.ts';
import {
  changesBetween,
  type FilesByHost,
  type HostConfFiles,
  isRedactedValue,
} from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { CLIENT_HOSTS } from '../../trials/identifiers.ts';
import type { OperatorLine, StepCommands } from '../plan/plan.ts';
import type { RoleCatalog } from '../plan/roles.ts';
import { ANY, UNSET } from './helpers.ts';
import { withLayout } from './layouts.ts';
import { hostsLike, pasted } from './shell-commands.ts';

const MAY_BE_ESCAPED = /[<>&"'\\\p{Cc}]/u;

/** The commands for one file of one host. Without any, `note` says what to do. */
interface FileCommands {
  readonly host: string;
  readonly note: string;
  readonly lines: readonly string[];
}

export class FileEditor {
  /** The variables that the commands use, each with its value in the simulation. */
  readonly directories = new Map<string, string>();
  /** The files that the commands copy from NEW. */
  readonly copied = new Set<string>();
  /** The simulated files that a command compares with OLD's before it replaces them. */
  readonly compared: { readonly host: string; readonly path: string }[] = [];
  /** Steps that give the edited files the layout of the user's. */
  readonly layouts: { readonly host: string; readonly write: string; readonly content: string }[] =
    [];
  /** The files edited so far, each as `host file`. */
  private readonly edited = new Set<string>();
  private editCount = 0;
  private rolloutHash: string | undefined;

  constructor(
    private readonly subject: RolloutClusters,
    private readonly roles: RoleCatalog,
  ) {}

  /**
   * The suffix of the latest edit's backup files. It differs between rollouts, so that a stale backup is never
   * restored.
   */
  get backupId(): string {
    const { cluster, target, sourceChanges } = this.subject;
    const files = [...cluster.model.hosts, ...target.hosts].map(({ conf }) => conf);
    const names = sourceChanges.values.map(({ name }) => name);
    this.rolloutHash ??= createHash('sha1')
      .update(JSON.stringify([files, names]))
      .digest('hex')
      .slice(0, 6);
    return `${this.rolloutHash}-${this.editCount}`;
  }

  /** Returns the commands that turn `before` into `after`, and those that undo them. */
  edit(before: FilesByHost, after: FilesByHost) {
    const changed = [...after].flatMap(([host, files]) =>
      groupBy(
        changesBetween(before.get(host)!, files, this.roles.registry),
        ({ file }) => file,
      ).map((changes) => ({ host, changes, files })),
    );
    if (changed.length > 0) this.editCount++;

    const editedInPlace = this.subject.pods.size > 0 ? [] : changed;
    const changesAndUndos = editedInPlace.map(({ host, changes, files }) =>
      this.editFile(host, changes, before.get(host)!, files),
    );

    return {
      changed,
      change: this.mergeEdits(changesAndUndos.map(([change]) => change)),
      undo: this.mergeEdits(changesAndUndos.map(([, undo]) => undo)),
    };
  }

  private editFile(
    host: string,
    changes: readonly SettingChange[],
    before: HostConfFiles,
    after: HostConfFiles,
  ): [change: FileCommands, undo: FileCommands] {
    const { file } = changes[0]!;
    const name = posix.basename(file);

    if (after[file]!.path === '') {
      const manualDeployment = (side: string) => ({
        host,
        note: `Deploy ${name} of ${side}.`,
        lines: [],
      });
      return [manualDeployment('NEW'), manualDeployment('OLD')];
    }

    const path = this.realPath(host, after[file]!.path);
    const fileOnHost = `${host} ${file}`;
    const isFirstEdit = !this.edited.has(fileOnHost);
    this.edited.add(fileOnHost);
    if (isFirstEdit && before[file]) this.layOut(host, before[file], changes);

    const emptyContent = this.isXml(name) ? '<configuration></configuration>' : '';
    const isAsInOld = isFirstEdit && before[file] !== undefined;
    const filters = this.filters(host, changes, after, isAsInOld);
    const { backupId } = this;
    const lines = compact([
      !before[file] &&
        `test -e ${path} || { mkdir -p "$(dirname ${path})" && echo '${emptyContent}' > ${path}; }`,
      `edit_file ${path} ${backupId} ${filters.map(singleQuoted).join(' ')}`,
    ]);

    // On a new host, restore the file even if its daemon has rewritten it, since nothing reads it after the rollback.
    const { client, cluster } = this.subject;
    const isNewHost = host !== client && hostNamed(cluster.model.hosts, host)!.roles.length === 0;
    const restore = compact([
      isNewHost && `rm -f ${path}.after-${backupId}.bak`,
      `${before[file] ? '' : `test ! -e ${path} || `}restore_file ${path} ${backupId}`,
    ]);

    return [
      { host, note: '', lines },
      { host, note: '', lines: restore },
    ];
  }

  private layOut(host: string, simulated: ConfPlan, changes: readonly SettingChange[]): void {
    const keys = changes.flatMap(({ key }) => key ?? []);
    const userText = this.userTextOf(host, simulated.name);
    const content =
      keys.length > 0 && withLayout(userText, simulated, keys, this.formatOf(simulated.name));
    if (content) this.layouts.push({ host, write: simulated.path, content });
  }

  /**
   * Returns the shell filters that transform the file. They edit keys in place to preserve host-specific values, or
   * copy NEW's file if the values cannot be printed. `isAsInOld` is true if no step has changed the file yet.
   */
  private filters(
    host: string,
    changes: readonly SettingChange[],
    files: HostConfFiles,
    isAsInOld: boolean,
  ): string[] {
    const { file, key, before = '', after = '' } = changes[0]!;
    const staged = hostNamed(this.subject.staged, host)?.conf ?? {};

    const planCopy = () => {
      const name = posix.basename(file);
      this.copied.add(name);
      if (isAsInOld) this.compared.push({ host, path: files[file]!.path });
      const inDirectory = (side: string) => `"\${${side}:?}"/${quoted(name)}`;
      return `take_file ${isAsInOld ? inDirectory('OLD') : ANY} ${inDirectory('NEW')}`;
    };

    if (key === undefined) {
      if (this.subject.opaqueFiles.has(file) || after === staged[file]?.text) return [planCopy()];
      const isAppended = after.startsWith(before);
      const lines = compact(after.slice(isAppended ? before.length : 0).split('\n'));
      if (!isAppended) return [String(sh`printf '%s\\n' ${lines}`)];
      return lines.map((line) => String(sh`add_line ${line}`));
    }

    const finals = this.finalKeys(staged[file]?.text ?? '');
    const needsCopy = ({ key = '', after = '' }: SettingChange) =>
      isRedactedValue(after) || after.includes('${{') || finals.includes(key);
    if (!staged[file] || !changes.some(needsCopy))
      return changes.map((change) => this.keyFilter(host, change));

    // During a membership change, the member lists differ from NEW's, so patch them after the copy.
    const memberListChanges = changesBetween(
      { [file]: staged[file] },
      { [file]: files[file]! },
      this.roles.registry,
    ).filter(({ after = '' }) => !isRedactedValue(after));
    return [planCopy(), ...memberListChanges.map((change) => this.keyFilter(host, change))];
  }

  /**
   * Returns a filter that sets one key. If the old value is known, the filter fails unless it finds that value or the
   * new one.
   */
  private keyFilter(host: string, change: SettingChange): string {
    const { file, key = '', after } = change;
    const text = this.userTextOf(host, file);
    const spellings = this.spellingsOf(key, file, text);
    const names = spellings.length > 0 ? spellings : [key];
    const expected = expectedValue(change, spellings, text);

    if (this.isXml(file)) {
      const value = after === undefined ? UNSET : escapeXml(after).replaceAll('\n', '&#10;');
      return names.map((name) => sh`set_xml ${escapeXml(name)} ${expected} ${value}`).join(' | ');
    }

    const value = after === undefined ? UNSET : escapePropertyValue(after);
    return names.map((name) => sh`set_property ${name} ${expected} ${value}`).join(' | ');
  }

  /** Returns the key's current and former names. For XML, only those that `text` has. */
  private spellingsOf(key: string, file: string, text: string): string[] {
    const { renamed = {} } = this.formatOf(file);
    const names = [key, ...Object.keys(renamed).filter((former) => renamed[former] === key)];
    return this.isXml(file) ? names.filter((name) => text.includes(`<name>${name}</name>`)) : names;
  }

  /** The text of the user's file, which may have secrets. */
  private userTextOf(host: string, file: string): string {
    return hostNamed(this.subject.variant.draft.hosts, host)?.conf[file]?.text ?? '';
  }

  private finalKeys(text: string): string[] {
    const parsed = readHadoopXml(text);
    return 'failure' in parsed
      ? []
      : parsed.properties.flatMap(({ name, final }) => (final ? name : []));
  }

  private formatOf(file: string) {
    return (
      this.roles.registry.configurationFiles.get(file)?.definition ?? {
        format: undefined,
        renamed: {},
      }
    );
  }

  private isXml(file: string): boolean {
    return this.formatOf(file).format === 'hadoop-xml';
  }

  /** Returns the file's path on the real host as a shell word. Its directory differs from the simulated one. */
  private realPath(host: string, path: string): string {
    const plan = hostNamed(this.subject.cluster.model.hosts, host)!;
    const directory = this.roles.order
      .flatMap((role): ConfFolder | [] => this.roles.procedureOf(role)?.confFolder?.(plan) ?? [])
      .find(({ simulated }) => path.startsWith(`${simulated}/`));
    if (!directory) return quoted(path);
    const pathInDirectory = path.slice(directory.simulated.length);
    if (directory.named !== undefined) return quoted(directory.named + pathInDirectory);
    this.directories.set(directory.variable, directory.simulated);
    return `"\${${directory.variable}:?}"${quoted(pathInDirectory)}`;
  }

  /** Hosts with the same commands share a block, and several workers a loop. */
  private mergeEdits(edits: readonly FileCommands[]): StepCommands {
    const looped = this.loopedEdits(edits);
    const direct = edits.filter((edit) => !looped.includes(edit));

    const typed = [
      ...groupByCommands(direct).flatMap((group) => this.operatorLines(group, 'block', edits)),
      ...groupByCommands(looped).flatMap((group) => this.operatorLines(group, 'loop', edits)),
    ];
    return pasted(typed, this.subject);
  }

  /** Returns the edits on workers, unless they are all on the same one. */
  private loopedEdits(edits: readonly FileCommands[]): FileCommands[] {
    const onWorkers = edits.filter(
      ({ host, lines }) => lines.length > 0 && hostNamed(this.roles.workers, host),
    );
    const workerCount = new Set(onWorkers.map(({ host }) => host)).size;
    return workerCount > 1 ? onWorkers : [];
  }

  private operatorLines(
    group: readonly FileCommands[],
    form: 'block' | 'loop',
    allEdits: readonly FileCommands[],
  ): OperatorLine[] {
    const { note, lines } = group[0]!;
    const names = group.map(({ host }) => host).filter((host) => !this.standsForClients(host));
    const hasClients = names.length < group.length;
    const alike = hostsLike(this.subject, names);
    const hosts = [...names, ...alike, ...(hasClients ? [CLIENT_HOSTS] : [])];
    if (lines.length === 0) return [{ hosts, note }];

    const loop = form === 'loop' && { from: this.roles.adminHost, names, alike, isOnEach: true };
    const otherHosts = hasClients ? this.hostsWithout(lines, allEdits) : [];
    const place = { hosts, ...(loop && { loop }), ...(otherHosts.length > 0 && { otherHosts }) };
    return lines.map((run) => ({ ...place, run }));
  }

  private standsForClients(host: string): boolean {
    const { client, cluster } = this.subject;
    return host === client && hostNamed(cluster.model.hosts, host)!.roles.length === 0;
  }

  /** Returns the hosts with daemons that do not get these commands. `localhost` would match every host. */
  private hostsWithout(lines: readonly string[], edits: readonly FileCommands[]): string[] {
    const { cluster, client } = this.subject;
    const isSame = (edit: FileCommands) => String(edit.lines) === String(lines);
    const names = cluster.model.hosts
      .map(({ name }) => name)
      .filter((name) => name !== client && name !== 'localhost')
      .filter((name) => !edits.some((edit) => edit.host === name && isSame(edit)));
    return [...names, ...hostsLike(this.subject, names)];
  }
}

function groupByCommands(edits: readonly FileCommands[]): FileCommands[][] {
  return groupBy(edits, ({ note, lines }) => JSON.stringify([note, lines]));
}

/**
 * Returns the value that a filter expects to find in the user's file, `text`. `UNSET` requires that the key is absent,
 * and `ANY` skips the test where it would be unreliable.
 */
function expectedValue(
  { key = '', before }: SettingChange,
  spellings: readonly string[],
  text: string,
): string {
  if (before === undefined) return text.includes(key) ? ANY : UNSET;

  const isVerbatim =
    !isRedactedValue(before) && !MAY_BE_ESCAPED.test(before) && text.includes(before);
  return isVerbatim && spellings.length === 1 ? before.trim() : ANY;
}

/** Formats a line with a dummy key, and removes that key. */
function escapePropertyValue(value: string): string {
  return /^x=(.*)\n$/s.exec(propertyLine(['x', value]))?.[1] ?? '';
}
