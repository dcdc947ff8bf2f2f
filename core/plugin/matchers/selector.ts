/**
 * Selectors of hosts and processes: `m1`, `rest`, `leader QuorumPeerMain`, `minority of
 * JournalNode`. A selector is resolved when its step begins, using the events up to that time.
 */

import { concat, msg, type Text } from '../../base/errors/message.ts';
import { hasRange } from '../values/host-range.ts';
import { didYouMean, findHostByName, formatSuggestion, nearest } from '../values/names.ts';
import {
  checkPlaceholders,
  findBarePlaceholders,
  findPlaceholders,
  missingDollarHint,
  type Placeholder,
} from '../values/placeholders.ts';
import { formatList, type ProblemSink, report } from '../values/problem.ts';
import type { ScalarNode, SourceNode, Span } from '../values/source.ts';
import type { ReadContext } from '../values/type.ts';
import {
  type HostGroup,
  isLocation,
  readHostRange,
  readLocation,
  readRoleGroup,
} from './host-group.ts';
import {
  formsHint,
  hostHint,
  locationHint,
  misplacedRoleHint,
  roleHint,
  roleNames,
  roleWords,
} from './selector-hints.ts';

const HOST_PLACEHOLDER = /^\$\{\{\s*([\w-]+)(?:\.host)?\s*\}\}$/;
const POSITIVE_INTEGER = /^[1-9]\d*$/;

export type Quantifier =
  'one' | 'each' | 'any' | 'majority' | 'minority' | { readonly count: number };

/** The value of an option that selects hosts or processes. */
export type Selector =
  | { readonly kind: 'host'; readonly name: string }
  | { readonly kind: 'all' }
  /** All hosts that the fault's other selectors do not select, such as the far side of a partition. */
  | { readonly kind: 'rest' }
  /** A bound name. With `isText`, the host names come from a string variable, or from a command's `field`. */
  | {
      readonly kind: 'bound';
      readonly name: string;
      readonly isText?: boolean;
      readonly field?: string;
      /** The name is that of a terminal, and stands for the clients that run in it. */
      readonly isTerminal?: boolean;
    }
  /** `name` is set for the hosts of a rack or a site, and for `each member`. */
  | { readonly kind: 'list'; readonly items: readonly Selector[]; readonly name?: string }
  | {
      readonly kind: 'role';
      readonly quantifier: Quantifier;
      readonly state: string | undefined;
      readonly role: string;
      readonly group: string | undefined;
      /** Limits the selection to these hosts, as in `each DataNode in rack /r1`. */
      readonly among?: HostGroup;
      /** Limits the selection to the current holders of this subject, as in `HRegionServer of hbase:meta`. */
      readonly holds?: string;
      /** True for `each member of Role`, false for `each running Role`. If unset, the context decides whether dead daemons count. */
      readonly includesDead?: boolean;
    };

type RoleSelector = Extract<Selector, { kind: 'role' }>;

/** The hosts that have a role or, where a process is wanted, their daemons. */
export const EACH_MEMBER = 'each member';

/** Selector keywords. Hosts, handles and bound names cannot use them. */
export const SELECTOR_KEYWORDS: readonly string[] = [
  'all',
  'rest',
  'each',
  'any',
  'majority',
  'minority',
  'of',
];

/** Parses a selector from a string or a list of strings. Returns `undefined` after reporting a problem. */
export function readSelector(node: SourceNode, context: ReadContext): Selector | undefined {
  if (node.kind === 'map') return reportBadSelector(context, msg`[map] a map`, node.at);
  if (node.kind === 'scalar') return readScalarSelector(node, context);
  if (node.items.length === 0) {
    return reportBadSelector(context, msg`[empty-list] an empty list`, node.at);
  }
  const items = node.items.map((item) => readSelector(item, context));
  return items.every((item) => item !== undefined) ? { kind: 'list', items } : undefined;
}

