/** `quorate run -u`: updates the output in transcripts. All other bytes stay the same. */

import { readFileSync } from 'node:fs';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import { groupBy } from '../../../core/base/util/lists.ts';
import type { ScenarioReport } from '../../../core/report/reporter.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import type { Rewrite } from '../../../core/scenario/result.ts';

/** Rewrites outdated transcripts. Logs to stderr, since stdout may carry a machine-readable report. */
export function updateTranscripts(
  reports: readonly ScenarioReport[],
  { problems, sources }: LoadedFiles,
): void {
  const all = reports.flatMap(({ rewrites = [] }) => rewrites);
  let updated = '';
  let refused = '';
  for (const rewrites of groupBy(all, ({ file }) => file)) {
    const { file } = rewrites[0]!;
    const hasProblems = problems.some(({ at }) => at.file === file);
    const lines = hasProblems ? 'it contains errors' : rewriteFile(file, rewrites, sources);
    const noun = lines.length === 1 ? 'line' : 'lines';
    if (typeof lines === 'string') refused += `not updated  ${file}: ${lines}\n`;
    else updated += `updated  ${file}  below ${noun} ${lines.join(', ')}\n`;
  }
  process.stderr.write(updated + refused);
}

/** Updates one file. Returns the line numbers of the updated commands, or the reason why nothing was updated. */
function rewriteFile(
  file: string,
  rewrites: readonly Rewrite[],
  sources: ReadonlyMap<string, string>,
): readonly number[] | string {
  const places = new Map<number, Rewrite>();
  for (const rewrite of rewrites) {
    const known = places.get(rewrite.line);
    if (known && known.after.join('\n') !== rewrite.after.join('\n')) {
      return `two runs printed different output at line ${rewrite.line}`;
    }
    places.set(rewrite.line, rewrite);
  }
  const text = sources.get(file);
  if (text === undefined) return 'it is not a separate file';
  try {
    if (readFileSync(file, 'utf8') !== text) return 'it changed during the run';
    const fresh = rewriteText(text, [...places.values()]);
    if (fresh === undefined) return 'its lines contain substituted values';
    if (readYaml(file, fresh).problems.length > 0) return 'the result would not be valid YAML';
    replaceFile(file, fresh);
  } catch (error) {
    return describeFileError(error);
  }
  return [...places.keys()].sort((a, b) => a - b);
}

/** Replaces the expected command output in a scenario's text. Returns undefined if the old output is not found. */
export function rewriteText(text: string, rewrites: readonly Rewrite[]): string | undefined {
  const lines = text.split('\n');
  const ending = text.includes('\r\n') ? '\r' : '';
  // Edit from the bottom up, so that earlier line numbers stay valid.
  for (const { line, indent, before, after } of [...rewrites].sort((a, b) => b.line - a.line)) {
    const blanks = (lines[line - 1] ?? '').slice(0, indent);
    if (blanks.trim() !== '') return undefined;
    const old = lines.slice(line, line + before.length);
    const isThere = before.every((row, at) => old[at]?.trimEnd() === `${blanks}${row}`.trimEnd());
    if (!isThere) return undefined;
    const fresh = after.map((row) => (row === '' ? ending : `${blanks}${row}${ending}`));
    // Unchanged lines keep their bytes, including trailing spaces.
    const kept = fresh.map((row) => old.find((was) => was.trimEnd() === row.trimEnd()) ?? row);
    lines.splice(line, before.length, ...kept);
  }
  return lines.join('\n');
}
