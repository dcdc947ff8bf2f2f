/** Formats an import's cluster file: either the complete cluster, or a project file that refers to its `source:`. */

import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { relativeReference } from '../../core/base/util/paths.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { Versions } from '../../core/plugin/declarations/releases.ts';
import { idOf, statementOf } from '../../core/plugin/declarations/statement.ts';
import type { RestartPolicy } from '../../core/scenario/cluster-model.ts';
import { CLUSTER_FILE, type ImportedCluster } from './imported.ts';
import type { ConfLayer } from './layers.ts';

const SCHEMA_LINES = '# yaml-language-server: $schema=./schemas/cluster.json\n#\n';
const NO_WRAPPING = { lineWidth: 0, aliasDuplicateObjects: false };
const SPACE_BETWEEN_SENTENCES = /(?<=\.) (?=[A-Z`])/g;

export interface HostEntry {
  readonly name: string;
  /** The YAML keys and values of the host's entry in the cluster file. */
  readonly words: {
    readonly ip?: string | undefined;
    readonly aliases?: readonly string[] | undefined;
    readonly rack?: string | undefined;
    readonly roles?: readonly string[] | undefined;
    readonly daemons?: readonly string[] | undefined;
  };
  readonly conf: readonly ConfLayer[];
  readonly remark?: string | undefined;
}

export interface ClusterEntries {
  readonly plugins: readonly string[];
  readonly software?: Versions;
  readonly distribution?: string | undefined;
  readonly hosts: readonly HostEntry[];
  readonly conf: readonly ConfLayer[];
  readonly without?: readonly { readonly warning: string; readonly because: string }[];
  /** Assumptions of the import that are not tied to a `conf:` layer. */
  readonly remarks?: readonly string[];
  readonly assumed?: readonly Assumption[];
  readonly diskGb?: number | undefined;
  /** In milliseconds, by role. */
  readonly startTimes?: Readonly<Record<string, number>> | undefined;
  readonly restartPolicies?: readonly RestartPolicy[];
}

export function formatClusterFile(entries: ClusterEntries): string {
  const { plugins, software = {}, distribution, hosts, conf, without = [], remarks = [] } = entries;
  const about = `\`npx quorate explain ${CLUSTER_FILE}\` lists each host's daemons, and explains why they run there.`;

  return [
    SCHEMA_LINES,
    ...[about, ...remarks].map(comment),
    `plugins: ${flowYaml(plugins)}\n`,
    Object.keys(software).length > 0 ? stringify({ software }) : '',
    distribution ? stringify({ distribution }) : '',
    `hosts:\n${indented(hosts.map(hostText).join(''))}`,
    confText(conf),
    without.length > 0 ? stringify({ without }, NO_WRAPPING) : '',
    diskText(entries),
    restartPoliciesText(entries),
    restartTimesText(entries),
    unknownText(entries),
    standInsText(entries),
  ].join('');
}

/** Formats a project's cluster file. Empty host entries and comments show the user what can be corrected. */
export function formatProjectFile(imported: ImportedCluster): string {
  const { path, into, hosts, assumed } = imported;
  const entries = hosts.map(({ name, daemons }) => {
    const guessed = daemons.flatMap(({ role, isGuessed }) => (isGuessed ? role : []));
    const remark = guessed.length > 0 ? `guessed: ${guessed.join(', ')}` : undefined;
    return hostText({ name, words: {}, conf: [], remark });
  });

  return [
    SCHEMA_LINES,
    commentLine(
      'Every command reimports the source and then applies the corrections in this file.',
    ),
    commentLine(`\`npx quorate explain ${CLUSTER_FILE}\` shows the result.`),
    `source: ${flowYaml(relativeReference(into, resolve(path)))}\n`,
    commentLine(
      'A host takes `rack`, `site`, `ip` and `daemons`, or is `removed`. An empty entry changes nothing.',
    ),
    `hosts:\n${indented(entries.join(''))}`,
    settledText(assumed),
  ].join('');
}

/** The section is commented out, since only the user can settle an assumption. */
function settledText(assumed: readonly Assumption[]): string {
  const unsettled = assumed.filter(
    ({ affects }) => !['none', 'machine'].includes(affects?.verdicts ?? ''),
  );
  if (unsettled.length === 0) return '';
  const lines = [
    'These assumptions can leave verdicts unknown. List one only after you have checked that it is harmless.',
    'settled:',
    ...uniqueBy(unsettled, idOf).map(
      (assumption) => `  - ${idOf(assumption)} # ${oneLine(assumption.why)}`,
    ),
  ];
  return lines.map(commentLine).join('');
}

function diskText({ diskGb }: ClusterEntries): string {
  return diskGb === undefined ? '' : `disk: { capacity: ${diskGb}GB }\n`;
}

function restartPoliciesText({ restartPolicies = [] }: ClusterEntries): string {
  const lines = restartPolicies.map((policy) => `  - ${flowYaml(policy)}\n`);
  return lines.length > 0 ? `restart-policies:\n${lines.join('')}` : '';
}

function restartTimesText({ startTimes = {} }: ClusterEntries): string {
  const times = Object.entries(startTimes).map(([role, ms]) => [role, `${ms}ms`]);
  if (times.length === 0) return '';
  return (
    comment('A single value is how long the most recent startup took.') +
    stringify({ 'restart-times': Object.fromEntries(times) })
  );
}

/** Formats the `unknown:` section, which keeps the assumptions that affect verdicts in the cluster file. */
function unknownText({ assumed = [] }: ClusterEntries): string {
  const unsettled = uniqueBy(assumed, idOf).filter(({ affects }) => affects?.verdicts !== 'none');
  const unknown = unsettled.map((assumption) => ({
    id: idOf(assumption),
    because: assumption.why,
    supply: assumption.supply,
    ...assumption.affects,
  }));
  if (unknown.length === 0) return '';

  return (
    comment(
      'Verdicts that depend on these are unknown. Correct this file, then delete the entry.',
    ) + stringify({ unknown }, NO_WRAPPING)
  );
}

function standInsText({ assumed = [] }: ClusterEntries): string {
  const entries = uniqueBy(assumed, idOf).flatMap((assumption) => {
    const { supply, touches } = assumption;
    const { id, why, names } = statementOf(assumption);
    return touches?.length ? { id, because: why, supply, services: touches, names } : [];
  });
  if (entries.length === 0) return '';
  return (
    comment('If one of these services does not work without a fault, the verdict is unknown.') +
    stringify({ 'stand-ins': entries }, NO_WRAPPING)
  );
}

function hostText({ name, words, conf, remark }: HostEntry): string {
  const parts = Object.entries(words).flatMap(([word, value]) =>
    value ? [`${word}: ${flowYaml(value)}`] : [],
  );
  const end = remark === undefined ? '\n' : ` # ${remark}\n`;
  if (conf.length === 0)
    return `${flowYaml(name)}: ${parts.length > 0 ? `{ ${parts.join(', ')} }` : '{}'}${end}`;
  return `${flowYaml(name)}:${end}${indented(parts.map((part) => `${part}\n`).join('') + confText(conf))}`;
}

/** Formats the `conf:` section. Each assumed layer gets a comment with the reason for it. */
function confText(confLayers: readonly ConfLayer[]): string {
  const layers = confLayers.filter(
    (layer) => typeof layer === 'string' || Object.keys(layer.conf).length > 0,
  );
  const [first, ...more] = layers;
  if (first === undefined) return '';
  if (more.length === 0 && typeof first === 'string')
    return stringify({ conf: first }, NO_WRAPPING);

  const items = layers.map((layer) =>
    typeof layer === 'string'
      ? stringify([layer], NO_WRAPPING)
      : comment(layer.why) + stringify([layer.conf], NO_WRAPPING),
  );
  return `conf:\n${indented(items.join(''))}`;
}

/** Formats a YAML comment with one sentence per line. */
function comment(text: string): string {
  return text === '' ? '' : `# ${oneLine(text).replace(SPACE_BETWEEN_SENTENCES, '\n# ')}\n`;
}

function commentLine(line: string): string {
  return `# ${line}\n`;
}

/** Keeps a line break in an imported name from escaping a comment. */
function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}

function flowYaml(value: string | object): string {
  return stringify(value, {
    ...NO_WRAPPING,
    collectionStyle: 'flow',
    flowCollectionPadding: false,
  }).trim();
}

function indented(text: string): string {
  return text.replace(/^(?=.)/gm, '  ');
}
