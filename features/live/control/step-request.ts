/** Parses and validates a scenario step that was sent to the control endpoint as JSON or YAML. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import type { Step } from '../../../core/scenario/model.ts';
import {
  readStandaloneStep,
  type StandaloneStepContext,
} from '../../../core/scenario/validate/standalone-step.ts';
import { formatProblems } from '../../../report/problems.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { prepareWidths } from '../../../report/text/width.ts';

/** The file name shown in errors and results for a step that was sent over HTTP. */
export const SENT_FILE_NAME = '(sent)';

/** Caps the number of reported problems, since a megabyte of garbage can yield a hundred thousand. */
const MAX_PROBLEMS = 20;

/** Thrown for an invalid step. `text` contains the formatted problems. */
export class WrongStep extends QuorateError {
  constructor(
    readonly problems: readonly Problem[],
    readonly text: string,
  ) {
    const [first] = problems;
    super('serve/wrong-step', { why: first ? messageWithHint(first) : 'it is empty' });
    this.name = 'WrongStep';
  }
}

export function messageWithHint({ message, hint }: Problem): string {
  return hint === undefined ? message : `${message} (${hint})`;
}

/** @throws WrongStep */
export async function readSentStep(text: string, context: StandaloneStepContext): Promise<Step> {
  const { root, problems } = readYaml(SENT_FILE_NAME, text);
  const read = root && problems.length === 0 ? readStandaloneStep(root, context) : problems;
  if ('verb' in read) return read;
  const reported = read.slice(0, MAX_PROBLEMS);
  await prepareWidths(text);
  const format = plainFormat(() => text);
  const lines = formatProblems(reported, format);
  if (read.length > reported.length) lines.push(`… and ${read.length - reported.length} more`);
  throw new WrongStep(reported, `${lines.join('\n').trimEnd()}\n`);
}
