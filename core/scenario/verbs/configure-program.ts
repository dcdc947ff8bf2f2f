/** Reads a `configure` step that names one of the cluster's `programs`. */

import type { ProgramPlan } from '../../plugin/declarations/programs.ts';
import { checkPlaceholders } from '../../plugin/values/placeholders.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import type { Type } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import type { StartChange } from '../../simulator/host/process/start-changes.ts';
import { readWithLaunchNames } from '../validate/program-command.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf, scalarsAt } from '../validate/shape.ts';

export function readStartChange(step: MapNode, program: ProgramPlan, scope: Scope): StartChange {
  const read = <T>(key: string, type: Type<T>): T | undefined => {
    const node = entryOf(step, key)?.value;
    if (!node) return undefined;
    return program.command ? readWithLaunchNames(type, node, scope) : type.read(node, scope);
  };

  const args = read('args', t.list(t.text()));
  const env: Record<string, string | null> = { ...read('env', t.map(t.text())) };
  for (const name of scalarsAt(step, 'unset', scope)) {
    checkPlaceholders(name, scope);
    if (typeof env[name.text] === 'string')
      scope.report('language/both', { keys: `\`env\` and \`unset\` of \`${name.text}\`` }, name.at);
    env[name.text] = null;
  }
  return { ...(args && { args }), env };
}
