/** Verb -> its implementation. */

import type { Step } from '../../scenario/model.ts';
import type { StepOutcome } from '../outcome.ts';
import { runAcceptLoss } from './accept-loss.ts';
import { bindNames } from './bind.ts';
import { runConfigure } from './configure.ts';
import { runExpect } from './expect.ts';
import { runFault } from './fault.ts';
import { runGroup, runParallel } from './group.ts';
import { runHeal } from './heal.ts';
import { runCommandStep } from './run.ts';
import type { RunningStep } from './step-context.ts';
import { runExpectScreen, runInTerminal, runType } from './terminal.ts';
import { runTranscript } from './transcript.ts';
import { runWait } from './wait.ts';
import { untilSinceStrikes } from './within.ts';
import { runWrite } from './write.ts';

type StepRunner<V extends Step['verb']> = (running: RunningStep<V>) => Promise<StepOutcome | void>;

const RUNNERS: { readonly [V in Step['verb']]: StepRunner<V> } = {
  run: (run) => (run.step.terminal === undefined ? runCommandStep : runInTerminal)(run),
  transcript: runTranscript,
  type: runType,
  write: runWrite,
  configure: runConfigure,
  expect: (expect) => (expect.step.screen ? runExpectScreen : runExpect)(expect),
  wait: runWait,
  fault: runFault,
  heal: runHeal,
  'accept-loss': runAcceptLoss,
  let: ({ context, step, scope }) => bindNames(context, step.bindings, scope.names, scope.path),
  steps: runGroup,
  parallel: runParallel,
};

export function dispatchStep(running: RunningStep) {
  const run = () => (RUNNERS[running.step.verb] as StepRunner<Step['verb']>)(running);
  return untilSinceStrikes(running)?.then(run) ?? run();
}
