/** A loaded and validated scenario, as plain data. Strings may still contain `${{ … }}` placeholders. */

import type { Selector } from '../plugin/matchers/selector.ts';
import type { DurationRange } from '../plugin/values/duration.ts';
import type { Defaulted } from '../plugin/values/options.ts';
import type { Span } from '../plugin/values/source.ts';
import type { ClusterWarning } from '../result/failure.ts';
import type { LocatedNote } from '../result/note.ts';
import type { Waiver } from '../rules/waiver.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { Exercise } from './exercise.ts';
import type { ExpectedFailure } from './fails.ts';
import type { MonitoredChecks } from './monitors.ts';
import type { Nemesis } from './nemesis.ts';
import type { SeedLimit } from './over-seeds.ts';
import type { Binding, Check, StepBase } from './step-parts.ts';
import type { VERBS, Verb } from './verbs/index.ts';
import type { WatchProfile } from './watch-profiles.ts';

export type { ClusterModel } from './cluster-model.ts';

/** A parsed step, optionally narrowed to one verb: `Step<'run'>`. Its fields are the verb's parsed options. */
export type Step<V extends RunnableVerb = RunnableVerb> = {
  readonly [K in V]: StepBase & { readonly verb: K } & WithSteps<ReadBy<K>>;
}[V];

/** Excludes `use`, which the loader replaces with the steps of the included file. */
type RunnableVerb = Exclude<Verb, 'use'>;

type ReadBy<V extends Verb> = Exclude<ReturnType<(typeof VERBS)[V]['read']>, undefined>;

type WithSteps<T> = T extends { readonly steps: unknown }
  ? Omit<T, 'steps'> & { readonly steps: readonly Step[] }
  : T;

export interface ScenarioModel extends MonitoredChecks {
  readonly file: string;
  readonly name: string;
  readonly at: Span;
  /** The key `cluster`. Recordings of earlier releases lack it. */
  readonly clusterAt?: Span | undefined;
  readonly note: string | undefined;
  readonly tags: readonly string[];
  /** Matrix variable -> its value in this scenario, formatted on one line. Empty without `matrix`. */
  readonly cell: Readonly<Record<string, string>>;
  /** Parameters from `--param`, as given. */
  readonly params: Readonly<Record<string, string>>;
  /** The default seed; the command line can override it. */
  readonly seed: number;
  /** The reason why the scenario is skipped. */
  readonly skip: string | undefined;
  readonly cluster: ClusterModel;
  readonly writtenKeys?: readonly WrittenKey[];
  /** Absent if there are none. */
  readonly clusterWarnings?: readonly ClusterWarning[];
  /** The stage at which the timeline begins. */
  readonly start: string;
  /** Set if a cluster with programs defines stages. Only a hint depends on it. */
  readonly hasOwnStages?: boolean;
  /** The disk contents at time zero. */
  readonly image: 'bare' | 'configured';
  /** The steps that lead from `image` to the `start` stage. Reports summarize them. */
  readonly setup: readonly Step[];
  /** How many steps of `setup` come before the uptime. Set only for a run with an uptime, if more steps follow. */
  readonly stepsUntilRunning?: number;
  /** How long the cluster idles once it runs. The seed picks the value. */
  readonly uptime?: DurationRange | undefined;
  readonly bindings: readonly Binding[];
  /** Workloads that run from the first step of the timeline to the last. */
  readonly workloads: readonly WorkloadModel[];
  readonly timeline: readonly Step[];
  /** The first and last line of the timeline in the file. */
  readonly timelineLines: { readonly first: number; readonly last: number };
  readonly eventually: readonly Goal[];
  readonly sometimes: readonly Check[];
  readonly seedLimits: readonly SeedLimit[];
  readonly without: readonly { readonly invariant: string; readonly because: string }[];
  readonly nemesis?: Nemesis | undefined;
  readonly exercise: Exercise | undefined;
  readonly fails: ExpectedFailure | undefined;
  /** Absent if there are none. */
  readonly notes?: readonly LocatedNote[];
  /** From the `without` of the cluster, the scenario, its steps and its checks. Absent if there are none. */
  readonly waivers?: readonly Waiver[];
  /** Set in a replay that waits at its end for background jobs, and fails if they cause a disruption. */
  readonly awaitsJobs?: boolean;
  /** Set in a strict run: clients confirm every moment at which `cluster: serving` was claimed, without a budget. */
  readonly triesAllMoments?: boolean;
  /** Set in a strict run, which then records what these rules need. */
  readonly watchProfile?: WatchProfile;
}

/** An item of `eventually`. */
export interface Goal {
  /** The title shown to learners. Undefined for an unnamed check or command, whose text could reveal the answer. */
  readonly name: string | undefined;
  readonly zh: string | undefined;
  /** The goal's score. 0 for a `keep` goal, which is a constraint: a solution that violates it scores 0 overall. */
  readonly points: number;
  /** Checks and commands, which must all pass. */
  readonly steps: readonly Step[];
}

export interface WorkloadModel extends Defaulted {
  readonly name: string;
  /** For example `zookeeper/counters`. */
  readonly workload: string;
  readonly hosts: Selector;
  /** The options passed to the workload's program, as plain data. Durations are in milliseconds. */
  readonly options: Readonly<Record<string, unknown>>;
  /**
   * In microseconds. This workload slows down while another has been blocked for this long, unless it is blocked too.
   */
  readonly slowAfter?: number;
  /** This workload slows down while nothing new has happened for this long. */
  readonly slowWhenQuietUs?: number;
  readonly at: Span;
}

/** Flattens steps recursively, in pre-order. Includes the groups themselves and skipped steps. */
export function allSteps(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => ('steps' in step ? [step, ...allSteps(step.steps)] : step));
}

/** A key that the user's own `conf` or files set for these hosts. */
export interface WrittenKey {
  /** The name of the configuration file under `conf:`. */
  readonly file: string;
  readonly key: string;
  readonly place: Pick<Span, 'file' | 'line'>;
  readonly hosts: readonly string[];
}
