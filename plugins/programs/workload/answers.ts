/** Classifies responses for the history. An ambiguous response is `unknown`, which cannot cause a false alarm. */

import {
  type AnswerPattern,
  isCollectionName,
  listOfValues,
  NO_MODEL,
  type OperationPlan,
  type Outcome,
  parseIfJson,
  singleValue,
  testMatcher,
  type WorkloadPlan,
  withoutMiddle,
} from '../../../core/plugin/guest.ts';
import type { Matcher } from '../../../core/plugin/index.ts';
import { fieldAt, findOwnValues, parseRecords } from './read-values.ts';
import type { Answer } from './send.ts';

const MAX_QUOTED_LENGTH = 100;
/** A run with real processes cannot be repeated to see more. */
const MAX_REAL_QUOTED_LENGTH = 1_000;

/** Operations of the built-in models that return no value, unless `output` names a field. */
const WRITES = ['write', 'put', 'delete', 'add', 'append', 'enqueue', 'cas'];

interface AnswerContext extends Pick<WorkloadPlan, 'model' | 'firstValue'> {
  readonly isReal: boolean;
}

interface Reading {
  readonly operation: OperationPlan;
  readonly context: AnswerContext;
  readonly status: string;
  /** Also quotes the response. */
  readonly why: string;
}

export function outcomeOf(
  answer: Answer,
  operation: OperationPlan,
  context: AnswerContext,
): Outcome {
  if ('why' in answer) {
    const { wasSent, ...details } = answer;
    return wasSent ? { end: 'unknown', ...details } : { end: 'failed', ...details, isUnsent: true };
  }

  const { code, text, errors } = answer;
  const { ok, empty, mismatch, failed, unknown } = operation;
  const isHttp = operation.run === undefined;

  const isAmong = (patterns: readonly AnswerPattern[] = []) =>
    patterns.some(
      (pattern) =>
        (!pattern.code || testMatcher(pattern.code, code)) &&
        (!pattern.text || pattern.text.some((part) => matchesText(part, text + errors))),
    );

  const said = (errors || text).trim().replace(/\s+/g, ' ');
  const quoted = context.isReal
    ? withoutMiddle(said, MAX_REAL_QUOTED_LENGTH)
    : said.slice(0, MAX_QUOTED_LENGTH);
  const status = `${isHttp ? 'status' : 'exit code'} ${code}`;
  const why = `${status}${quoted && `: ${quoted}`}`;
  if (isAmong(unknown)) return { end: 'unknown', why };
  if (isAmong(failed)) return { end: 'failed', why };

  const reading = { operation, context, status, why };
  if (isAmong(empty)) return acknowledged(null, reading);
  if (isAmong(mismatch)) return acknowledged(false, reading);

  const isOk = ok ? isAmong(ok) : isHttp ? code >= 200 && code < 300 : code === 0;
  return isOk ? outcomeOfSuccess(text, reading) : { end: 'unknown', why };
}

function outcomeOfSuccess(text: string, reading: Reading): Outcome {
  const { operation, context, why } = reading;
  const { name, output: field } = operation;
  if (context.model === NO_MODEL) return acknowledged(undefined, reading);
  if (field === undefined && isBuiltInWrite(reading))
    return acknowledged(name === 'cas' || undefined, reading);

  const content = context.firstValue === undefined ? parseIfJson(text) : parseRecords(text);
  if (content === undefined) return { end: 'unknown', why: `${why}, which is not valid JSON` };
  if (field === undefined) return acknowledged(singleValue(content), reading);

  const found = fieldAt(content, field);
  // Taken for an empty list, a misspelt field would look like the loss of all data.
  const lacksList = found === undefined && returnsList(reading);
  if (typeof content !== 'object' || content === null || lacksList)
    return { end: 'unknown', why: `${why}, which is no JSON with the field ${field}` };
  return acknowledged(singleValue(found), reading);
}

function acknowledged(output: unknown, reading: Reading): Outcome {
  // A compare-and-set whose response lacks the key or the field counts as not applied.
  if (isBuiltInWrite(reading) && reading.operation.name === 'cas')
    return { end: 'acknowledged', output: Boolean(output) };
  if (!returnsList(reading)) return { end: 'acknowledged', output };

  const { firstValue } = reading.context;
  if (firstValue !== undefined) {
    const found = findOwnValues(output, firstValue);
    if ('values' in found) return { end: 'acknowledged', output: found.values };
    const fields = found.rivals.join(' or ');
    const advice = `the records may be in ${fields}, so name one of them in the read's \`output\``;
    return { end: 'unknown', why: `${reading.status}, but ${advice}` };
  }

  const values = listOfValues(output);
  if (values) return { end: 'acknowledged', output: values };
  return { end: 'unknown', why: `${reading.why}, which is not a list of values` };
}

function isBuiltInWrite({ operation, context }: Reading): boolean {
  return !/[./\\]/.test(context.model) && WRITES.includes(operation.name);
}

function returnsList(reading: Reading): boolean {
  return isCollectionName(reading.context.model) && !isBuiltInWrite(reading);
}

/** `^` and `$` match at every line, so a pattern for an empty answer would also match after the newline of `7\n`. */
function matchesText(pattern: Matcher, text: string): boolean {
  if (!testMatcher(pattern, '')) return testMatcher(pattern, text);
  const lines = text.split(/[\r\n]/).filter((line) => line.trim() !== '');
  return testMatcher(pattern, lines.join('\n'));
}
