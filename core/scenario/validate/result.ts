/** Parses the expected result of a command: `expect: active`, or a map keyed by output stream. */

import { msg, type Text } from '../../base/errors/message.ts';
import { MATCHER_KEYS } from '../../plugin/matchers/matcher.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList, reportEmpty } from '../../plugin/values/problem.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { tooDeepHint } from '../grammar/step-levels.ts';
import { RESULT_KEYWORDS } from '../grammar/value-words.ts';
import type { ExitMatcher, ExpectedResult, RunExpectation } from '../step-parts.ts';
import type { Scope } from './scope.ts';
import { readScalars } from './shape.ts';

const UP_TO_THREE_DIGITS = /^\d{1,3}$/;
const MAX_EXIT_CODE = 255;
const RESULTS = Object.keys(RESULT_KEYWORDS);

/** The stream that a text or matcher without a stream name refers to. */
export type DefaultStream = 'stdout' | 'output';

/** Parses an expected result: a string or matcher for the `main` stream, or a map of streams, `exit` and `took`. */
export function readResult(
  node: SourceNode,
  main: DefaultStream,
  scope: Scope,
): ExpectedResult | undefined {
  if (node.kind === 'map' && node.entries.length === 0) {
    const wanted = msg`[string-matcher-map] a string, a matcher, or a map with ${formatList(RESULTS, 'or')}`;
    return reportEmpty(scope, node.at, '`expect`', wanted);
  }

  const entries = node.kind === 'map' ? node.entries : [];
  const matcherKey = entries.find(({ key }) => MATCHER_KEYS.includes(key))?.key;
  const stream = entries.find(({ key }) => RESULTS.includes(key));
  if (matcherKey && stream) {
    const keys = msg`[and] \`${matcherKey}\` and \`${stream.key}\``;
    const hint = msg`[say-stream] name the stream: \`${main}: { ${matcherKey}: … }\``;
    return scope.report('language/both', { keys }, stream.keyAt, hint);
  }

  if (node.kind !== 'map' || matcherKey) {
    if (reportTooDeep(node, 'expect', scope)) return undefined;
    const matcher = t.matcher().read(node, scope);
    return matcher && { [main]: matcher, exit: undefined, at: node.at };
  }

  return readResultMap(node, scope);
}

function readResultMap(node: MapNode, scope: Scope): ExpectedResult | undefined {
  const expect: { -readonly [K in keyof RunExpectation]: RunExpectation[K] } = {};
  let exit: ExitMatcher | undefined;
  let isValid = true;

  for (const { key, keyAt, value } of node.entries) {
    if (key === 'exit') {
      exit = readExit(value, scope);
      isValid = exit !== undefined && isValid;
    } else if (key === 'stdout' || key === 'stderr' || key === 'output' || key === 'took') {
      const type = key === 'took' ? t.quantity(t.duration()) : t.matcher();
      const matcher = !reportTooDeep(value, key, scope) && type.read(value, scope);
      if (matcher) expect[key] = matcher;
      else isValid = false;
    } else {
      isValid = false;
      // If the user wrote a check where a command's result belongs, do not suggest moving its options, such as `host`.
      const hasCheck = node.entries.some((entry) => scope.registry.expectations.has(entry.key));
      const hint = hasCheck ? undefined : tooDeepHint(key, scope.enclosing);
      reportUnknownResult(key, keyAt, scope, hint);
    }
  }

  return isValid ? { ...expect, exit, at: node.at } : undefined;
}

/** Reports the keys of a matcher that belong to its step, or beside its stream. Returns true if there were any. */
function reportTooDeep(matcher: SourceNode, parent: string, scope: Scope): boolean {
  const entries = matcher.kind === 'map' ? matcher.entries : [];
  if (entries.some(({ key }) => scope.registry.expectations.has(key))) return false;
  const misplacedKeys = entries.flatMap(({ key, keyAt }) => {
    const hint =
      tooDeepHint(key, { key: parent, siblings: RESULTS }) ?? tooDeepHint(key, scope.enclosing);
    return hint ? { key, keyAt, hint } : [];
  });
  for (const { key, keyAt, hint } of misplacedKeys)
    scope.report('language/unknown-key', { key, where: `\`${parent}\`` }, keyAt, hint);
  return misplacedKeys.length > 0;
}

function reportUnknownResult(
  key: string,
  at: MapNode['at'],
  scope: Scope,
  nestingHint: Text | undefined,
): void {
  const isCheck = scope.registry.expectations.has(key);
  const hint = isCheck
    ? msg`[check-about-world] a check on the cluster must be a separate step: \`- expect: { … }\``
    : (nestingHint ??
      didYouMean(key, [...RESULTS, ...MATCHER_KEYS]) ??
      msg`[command-may-expected] a command's \`expect\` accepts ${formatList(RESULTS)}`);
  const where = msg`[expect-command] a command's \`expect\``;
  scope.report('language/unknown-key', { key, where }, at, hint);
}

export function readExit(node: SourceNode, scope: Scope): ExitMatcher | undefined {
  if (node.kind === 'scalar' && (node.text === 'any' || node.text === 'nonzero')) return node.text;
  const codes = readScalars(node, '`exit`', scope).map((scalar) => {
    const code = Number(scalar.text);
    if (UP_TO_THREE_DIGITS.test(scalar.text) && code <= MAX_EXIT_CODE) return code;

    const words = ['any', 'nonzero'];
    const hint = words.includes(scalar.text)
      ? msg`[stands-alone-exit] \`${scalar.text}\` cannot be combined with other values: \`exit: ${scalar.text}\``
      : didYouMean(scalar.text, words);
    return scope.report('language/bad-exit', { text: scalar.text }, scalar.at, hint);
  });
  return codes.length > 0 && codes.every((code) => code !== undefined) ? codes : undefined;
}
