/**
 * `quorate/test`: runs a scenario in virtual time inside a test of vitest, node:test or any other
 * runner, and returns its result and events.
 * ```ts
 * const run = await play('./failover.yaml', { plugins: [() => makeScheduler()] });
 * run.expectPassed();
 * expect(run.events('job-run')).toHaveLength(3);
 * ```
 */

export { QuorateError } from '../../core/base/errors/quorate-error.ts';
export type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
export type { TraceEvent } from '../../core/plugin/matchers/observed.ts';
export type {
  CallLog,
  CallParty,
  ConsoleEntry,
  LocatedEvent,
  LoggedCall,
} from '../../core/result/call-log.ts';
export type { Failure } from '../../core/result/failure.ts';
export type { ScenarioResult } from '../../core/result/result.ts';
export { WrongStep } from '../live/control/step-request.ts';
export type { CallQuery } from './calls.ts';
export { type PlayOptions, play, playAll } from './play.ts';
export { WrongScenario } from './problems.ts';
export { PlayedRun, UnexpectedResult } from './run.ts';
export { serve } from './serve.ts';
export { ServedCluster, StepFailed } from './served-cluster.ts';
