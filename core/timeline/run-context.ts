/** The state that the parts of a run share, and the methods that end the run. */

import type { Registry } from '../plugin/loading/registry.ts';
import type { Span } from '../plugin/values/source.ts';
import type { Judge } from '../rules/judge.ts';
import type { ScenarioModel, Step } from '../scenario/model.ts';
import type { Terminals } from './actions/terminals.ts';
import type { ClientEvidence } from './assertions/client-evidence.ts';
import type { NamedSubjects } from './assertions/named-subjects.ts';
import type { FailureDraft, FailureReason } from './failure-draft.ts';
import type { Observe } from './observer.ts';
import type { RandomLabels } from './random-labels.ts';
import type { TimelineHost } from './timeline.ts';
import type { TimelineMode } from './timeline-mode.ts';
import type { FaultState } from './view/fault-state.ts';
import type { BoundNames } from './view/names.ts';
import type { ObservedCluster } from './view/observed-cluster.ts';
import type { ProbeMonitor } from './view/probe-monitor.ts';
import type { StepView } from './view/step-view.ts';

export interface RunContext {
  readonly timeline: TimelineHost;
  readonly view: ObservedCluster;
  readonly faultState: FaultState;
  readonly registry: Registry;
  readonly scenario: ScenarioModel;
  readonly probes: ProbeMonitor;
  readonly terminals: Terminals;
  readonly names: BoundNames;
  readonly judge: Judge;
  readonly namedSubjects: NamedSubjects;
  readonly observe: Observe;
  readonly randomLabels: RandomLabels;
  /** The faults that were skipped, have not fired, or changed nothing. */
  readonly missedFaults: Set<Step>;
  readonly clientEvidence: ClientEvidence;
  /** The virtual time at which setup ended and the timeline began. A step's `at` is relative to this time. */
  readonly startedAt: number;
  /** How long the cluster idles before the timeline. It does not count toward the run's time limit. */
  readonly uptimeUs: number;
  readonly mode: TimelineMode;
  readonly failure: FailureDraft | undefined;
  /** Creates the view of the cluster that checks and faults read. `label` seeds its random choices. */
  stepView(scope: { readonly names: BoundNames }, label: string, since?: number): StepView;
  /** Whether an `accept-loss` step has run. */
  hasAcceptedLoss: boolean;
  /** Called by `accept-loss`, with a role and the hosts that lose its data. */
  onLossAccepted: (role: string, hosts: readonly string[]) => void;
  /** Ends the run now. Only the first failure counts. */
  fail(reason: FailureReason): void;
  /** Ends the run because of an error thrown by a step or final check. */
  failed(error: unknown, at: Span, step: string | undefined): void;
}
