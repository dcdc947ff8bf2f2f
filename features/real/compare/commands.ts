/** Compares the exit status and the output of each command. */

import { lazy } from '../../../core/base/util/lazy.ts';
import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { diffLines } from './diff-lines.ts';
import type { ComparedOutcome, ComparedRuns, ComparedStep, OutcomeDifference } from './outcome.ts';
import { atOtherSpeeds, maskWorkloadNumbers } from './workload-numbers.ts';

const STREAMS = ['stdout', 'stderr'] as const;

/**
 * A step is compared with its twin, the step of the other run that has the same path and also passed or also failed. If
 * their output differs, it is compared again without the numbers that depend on a workload's speed. Finding those takes
 * further simulations, so they run only when needed.
 */
export async function compareCommands(
  scenario: ScenarioModel,
  { simulated, real, simulate }: ComparedRuns,
  mask: (line: string) => string,
): Promise<OutcomeDifference[]> {
  const otherSpeeds = lazy(async () =>
    simulate ? Promise.all(atOtherSpeeds(scenario).map(simulate)) : [],
  );

  const differences: OutcomeDifference[] = [];
  for (const step of simulated.steps) {
    const twinIn = ({ steps }: ComparedOutcome) =>
      steps.find(({ path, passed }) => path === step.path && passed === step.passed);
    const other = twinIn(real);
    if (!other) continue;
    const diff = (what: 'exit code' | 'output', read: (side: ComparedStep) => string[]) =>
      diffLines({ step: step.path, what, simulated: read(step), real: read(other) });
    differences.push(...diff('exit code', exitCodesOf));

    // A saved outcome has its secrets masked, so mask both sides in that case. Otherwise, differing secrets are a real
    // difference.
    const lacksSecrets = JSON.stringify(other.commands ?? []).includes(SECRET_MASK);
    const parts = other.commands?.some(({ tail }) => tail)
      ? [...STREAMS, 'tail' as const]
      : STREAMS;
    const linesOf = (side: ComparedStep) =>
      maskedLines(lacksSecrets ? new SecretMask(scenario).inData(side) : side, parts, mask);
    if (diff('output', linesOf).length === 0) continue;
    const twins = (await otherSpeeds()).flatMap((outcome) => twinIn(outcome) ?? []);
    const samples = [step, ...twins].map(linesOf);
    differences.push(...diff('output', (side) => maskWorkloadNumbers(linesOf(side), samples)));
  }

  return differences;
}

function exitCodesOf({ commands = [] }: ComparedStep): string[] {
  return commands.map(({ exit }) => `${exit}`);
}

function maskedLines(
  { commands = [] }: ComparedStep,
  parts: readonly ('stdout' | 'stderr' | 'tail')[],
  mask: (line: string) => string,
): string[] {
  return commands.flatMap((command) =>
    parts.flatMap((stream) =>
      (command[stream] ?? [])
        .map(mask)
        .flatMap((line) => (line === '' ? [] : `${stream}: ${line}`)),
    ),
  );
}
