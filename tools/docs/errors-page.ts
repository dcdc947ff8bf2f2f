/** docs/reference/errors.md: every error a user can see, from the table that raises them. */

import { ERRORS, type ErrorCode, exitCodeForError } from '../../core/base/errors/table.ts';
import { WARNINGS_AND_NOTES } from '../../core/rules/catalogue.ts';
import { table } from './markdown.ts';

/** Advice that tells a reader of the page nothing beyond the note itself. */
const STOCK_ADVICE: readonly RegExp[] = [
  // Everything of substance is in a placeholder: "Use one of {names}."
  /^(?:[\w':]+ ){0,4}`?\{\w+\}`?\.?$/,
  // The obvious response: "Remove the key.", "Use another name."
  /^(?:Remove|Add|Keep|Rename|Check|Correct|Close|Start|Use (?:another|one|a smaller))(?: \w+){1,3}\.$/,
];

/** A closing sentence that only says how to waive the note, which the page says once. */
const HOW_TO_WAIVE = / If [^.,]+, (?:waive this note|put `[^`]+` under|say so under)[^.]+\.$/;

const AREAS: Readonly<Record<string, string>> = {
  'command-line': 'The command line',
  input: 'Finding files',
  yaml: 'YAML',
  cluster: 'Clusters',
  plugin: 'Plugins',
  language: 'The language',
  reporter: 'Reporters',
  kernel: 'Limits and rules of the simulation',
  machine: 'Programs on simulated hosts',
  executor: 'Threads and determinism',
  config: 'The configuration file of a project',
  serve: 'Served clusters',
  shell: 'The shell',
  exercise: 'Exercises',
  course: 'Courses',
  import: 'Imports',
  history: 'Histories',
  services: 'Real services',
  real: 'The real software',
};

/** The page as Markdown. */
export function errorsPage(): string {
  const codes = Object.keys(ERRORS);
  const areas = [...new Set([...Object.keys(AREAS), ...codes.map(areaOf)])];
  const parts = areas.map((area) => {
    const entries = codes.filter((code) => areaOf(code) === area);
    return entries.length > 0 ? section(AREAS[area] ?? area, entries) : '';
  });
  return `${HEAD}\n${parts.filter((part) => part !== '').join('\n')}\n${warnings()}`;
}

/** Notes keep their advice, since the language reference sends readers here for it. Plugins list their own warnings. */
function warnings(): string {
  const all = Object.entries(WARNINGS_AND_NOTES);
  const warningRows = all
    .filter(([code]) => areaOf(code) !== 'check')
    .map(([code, { message }]) => [`\`${code}\``, message]);
  const noteRows = all
    .filter(([code]) => areaOf(code) === 'check')
    .map(([code, { message, hint }]) => [
      `\`${code}\``,
      message,
      STOCK_ADVICE.some((stock) => stock.test(hint)) ? '' : hint.replace(HOW_TO_WAIVE, ''),
    ]);

  return `## Warnings

Warnings do not change the exit status, except that \`cluster/no-daemon\` and \`cluster/added-voter\` can make a run UNKNOWN. A cluster can turn one off with \`without\`. [Plugins](plugins.md) add their own.

${table(['Code', 'Message'], warningRows)}

### Notes

In these messages, "it" is the step, check or program that the note is about. Most notes [decide the verdict](../guide.md#6-read-the-verdict). If a doubt does not apply, waive it with \`without\`.

${table(['Code', 'Message', 'What to do'], noteRows)}
`;
}

const HEAD = `# Errors

<!-- Generated from core/base/errors/ and the rules by \`npm run generate\`; do not edit. -->

Every error message has a code. Words in braces are replaced by names or values. The exit status is 2, for
invalid input, unless the row says 3, for an internal error or a limit. A check or invariant that
does not hold is a failure, not an error, and has exit status 1.

Quorate prints advice with each error and warning, so this page repeats it only for [notes](#notes). In a test, read it from the error's \`hint\`.
`;

function section(title: string, codes: readonly string[]): string {
  const rows = codes.map((code) => {
    const exit = exitCodeForError(code) === 3 ? ' (exit 3)' : '';
    return [`\`${code}\`${exit}`, ERRORS[code as ErrorCode].message];
  });
  return `## ${title}

${table(['Code', 'Message'], rows)}
`;
}

function areaOf(code: string): string {
  return code.slice(0, code.indexOf('/'));
}
