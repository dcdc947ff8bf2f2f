/** The context of a name scope: the enclosing loops and included files, and the remaining step budget. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import type { Text } from '../../base/errors/message.ts';
import type { WorkloadDefinition } from '../../plugin/declarations/workload.ts';
import type { Selector } from '../../plugin/matchers/selector.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode, ScalarNode, SourceNode } from '../../plugin/values/source.ts';
import type { LocatedNote } from '../../result/note.ts';
import type { Waiver } from '../../rules/waiver.ts';
import type { StepBase } from '../step-parts.ts';
import type { StepWaiver } from './covered-places.ts';

/** A named terminal. `host` is undefined if the step that opened the terminal was invalid. */
export interface OpenTerminal {
  readonly host: Selector | undefined;
}

/** The YAML node of each parsed step, after placeholder substitution. */
export type StepSources = Map<StepBase, MapNode>;

export interface StepsFile {
  readonly file: string;
  readonly root: MapNode;
}

export interface ScopeContext {
  /** Loads the file that a `use` step includes. Returns undefined after reporting a problem. */
  readonly use: (
    path: ScalarNode,
    chain: readonly string[],
    reporter: ProblemSink,
  ) => StepsFile | undefined;
  /**
   * Returns a hint for a key that is valid only outside a step. Passed in to avoid an import cycle, since the scenario
   * grammar imports the step grammar.
   */
  readonly outerKeyHint?: (key: string) => Text | undefined;
  /** The files entered through `use` to reach this point, outermost first. */
  readonly chain: readonly string[];
  readonly loops: ReadonlyMap<string, SourceNode>;
  /** The nodes that were resolved as loop variables. Titles show the host in their place. */
  readonly loopUses: WeakSet<SourceNode>;
  readonly budget: { steps: number };
  readonly written: StepSources;
  readonly notes: LocatedNote[];
  readonly waivers: Waiver[];
  readonly stepWaivers: StepWaiver[];
  /** The open terminals. All scopes share this map, since a terminal outlives the branch that opened it. */
  readonly terminals: Map<string, OpenTerminal>;
  readonly workloads: Map<string, WorkloadDefinition>;
}

/** The context for steps that are not in a user's file. They cannot `use` other files. */
export function emptyScopeContext(): ScopeContext {
  return {
    use: ({ text, at }, _, reporter) =>
      report(reporter, 'language/no-use-here', { path: text }, at),
    chain: [],
    loops: new Map(),
    loopUses: new WeakSet(),
    budget: { steps: SIZE_LIMITS.steps.most },
    written: new Map(),
    notes: [],
    waivers: [],
    stepWaivers: [],
    terminals: new Map(),
    workloads: new Map(),
  };
}