export function reportBadSelector(
  reporter: ProblemSink,
  text: Text,
  at: Span,
  hint?: Text,
): undefined {
  report(reporter, 'language/bad-selector', { text }, at, hint);
}

/** Parses a selector that is one string. Several words are a location (`rack /r1`) or a role selector. */
function readScalarSelector(node: ScalarNode, context: ReadContext): Selector | undefined {
  const text = node.text.trim();
  const textPlaceholder = textPlaceholderIn(text, context);
  if (textPlaceholder) {
    const { name, field } = textPlaceholder;
    if (!checkPlaceholders(node, context)) return undefined;
    return { kind: 'bound', name, isText: true, ...(field !== undefined && { field }) };
  }

  if (text.includes('${{')) {
    const [, name = ''] = HOST_PLACEHOLDER.exec(text) ?? [];
    const hint = context.bound.has(name)
      ? msg`[use-without-braces] use \`${name}\` without braces`
      : name &&
        msg`[not-defined-parameter] \`${name}\` is not defined; a parameter is written \`\${{ params.${name} }}\``;
    return reportBadSelector(context, `\`${text}\``, node.at, hint || undefined);
  }

  const [withoutDollar] = findBarePlaceholders(text);
  if (withoutDollar)
    return reportBadSelector(
      context,
      `\`${text}\``,
      node.at,
      bracesHint(text, withoutDollar, context),
    );
  if (text.includes(',')) {
    const hint = msg`[use-list-several] use a list for several hosts: \`[${text.split(/\s*,\s*/).join(', ')}]\``;
    return reportBadSelector(context, `\`${text}\``, node.at, hint);
  }

  const words = text.split(/\s+/);
  if (words.join(' ') === EACH_MEMBER && context.cluster && !context.roles.has('member')) {
    const members = context.cluster.hosts.filter(({ roles }) => roles.length > 0);
    return { ...listOfHosts(members.map(({ name }) => name)), name: EACH_MEMBER };
  }
  if (isLocation(words)) {
    const group = readLocation(words, node.at, context);
    return group && { ...listOfHosts(group.hosts), name: group.name };
  }
  if (words.length > 1) return readLocatedRole(words, node, context);
  return readOneWordSelector(text, node, context);
}

/**
 * A word can have several meanings, and the first that applies wins: a host range, an exact host name, `all` or `rest`,
 * a loop variable, a name bound by `let` or `as`, a role, and finally an unambiguous short host name.
 */
function readOneWordSelector(
  text: string,
  node: ScalarNode,
  context: ReadContext,
): Selector | undefined {
  if (hasRange(text)) {
    const hosts = readHostRange(text, node.at, context);
    return hosts && listOfHosts(hosts);
  }
  if (context.hosts.includes(text)) return { kind: 'host', name: text };
  if (text === 'all' || text === 'rest') return { kind: text };

  const value = context.loopValue?.(text, node);
  if (value) return readSelector(value, context);
  if (context.bound.has(text)) return readBound(text, node, context);

  const role = context.roles.get(text.toLowerCase());
  if (role)
    return { kind: 'role', quantifier: 'one', state: undefined, role: role.role, group: undefined };

  const host = findHostByName(text, context.hosts);
  if (host !== undefined) return { kind: 'host', name: host };

  const hint =
    context.absent?.(text) ??
    roleHint(text, context) ??
    locationHint(text, context) ??
    hostHint(text, context);
  return report(context, 'language/unknown-host', { text }, node.at, hint);
}

/** For `{{ name }}` without `$`. A name that stands for hosts needs no braces at all. */
function bracesHint(
  text: string,
  { start, end, name, field }: Placeholder,
  context: ReadContext,
): Text {
  const isWholeText = end - start === text.length;
  const isHosts =
    context.boundKind?.(name) === 'selector' || (field === undefined && context.loopValue?.(name));
  return isWholeText && isHosts
    ? msg`[use-without-braces] use \`${name}\` without braces`
    : missingDollarHint(text.slice(start, end));
}

