/** `expect`: evaluates checks once, until they hold (`within`), or throughout a period (`for`). */

import { messageAt, msg, type Text } from '../../../errors/message.ts';
import { formatSeconds } from '../../../kernel/time.ts';
import { Attempts } from '../checks/attempts.ts';
import { CheckRun, evidenceEvents } from '../checks/check-run.ts';
import { StepFailure } from '../outcome.ts';
import type { RunningStep } from './step-context.ts';
import { timeLimitStart } from './within.ts';

export async function runExpect(running: RunningStep<'expect'>): Promise<void> {
  const { context, step, scope } = running;
  // Ignore events before the timeline, so that an election during the setup cannot satisfy a check.
  const world = context.world(scope, scope.path, context.startedAt);
  world.isWatching = step.throughout !== undefined;
  const run = new CheckRun(context, step.checks, world);
  try {
    await context.timeline.until(() => (run.ready ? true : undefined));
    if (step.within) await waitUntilTrue(running, run);
    else assertHolds(running, run);
    if (step.throughout !== undefined) await staysTrue(running, run);
    run.bindCaptures();
  } finally {
    run.close();
  }
}

/** Waits until the check holds. Fails if it holds before the lower bound of `within`, or not by the upper bound. */
async function waitUntilTrue(running: RunningStep<'expect'>, run: CheckRun): Promise<void> {
  const { timeline } = running.context;
  const { min, max } = running.step.within!;
  const start = timeLimitStart(running);
  const attempts = new Attempts('looked');
  const evaluate = () => {
    const verdict = run.evaluate();
    attempts.record(timeline.now, () => verdict.saw);
    return verdict.holds ? true : undefined;
  };
  const held = await timeline.until(evaluate, start + max, run.changesAfter);
  if (!held) assertHolds(running, run, msg`[time-limit]  within ${formatSeconds(max)}`, attempts);
  if (timeline.now - start >= min) return;
  const after = formatSeconds(timeline.now - start);
  const message = msg`[held-after-sooner] it held after ${after}, sooner than ${formatSeconds(min)}`;
  const actual = messageAt(run.evaluate(), 'saw');
  throw new StepFailure(message, { expected: titles(running), actual, looks: attempts.summary });
}

async function staysTrue(running: RunningStep<'expect'>, run: CheckRun): Promise<void> {
  const { timeline } = running.context;
  const start = timeline.now;
  const isViolated = () => (run.evaluate().holds ? undefined : true);
  if (!(await timeline.until(isViolated, start + running.step.throughout!))) return;
  assertHolds(running, run, msg`[only] , only for ${formatSeconds(timeline.now - start)}`);
}

function assertHolds(
  running: RunningStep<'expect'>,
  run: CheckRun,
  addition: Text = '',
  attempts?: Attempts,
): void {
  const verdict = run.evaluate();
  if (verdict.holds) return;
  attempts?.record(running.context.timeline.now, () => verdict.saw);
  throw new StepFailure(msg`[not-as-expected] not as expected${addition}`, {
    ...(run.failing && { at: run.failing.at }),
    expected: titles(running),
    actual: messageAt(verdict, 'saw'),
    looks: attempts?.summary,
    evidence: evidenceEvents(verdict),
    violations: verdict.violations,
  });
}

function titles({ step }: RunningStep<'expect'>): string {
  return step.checks.map(({ title }) => title).join('\n');
}
