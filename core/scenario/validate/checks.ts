/**
 * Parses checks: `{ role: QuorumPeerMain, host: m2, is: leader }`. The first key is the subject and
 * names the expectation; the remaining keys are its options. `not`, `any` and `all` combine checks.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { EventDefinition } from '../../plugin/declarations/define.ts';
import { unqualifiedName } from '../../plugin/loading/registry.ts';
import { MATCHER_KEYS, type Matcher } from '../../plugin/matchers/matcher.ts';
import { reportUnknownState, type Selector } from '../../plugin/matchers/selector.ts';
import { unknownNameHint } from '../../plugin/values/names.ts';
import { defaultedOptions, readOptions } from '../../plugin/values/options.ts';
import { reportEmpty } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { belongsUnder, checkOptionHint, tooDeepHint } from '../grammar/step-levels.ts';
import type { Check } from '../step-parts.ts';
import { checkFilter } from './event-filters.ts';
import { measureOptions } from './measure.ts';
import type { Scope } from './scope.ts';
import { asList, entryOf, expectMap, formatOneLine } from './shape.ts';
import { readWaivers } from './waivers.ts';

const COMBINATORS = ['not', 'any', 'all'] as const;

/** Parses a check or a list of checks. Invalid checks are reported and omitted. */
export function readChecks(node: SourceNode, scope: Scope): Check[] {
  if (node.kind === 'list' && node.items.length === 0) {
    reportEmpty(scope, node.at, 'this', msg`[check-list-checks] a check or a list of checks`);
  }
  return asList(node).flatMap((item) => {
    const wanted = msg`[check-count-leader] a check, such as \`{ count: leader Role, is: 1 }\``;
    const map = expectMap(item, 'this', scope, wanted);
    return (map && readCheckWithWaivers(map, scope)) ?? [];
  });
}

/** Reads a check with its `without`, unless that is an option of a plugin's check. */
function readCheckWithWaivers(map: MapNode, scope: Scope): Check | undefined {
  const subjectOptions = scope.registry.expectations.get(map.entries[0]?.key ?? '')?.definition
    .options;
  if (!entryOf(map, 'without') || subjectOptions?.without) return readCheck(map, scope);

  scope.waiveForCheck(readWaivers(map, scope), map);
  return readCheck({ ...map, entries: map.entries.filter(({ key }) => key !== 'without') }, scope);
}

/**
 * Reads one check. The subject's value is an option too, named after the expectation without its plugin prefix. For two
 * subjects, that value determines what the other keys mean:
 *
 * - `event`: a key that names a field of the event, and is not an option, is a filter. It goes to `options.fields`.
 * - `measure`: the options depend on the measure (`measureOptions`).
 */
function readCheck(map: MapNode, scope: Scope): Check | undefined {
  const [subject, ...optionEntries] = map.entries;
  if (!subject) {
    const wanted = msg`[map-subject] a map with a subject`;
    return reportEmpty(scope, map.at, msg`[check] a check`, wanted);
  }

  const { key, keyAt } = subject;
  const combinator = COMBINATORS.find((candidate) => candidate === key);
  if (combinator) return combine(combinator, subject, optionEntries, scope);

  const registered = scope.registry.expectations.get(key);
  if (!registered) {
    const hint = unknownHint(key, optionEntries, scope);
    return scope.report('language/unknown-expectation', { name: key }, keyAt, hint);
  }

  const option = unqualifiedName(key);
  const fields = option === 'event' ? readEvent(subject.value, scope)?.fields : {};
  if (fields === undefined) return undefined;

  const { options: definedOptions } = registered.definition;
  const filterNames = Object.keys(fields).filter((name) => !(name in definedOptions));
  const declared =
    option === 'measure'
      ? measureOptions(subject, optionEntries, definedOptions, scope)
      : definedOptions;
  if (!declared) return undefined;

  const isField = (entry: MapEntry) => filterNames.includes(entry.key);
  const entries = [
    { ...subject, key: option },
    ...optionEntries.filter((entry) => !isField(entry)),
  ];

  const placeOf = (name: string) =>
    declared.is?.kind === 'matcher' && MATCHER_KEYS.includes(name)
      ? belongsUnder('is', name)
      : tooDeepHint(name, scope.enclosing);

  const values = readOptions(
    declared,
    { owner: `\`${key}\``, entries, at: keyAt, beside: filterNames, placeOf },
    scope,
  );
  const filters = readEventFilters(optionEntries.filter(isField), fields, map, scope);
  if (!values || !filters) return undefined;

  const why = registered.definition.conflict?.(values) ?? ambiguousCount(subject, scope);
  if (why) return scope.report('language/bad-options', { owner: `\`${key}\``, why }, map.at);

  if (entryOf(map, 'contains') && [values.contains].flat().every(isBlank))
    scope.observe({ kind: 'unconditional-matcher' }, map);
  if (key === 'cluster' && values.cluster === 'redundant') observeRedundancyCheck(map, scope);
  if (key === 'role' && !stateIsKnown(values.role as Selector | string, map, scope))
    return undefined;

  const options = option === 'event' ? { ...values, fields: filters } : values;
  return {
    kind: 'check',
    expectation: key,
    options,
    ...defaultedOptions(declared, entries),
    ...scope.titled((format) => format(map)),
    at: map.at,
  };
}

