/** Points to `requires` if the roles of a user's plugin fail to start because they call daemons that start later. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { pluginSpan } from '../../../core/scenario/plugin-span.ts';
import { sortByDependencies } from '../../../core/scenario/validate/start-roles.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { Usage } from '../causes/usage.ts';

export function startOrderHint(
  { registry, scenario, view }: TimelineRun,
  { at }: FailureDraft,
  usage: Usage,
): Text | undefined {
  const plugins = sortByDependencies(registry.plugins);
  // A step that a plugin adds to start the cluster has that plugin as its location. Only such failures get the hint.
  const failed = plugins.find(({ name }) => pluginSpan(name).file === at?.file);
  if (!failed || BUILT_IN_PLUGINS.includes(failed.name)) return undefined;

  const called = scenario.cluster.hosts.flatMap(({ index: lane }) =>
    Object.keys(failed.roles ?? {}).flatMap((program) => usage.peersOf({ lane, program })),
  );
  const isCalledTooEarly = ({ roles = {} }: PluginDefinition) =>
    called.some(({ program }) => program in roles && view.running(program).length === 0);
  // Skip a plugin that itself requires the failed one, since the suggested dependency would form a cycle.
  const later = plugins
    .slice(plugins.indexOf(failed) + 1)
    .filter((plugin) => isCalledTooEarly(plugin) && plugin.requires?.[failed.name] === undefined);
  if (later.length === 0) return undefined;

  const names = formatList(later.map(({ name }) => name));
  const ranges = later.map(({ name, version = '1' }) => `'${name}': '^${version.split('.')[0]}'`);
  const requires = `requires: { ${ranges.join(', ')} }`;
  return msg`[starts-before] The plugin \`${failed.name}\` starts its roles before those of ${names}. If it depends on them, add \`${requires}\` to it.`;
}
