/** The expanded form of a scenario or cluster, as plain data, created without a simulation. */

import type { MonitorKeyword } from '../monitors.ts';
import type { KeyOrigin } from '../validate/origins.ts';

export interface Explanation {
  readonly kind: 'scenario' | 'cluster';
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly note: string | undefined;
  readonly tags: readonly string[];
  readonly skip: string | undefined;
  readonly seed: number | undefined;
  readonly cell: Readonly<Record<string, string>>;
  readonly params: readonly ExplainedParam[];
  readonly cluster: { readonly name: string; readonly file: string };
  readonly plugins: readonly { readonly name: string; readonly summary: string }[];
  /** Product -> version, if the cluster or `--software` names releases. */
  readonly software?: Readonly<Record<string, string>> | undefined;
  readonly network: string;
  readonly hosts: readonly ExplainedHost[];
  /** For a scenario, the stages that lead to its `start` stage. For a cluster, all stages. */
  readonly stages: readonly ExplainedStage[];
  readonly bindings: readonly { readonly name: string; readonly value: string }[];
  readonly timeline: readonly ExplainedStep[];
  readonly workloads: readonly ExplainedWorkload[];
  readonly fails: string | undefined;
  readonly selectors: readonly { readonly text: string; readonly meaning: string }[];
  readonly faults: readonly { readonly name: string; readonly summary: string }[];
  readonly checks: readonly ExplainedCheck[];
  readonly invariants: readonly ExplainedInvariant[];
}

export interface ExplainedParam {
  readonly name: string;
  readonly type: string;
  readonly value: string;
  readonly from: 'default' | 'command line';
  readonly about: string | undefined;
}

export interface ExplainedHost {
  readonly name: string;
  readonly address: string;
  readonly roles: readonly { readonly role: string; readonly why: string }[];
  readonly files: readonly ExplainedFile[];
  /** Set if the host is a container of a Compose project. */
  readonly service?: ExplainedService;
}

export interface ExplainedService {
  readonly name: string;
  /** What the Compose file and the cluster file set. The rest comes from the image. */
  readonly settings: readonly { readonly name: string; readonly value: string }[];
}

export interface ExplainedFile {
  readonly name: string;
  readonly path: string;
  readonly keys: readonly ExplainedKey[];
  readonly text: string | undefined;
  readonly origin: string | undefined;
}

export interface ExplainedKey {
  readonly key: string;
  readonly value: string;
  readonly kind: KeyOrigin['kind'] | 'unwritten';
  /** Where the value comes from: `zookeeper's own default`, `cluster.yaml:9`. */
  readonly origin: string;
}

export interface ExplainedStage {
  readonly name: string;
  readonly from: string | undefined;
  /** Where the stage is defined: a file location, or the plugins. */
  readonly by: string;
  readonly steps: readonly ExplainedStep[];
}

export interface ExplainedStep {
  /** The position in the timeline, numbered as in reports. */
  readonly path: string;
  readonly file: string;
  readonly line: number;
  /** The title of a loop iteration or an included file; undefined for an ordinary step. */
  readonly heading: string | undefined;
  /** Lines of YAML, without nested steps. */
  readonly yaml: readonly string[];
  readonly steps: readonly ExplainedStep[];
}

export interface ExplainedWorkload {
  readonly name: string;
  readonly workload: string;
  readonly hosts: string;
  readonly summary: string;
}

export interface ExplainedCheck {
  readonly when: MonitorKeyword | 'eventually';
  readonly check: string;
  readonly file: string;
  readonly line: number;
}

export interface ExplainedInvariant {
  readonly name: string;
  readonly summary: string;
  readonly on: boolean;
  readonly because: string | undefined;
}
