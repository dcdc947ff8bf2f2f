/** docs/plugin-api.md: the interfaces and types with which a plugin is written, from the sources. */

import { t } from '../core/plugin/types.ts';
import { asSentence } from '../core/scenario/schema/words.ts';
import { code, filledIn } from './markdown.ts';
import { functionsNamed, interfaceOf } from './plugin-api.ts';

/** What an author meets, in the order in which they meet it. */
const INTERFACES: readonly string[] = [
  'PluginDefinition',
  'ConfigurationFile',
  'EventDefinition',
  'RoleDefinition',
  'CommandDefinition',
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
  'Cure',
  'PluginSystem',
  'Trace',
  'TraceEvent',
  'CheckWorld',
  'FaultWorld',
  'ClusterPlan',
  'HostPlan',
  'ClusterView',
];

/** The page as it should be. */
export function pluginApiPage(): string {
  return filledIn('docs/plugin-api.md', {
    types: types(),
    'every type': members('TypeSpec'),
    api: INTERFACES.map((name) => `### \`${name}\`\n\n${members(name)}`).join('\n\n'),
  });
}

function types(): string {
  const lines = functionsNamed(Object.keys(t)).map(
    ({ name, about }) => `- **\`t.${name}\`**: ${asSentence(about)}`,
  );
  return lines.join('\n');
}

function members(name: string): string {
  const { about, members } = interfaceOf(name);
  const lines = members.map(({ name, optional, type, about }) => {
    const said = about === '' ? '.' : `: ${asSentence(about)}`;
    return `- **\`${name}${optional ? '?' : ''}\`** ${code(type)}${said}`;
  });
  return [...(about === '' ? [] : [asSentence(about)]), lines.join('\n')].join('\n\n');
}
