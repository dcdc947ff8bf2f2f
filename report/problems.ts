/** Formats problems in files: location, message, marked excerpt and suggestion. */

import { english } from '../core/base/errors/message.ts';
import { fillPlaceholders } from '../core/base/errors/quorate-error.ts';
import { groupBy, unique } from '../core/base/util/lists.ts';
import type { Problem } from '../core/plugin/values/source.ts';
import { WARNINGS_AND_NOTES } from '../core/rules/catalogue.ts';
import { maskValues } from './mask-values.ts';
import type { ReporterOptions } from './reporter.ts';
import { formatExcerpt } from './text/excerpt.ts';
import type { Style } from './text/style.ts';
import { packLines } from './text/width.ts';

export type ProblemOptions = Pick<ReporterOptions, 'columns' | 'readFile'> & {
  readonly style: Style;
  /** Formats the problems as warnings. */
  readonly areWarnings?: boolean;
  /** Masks values in every excerpt, including YAML and JSON. Set when the files come from a production cluster. */
  readonly hidesValues?: boolean;
};

/** This many warnings of one kind in one file are collapsed into a list, and this many import errors into a count. */
const MIN_GROUP_SIZE = 4;
const MAX_NAMED_FILES = 4;
/** Codes of minor warnings, which are printed last. */
const MINOR = /\/(not-modelled|left-out|deprecated)$/;
const CONFIGURATION_FILE = /\.(xml|cfg|conf|properties|env|sh)$/;
const LEADING_NAME = /^`\{(\w+)\}` (.*)$/;
const DEFAULT_COLUMNS = 100;

export function formatProblems(problems: readonly Problem[], options: ProblemOptions): string[] {
  if (!options.areWarnings) {
    return groupErrors(problems).flatMap(([first, ...others]) =>
      drawProblem(first!, options, others),
    );
  }
  return groupWarnings(problems).flatMap((group) =>
    group.length === 1 ? drawProblem(group[0]!, options) : drawList(group, options),
  );
}

/** Sorts errors by file and line. An import's errors of one kind share a remedy, so many of them form one group. */
function groupErrors(errors: readonly Problem[]): Problem[][] {
  const sorted = byFile(errors).flat();
  const kinds = groupBy(
    sorted.filter(({ code }) => code.startsWith('import/')),
    ({ code, messages }) => `${code} ${english(messages?.message?.facts.why ?? '')}`,
  );
  const largeGroups = kinds.filter(({ length }) => length >= MIN_GROUP_SIZE);
  const counted = new Set(largeGroups.flat());
  return [...sorted.filter((error) => !counted.has(error)).map((error) => [error]), ...largeGroups];
}

function countByFile(problems: readonly Problem[]): string {
  const files = byFile(problems).map((inFile) => `${inFile.length} in ${inFile[0]!.at.file}`);
  const ellipsis = files.length > MAX_NAMED_FILES ? ', …' : '';
  return files.slice(0, MAX_NAMED_FILES).join(', ') + ellipsis;
}

/** Sorts warnings by file and line, minor ones last. Groups warnings of a kind that occurs often in one file. */
export function groupWarnings(warnings: readonly Problem[]): readonly (readonly Problem[])[] {
  const isMinor = ({ code, recoveryKey }: Problem) => MINOR.test(code) && !recoveryKey;
  const major = warnings.filter((warning) => !isMinor(warning));
  return [...groupFrequentKinds(major), ...groupFrequentKinds(warnings.filter(isMinor))];
}

function groupFrequentKinds(warnings: readonly Problem[]): readonly (readonly Problem[])[] {
  return byFile(warnings).flatMap((inFile) => {
    const kinds = groupBy(inFile, ({ code, hint }) => `${code} ${hint}`);
    const largeGroups = kinds.filter(({ length }) => length >= MIN_GROUP_SIZE);
    const listed = new Set(largeGroups.flat());
    const ungrouped = inFile.filter((problem) => !listed.has(problem));
    return [...ungrouped.map((problem) => [problem]), ...largeGroups];
  });
}

/** Groups by file, in order of first appearance, and sorts each group by position. */
function byFile(problems: readonly Problem[]): Problem[][] {
  return groupBy(problems, ({ at }) => at.file).map((inFile) =>
    inFile.sort((a, b) => a.at.line - b.at.line || a.at.column - b.at.column),
  );
}

function drawList(problems: readonly Problem[], { style, columns }: ProblemOptions): string[] {
  const [{ at, code, hint }] = problems as readonly [Problem];
  const lineNumberWidth = String(problems.at(-1)?.at.line).length;
  const title = style.yellow(`${problems.length} warnings`);
  const shared = sharedText(problems);
  const lines = shared
    ? [
        `    each ${shared.text}:`,
        ...wrapList(shared.names, columns).map((line) => `      ${line}`),
      ]
    : problems.map(
        (problem) => `  ${String(problem.at.line).padStart(lineNumberWidth)}  ${problem.message}`,
      );

  return [
    `${style.bold(at.file)}  ${title}  ${style.dim(code)}`,
    ...lines,
    ...(hint === undefined ? [] : [`    ${hint}`]),
    '',
  ];
}

/** If the warnings differ only in the name that their template starts with, returns the names and the common text. */
function sharedText(problems: readonly Problem[]) {
  const template = WARNINGS_AND_NOTES[problems[0]!.code]?.message ?? '';
  const [, subject = '', predicate = ''] = LEADING_NAME.exec(template) ?? [];
  const facts = problems.map(({ messages }) => messages?.message?.facts ?? {});
  const [text, ...otherTexts] = unique(facts.map((values) => fillPlaceholders(predicate, values)));
  if (otherTexts.length > 0 || !facts.every((values) => subject in values)) return undefined;
  const names = facts.map(
    (values, at) => `${problems[at]!.at.line} \`${english(values[subject]!)}\``,
  );
  return { text, names };
}

/** Joins names with commas, wrapped to `columns`. */
function wrapList(names: readonly string[], columns = DEFAULT_COLUMNS): readonly string[] {
  const lines = packLines(names, ', ', columns - 8);
  return lines.map((line, at) => (at < lines.length - 1 ? `${line},` : line));
}

function drawProblem(
  problem: Problem,
  options: ProblemOptions,
  alike: readonly Problem[] = [],
): string[] {
  const { at, code, message, hint } = problem;
  const { style, readFile, columns, areWarnings } = options;
  const text = readFile(at.file);
  // Omit the location if it is not in a file, since the message already names it.
  const place = text === undefined ? '' : style.bold(`${at.file}:${at.line}:${at.column}  `);
  const heading = areWarnings ? `${style.yellow('warning')} ${message}` : style.red(message);
  const lines = [`${place}${heading}  ${style.dim(code)}`];

  if (text !== undefined) {
    const room = columns === undefined ? undefined : columns - 2;
    const isPrivate = options.hidesValues || CONFIGURATION_FILE.test(at.file);
    const shown = isPrivate ? maskValues(text, problem) : { text, at };
    const excerpt = formatExcerpt(shown.text, shown.at, { style, columns: room });
    lines.push(...excerpt.map((line) => `  ${line}`));
  }

  if (at.via !== undefined) lines.push(`    where ${at.via}`);
  if (alike.length > 0) lines.push(`    and ${alike.length} more like it: ${countByFile(alike)}`);
  if (hint !== undefined) lines.push(`    ${hint}`);
  return [...lines, ''];
}
