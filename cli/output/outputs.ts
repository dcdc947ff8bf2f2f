/** Opens report destinations: stdout, or a file. */

import { readText } from '../../core/base/input/text.ts';
import type { CommentSyntax } from '../../core/base/output/checksums.ts';
import { openOutput } from '../../core/base/output/outputs.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';
import type { JunitFormat } from '../../report/reporter.ts';
import { wantsColour } from '../../report/text/style.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import type { ReporterChoice } from '../flags/values.ts';

export const DEFAULT_REPORTERS: readonly ReporterChoice[] = [{ name: 'pretty', file: undefined }];

/** The other reporters, and those of users, write formats without comments. */
const SYNTAX_BY_REPORTER: ReadonlyMap<string, CommentSyntax> = new Map([
  ['json', 'json'],
  ['blob', 'json'],
  ['junit', 'markup'],
  ['html', 'markup'],
  ['markdown', 'markup'],
  ['tap', 'hash'],
]);

/** Returns how to format a report for a file, or for stdout if `file` is undefined. */
export function displayOptions(
  file: string | undefined,
  { color, verbose = false, junitFormat = defaultJunitFormat() }: RunFlags,
) {
  const isTerminal = file === undefined && Boolean(process.stdout.isTTY);
  const columns = (isTerminal && process.stdout.columns) || undefined;
  return { colour: wantsColour(color, process.env, isTerminal), columns, verbose, junitFormat };
}

/** Jenkins sets `JENKINS_URL` only if its address is configured, so `JENKINS_HOME` is checked too. */
export function defaultJunitFormat(): JunitFormat {
  const { JENKINS_URL, JENKINS_HOME } = process.env;
  return JENKINS_URL || JENKINS_HOME ? 'xunit' : 'full';
}

/** Opens stdout, or a file that appears only when the command ends. @throws QuorateError as {@link openOutput} */
export function openWriter({ name, file }: ReporterChoice): (text: string) => void {
  if (file === undefined) return (text) => process.stdout.write(text);
  return openOutput(file, SYNTAX_BY_REPORTER.get(name));
}

/** Returns a function that gets a file's masked text for source excerpts. It reads files missing from `sources` only once. */
export function fileReader(
  sources: ReadonlyMap<string, string>,
  mask: SecretMask,
): (file: string) => string | undefined {
  const read = mask.reader((file) => sources.get(file) ?? tryRead(file));
  const textsByFile = new Map<string, string | undefined>();
  return (file) => {
    if (!textsByFile.has(file)) textsByFile.set(file, read(file));
    return textsByFile.get(file);
  };
}

export function tryRead(file: string): string | undefined {
  try {
    return readText(file);
  } catch {
    return undefined;
  }
}
