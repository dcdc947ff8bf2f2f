/** `quorate run -u`: updates the output in transcripts. All other bytes stay the same. */

import { readFileSync } from 'node:fs';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import { groupBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { Rewrite } from '../../../core/result/result.ts';
import { conclude } from '../../../core/runner/verdict/verdict.ts';
import { blankFailure } from '../../../core/scenario/blank.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { outsideSecrets } from '../../../features/services/secrets/output-secrets.ts';
import { isDistinctive } from '../../../report/redaction/find-secrets.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';

const HAS_SECRET = 'the output contains a secret';

/** Collects the updates of all runs, and writes them at the end. */
export class TranscriptUpdates {
  private readonly accepted: Rewrite[] = [];
  private readonly declined: Rewrite[] = [];

  constructor(
    private readonly loaded: LoadedFiles,
    private readonly mask: SecretMask,
  ) {}

  /** Keeps a run's updates unmasked. Returns the report to show, which fails if an update would add a secret to a file. */
  take(report: ScenarioReport, scenario: ScenarioModel): ScenarioReport {
    const { rewrites = [], realProcesses } = report;
    if (rewrites.length === 0) return report;

    // The reporters' mask knows neither what real processes are given nor what they print.
    const outside = realProcesses ? outsideSecrets(scenario) : new SecretMask();
    const outputMask = new SecretMask(outside, realProcesses && rewrites);

    // Output that only looks like a secret, as `fencing_token=…` does, must not prevent an update.
    const secrets = [...outside.spellings].flatMap(([spelling, secret]) =>
      isDistinctive(secret) && !this.mask.secrets.has(secret) ? spelling : [],
    );
    const declined = rewrites.filter((rewrite) => this.addsSecret(rewrite, secrets));
    const accepted = rewrites.filter((rewrite) => !declined.includes(rewrite));
    this.accepted.push(...accepted);
    this.declined.push(...declined);

    const shown = { ...report, rewrites: outputMask.inData(accepted) };
    const [first] = declined;
    return first && report.passed ? conclude(shown, { failure: failureOf(first, report) }) : shown;
  }

  /** Logs to stderr, since stdout may carry a machine-readable report. */
  write(): void {
    const placeOf = ({ file, line }: Rewrite) => `${file}:${line}`;
    const declined = new Set(this.declined.map(placeOf));
    const accepted = this.accepted.filter((rewrite) => !declined.has(placeOf(rewrite)));
    const refusals = [...declined].map((place) => `not updated  ${place}: ${HAS_SECRET}\n`);
    process.stderr.write(rewriteFiles(accepted, this.loaded) + refusals.join(''));
  }

  private addsSecret({ file, after }: Rewrite, secrets: readonly string[]): boolean {
    const text = this.loaded.sources.get(file) ?? '';
    const secretsNotInFile = secrets.filter((secret) => !text.includes(secret));
    const mask = SecretMask.ofPrivate(secretsNotInFile);
    return after.some((line) => mask.inData(line) !== line);
  }
}

function failureOf({ file, line, indent }: Rewrite, { virtualTimeMs }: ScenarioReport): Failure {
  const at = { file, line, column: indent + 1, length: 1 };
  const message = `the transcript is out of date, and was not updated because ${HAS_SECRET}`;
  return {
    ...blankFailure({ kind: 'expectation', by: 'expectation', message, at }),
    atMs: virtualTimeMs,
    hint: 'Write that line yourself, with `<...>` in place of the secret. A run without `-u` shows the output.',
  };
}

/** Returns a line for each file, which says whether it was updated. */
function rewriteFiles(
  pendingRewrites: readonly Rewrite[],
  { problems, sources }: LoadedFiles,
): string {
  let updated = '';
  let refused = '';
  for (const rewrites of groupBy(pendingRewrites, ({ file }) => file)) {
    const { file } = rewrites[0]!;
    const hasProblems = problems.some(({ at }) => at.file === file);
    const lines = hasProblems ? 'it contains errors' : rewriteFile(file, rewrites, sources);
    const noun = lines.length === 1 ? 'line' : 'lines';
    if (typeof lines === 'string') refused += `not updated  ${file}: ${lines}\n`;
    else updated += `updated  ${file}  below ${noun} ${lines.join(', ')}\n`;
  }
  return updated + refused;
}

/** Updates one file. Returns the line numbers of the updated commands, or the reason why nothing was updated. */
function rewriteFile(
  file: string,
  rewrites: readonly Rewrite[],
  sources: ReadonlyMap<string, string>,
): readonly number[] | string {
  const rewritesByLine = new Map<number, Rewrite>();
  for (const rewrite of rewrites) {
    const earlier = rewritesByLine.get(rewrite.line);
    if (earlier && earlier.after.join('\n') !== rewrite.after.join('\n')) {
      return `two runs printed different output at line ${rewrite.line}`;
    }
    rewritesByLine.set(rewrite.line, rewrite);
  }

  const text = sources.get(file);
  if (text === undefined) return 'it is not a separate file';

  try {
    if (readFileSync(file, 'utf8') !== text) return 'it changed during the run';
    const updatedText = rewriteText(text, [...rewritesByLine.values()]);
    if (updatedText === undefined) return 'its lines contain substituted values';
    if (readYaml(file, updatedText).problems.length > 0)
      return 'the result would not be valid YAML';
    replaceFile(file, updatedText);
  } catch (error) {
    return describeFileError(error);
  }

  return [...rewritesByLine.keys()].sort((a, b) => a - b);
}

/** Replaces the expected command output in a scenario's text. Returns undefined if the old output is not found. */
export function rewriteText(text: string, rewrites: readonly Rewrite[]): string | undefined {
  const lines = text.split('\n');
  const ending = text.includes('\r\n') ? '\r' : '';

  // Edit from the bottom up, so that earlier line numbers stay valid.
  for (const { line, indent, before, after } of [...rewrites].sort((a, b) => b.line - a.line)) {
    // `line` is the command's line, counted from 1. As an index, it therefore points at the first line of output.
    const indentation = (lines[line - 1] ?? '').slice(0, indent);
    if (indentation.trim() !== '') return undefined;
    const oldLines = lines.slice(line, line + before.length);
    const hasOldOutput = before.every(
      (row, at) => oldLines[at]?.trimEnd() === `${indentation}${row}`.trimEnd(),
    );
    if (!hasOldOutput) return undefined;
    const newLines = after.map((row) => (row === '' ? ending : `${indentation}${row}${ending}`));
    // Unchanged lines keep their bytes, including trailing spaces.
    const kept = newLines.map(
      (row) => oldLines.find((oldLine) => oldLine.trimEnd() === row.trimEnd()) ?? row,
    );
    lines.splice(line, before.length, ...kept);
  }

  return lines.join('\n');
}
