/** Hints for invalid selectors. */

import { concat, msg, type Text } from '../../base/errors/message.ts';
import { builtInPluginOf } from '../loading/reserved.ts';
import { formatSuggestion, nearest } from '../values/names.ts';
import { formatList } from '../values/problem.ts';
import type { ReadContext } from '../values/type.ts';

/** For the name of a rack or a site without its keyword. */
export function locationHint(text: string, { cluster }: ReadContext): Text | undefined {
  const host = cluster?.hosts.find(({ rack, site }) => rack === text || site === text);
  return host && formatSuggestion(`${host.site === text ? 'site' : 'rack'} ${text}`);
}

/** For a word that stands for a role: one of a plugin that is not loaded, its initials (`RM`), or its state (`leader`). */
export function roleHint(word: string, context: ReadContext): Text | undefined {
  const plugin = builtInPluginOf(word);
  if (plugin !== undefined)
    return msg`[role-of-plugin] it is a role of the plugin \`${plugin}\`; load it, as in \`cluster: quorate/${plugin}\``;
  if (context.clients?.has(word))
    return msg`[client-under-process] \`${word}\` is a client; write \`process: ${word}\`, and its host under \`host\``;

  const letters = word.toUpperCase();
  const hasInitials = (role: string) => role.replace(/[a-z]/g, '').endsWith(letters);
  const inState = [...context.roles.values()].flatMap(({ role, states }) =>
    states.includes(word) ? `${word} ${role}` : [],
  );
  if (inState.length > 0)
    return msg`[state-needs-role] a state must be followed by a role: ${formatList([...new Set(inState)], 'or')}`;
  return formatSuggestion(letters.length > 1 ? roleNames(context).find(hasInitials) : undefined);
}

/** Suggests a host name. Lists all hosts instead if the nearest name differs only in its number. */
export function hostHint(text: string, context: ReadContext): Text {
  const words = [...context.hosts, ...context.bound, ...roleWords(context), 'all', 'rest'];
  const meant = text === 'others' ? 'rest' : nearest(text, words);
  const isNearName = meant !== undefined && !context.roles.has(meant.toLowerCase());
  const misplacedHint = isNearName ? undefined : misplacedRoleHint(text, context);
  if (misplacedHint) return misplacedHint;
  const withoutDigits = (name: string) => name.replace(/\d+/g, '');
  if (
    meant === undefined ||
    (context.hosts.includes(meant) && withoutDigits(meant) === withoutDigits(text))
  ) {
    return msg`[hosts] available hosts: ${formatList(context.hosts)}`;
  }
  return formatSuggestion(meant)!;
}

export function roleNames(context: ReadContext): string[] {
  return [...new Set([...context.roles.values()].map((entry) => entry.role))];
}

export function roleWords(context: ReadContext): string[] {
  return [...roleNames(context), ...context.roles.keys()];
}

type RoleEntry = NonNullable<ReturnType<ReadContext['roles']['get']>>;

/** Lists the ways to select a role, apart from its states. */
export function formsHint({ role, holders }: RoleEntry): Text {
  const holderExamples = holders?.example === undefined ? [] : [`${role} of ${holders.example}`];
  const forms = [...holderExamples, `any ${role}`, `each ${role}`, `2 of ${role}`];
  return msg`[selector-forms] other selectors: ${formatList(forms)}`;
}

/** For a text that has a role in the wrong place: `NameNode active`, `active-namenode` or `DataNode on m3`. */
export function misplacedRoleHint(text: string, context: ReadContext): Text | undefined {
  const words = text.split(/\W+/);
  const entry = words.map((word) => context.roles.get(word.toLowerCase())).findLast(Boolean);
  const client = words.find((word) => context.clients?.has(word));
  if (!entry) return client && roleHint(client, context);

  const { role, states } = entry;
  const host = words.find(
    (word) => context.hosts.includes(word) || context.boundKind?.(word) === 'selector',
  );
  if (host !== undefined)
    return msg`[host-beside-role] write \`${role}\` alone, and add \`host: ${host}\``;

  const state = words.find((word) => states.includes(word));
  const meant = formatSuggestion(state === undefined ? role : `${state} ${role}`)!;
  return concat`${meant} ${formsHint(entry)}`;
}
