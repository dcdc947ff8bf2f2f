/** Compares the exit status and the output of each command. */

import { lazy } from '../../core/base/util/lazy.ts';
import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { diffLines } from './diff-lines.ts';
import type { OutputMask } from './mask.ts';
import type { ComparedOutcome, ComparedRuns, ComparedStep, OutcomeDifference } from './outcome.ts';
import { atOtherSpeeds, maskWorkloadNumbers } from './workload-numbers.ts';

const STREAMS = ['stdout', 'stderr'] as const;

type LineReader = (step: ComparedStep) => string[];

/**
 * A step is compared with its twin, the step of the other run that has the same path and also passed or also failed. If
 * their output differs, it is compared again without the numbers that depend on a workload's speed. Finding those takes
 * further simulations, so they run only when needed.
 */
export async function compareCommands(
  scenario: ScenarioModel,
  { simulated, real, simulate }: ComparedRuns,
  mask: OutputMask,
): Promise<OutcomeDifference[]> {
  const otherSpeeds = lazy(async () =>
    simulate ? Promise.all(atOtherSpeeds(scenario).map(simulate)) : [],
  );

  const differences: OutcomeDifference[] = [];
  for (const step of simulated.steps) {
    const twin = twinOf(step, real);
    if (!twin) continue;

    const diff = (what: 'exit code' | 'output', read: LineReader) =>
      diffLines({ step: step.path, what, simulated: read(step), real: read(twin) });
    differences.push(...diff('exit code', exitCodesOf));

    const outputOf = outputReader(scenario, twin, mask);
    if (diff('output', outputOf).length === 0) continue;

    const variants = (await otherSpeeds()).flatMap((outcome) => twinOf(step, outcome) ?? []);
    const samples = [step, ...variants].map(outputOf);
    differences.push(...diff('output', (side) => maskWorkloadNumbers(outputOf(side), samples)));
  }

  return differences;
}

function twinOf(step: ComparedStep, { steps }: ComparedOutcome): ComparedStep | undefined {
  return steps.find(({ path, passed }) => path === step.path && passed === step.passed);
}

/** Returns a function that reduces a step's output to what was recorded of the real step. */
function outputReader(
  scenario: ScenarioModel,
  realStep: ComparedStep,
  mask: OutputMask,
): LineReader {
  const { commands = [] } = realStep;
  const hasTail = commands.some(({ tail }) => tail);
  const parts = hasTail ? [...STREAMS, 'tail' as const] : STREAMS;

  // A saved outcome has its secrets masked, so mask both sides in that case. Otherwise, differing secrets are a real
  // difference.
  const lacksSecrets = JSON.stringify(commands).includes(SECRET_MASK);
  if (!lacksSecrets) return (step) => maskedLines(step, parts, mask);
  return (step) => maskedLines(new SecretMask(scenario).inData(step), parts, mask);
}

function exitCodesOf({ commands = [] }: ComparedStep): string[] {
  return commands.map(({ exit }) => `${exit}`);
}

function maskedLines(
  { commands = [] }: ComparedStep,
  parts: readonly ('stdout' | 'stderr' | 'tail')[],
  mask: OutputMask,
): string[] {
  return commands.flatMap((command) =>
    parts.flatMap((stream) =>
      (command[stream] ?? [])
        .map((line, index, lines) => mask(line, lines.slice(0, index)))
        .flatMap((line) => (line === '' ? [] : `${stream}: ${line}`)),
    ),
  );
}
