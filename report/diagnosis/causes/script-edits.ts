/** Tells whether an edit of a shared start script, such as `hadoop-env.sh`, concerns only other roles. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';

interface ScriptCopy {
  readonly host: HostPlan;
  readonly before: string | undefined;
  readonly now: string | undefined;
}

/** A line that assigns one variable, and does nothing else. */
const ASSIGNMENT = /^(?:export +)?(\w+)=(?:"[^"`(]*"|'[^']*'|[^\s"'`(;&|]*)$/;

/**
 * True if the edit has only touched assignments to the Java options of other roles, and the rest of the script does
 * not mention those variables. Any other edit may affect every role that runs the script.
 */
export function concernsOnlyOtherRoles(
  { host, before = '', now = '' }: ScriptCopy,
  role: string,
  registry: Registry,
): boolean {
  const roleVariables = javaVariablesOf(role, host, registry);
  if (roleVariables.length === 0) return false;

  const foreignVariables = [...registry.roles.keys()]
    .flatMap((other) => javaVariablesOf(other, host, registry))
    .filter((variable) => !roleVariables.includes(variable));
  const remainder = withoutAssignments(now, foreignVariables);

  return (
    remainder === withoutAssignments(before, foreignVariables) &&
    !foreignVariables.some((variable) => remainder.includes(variable))
  );
}

function javaVariablesOf(role: string, host: HostPlan, { plugins }: Registry): string[] {
  return plugins.flatMap(({ procedures }) => {
    const launch = procedures?.[role]?.launch?.(host);
    return launch ? [...launch.options.flat(), ...launch.heap] : [];
  });
}

/** Comments and blank lines are dropped too. */
function withoutAssignments(script: string, variables: readonly string[]): string {
  return script
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .filter((line) => !variables.includes(ASSIGNMENT.exec(line)?.[1] ?? ''))
    .join('\n');
}