/** Returns the placeholder if the text is nothing but `${{ name }}` of a text, or `${{ step.stdout }}`. */
export function textPlaceholderIn(text: string, context: ReadContext) {
  const [placeholder] = findPlaceholders(text);
  if (placeholder?.start !== 0 || placeholder.end !== text.length) return undefined;
  const kind = context.boundKind?.(placeholder.name);
  return kind === 'text' || kind === 'run' ? placeholder : undefined;
}

function listOfHosts(hosts: readonly string[]): Extract<Selector, { kind: 'list' }> {
  return { kind: 'list', items: hosts.map((name) => ({ kind: 'host', name })) };
}

/** Splits `each DataNode in rack /r1`. */
function splitLocation(words: string[]) {
  const location = words.slice(-2);
  const isLocated = ['in', 'of', 'on'].includes(words.at(-3) ?? '') && isLocation(location);
  return isLocated ? { role: words.slice(0, -3), location } : { role: words };
}

/**
 * Parses a role selector with an optional group and location, such as `each NameNode of ns2 in rack /r1`. Both restrict
 * the hosts, so `among` is their intersection. Its name is '' if there is only a group, which keeps `describeSelector`
 * from printing an `in …` part.
 */
function readLocatedRole(
  words: string[],
  node: ScalarNode,
  context: ReadContext,
): Selector | undefined {
  const { role, location } = splitLocation(words);
  const parsed = readRole(role, node, context);
  const selector = parsed?.kind === 'role' ? withSubject(parsed, node.at, context) : undefined;
  const among = location && readLocation(location, node.at, context);
  if (!selector || (location && !among)) return undefined;

  const members = selector.group && readRoleGroup(selector.role, selector.group, node.at, context);
  if (!members) return among ? { ...selector, among } : selector;

  const hosts = members.filter((host) => among?.hosts.includes(host) ?? true);
  return { ...selector, among: { name: among?.name ?? '', hosts } };
}

/** Takes the word after `of` as what the daemon holds, if its role says so. Other words name a group. */
function withSubject(
  selector: RoleSelector,
  at: Span,
  context: ReadContext,
): RoleSelector | undefined {
  const { role, group } = selector;
  if (group === undefined) return selector;

  const holdersOf = (name: string) => context.roles.get(name.toLowerCase())?.holders;
  if (holdersOf(role)?.accepts(group)) return { ...selector, group: undefined, holds: group };
  // A word with `/` or `:` cannot be a group name. Reject it, since a role with one group would silently ignore it.
  if (!/[/:]/.test(group)) return selector;

  const holderRole = roleNames(context).find((name) => holdersOf(name)?.accepts(group));
  const text = msg`[role-holds-no] \`${role} of ${group}\`, since a ${role} holds no such thing,`;
  const hint =
    formatSuggestion(holderRole && `${holderRole} of ${group}`) ??
    formsHint(context.roles.get(role.toLowerCase())!);
  return reportBadSelector(context, text, at, hint);
}

function readBound(name: string, node: ScalarNode, context: ReadContext): Selector | undefined {
  const kind = context.boundKind?.(name) ?? 'selector';
  if (kind === 'selector' || kind === 'workload') return { kind: 'bound', name };
  if (kind === 'text') return { kind: 'bound', name, isText: true };
  const what = kind === 'terminal' ? kind : 'step';
  const text = msg`[names] \`${name}\`, which names a ${what},`;
  const hint =
    kind === 'run'
      ? msg`[write-printed-host] for the host that it printed, write \`"\${{ ${name}.stdout }}"\``
      : msg`[define-selector-let] define a selector: \`let: { name: leader Role }\``;
  return reportBadSelector(context, text, node.at, hint);
}

