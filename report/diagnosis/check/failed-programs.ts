/** The programs that a failed check is about. */

import { unique } from '../../../core/base/util/lists.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { Usage } from '../causes/usage.ts';

/** The programs of the workloads that the failure is about, such as `hbase/rows`. */
export function failedWorkloads(
  { violations = [], at }: FailureDraft,
  { workloads }: ScenarioModel,
): string[] {
  const hasViolation = (name: string) =>
    violations.some((violation) =>
      violation.kind === 'measure'
        ? violation.measure.startsWith(`${name}.`)
        : violation.kind === 'stuck-workload' && violation.workload === name,
    );
  return workloads
    .filter((model) => hasViolation(model.name) || model.at === at)
    .map(({ workload }) => workload);
}

/** The workloads and roles that the failed check names. */
export function failedPrograms(draft: FailureDraft, scenario: ScenarioModel): string[] {
  const { violations = [] } = draft;
  const roles = violations.flatMap((violation) => ('role' in violation ? violation.role : []));
  return unique([...failedWorkloads(draft, scenario), ...roles]);
}

/** The plugins whose daemons can bear on the failed check. Undefined if it names no program, since any daemon can then. */
export function pluginsBehindCheck(
  draft: FailureDraft,
  { scenario, registry }: TimelineRun,
  usage: Usage,
): ReadonlySet<string> | undefined {
  const invariantPlugin = registry.invariants.get(draft.by ?? '')?.plugin;
  // A failed invariant concerns all roles of the plugin that declares it.
  const invariantRoles = [...registry.roles].flatMap(([role, { plugin }]) =>
    plugin === invariantPlugin ? role : [],
  );
  const programs = [...failedPrograms(draft, scenario), ...invariantRoles];
  return programs.length > 0 ? pluginsBehind(programs, registry, usage) : undefined;
}

/** The plugins of these programs and of the daemons that they have called, and all that those plugins require. */
export function pluginsBehind(
  programs: readonly string[],
  registry: Registry,
  usage: Usage,
): ReadonlySet<string> {
  const names = new Set(pluginsOf(usage.programsBehind(programs), registry));
  for (const name of names) {
    const { requires = {} } = registry.plugins.find((plugin) => plugin.name === name) ?? {};
    for (const required of Object.keys(requires)) names.add(required);
  }
  return names;
}

export function pluginsOf(programs: readonly string[], { roles, workloads }: Registry): string[] {
  return programs.flatMap((name) => (roles.get(name) ?? workloads.get(name))?.plugin ?? []);
}
