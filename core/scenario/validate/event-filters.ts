/** Compares the filter of an event with the values that its field can have. */

import { unique } from '../../base/util/lists.ts';
import { testMatcher } from '../../plugin/matchers/match.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import type { MapEntry } from '../../plugin/values/source.ts';
import type { Type } from '../../plugin/values/type.ts';
import type { Scope } from './scope.ts';
import { formatOneLine } from './shape.ts';

/** `role` is the value of the filter for the role, if the check has one. */
export function checkFilter(
  { key, value }: MapEntry,
  { among }: Type<unknown>,
  matcher: Matcher,
  role: string | undefined,
  scope: Scope,
): void {
  const text = formatOneLine(value);
  if (!among || text.includes('${{')) return;

  const values = typeof among === 'string' ? namesOf(among, role, scope) : among;
  // `not: SIGKILL` excludes nothing, for the same reason.
  const positive = matcher.kind === 'not' ? matcher.matcher : matcher;
  const alias = scope.roles.get(text.toLowerCase())?.role;

  scope.observe(
    {
      kind: 'event-filter',
      field: key,
      value: text,
      canMatch: values.some((candidate) => testMatcher(positive, candidate)),
      validValues: values.filter((candidate) => candidate !== ''),
      normalized: alias ?? text.replace(/^SIG/, ''),
    },
    value,
  );
}

function namesOf(
  list: 'programs' | 'roles' | 'states',
  role: string | undefined,
  { registry }: Scope,
) {
  const { roles, commands, workloads } = registry;
  if (list === 'roles') return [...roles.keys()];
  if (list === 'programs') return [...roles.keys(), ...commands.keys(), ...workloads.keys()];
  const namedRole = roles.get(role ?? '');
  return unique(
    (namedRole ? [namedRole] : [...roles.values()]).flatMap(({ definition }) => definition.states),
  );
}