/** Removes an optional `of`: `leader of zookeeper` means `leader zookeeper`. */
function withoutOf(words: readonly string[], context: ReadContext): readonly string[] {
  const [state = '', of, role = '', ...extraWords] = words;
  const isRole = (word: string) => context.roles.has(word.toLowerCase());
  const states = [...context.roles.values()].flatMap((entry) => entry.states);
  const isState = states.some((candidate) => candidate.toLowerCase() === state.toLowerCase());
  const isStateOfRole = !isRole(state) && (isRole(role) || isState);
  return of === 'of' && role !== '' && extraWords.length === 0 && isStateOfRole
    ? [state, role]
    : words;
}

/** Splits `[each | any | majority of | minority of | 2 of] [state [of]] Role [of group]`. */
function splitRoleSelector(words: readonly string[], context: ReadContext) {
  const { quantifier, rest: afterQuantifier } = takeQuantifier(words);
  const remainingWords = withoutOf(afterQuantifier, context);
  const ofIndex = remainingWords.indexOf('of');
  const group = ofIndex > 0 ? remainingWords.slice(ofIndex + 1).join(' ') : undefined;
  return {
    quantifier,
    named: ofIndex > 0 ? remainingWords.slice(0, ofIndex) : remainingWords,
    group,
  };
}

function readRole(words: string[], node: ScalarNode, context: ReadContext): Selector | undefined {
  const { quantifier, named, group } = splitRoleSelector(words, context);
  const roleWord = named.at(-1) ?? '';
  const state = named.length > 1 ? named.slice(0, -1).join(' ') : undefined;

  const role = context.roles.get(roleWord.toLowerCase());
  if (!role || group === '') {
    const suggestion =
      misplacedRoleHint(node.text, context) ??
      roleHint(roleWord, context) ??
      didYouMean(roleWord, roleWords(context));
    const hint =
      suggestion ?? msg`[roles] available roles: ${formatList(roleNames(context), 'and', 20)}`;
    return report(context, 'language/unknown-role', { role: roleWord }, node.at, hint);
  }
  if (state === undefined) return { kind: 'role', quantifier, state, role: role.role, group };

  const declaredState = role.states.find(
    (candidate) => candidate.toLowerCase() === state.toLowerCase(),
  );
  const selector = {
    kind: 'role',
    quantifier,
    state: declaredState,
    role: role.role,
    group,
  } as const;
  if (declaredState !== undefined) return selector;

  const eachWords = quantifier === 'each' ? ['member', 'running'] : [];
  if (eachWords.includes(state)) return { ...selector, includesDead: state === 'member' };
  return reportUnknownState(context, role, state, node.at, eachWords, formsHint(role));
}

export function reportUnknownState(
  reporter: ProblemSink,
  { role, states }: { readonly role: string; readonly states: readonly string[] },
  state: string,
  at: Span,
  otherWords: readonly string[] = [],
  forms?: Text,
): undefined {
  const suggestion = didYouMean(state, [...states, ...otherWords]);
  const statesHint = msg`[states] valid states: ${formatList(states)}`;
  const list = forms ? concat`${statesHint}; ${forms}` : statesHint;
  report(
    reporter,
    'language/unknown-state',
    { role, state },
    at,
    suggestion ? concat`${suggestion} ${list}` : list,
  );
}

export function takeQuantifier(words: readonly string[]): {
  quantifier: Quantifier;
  rest: string[];
} {
  const [first = '', second] = words;
  if (first === 'each' || first === 'any') return { quantifier: first, rest: words.slice(1) };
  if (second === 'of' && (first === 'majority' || first === 'minority')) {
    return { quantifier: first, rest: words.slice(2) };
  }
  if (second === 'of' && POSITIVE_INTEGER.test(first)) {
    return { quantifier: { count: Number(first) }, rest: words.slice(2) };
  }
  return { quantifier: 'one', rest: [...words] };
}

