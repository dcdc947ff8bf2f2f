/** Formats the hints printed after a long run that passed: which failovers happened, and flags to try next. */

import type { StepResult } from '../../core/result/step.ts';
import type { ScenarioReport } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { formatTimestamp, humanDuration } from '../text/units.ts';
import { truncate } from '../text/width.ts';
import { collapsibleSections } from '../transcript.ts';

/** Maximum width of a command quoted in a hint. */
const COMMAND_WIDTH = 32;

/** Describes failovers, such as `m1 served as the active NameNode until 65.412 s. m2 took over 1.4 s later.` */
export function formatTakeovers(scenario: ScenarioReport): string[] {
  return lastTakeovers(scenario).map(({ of, before, after, fromMs, toMs }) => {
    const later = humanDuration(toMs - fromMs);
    return `   ${before} served as the ${of} until ${formatTimestamp(fromMs)} s. ${after} took over ${later} later.`;
  });
}

export function formatNextSteps(scenario: ScenarioReport, style: Style): string[] {
  const hints = [{ flag: '-v', effect: 'show every command and its full output' }];
  if (scenario.real || scenario.realProcesses) return [];

  const step = breakpointStep(scenario);
  const command = step?.commands[0]?.text.split('\n')[0];
  if (step && command !== undefined) {
    const effect = `open a shell before \`${truncate(command, COMMAND_WIDTH)}\``;
    hints.push({ flag: `--break ${step.line}`, effect });
  }
  hints.push({ flag: `--seed ${scenario.seed + 1}`, effect: 'rerun with different random delays' });

  const width = Math.max(...hints.map(({ flag }) => flag.length));
  const lines = hints.map(({ flag, effect }) => `   ${flag.padEnd(width)}  ${style.dim(effect)}`);
  return ['', ' Try next, with the same command:', ...lines];
}

/** Returns the failovers that began after the last section that the transcript can collapse. */
function lastTakeovers({ steps, takeovers = [] }: ScenarioReport) {
  const from = collapsibleSections(steps).at(-1)?.endMs ?? 0;
  return takeovers.filter(({ fromMs }) => fromMs >= from);
}

/** Picks the step to suggest for `--break`: the command during which the last failover began, else the last one. */
function breakpointStep(scenario: ScenarioReport): StepResult | undefined {
  const until = lastTakeovers(scenario).at(-1)?.fromMs ?? Number.POSITIVE_INFINITY;
  return scenario.steps.findLast(
    ({ commands, file, setup, startMs }) =>
      commands.length > 0 && !setup && file === scenario.file && startMs <= until,
  );
}
