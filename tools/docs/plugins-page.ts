/**
 * docs/reference/plugins/: a page for each built-in plugin, with every piece of it. docs/reference/plugins.md
 * is their index.
 */

import { groupBy } from '../../core/base/util/lists.ts';
import {
  type CommandDefinition,
  faultLasts,
  type PluginDefinition,
} from '../../core/plugin/declarations/define.ts';
import { STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import {
  qualifiedName,
  type Registry,
  unqualifiedName,
} from '../../core/plugin/loading/registry.ts';
import { subPluginsOf } from '../../core/plugin/loading/reserved.ts';
import { toFlowYaml } from '../../core/scenario/schema/examples.ts';
import { eventTemplate } from '../../core/scenario/schema/sentences.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import { mainClassOf } from '../../plugins/zookeeper/commands/zk-java.ts';
import { builtInRegistry } from '../schemas/schema-pages.ts';
import { BUGS } from './historical-bugs-page.ts';
import { code, codeList, filledIn, optionList, table, typeWords, yaml } from './markdown.ts';
import { pageOfRole } from './role-pages.ts';
import { SharedEntries } from './shared-entries.ts';

const NOTE = '<!-- Generated from the plugin by `npm run generate`; do not edit. -->';

const MUTANT_PREFIX = 'mutant:';
const NOT_MODELLED = 'Not modelled: ';

/** Some summaries end with the subcommand that starts the program: `…: hdfs haadmin`. */
const SUBCOMMAND = /: (\w+ \w+)$/;

const JAVA_NOTE =
  'Start a Java class by its full name: `java -cp "$ZK_HOME/lib/*" CLASS [ARG]...`.';

/** Kinds of pieces that a scenario names, as the index lists them. */
const INDEXED = {
  faults: ['Faults', 'fault'],
  expectations: ['Checks', 'check'],
  workloads: ['Workloads', 'workload'],
} as const;

/** The generator of each page, by path. */
export async function pluginPages(): Promise<Readonly<Record<string, () => string>>> {
  const registry = await builtInRegistry();
  const pages = registry.plugins.map(
    (plugin) => [`docs/reference/${fileOf(plugin.name)}`, () => pluginPage(plugin)] as const,
  );
  const index = 'docs/reference/plugins.md';
  const blocks = {
    plugins: pluginTable(registry),
    pieces: pieceTable(registry),
    measures: measures(),
  };
  return Object.fromEntries([...pages, [index, () => filledIn(index, blocks)]]);
}

/** The section of a piece on the page of its plugin, from docs/reference/. */
export function pieceLink(plugin: string, kind: string, name: string): string {
  return fileOf(plugin) + anchorOf(kind, name);
}

function anchorOf(kind: string, name: string): string {
  return `#${kind}-${name.replaceAll(/[/.]/g, '')}`;
}

function fileOf(plugin: string): string {
  return `plugins/${plugin}.md`;
}

function pluginTable({ plugins }: Registry): string {
  const rows = plugins.map(({ name, summary }) => [
    `[\`${name}\`](${fileOf(name)})`,
    asSentence(summary),
  ]);
  return table(['Plugin', 'What it adds'], rows);
}

function pieceTable(registry: Registry): string {
  const rows = Object.entries(INDEXED).map(([kind, [title, anchor]]) => {
    const pieces = [...registry[kind as keyof typeof INDEXED]];
    const links = pieces.map(([name, { plugin }]) => {
      // A sub-plugin's entries carry its parent's name, but are listed on the sub-plugin's page.
      const part = registry.plugins.find(
        ({ name: own, workloads }) =>
          subPluginsOf(plugin).includes(own) &&
          Object.keys(workloads ?? {}).includes(unqualifiedName(name)),
      );
      return `[\`${name}\`](${pieceLink(part?.name ?? plugin, anchor, name)})`;
    });
    return [title, links.join(', ')];
  });
  return table(['', ''], rows);
}

function pluginPage(plugin: PluginDefinition): string {
  const parts = [
    rolesOf(plugin),
    commandsOf(plugin),
    faultsOf(plugin),
    checksOf(plugin),
    eventsOf(plugin),
    invariantsOf(plugin),
    adviceOf(plugin),
    failureModesOf(plugin),
    workloadsOf(plugin),
  ].filter((part) => part !== '');
  const head = [`# The plugin \`${plugin.name}\``, NOTE, asSentence(plugin.summary)];
  return `${[...head, ...parts].join('\n\n')}\n`;
}

function entriesOf<D>(all: Readonly<Record<string, D>> | undefined): [string, D][] {
  return Object.entries(all ?? {});
}

function rolesOf({ roles }: PluginDefinition): string {
  const lines = entriesOf(roles).map(([name, role]) => {
    const { summary, states, aliases = [], hooks = {}, holders } = role;
    const known = states.length === 0 ? 'none' : states.map(code).join(', ');
    // The case of a role's name never matters.
    const otherNames = aliases.filter((alias) => alias !== name.toLowerCase());
    const also = otherNames.length === 0 ? '' : ` Also called ${codeList(otherNames)}.`;
    const holds = holders
      ? ` A selector can specify ${holders.about}, as in \`any ${name} of ${holders.example}\`.`
      : '';
    const page = pageOfRole(name);
    // A role's own page begins with its description.
    const details = page
      ? `See [its page](../roles/${page}).`
      : `${asSentence(summary)} States: ${known}.`;
    const line = `- **\`${name}\`**: ${details}${also}${holds}`;
    return [line, ...hookLines(hooks)].join('\n');
  });
  return section('Roles', lines);
}

/** Historical bugs have their own page, and deliberate errors serve Quorate's own tests, so both are only named. */
function hookLines(hooks: Readonly<Record<string, string>>): string[] {
  const names = Object.keys(hooks);
  const mutants = names.filter((hook) => hook.startsWith(MUTANT_PREFIX));
  const bugs = mutants.filter((hook) => hook.slice(MUTANT_PREFIX.length).toUpperCase() in BUGS);
  const errors = mutants.filter((hook) => !bugs.includes(hook));
  const others = names.filter((hook) => !mutants.includes(hook));
  return [
    ...others.map((hook) => `  - hook ${code(hook)}: ${hooks[hook]}`),
    ...hookList('hooks for deliberate errors', errors),
    ...hookList('[historical bugs](../historical-bugs.md)', bugs),
  ];
}

function hookList(title: string, hooks: readonly string[]): string[] {
  return hooks.length === 0 ? [] : [`  - ${title}: ${codeList(hooks)}`];
}

/** Commands with the same description share a row. */
function commandsOf({ commands }: PluginDefinition): string {
  const rows = groupBy(entriesOf(commands), ([, { summary }]) => summary).map((group) => [
    group.map(([name, command]) => usageOf(name, command)).join(', '),
    asSentence(group[0]![1].summary.replace(SUBCOMMAND, '')),
  ]);
  if (rows.length === 0) return '';

  const refused = rows.filter(([, about]) => about!.startsWith(NOT_MODELLED));
  const working = rows.filter((row) => !refused.includes(row));
  const reasons = refused.map((row) => row.with(1, row[1]!.slice(NOT_MODELLED.length)));
  const hasJavaClass = entriesOf(commands).some(([name]) => mainClassOf(name) !== name);
  return [
    '## Commands',
    ...(hasJavaClass ? [JAVA_NOTE] : []),
    table(['Command', 'What it does'], working),
    ...(refused.length === 0 ? [] : [table(['Refused command', 'What is not modelled'], reasons)]),
  ].join('\n\n');
}

/** What a user types. The name is added if that does not show it, as for a Java class that a script starts. */
function usageOf(name: string, { summary, usage }: CommandDefinition): string {
  const beginsWithName = usage.split(' ')[0] === name;
  const subcommand = SUBCOMMAND.exec(summary)?.[1];
  const typed = beginsWithName ? usage.replace(name, subcommand ?? mainClassOf(name)) : usage;
  const lines = typed
    .split('\n')
    .map((line) => code(line.trim()))
    .join('<br>');
  return beginsWithName && subcommand === undefined ? lines : `${lines} (${code(name)})`;
}

function sharedOptions(
  shared: SharedEntries,
  kind: string,
  name: string,
  options: Parameters<typeof optionList>[0],
): string {
  const entries = entriesOf(options).map(
    ([option, type]) => [option, optionList({ [option]: type })] as const,
  );
  return shared.list(`[${code(name)}](${anchorOf(kind, name)})`, entries);
}

function faultsOf(plugin: PluginDefinition): string {
  const shared = new SharedEntries();
  return entriesOf(plugin.faults)
    .map(([key, fault]) => {
      const name = qualifiedName(plugin.name, 'faults', key);
      const lasts = faultLasts(fault) ? ' A [lasting](../plugins.md) fault.' : '';
      return [
        `## Fault \`${name}\``,
        `${asSentence(fault.summary)}${lasts}`,
        yaml(`- ${toFlowYaml(fault.example)}`),
        sharedOptions(shared, 'fault', name, fault.options),
      ]
        .filter((part) => part !== '')
        .join('\n\n');
    })
    .join('\n\n');
}

function checksOf(plugin: PluginDefinition): string {
  const shared = new SharedEntries();
  return entriesOf(plugin.expectations)
    .map(([key, { summary, example, options, commands = {}, noCommand }]) => {
      const name = qualifiedName(plugin.name, 'expectations', key);
      const typed = Object.entries(commands).map(([what, command]) => `- ${what}: \`${command}\``);
      return [
        `## Check \`${name}\``,
        asSentence(summary),
        yaml(`- expect: ${toFlowYaml(example)}`),
        sharedOptions(shared, 'check', name, options),
        ...(typed.length > 0 ? ['Equivalent operator commands:', typed.join('\n')] : []),
        ...(noCommand ? [noCommand] : []),
      ].join('\n\n');
    })
    .join('\n\n');
}

function eventsOf(plugin: PluginDefinition): string {
  const rows = entriesOf(plugin.events).map(([key, event]) => [
    code(qualifiedName(plugin.name, 'events', key)),
    code(eventTemplate(event) ?? 'depends on its fields'),
    fieldsByType(event.fields),
  ]);
  return rows.length === 0
    ? ''
    : `## Events\n\n${table(['Event', 'Text in reports', 'Fields (strings, unless noted)'], rows)}`;
}

/** Names each type once. Strings come first, and need no label. */
function fieldsByType(fields: Parameters<typeof optionList>[0]): string {
  const labelled = Object.entries(fields).map(([name, type]) => ({
    // A description that begins with a value tells the reader what to filter by.
    name:
      type.kind === 'text' && type.about?.startsWith('`')
        ? `${code(name)} (${type.about})`
        : code(name),
    label: type.kind === 'text' ? '' : `${typeWords(type)}: `,
  }));
  return groupBy(labelled, ({ label }) => label)
    .sort((a, b) => a[0]!.label.length - b[0]!.label.length)
    .map((group) => group[0]!.label + group.map(({ name }) => name).join(', '))
    .join('; ');
}

function invariantsOf(plugin: PluginDefinition): string {
  const lines = entriesOf(plugin.invariants).map(([key, { summary }]) => {
    return `- **\`${qualifiedName(plugin.name, 'invariants', key)}\`**: ${asSentence(summary)}`;
  });
  return section('Invariants', lines);
}

function adviceOf(plugin: PluginDefinition): string {
  const lines = entriesOf(plugin.advice).map(([key, { summary }]) => {
    return `- **\`${qualifiedName(plugin.name, 'advice', key)}\`**: ${asSentence(summary)}`;
  });
  return section('Warnings', lines);
}

function failureModesOf(plugin: PluginDefinition): string {
  const lines = entriesOf(plugin.failureModes).map(([key, { why, fix }]) => {
    return `- **\`${qualifiedName(plugin.name, 'failureModes', key)}\`**: ${why} ${fix}`;
  });
  return section('Failure modes', lines);
}

function workloadsOf(plugin: PluginDefinition): string {
  const shared = new SharedEntries();
  const workloads = entriesOf(plugin.workloads).map(([key, workload]) => {
    const { summary, example, options, measures: own = {} } = workload;
    const name = qualifiedName(plugin.name, 'workloads', key);
    const more = Object.entries(own).map(
      ([metric, { about, unit }]) => `- metric **\`${metric}\`** (${unit}): ${asSentence(about)}`,
    );
    return [
      `## Workload \`${name}\``,
      asSentence(summary),
      yaml(`workloads: { writer: ${toFlowYaml(example)} }`),
      [sharedOptions(shared, 'workload', name, options), ...more].join('\n'),
    ].join('\n\n');
  });
  const lines = entriesOf(plugin.measures).map(
    ([key, { about, unit }]) =>
      `- **\`${qualifiedName(plugin.name, 'measures', key)}\`** (${unit}): ${asSentence(about)}`,
  );
  return [...workloads, section('Metrics', lines)].filter((part) => part !== '').join('\n\n');
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `## ${title}\n\n${lines.join('\n')}`;
}

function measures(): string {
  return Object.entries(STANDARD_MEASURES)
    .map(([name, { about, unit }]) => `- **\`${name}\`** (${unit}): ${asSentence(about)}`)
    .join('\n');
}
