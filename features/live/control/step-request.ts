/** Parses and validates a scenario step that was sent to the control endpoint as JSON or YAML. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Problem, SourceNode } from '../../../core/plugin/values/source.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import type { Step } from '../../../core/scenario/model.ts';
import {
  readStandaloneStep,
  type StandaloneStepContext,
} from '../../../core/scenario/validate/standalone-step.ts';
import { formatProblems } from '../../../report/problems.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { prepareWidths } from '../../../report/text/width.ts';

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

function messageWithHint({ message, hint }: Problem): string {
  return hint === undefined ? message : `${message} (${hint})`;
}

/** A step's text, or the step as a JavaScript object. */
export type StepSource = string | Readonly<Record<string, unknown>>;

export interface ReadStep {
  readonly node: SourceNode;
  readonly step: Step;
}

/**
 * @param file the name that errors and results show for the step
 * @throws WrongStep
 */
export async function readSentStep(
  file: string,
  source: StepSource,
  context: StandaloneStepContext,
): Promise<ReadStep> {
  const { root, problems } =
    typeof source === 'string'
      ? readYaml(file, source)
      : { root: toSourceNode(source, syntheticSpan(file)), problems: [] };
  const read = root && problems.length === 0 ? readStandaloneStep(root, context) : problems;
  if ('verb' in read) return { node: root!, step: read };

  if (typeof source !== 'string') throw new WrongStep(read, read.map(messageWithHint).join('\n'));
  throw await wrongText(source, read);
}

async function wrongText(text: string, read: readonly Problem[]): Promise<WrongStep> {
  const reported = read.slice(0, MAX_PROBLEMS);
  await prepareWidths(text);
  const format = plainFormat(() => text);
  const lines = formatProblems(reported, format);
  if (read.length > reported.length) lines.push(`… and ${read.length - reported.length} more`);
  return new WrongStep(reported, `${lines.join('\n').trimEnd()}\n`);
}