/** Returns a matcher for each filtered field, or undefined after reporting every invalid one. */
function readEventFilters(
  entries: readonly MapEntry[],
  fields: EventDefinition['fields'],
  check: MapNode,
  scope: Scope,
): Record<string, Matcher> | undefined {
  const roleNode = entryOf(check, 'role')?.value;
  const role = roleNode && formatOneLine(roleNode);

  const filters: [string, Matcher][] = [];
  for (const entry of entries) {
    const field = fields[entry.key]!;
    const matcher = t.matcher(field).read(entry.value, scope);
    if (!matcher) continue;

    checkFilter(entry, field, matcher, role, scope);
    filters.push([entry.key, matcher]);
  }

  return filters.length === entries.length ? Object.fromEntries(filters) : undefined;
}

function observeRedundancyCheck(check: MapNode, scope: Scope): void {
  const { registry, cluster } = scope;
  const systems = [...new Set(cluster.hosts.flatMap(({ roles }) => roles))].flatMap((role) => {
    const plugin = registry.plugins.find(({ name }) => name === registry.roles.get(role)?.plugin);
    return plugin
      ? { role, plugin: plugin.name, declaresRedundancy: Boolean(plugin.redundancy) }
      : [];
  });
  scope.observe({ kind: 'redundancy-check', systems }, check);
}

/** `count` takes hosts as well as roles, so a variable that hides a role would silently count a host. */
function ambiguousCount({ key, value }: MapEntry, scope: Scope): Text | undefined {
  if (key !== 'count' || value.kind !== 'scalar') return undefined;
  const name = value.text.trim();
  const role = scope.roles.get(name.toLowerCase())?.role;
  if (!role || !(scope.boundKind(name) ?? scope.loopValue(name))) return undefined;
  return msg`[variable-and-role] \`${name}\` is both a variable and a role; write \`${role}\`, or rename the variable`;
}

const isBlank = (part: unknown): boolean => typeof part === 'string' && part.trim() === '';

function unknownHint(key: string, optionEntries: readonly MapEntry[], scope: Scope): Text {
  const expectations = scope.registry.expectations;
  const misplaced = optionEntries.find((entry) => expectations.has(entry.key));
  if (misplaced)
    return msg`[first-key-subject] the first key is the check's subject, so put \`${misplaced.key}\` first`;
  const names = [...expectations.keys(), ...COMBINATORS];
  return unknownNameHint(key === 'metric' ? 'measure' : key, names, 'expectations');
}

function combine(
  kind: 'not' | 'any' | 'all',
  subject: MapEntry,
  optionEntries: readonly MapEntry[],
  scope: Scope,
): Check | undefined {
  for (const { key, keyAt } of optionEntries) {
    const hint =
      tooDeepHint(key, scope.enclosing) ??
      checkOptionHint(key, subject.value, scope.registry) ??
      msg`[takes-checks-nothing] \`${kind}\` takes checks: \`{ ${kind}: { … } }\`, and no other keys`;
    scope.report('language/unknown-key', { key, where: `\`${kind}\`` }, keyAt, hint);
  }

  const read = () => scope.ownedBy(subject.keyAt, () => readChecks(subject.value, scope));
  // Allow captures only under `all`: the other combinators do not guarantee that every nested check held.
  const checks = kind === 'all' ? read() : scope.withoutCaptures(read);
  if (checks.length === 0 || optionEntries.length > 0) return undefined;

  const titled = scope.titled((format) => `${kind}: ${format(subject.value)}`);
  return { kind, checks, ...titled, at: subject.keyAt };
}

/** States that every role has: `starting` until the process reports a state, and `gone` after it exits. */
const IMPLICIT_STATES = ['starting', 'gone'];

/** Reports a state that the role does not declare: `{ role: QuorumPeerMain, is: leeder }`. */
function stateIsKnown(subject: Selector | string, check: MapNode, scope: Scope): boolean {
  const wanted = entryOf(check, 'is')?.value;
  const named = typeof subject === 'object' && subject.kind === 'role' ? subject.role : subject;
  const role = typeof named === 'string' ? scope.roles.get(named.toLowerCase()) : undefined;
  // Only a literal state can be validated. `<` may begin a wildcard, and `$` a placeholder.
  if (!role || wanted?.kind !== 'scalar' || /[<$\n]/.test(wanted.text)) return true;
  if ([...role.states, ...IMPLICIT_STATES].includes(wanted.text)) return true;
  reportUnknownState(scope, role, wanted.text, wanted.at);
  return false;
}

/** Reads the name of an event, and returns its definition. */
export function readEvent(node: SourceNode, scope: Scope): EventDefinition | undefined {
  const name = scope.scalar(node, '`event`', msg`[name-event] the name of an event`);
  return name && scope.lookUp(scope.registry.events, name, 'language/unknown-event', 'events');
}
