/** docs/reference/errors.md: every error a user can see, from the table that raises them. */

import { ERRORS, type ErrorCode, exitCodeForError } from '../../core/base/errors/table.ts';
import { WARNINGS } from '../../core/base/errors/warnings.ts';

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

/** The table of warnings, which do not change the exit status. Plugins' advice is on the plugins' pages. */
function warnings(): string {
  const rows = Object.entries(WARNINGS).map(
    ([code, { message, hint }]) => `| \`${code}\` | ${cell(message)} | ${cell(hint)} |`,
  );
  return `## Warnings

Warnings do not change the exit status. The \`check/\` codes are notes, which [can fail a strict run](language.md#notes-and-strict-levels). A cluster can turn one off with \`without\`. [Plugins](plugins.md) add their own.

| Code | Message | What to do |
|---|---|---|
${rows.join('\n')}
`;
}

const HEAD = `# Errors

<!-- Generated from core/base/errors/ by \`npm run generate\`; do not edit. -->

Every error message has a code. Words in braces are replaced by names or values. The exit status is 2, for
invalid input, unless the row says 3, for an internal error or a limit. A check or invariant that
does not hold is a failure, not an error, and has exit status 1.
`;

function section(title: string, codes: readonly string[]): string {
  const rows = codes.map((code) => {
    const { message, hint } = ERRORS[code as ErrorCode];
    const exit = exitCodeForError(code) === 3 ? ' (exit 3)' : '';
    return `| \`${code}\`${exit} | ${cell(message)} | ${cell(hint)} |`;
  });
  return `## ${title}

| Code | Message | What to do |
|---|---|---|
${rows.join('\n')}
`;
}

function areaOf(code: string): string {
  return code.slice(0, code.indexOf('/'));
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|');
}
