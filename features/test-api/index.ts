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
export type { PluginDefinition, TraceEvent } from '../../core/plugin/declarations/define.ts';
export type { Problem, Span } from '../../core/plugin/values/source.ts';
export type * from '../../core/result/call-log.ts';
export type * from '../../core/result/failure.ts';
export type { CauseLink } from '../../core/result/failure-facts.ts';
export type * from '../../core/result/outage.ts';
export type * from '../../core/result/result.ts';
export type * from '../../core/result/step.ts';
export type { HostState } from '../../core/runner/modes/interactive-client.ts';
export type { StepAnswer } from '../../core/runner/modes/served-controller.ts';
export { WrongStep } from '../serve/control/step-request.ts';
export type { CallQuery } from './calls.ts';
export type { DataOf, EventsOf, PlayedEvent } from './events.ts';
export type { GivenPlugin, PluginFactory } from './object-plugins.ts';
export { type PlayOptions, play, playAll } from './play.ts';
export { WrongScenario } from './problems.ts';
export { type DrawOptions, PlayedRun, UnexpectedResult } from './run.ts';
export { type ServeOptions, serve } from './serve.ts';
export {
  type CommandEnd,
  type Hosts,
  type LastingFault,
  type PlainStep,
  ServedCluster,
  StepFailed,
} from './served-cluster.ts';
export type { ScenarioSource } from './source.ts';
