/**
 * Parses `params`: values set by `--param`, or by the `with` key of a `use` step. A scalar declares a
 * string parameter with that default; a map declares the type, choices and description.
 */

import { msg } from '../../base/errors/message.ts';
import { reportInvalidChoice } from '../../plugin/values/names.ts';
import { type ProblemSink, report, reportWrongShape } from '../../plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  ScalarNode,
  SourceNode,
  Span,
} from '../../plugin/values/source.ts';
import { plainContext } from '../../plugin/values/type.ts';
import { type Type, t } from '../../plugin/values/types.ts';
import { syntheticSpan } from '../load/plain.ts';
import { checkKeys, checkName, entryOf, expectMap, mapAt, scalarsAt } from '../validate/shape.ts';

const PLACEHOLDER = /\$\{\{.*?\}\}/;

const TYPES = {
  text: t.text(),
  int: t.int(),
  duration: t.duration(),
  bytes: t.bytes(),
  percent: t.percent(),
  bool: t.bool(),
  /** Selectors are validated later, once the hosts are known: at each use, and by `readScenario`. */
  selector: undefined,
} as const satisfies Record<string, Type<unknown> | undefined>;

export type ParamType = keyof typeof TYPES;

export const PARAM_TYPES = Object.keys(TYPES) as ParamType[];
const KEYS = ['type', 'default', 'about', 'choices'];

export interface Param {
  readonly name: string;
  readonly type: ParamType;
  readonly about: string | undefined;
  readonly default: SourceNode | undefined;
  readonly choices: readonly string[] | undefined;
  readonly at: Span;
}

export function readParams(root: MapNode, reporter: ProblemSink): Param[] {
  const wanted = msg`[map-cut-type] a map, such as \`{ cut: { type: duration, default: 90s } }\``;
  const map = mapAt(root, 'params', reporter, wanted);
  return (map?.entries ?? []).flatMap((entry) => readParam(entry, reporter) ?? []);
}

function readParam(entry: MapEntry, reporter: ProblemSink): Param | undefined {
  const { key: name, keyAt, value } = entry;
  if (!checkName(name, keyAt, reporter)) return undefined;

  const baseParam = { name, about: undefined, choices: undefined, at: keyAt };
  if (value.kind === 'scalar')
    return validateDefault({ ...baseParam, type: 'text', default: value }, reporter);

  const wanted = msg`[default-map-type] a default, or a map with \`type\` and \`default\``;
  const map = expectMap(value, msg`[parameter] the parameter \`${name}\``, reporter, wanted);
  if (!map) return undefined;

  checkKeys(map, KEYS, msg`[a-parameter] a parameter`, reporter);
  const type = readType(scalarsAt(map, 'type', reporter)[0], reporter);
  const about = scalarsAt(map, 'about', reporter)[0]?.text;
  const choices =
    entryOf(map, 'choices') && scalarsAt(map, 'choices', reporter).map(({ text }) => text);
  const fallback = entryOf(map, 'default')?.value;
  return validateDefault({ ...baseParam, type, about, default: fallback, choices }, reporter);
}

function readType(node: ScalarNode | undefined, reporter: ProblemSink): ParamType {
  const declaredType = PARAM_TYPES.find((paramType) => paramType === node?.text);
  if (node && !declaredType) reportInvalidChoice(reporter, node, PARAM_TYPES);
  return declaredType ?? 'text';
}

function validateDefault(param: Param, reporter: ProblemSink): Param {
  const { default: node } = param;
  const [placeholder] = node?.kind === 'scalar' ? (PLACEHOLDER.exec(node.text) ?? []) : [];
  if (node && placeholder !== undefined) {
    const hint = msg`[default-fixed-write] a default cannot contain placeholders: write the value itself`;
    report(reporter, 'language/unknown-value', { written: placeholder }, node.at, hint);
    return { ...param, default: errorPlaceholder(param) };
  }
  if (!node || checkParamValue(param, node, reporter)) return param;
  return { ...param, default: errorPlaceholder(param) };
}

export function checkParamValue(
  param: Param,
  value: SourceNode,
  reporter: ProblemSink,
  context = plainContext(reporter),
): boolean {
  const { type, choices } = param;
  if (type === 'selector' && value.kind === 'list') return true;
  if (value.kind !== 'scalar') {
    const what = msg`[parameter] the parameter \`${param.name}\``;
    const hint = msg`[list-map-belongs] a list or map belongs in \`matrix\` or \`each\``;
    reportWrongShape(reporter, value, what, msg`[string] a string`, hint);
    return false;
  }
  if (choices && !choices.includes(value.text)) {
    reportInvalidChoice(reporter, value, choices);
    return false;
  }

  const reader = TYPES[type];
  return reader === undefined || reader.read(value, context) !== undefined;
}

/** Returns each parameter's given value, or else its default. Reports parameters that have neither. */
export function paramValues(
  params: readonly Param[],
  given: (param: Param) => SourceNode | undefined,
  reporter: ProblemSink,
): MapNode {
  const entries = params.map((param): MapEntry => {
    const givenValue = given(param);
    const isValid = !givenValue || checkParamValue(param, givenValue, reporter);
    const value = isValid ? (givenValue ?? param.default) : errorPlaceholder(param);
    if (!value) report(reporter, 'language/missing-param', { name: param.name }, param.at);
    return { key: param.name, keyAt: param.at, value: value ?? errorPlaceholder(param) };
  });
  return { kind: 'map', entries, at: params[0]?.at ?? syntheticSpan('') };
}

/** A placeholder for a missing value. Errors that follow from it are suppressed. */
export function errorPlaceholder({ at }: Param): ScalarNode {
  return { kind: 'scalar', text: '', at: { ...at, told: true } };
}

/** Parses `--param cut=5s`. For a selector, `m1,m2` is a list. */
export function parseParamFlag(param: Param, text: string): SourceNode {
  const at = { ...param.at, via: `\`--param ${param.name}=${text}\`` };
  const looksLikeList = /^\[.*\]$|,/.test(text);
  if (param.type !== 'selector' || !looksLikeList) return { kind: 'scalar', text, at };
  const names = text.replace(/^\[|\]$/g, '').split(',');
  const items = names.map((name): SourceNode => ({ kind: 'scalar', text: name.trim(), at }));
  return { kind: 'list', items, at };
}
