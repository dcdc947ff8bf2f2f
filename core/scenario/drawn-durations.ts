/**
 * Resolves the ranges in `wait` and in a fault's `for` before a run, so that everything in the run sees plain durations.
 * Loops and files are already unrolled, so each execution has its own step and path.
 */

import { createMessage, english } from '../base/errors/message.ts';
import {
  type DurationRange,
  formatDuration,
  formatDurationRange,
} from '../plugin/values/duration.ts';
import { RandomStream } from '../simulator/kernel/random.ts';
import type { ScenarioModel, Step } from './model.ts';
import { SETUP_PREFIX } from './step-path.ts';
import { finalTitle, stepTitle } from './step-title.ts';

/** The result has no ranges left, so it keeps its durations if it runs with another seed. */
export function withDrawnDurations(scenario: ScenarioModel, seed: number): ScenarioModel {
  const { setup, timeline, eventually } = scenario;
  return {
    ...scenario,
    // A step's position seeds its duration. Number the setup steps from the end, so that their durations stay the same
    // when `--why` changes a property and the plugins prepend a different number of steps.
    setup: drawSteps(setup.toReversed(), seed, SETUP_PREFIX).reverse(),
    timeline: drawSteps(timeline, seed, ''),
    eventually: eventually.map((goal, at) => ({
      ...goal,
      steps: drawSteps(goal.steps, seed, `end.${at + 1}.`),
    })),
  };
}

function drawSteps(steps: readonly Step[], seed: number, prefix: string): Step[] {
  return steps.map((step, at) => drawStep(step, seed, `${prefix}${at + 1}`));
}

/** Returns the same object if it contains no range. */
export function drawStep(step: Step, seed: number, path: string): Step {
  if ('steps' in step) {
    const steps = drawSteps(step.steps, seed, `${path}.`);
    return steps.every((inner, at) => inner === step.steps[at]) ? step : { ...step, steps };
  }
  if (step.verb === 'wait' && 'duration' in step.until && step.until.range) {
    const { drawnUs, text } = draw(step.until.range, seed, path);
    const waitTitle = stepTitle('wait', text);
    const title =
      step.messages?.title?.code === 'eventually' ? finalTitle(waitTitle.title) : waitTitle;
    return { ...step, ...title, until: { duration: drawnUs }, drawnUs };
  }
  if (step.verb !== 'fault' || !step.lastsRange) return step;

  const { lastsRange, ...fault } = step;
  const { drawnUs, text } = draw(lastsRange, seed, path);
  const { facts } = step.messages!.title!;
  const subject = step.subject!.replace(`, for: ${english(facts.for!)}`, `, for: ${text}`);
  const { title } = stepTitle('fault', subject);
  const messages = { title: createMessage('step/fault', { ...facts, for: text }, title) };
  return { ...fault, title, subject, messages, lasts: drawnUs, drawnUs };
}

/** `text` is for the title: `4s312ms (1s..10s)`. */
function draw(range: DurationRange, seed: number, path: string) {
  const { min, max } = range;
  // Draw whole milliseconds, unless an end of the range is more precise.
  const unitUs = min % 1_000 === 0 && max % 1_000 === 0 ? 1_000 : 1;
  const drawnUs =
    new RandomStream(seed, `duration/${path}`).int(min / unitUs, max / unitUs) * unitUs;
  return { drawnUs, text: `${formatDuration(drawnUs)} (${formatDurationRange(range)})` };
}
