/** `use`: runs the steps of another file. Those steps see only the values in `with`, and their names stay local. */

import { msg } from '../../base/errors/message.ts';
import { readSelector } from '../../plugin/matchers/selector.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList, reportEmpty } from '../../plugin/values/problem.ts';
import type { MapEntry, SourceNode } from '../../plugin/values/source.ts';
import { checkParamValue, errorPlaceholder, type Param, readParams } from '../expand/params.ts';
import { substituteParams } from '../expand/substitute.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf, expectMap, formatOneLine } from '../validate/shape.ts';
import { observeParams } from '../validate/unused-values.ts';
import { defineVerb } from './define-verb.ts';
import type { GroupNameScope } from './steps.ts';

const WORDS = /[\w-]+/g;

export const use = defineVerb({
  about: 'Runs the steps in another file. Pass parameters using `with`',
  takes: 'path',
  example: '{ use: ./kill-leader.yaml, with: { pause: 5s } }',
  beside: {
    with: {
      about: "Values for the file's `params`",
      takes: 'text map',
      example: 'with: { pause: 5s }',
    },
  },
  read({ verb, map, base, readSteps }, scope) {
    const wanted = msg`[path-file-steps] the path of a steps file`;
    const path = scope.scalar(verb.value, '`use`', wanted);
    if (path?.text === '') return reportEmpty(scope, path.at, '`use`', wanted);

    const used = path && scope.use(path);
    if (!used) return undefined;

    const { file, root } = used;
    const params = readParams(root, scope);
    const withEntry = entryOf(map, 'with');
    const values = readWith(withEntry, params, path.text, verb, scope);
    const givenAt = ({ name }: Param) =>
      withEntry?.value.kind === 'map' ? entryOf(withEntry.value, name)?.keyAt : undefined;
    observeParams(root, params, givenAt, scope);

    const body = entryOf(root, 'steps');
    const inheritedNames = mentionedNames(values, scope);
    const inner = scope.inFile(file, inheritedNames);
    const steps = body ? readSteps(substituteParams(body.value, values, scope), inner) : [];
    scope.hideNamesOf(inner, msg`[keeps-what-binds] names bound in ${file} are local to it`);

    const textOfKey = (key: string) => {
      const value = entryOf(root, key)?.value;
      return value?.kind === 'scalar' ? value.text : undefined;
    };

    const title = withEntry
      ? `use: ${path.text}, ${formatOneLine(withEntry.value)}`
      : `use: ${path.text}`;
    const name = base.name ?? textOfKey('name');

    return {
      verb: 'steps',
      title,
      subject: undefined,
      name,
      note: base.note ?? textOfKey('note') ?? (name === undefined ? title : undefined),
      steps,
      always: [],
      never: [],
      names: inheritedNames as GroupNameScope,
    };
  },
});

function readWith(
  entry: MapEntry | undefined,
  params: readonly Param[],
  path: string,
  verb: MapEntry,
  scope: Scope,
): MapEntry[] {
  const wanted = msg`[map-values-pause] a map of values, such as \`{ pause: 5s }\``;
  const map = entry && expectMap(entry.value, '`with`', scope, wanted);
  const names = params.map(({ name }) => name);
  const owner = `\`${path}\``;
  for (const { key, keyAt } of map?.entries ?? []) {
    if (names.includes(key)) continue;
    const availableHint =
      names.length === 0
        ? msg`[no-params] it has no \`params:\``
        : msg`[its-parameters-are] available parameters: ${formatList(names)}`;
    const hint = didYouMean(key, names) ?? availableHint;
    scope.report('language/unknown-option', { option: key, owner }, keyAt, hint);
  }

  return params.map((param): MapEntry => {
    const { name, at } = param;
    const argument = map && entryOf(map, name)?.value;
    const isValid = !argument || isValidArgument(param, argument, scope);
    const value = isValid ? (argument ?? param.default) : errorPlaceholder(param);
    if (value)
      return { key: name, keyAt: at, value: argument ? withLoopValues(value, scope) : value };

    const hint = param.about === undefined ? undefined : `\`${name}\`: ${param.about}`;
    const place = entry?.keyAt ?? verb.keyAt;
    scope.report('language/missing-option', { option: name, owner }, place, hint);
    return { key: name, keyAt: at, value: errorPlaceholder(param) };
  });
}

function isValidArgument(param: Param, value: SourceNode, scope: Scope): boolean {
  const isValid = checkParamValue(param, value, scope, scope);
  return isValid && (param.type !== 'selector' || readSelector(value, scope) !== undefined);
}

/** Attaches each loop variable's value to its node, so that a name in the included file cannot shadow the variable. */
function withLoopValues(
  node: SourceNode,
  scope: Scope,
  expandedNames: readonly string[] = [],
): SourceNode {
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item) => withLoopValues(item, scope, expandedNames)) };
  if (node.kind === 'map' || node.loopValue) return node;
  const name = node.text.trim();
  const value = expandedNames.includes(name) ? undefined : scope.loopValue(name);
  return value
    ? { ...node, loopValue: withLoopValues(value, scope, [...expandedNames, name]) }
    : node;
}

/**
 * The caller's names that occur as words in the parameters' values. The used file inherits just these, so that
 * `with: { target: old }` can still resolve `old` after it has been substituted there.
 */
function mentionedNames(values: readonly MapEntry[], scope: Scope): string[] {
  const words = new Set(values.flatMap(({ value }) => wordsOf(value)));
  return [...scope.bound].filter((name) => words.has(name));
}

function wordsOf(node: SourceNode): string[] {
  if (node.kind === 'scalar')
    return node.loopValue ? wordsOf(node.loopValue) : (node.text.match(WORDS) ?? []);
  const inner = node.kind === 'list' ? node.items : node.entries.map(({ value }) => value);
  return inner.flatMap(wordsOf);
}
