/**
 * Converts syntax errors of the YAML library to problems that name the likely mistake. Reports only
 * the first error of each line, and none after an unclosed bracket.
 */

import type { YAMLParseError } from 'yaml';
import { msg, type Text } from '../../base/errors/message.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import { mayBeSecret, SECRET_MASK } from '../../base/util/secret-names.ts';
import { findBarePlaceholders } from '../../plugin/values/placeholders.ts';
import { problem } from '../../plugin/values/problem.ts';
import type { Problem } from '../../plugin/values/source.ts';
import { describeYamlError } from '../../stdlib/formats/syntax-errors.ts';
import type { SpanFinder } from './span-finder.ts';

const TRAILING_COMMENT = /\s+#.*$/;
const GREATER_THAN_NUMBER = /^>=?\s*\d/;
const PLAIN_TEXT_WITH_COLON = /^[^'"[{|>].*:(\s|$)/;
const INDENT_AND_DASHES = /^\s*(?:- +)*/;
const TEXT_AFTER_BRACKETS = /^\[.*\]\s*\S/;
const ENDS_BEFORE_VALUE = /[:,[{]\s*$/;
const STARTS_AFTER_VALUE = /^\s*([,}\]]|$)/;
const HOST_IN_BRACES = /\bhost:\s*\$?\{\{\s*([\w-]+)(?:\.host)?\s*\}\}/;
const KEY_WITHOUT_SPACE = /^(\s*(?:- +)*)([a-z]+):(\S.*)$/;

const KEY_THEN_VALUE = /^(\s*(?:- +)*[\w./-]+:\s+)(\S.*?)\s*$/;

export interface SyntaxProblems {
  readonly problems: Problem[];
  /** True if all errors are `harmless`, so that the parsed tree can still be validated. */
  readonly trustworthy: boolean;
  /** The source with recognized errors patched so that it can be parsed again. All offsets are unchanged. */
  readonly repaired: string;
  readonly repairedLines: readonly number[];
}

/** `w[1:3]` as a key or a value in flow style. */
const UNQUOTED_RANGE = /(?<=[{[, ])[\w.-]+(\[\w+:[\w:]+\][\w.-]*)+/;

interface Diagnosis {
  readonly problem: Problem;
  /** True if the error affects only one scalar, and leaves the structure of the tree intact. */
  readonly harmless: boolean;
  /** True for an unclosed quote or bracket, from which later errors probably follow. */
  readonly isUnclosed?: boolean;
  /** The source range to overwrite with a quoted string of the same length, so that it parses. */
  readonly repair?: { readonly from: number; readonly to: number };
}

export function syntaxProblems(
  errors: readonly YAMLParseError[],
  places: SpanFinder,
): SyntaxProblems {
  const problems: Problem[] = [];
  const repairedLines: number[] = [];
  let repaired = places.text;
  let trustworthy = true;
  const reportedLines = new Set<number>();

  for (const error of [...errors].sort((a, b) => a.pos[0] - b.pos[0])) {
    if (error.code === 'MULTIPLE_DOCS') continue;

    const diagnosis = diagnose(error, places);
    const { line } = diagnosis.problem.at;
    const isCascading = !trustworthy && /token in YAML stream/.test(error.message);
    if (reportedLines.has(line) || isCascading) continue;

    reportedLines.add(line);
    problems.push(diagnosis.problem);
    if (!diagnosis.harmless) trustworthy = false;
    if (diagnosis.isUnclosed) break;
    if (!diagnosis.repair) continue;

    const { from, to } = diagnosis.repair;
    const filler = `'${'x'.repeat(Math.max(to - from - 2, 0))}'`;
    repaired = repaired.slice(0, from) + filler + repaired.slice(to);
    repairedLines.push(line);
  }

  return { problems, trustworthy, repaired, repairedLines };
}

function diagnose(error: YAMLParseError, places: SpanFinder): Diagnosis {
  const [start, end] = error.pos;
  const lineStart = places.text.lastIndexOf('\n', start - 1) + 1;
  const lineEnd = places.text.indexOf('\n', start);
  const line = places.text.slice(lineStart, lineEnd < 0 ? undefined : lineEnd);
  const lineDiagnosis = diagnoseByLine(error, line, lineStart, places);
  if (lineDiagnosis) return lineDiagnosis;

  const neverClosed = diagnoseUnclosed(error, places);
  if (neverClosed) return { problem: neverClosed, harmless: false, isUnclosed: true };

  return {
    problem:
      diagnoseByCode(error, places) ??
      diagnoseGluedKey(error, line, places) ??
      genericProblem(error, places.span(start, end - start)),
    harmless: error.code === 'BAD_DQ_ESCAPE' || error.code === 'BAD_SCALAR_START',
  };
}

/**
 * Recognizes text that YAML mistakes for syntax. In order: unquoted `{{ … }}`, a host range inside brackets, a
 * comparison (`is: >= 3`), a colon in a value (`run: echo a: b`), and text that starts like a list (`is: [a] b`).
 */
function diagnoseByLine(
  error: YAMLParseError,
  line: string,
  lineStart: number,
  places: SpanFinder,
): Diagnosis | undefined {
  if (error.code === 'UNEXPECTED_TOKEN' && line.includes('{{')) {
    return diagnoseBraces(line, lineStart, places);
  }

  const range = UNQUOTED_RANGE.exec(line);
  if (range && error.pos[0] === lineStart + line.indexOf('[', range.index)) {
    const why = msg`[range-needs-quotes] inside brackets or braces, a range needs quotes`;
    const hint = msg`[write] write \`${`"${range[0]}"`}\``;
    const at = places.span(lineStart + range.index, range[0].length);
    return { problem: problem('yaml/syntax', { why }, at, hint), harmless: false };
  }

  const [, before = '', value = ''] = KEY_THEN_VALUE.exec(line) ?? [];
  if (value === '') return undefined;

  const from = lineStart + before.length;
  const to = from + value.length;

  const diagnosis = (code: ErrorCode, parameters: Record<string, Text>, hint: Text): Diagnosis => ({
    problem: problem(code, parameters, places.span(from, value.length), hint),
    harmless: false,
    repair: { from, to },
  });

  if (GREATER_THAN_NUMBER.test(value)) {
    const word = value.startsWith('>=') ? 'at least' : 'more than';
    const number = value.replace(/^>=?\s*/, '').replace(TRAILING_COMMENT, '');
    return diagnosis('yaml/comparison', {}, msg`[write-comparison] write \`${word} ${number}\``);
  }

  if (error.code === 'BLOCK_AS_IMPLICIT_KEY' && PLAIN_TEXT_WITH_COLON.test(value)) {
    const key = before.replace(INDENT_AND_DASHES, '').trimEnd();
    const text = value.replace(TRAILING_COMMENT, '').replaceAll(`'`, `''`);
    const hint = msg`[write-quoted] write \`${key} '${quotable(key.slice(0, -1), text)}'\``;
    return diagnosis('yaml/colon-in-text', {}, hint);
  }

  if (error.code === 'UNEXPECTED_TOKEN' && TEXT_AFTER_BRACKETS.test(value)) {
    const hint = value.startsWith('[..]')
      ? msg`[wildcard-any-part] the wildcard for any part of a line is \`<...>\``
      : msg`[write-single-quotes] write it in single quotes, or as a block after \`|\``;
    const character = msg`[begins-list] \`[\`, which begins a list,`;
    return diagnosis('yaml/first-character', { character }, hint);
  }
  return undefined;
}

function diagnoseBraces(line: string, lineStart: number, places: SpanFinder): Diagnosis {
  const braces = line.indexOf('{{');
  const startColumn = line[braces - 1] === '$' ? braces - 1 : braces;
  const close = line.indexOf('}}', braces);
  const length = (close < 0 ? line.length : close + 2) - startColumn;
  const hint = bracesHint(line);
  const from = lineStart + startColumn;
  const at = places.span(from, length);

  // Repair only a placeholder that is a whole value, since a quoted filler cannot stand for a part of one.
  const isWholeValue =
    ENDS_BEFORE_VALUE.test(line.slice(0, startColumn)) &&
    STARTS_AFTER_VALUE.test(line.slice(startColumn + length));

  return {
    problem: problem('yaml/braces', {}, at, hint),
    harmless: false,
    ...(isWholeValue && close >= 0 && { repair: { from, to: from + length } }),
  };
}

/** The fix for a line with unquoted braces, if it has a usual form. */
export function bracesHint(line: string): Text | undefined {
  const [, bound] = HOST_IN_BRACES.exec(line) ?? [];
  if (bound) return msg`[write-host-bound] write \`host: ${bound}\`: a bound name needs no braces`;
  const [withoutDollar] = findBarePlaceholders(line);
  const example = withoutDollar && `"$${line.slice(withoutDollar.start, withoutDollar.end)}"`;
  return (
    example &&
    msg`[dollar-and-quotes] Start a placeholder with \`$\`, and quote the whole string, as in \`${example}\`.`
  );
}

function diagnoseByCode(error: YAMLParseError, places: SpanFinder): Problem | undefined {
  const [start, end] = error.pos;
  const at = places.span(start, end - start);

  switch (error.code) {
    case 'TAB_AS_INDENT':
      return problem('yaml/tab', {}, at);
    case 'BAD_DQ_ESCAPE': {
      const sequence = places.text.slice(start, start + 2);
      return problem('yaml/escape', { escape: `\`${sequence}\`` }, places.span(start, 2));
    }
    case 'BAD_SCALAR_START': {
      const character =
        places.text[start] === '`' ? msg`[backtick] a backtick` : `\`${places.text[start]}\``;
      return problem('yaml/first-character', { character }, at);
    }
    case 'BAD_ALIAS':
      return problem('yaml/alias', { why: msg`[alias-must-name] an alias must have a name` }, at);
    default:
      return undefined;
  }
}

/** Finds the bracket or quote that is still open where the library reports its error. */
function diagnoseUnclosed(error: YAMLParseError, places: SpanFinder): Problem | undefined {
  if (error.code === 'BAD_INDENT' && /^Flow (map|seq)/.test(error.message)) {
    return diagnoseOpenBracket(error, places);
  }
  if (error.code === 'MISSING_CHAR' && /quote/.test(error.message)) {
    return diagnoseOpenQuote(error, places);
  }
  return undefined;
}

function diagnoseOpenBracket(error: YAMLParseError, places: SpanFinder): Problem | undefined {
  const [start] = error.pos;
  const opened = findOpenBracket(places.text, start);
  if (opened === undefined) return undefined;

  const bracket = places.text[opened] ?? '';
  const why = msg`[never-closed] this \`${bracket}\` is never closed`;
  const restOfLine = places.text.slice(opened, places.text.indexOf('\n', opened));
  const hint = / #/.test(restOfLine)
    ? msg`[begins-comment-quote] \` #\` starts a comment: quote the string`
    : undefined;
  return problem('yaml/syntax', { why }, places.span(opened, 1), hint);
}

function diagnoseOpenQuote(error: YAMLParseError, places: SpanFinder): Problem {
  const [start] = error.pos;
  const quote = error.message.includes('"') ? '"' : `'`;
  const why = msg`[text-never-closed] a string opened with ${quote} is never closed`;
  // Matches a quote that starts a value and is not closed on its line. The last one before the error is blamed.
  const opening = new RegExp(`(^|[:,[{-])[ \\t]+${quote}[^${quote}\\n]*$`, 'gm');
  const opened = [...places.text.slice(0, start).matchAll(opening)].at(-1);
  const at = opened ? opened.index + opened[0].indexOf(quote) : start;
  return problem('yaml/syntax', { why }, places.span(at, 1));
}

function diagnoseGluedKey(
  error: YAMLParseError,
  line: string,
  places: SpanFinder,
): Problem | undefined {
  const glued = KEY_WITHOUT_SPACE.exec(line);
  if (error.code !== 'MULTILINE_IMPLICIT_KEY' || !glued) return undefined;
  const at = places.span(error.pos[0], line.trim().length);
  const why = msg`[blank-missing-after] a space is missing after the colon`;
  const hint = msg`[write-key-value] write \`${glued[2]}: ${quotable(glued[2]!, glued[3]!)}\``;
  return problem('yaml/syntax', { why }, at, hint);
}

/** Returns the value as a hint may show it: masked if its key suggests a secret. */
function quotable(key: string, value: string): string {
  return mayBeSecret(key, '') ? SECRET_MASK : value;
}

const QUOTED = /(^|[:,[{-]\s*)('(?:[^'\n]|'')*'|"(?:[^"\\\n]|\\.)*")/gm;

/** Returns the innermost open bracket before `offset`, ignoring quotes and comments. */
function findOpenBracket(text: string, offset: number): number | undefined {
  const openOffsets: number[] = [];
  const blanked = text
    .slice(0, offset)
    // Blank out quoted values and comments. A quote counts only at the start of a value.
    .replace(QUOTED, (_, before, quoted) => before + ' '.repeat(quoted.length))
    .replace(/(^|\s)#.*$/gm, (comment) => ' '.repeat(comment.length));
  for (let i = 0; i < blanked.length; i++) {
    if (blanked[i] === '{' || blanked[i] === '[') openOffsets.push(i);
    else if (blanked[i] === '}' || blanked[i] === ']') openOffsets.pop();
  }
  return openOffsets.at(-1);
}

function genericProblem(error: YAMLParseError, at: Problem['at']): Problem {
  const sentence = describeYamlError(error.message);
  const why = `${sentence.slice(0, 1).toLowerCase()}${sentence.slice(1)}`;
  return problem('yaml/syntax', { why }, at);
}
