/** Classifies responses for the history. An ambiguous response is `unknown`, which cannot cause a false alarm. */

import {
  type AnswerPattern,
  isCollectionName,
  listOfValues,
  type OperationPlan,
  type Outcome,
  parseIfJson,
  singleValue,
  testMatcher,
  withoutMiddle,
} from '../../../core/plugin/guest.ts';
import type { Matcher } from '../../../core/plugin/index.ts';
import type { Answer } from './send.ts';

const MAX_QUOTED_LENGTH = 100;
/** A run with real processes cannot be repeated to see more. */
const MAX_REAL_QUOTED_LENGTH = 1_000;

/** Operations of the built-in models that return no value, unless `output` names a field. */
const WRITES = ['write', 'put', 'delete', 'add', 'append', 'enqueue', 'cas'];

export function outcomeOf(
  answer: Answer,
  operation: OperationPlan,
  { model, isReal }: { readonly model: string; readonly isReal: boolean },
): Outcome {
  if ('why' in answer) {
    const { why, wasSent } = answer;
    return wasSent ? { end: 'unknown', why } : { end: 'failed', why, isUnsent: true };
  }

  const { code, text, errors } = answer;
  const { name, ok, empty, mismatch, failed, unknown, output: field } = operation;
  const isHttp = operation.run === undefined;

  const isAmong = (patterns: readonly AnswerPattern[] = []) =>
    patterns.some(
      (pattern) =>
        (!pattern.code || testMatcher(pattern.code, code)) &&
        (!pattern.text || pattern.text.some((part) => matchesText(part, text + errors))),
    );

  const said = (errors || text).trim().replace(/\s+/g, ' ');
  const quoted = isReal
    ? withoutMiddle(said, MAX_REAL_QUOTED_LENGTH)
    : said.slice(0, MAX_QUOTED_LENGTH);
  const why = `${isHttp ? 'status' : 'exit code'} ${code}${quoted && `: ${quoted}`}`;
  if (isAmong(unknown)) return { end: 'unknown', why };
  if (isAmong(failed)) return { end: 'failed', why };
  const isBuiltInWrite = !/[./\\]/.test(model) && WRITES.includes(name);

  // A compare-and-set whose response lacks the key or the field counts as not applied.
  const acknowledged = (output: unknown): Outcome => {
    if (isBuiltInWrite && name === 'cas') return { end: 'acknowledged', output: Boolean(output) };
    if (isBuiltInWrite || !isCollectionName(model)) return { end: 'acknowledged', output };
    const values = listOfValues(output);
    if (values) return { end: 'acknowledged', output: values };
    return { end: 'unknown', why: `${why}, which is not a list of values` };
  };

  if (isAmong(empty)) return acknowledged(null);
  if (isAmong(mismatch)) return acknowledged(false);

  const isOk = ok ? isAmong(ok) : isHttp ? code >= 200 && code < 300 : code === 0;
  if (!isOk) return { end: 'unknown', why };
  if (field === undefined && isBuiltInWrite) return acknowledged(name === 'cas' || undefined);

  const content = parseIfJson(text);
  if (field === undefined) return acknowledged(singleValue(content));

  const found = field.split('.').reduce<unknown>((holder, key) => Object(holder)[key], content);
  // Taken for an empty list, a misspelt field would look like the loss of all data.
  const lacksList = found === undefined && isCollectionName(model) && !isBuiltInWrite;
  if (typeof content !== 'object' || content === null || lacksList) {
    return { end: 'unknown', why: `${why}, which is no JSON with the field ${field}` };
  }
  return acknowledged(singleValue(found));
}

/** `^` and `$` match at every line, so a pattern for an empty answer would also match after the newline of `7\n`. */
function matchesText(pattern: Matcher, text: string): boolean {
  if (!testMatcher(pattern, '')) return testMatcher(pattern, text);
  const lines = text.split(/[\r\n]/).filter((line) => line.trim() !== '');
  return testMatcher(pattern, lines.join('\n'));
}