/** Whether `let` treats the text as a selector. Also true for a misspelt role after a state or quantifier. */
export function looksLikeSelector(text: string, context: ReadContext): boolean {
  const words = splitLocation(text.trim().split(/\s+/)).role;
  const [firstWord = ''] = words;
  if (isLocation(words)) return context.cluster?.hosts.some((host) => host[words[0]]) ?? false;
  if (words.length === 1 && hasRange(firstWord))
    return context.hosts.includes(firstHostOf(firstWord));
  if (words.length === 1) {
    const isBound = context.bound.has(firstWord) && context.boundKind?.(firstWord) !== 'text';
    const isKeyword = firstWord === 'all' || firstWord === 'rest';
    return (
      context.hosts.includes(firstWord) ||
      isKeyword ||
      isBound ||
      context.roles.has(firstWord.toLowerCase())
    );
  }

  const { quantifier, named } = splitRoleSelector(words, context);
  const role = named.at(-1) ?? '';
  if (context.roles.has(role.toLowerCase())) return true;
  if (named.length > 2) return false;

  const nearestRole = nearest(role, roleWords(context));
  if (nearestRole === undefined) return false;

  const states = context.roles.get(nearestRole.toLowerCase())?.states ?? [];
  return quantifier !== 'one' || (named.length === 2 && states.includes(named[0] ?? ''));
}

/** Returns `w1` for `w[1:3]`. */
function firstHostOf(range: string): string {
  return range.replace(/\[(\w+):[\w:]+\]/g, '$1');
}

/** Like {@link looksLikeSelector}, but a loop variable is judged by its value. */
export function standsForSelector(node: SourceNode, context: ReadContext): boolean {
  const value = node.kind === 'scalar' && (node.loopValue ?? context.loopValue?.(node.text.trim()));
  const isSelector = (part: SourceNode) =>
    part.kind === 'scalar' && looksLikeSelector(part.text, context);
  if (!value) return isSelector(node);
  return value.kind === 'list' ? value.items.every(isSelector) : isSelector(value);
}

export function describeSelector(selector: Selector): string {
  switch (selector.kind) {
    case 'host':
      return selector.name;
    case 'bound':
      return selector.field === undefined ? selector.name : `${selector.name}.${selector.field}`;
    case 'all':
    case 'rest':
      return selector.kind;
    case 'list':
      return selector.name ?? `[${selector.items.map(describeSelector).join(', ')}]`;
    case 'role':
      return describeRoleSelector(selector);
  }
}

function describeRoleSelector(selector: RoleSelector): string {
  const { quantifier, state, role, among, includesDead } = selector;
  const group = selector.holds ?? selector.group;

  const words = [quantifierWords(quantifier)];
  if (includesDead !== undefined) words.push(includesDead ? 'member of' : 'running');
  if (state) words.push(state);
  words.push(role);
  if (group !== undefined) words.push(`of ${group}`);
  if (among?.name) words.push(`in ${among.name}`);
  return words.filter((word) => word !== '').join(' ');
}

/** Whether the selector is `each Role` or `each member of Role`, which can select hosts whose process has died. */
export function mayIncludeDead({ quantifier, state, includesDead }: RoleSelector): boolean {
  return quantifier === 'each' && state === undefined && includesDead !== false;
}

/** Returns the selectors of roles in a part of a scenario, at any depth. */
export function roleSelectorsIn(part: unknown): RoleSelector[] {
  if (typeof part !== 'object' || part === null) return [];
  const isRole = 'quantifier' in part && (part as Selector).kind === 'role';
  return isRole ? [part as RoleSelector] : Object.values(part).flatMap(roleSelectorsIn);
}

function quantifierWords(quantifier: Quantifier): string {
  if (typeof quantifier === 'object') return `${quantifier.count} of`;
  if (quantifier === 'one') return '';
  return quantifier === 'each' || quantifier === 'any' ? quantifier : `${quantifier} of`;
}
