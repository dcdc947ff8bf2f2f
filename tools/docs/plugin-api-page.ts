/** docs/reference/plugin-api.md: the interfaces and types with which a plugin is written, from the sources. */

import { globSync } from 'tinyglobby';
import { PUBLIC_MODULES } from '../../core/plugin/loading/public-modules.ts';
import { t } from '../../core/plugin/values/types.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import { CreateMode } from '../../core/zookeeper/protocol/opcodes.ts';
import { code, filledIn } from './markdown.ts';
import {
  type Described,
  type DescribedInterface,
  exportsOf,
  functionsNamed,
  interfaceOf,
  reExportedNames,
  typesMissingIn,
} from './plugin-api.ts';

/** The interfaces of a plugin definition, in reading order. */
const INTERFACES: readonly string[] = [
  'PluginDefinition',
  'ConfigurationFile',
  'KeyFacts',
  'KeyUpdate',
  'EventDefinition',
  'RoleDefinition',
  'CommandDefinition',
  'ReplDefinition',
  'FaultDefinition',
  'ExpectationDefinition',
  'InvariantDefinition',
  'AdviceDefinition',
  'Advice',
  'WorkloadDefinition',
  'Operations',
  'Operation',
  'MeasureDefinition',
  'ServiceDefinition',
  'Vote',
  'KnownRisk',
  'Procedure',
  'Rollout',
  'ShellCommand',
  'Setting',
  'SettingChange',
  'FailureMode',
  'FailureFacts',
  'FaultFacts',
  'KeyChange',
  'KeyFloor',
  'StormsDefinition',
  'OperatorCommand',
  'FaultRandom',
  'PluginSystem',
  'Trace',
  'TraceEvent',
  'CheckWorld',
  'FaultWorld',
  'ClusterPlan',
  'HostPlan',
  'ClusterView',
];

type MemberNames = Readonly<Record<string, readonly string[]>>;

/** The members with which the page begins. */
const ESSENTIAL: MemberNames = {
  PluginDefinition: [
    'name',
    'summary',
    'requires',
    'configuration',
    'events',
    'roles',
    'commands',
    'invariants',
    'workloads',
    'service',
    'procedures',
    'wiring',
  ],
};

/** The members that only built-in plugins use. The page ends with them. */
const BUILT_IN: MemberNames = {
  PluginDefinition: ['namedHosts', 'missingConf', 'importing', 'releases', 'roleOf', 'serviceOf'],
  RoleDefinition: ['isServed', 'serving', 'tls'],
  CommandDefinition: ['javaVariables'],
  Procedure: ['commandOfRelease'],
};
const BUILT_IN_INTERFACES: readonly string[] = ['RoleServing', 'RoleTls'];

/** `System` and its parts. */
const SYSTEM: readonly string[] = [
  ...['System', 'HostIdentity', 'Clock', 'Timer', 'TimerOrigin', 'Random', 'Thread', 'Lock'],
  ...['InputStream', 'OutputStream', 'SpawnOptions', 'Child', 'ExitStatus', 'ProcessInfo'],
];
const DISK: readonly string[] = ['Disk', 'FileStat'];
const NETWORK: readonly string[] = [
  'Network',
  'Connection',
  'Listener',
  'ListenOptions',
  'SocketConnectOptions',
  'SocketAddress',
];
const HISTORY: readonly string[] = [
  'Model',
  'HistoryOperation',
  'CheckOptions',
  'CheckResult',
  'Counterexample',
];
const ZOOKEEPER_FIRST: readonly string[] = [
  'connect',
  'ConnectOptions',
  'ClientOptions',
  'ZooKeeper',
  'Client',
  'CreateOptions',
];
const ZOOKEEPER_RESULTS: readonly string[] = [
  'Create2Response',
  'GetChildren2Response',
  'GetAclResponse',
  'ClientLogger',
];
const CLIENTS: readonly string[] = ['http', 'rpc', 'elector', 'hdfs', 'hbase', 'yarn'];

export function pluginApiPage(): string {
  const parts = {
    types: types(),
    'every type': members(interfaceOf('TypeSpec')),
    essential: listMembers(ESSENTIAL, (_, member) => member),
    api: sections(INTERFACES.map(interfaceOf).map(withoutBuiltIn)),
    'built-in': [
      listMembers(BUILT_IN, (owner, member) => `${owner}.${member}`),
      sections(BUILT_IN_INTERFACES.map(interfaceOf)),
    ].join('\n\n'),
    system: sections(SYSTEM.map(interfaceOf)),
    disk: sections(DISK.map(interfaceOf)),
    network: sections(NETWORK.map(interfaceOf)),
    history: sections(HISTORY.map(interfaceOf)),
    zookeeper: zookeeperClient(),
    ...Object.fromEntries(CLIENTS.map((name) => [name, client(name)])),
  };
  const { lines, interfaces } = typesMissingIn(Object.values(parts).join('\n'));
  const others = `${lines.map(line).join('\n')}\n\n${sections(interfaces)}`;
  return filledIn('docs/reference/plugin-api.md', { ...parts, others });
}

function listMembers(names: MemberNames, label: (owner: string, member: string) => string): string {
  const lines: string[] = [];
  for (const [owner, wanted] of Object.entries(names)) {
    for (const name of wanted) {
      const member = interfaceOf(owner).members.find((candidate) => candidate.name === name);
      if (!member) throw new Error(`${owner} has no member ${name}`);
      lines.push(line({ ...member, name: label(owner, name) }));
    }
  }
  return lines.join('\n');
}

function withoutBuiltIn(described: DescribedInterface): DescribedInterface {
  const apart = BUILT_IN[described.name] ?? [];
  return { ...described, members: described.members.filter(({ name }) => !apart.includes(name)) };
}

function types(): string {
  const lines = functionsNamed(Object.keys(t)).map(
    ({ name, about }) => `- **\`t.${name}\`**: ${asSentence(about)}`,
  );
  return lines.join('\n');
}

function client(name: string): string {
  const file = PUBLIC_MODULES[`quorate/plugin/${name}`]!;
  const { lines, interfaces } = exportsOf(globSync(`${file.replace(/\/index$/, '/*')}.ts`).sort());
  return `${lines.map(line).join('\n')}\n\n${sections(interfaces)}`;
}

/** The client's files also export its internals, so the list is that of its index, with the types of some results. */
function zookeeperClient(): string {
  const names = [...reExportedNames('core/zookeeper/client/index.ts'), ...ZOOKEEPER_RESULTS];
  const files = globSync([
    'core/zookeeper/client/**/*.ts',
    'core/zookeeper/protocol/{records,requests}.ts',
  ]);
  const all = exportsOf(files.sort());
  const rank = ({ name }: { readonly name: string }) =>
    ZOOKEEPER_FIRST.includes(name) ? ZOOKEEPER_FIRST.indexOf(name) : ZOOKEEPER_FIRST.length;
  const listed = <T extends { readonly name: string }>(items: readonly T[]) =>
    items.filter(({ name }) => names.includes(name)).sort((a, b) => rank(a) - rank(b));
  const lines = listed(all.lines).map((one) =>
    one.name === 'Mode'
      ? {
          ...one,
          type: Object.keys(CreateMode)
            .map((mode) => `'${mode}'`)
            .join(' | '),
        }
      : one,
  );
  return `${lines.map(line).join('\n')}\n\n${sections(listed(all.interfaces))}`;
}

function sections(all: readonly DescribedInterface[]): string {
  return all
    .map(
      (describedInterface) =>
        `### \`${describedInterface.name}\`\n\n${members(describedInterface)}`,
    )
    .join('\n\n');
}

function members({ about, members }: DescribedInterface): string {
  return [about && asSentence(about), members.map(line).join('\n')].filter(Boolean).join('\n\n');
}

function line({ name, optional, type, about }: Described): string {
  const said = about === '' ? '.' : `: ${asSentence(about)}`;
  // A mapped type, or that of a record of the protocol, is unreadable, so show only its description.
  const shown = / in keyof |^DecodedValue</.test(type) ? '' : ` ${code(type)}`;
  return `- **\`${name}${optional ? '?' : ''}\`**${shown}${said}`;
}
