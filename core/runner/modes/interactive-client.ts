/** The messages between a run and its interactive client. They are plain data, so that they can cross threads. */

import type { Translatable } from '../../base/errors/message.ts';
import type { BoundKind } from '../../plugin/values/types.ts';
import type { CauseLink } from '../../result/failure-facts.ts';
import type { ScreenPart, StepResult } from '../../result/step.ts';
import type { Step } from '../../scenario/model.ts';
import type { Binding, Check, NameValues } from '../../scenario/step-parts.ts';
import type { HostProbe } from '../../simulator/host/control/control.ts';
import type { PlainValue } from '../../simulator/kernel/codec.ts';
import type { CallFilter } from '../../trace/calls/filter.ts';
import type { TraceReader } from '../../trace/trace-reader.ts';
import type { RecentCalls } from './recent-calls.ts';

export interface Breakpoints {
  /** Pause before the step whose verb is at this source location. */
  readonly at?: { readonly file: string; readonly line: number; readonly column: number };
  /** Pause before the step with this path, or before the `parallel` step that contains it. */
  readonly path?: string;
  /** Pause before every step of the scenario file. */
  readonly every?: boolean;
  /** Pause after a step of the scenario file has failed, before the run ends. */
  readonly failure?: boolean;
  readonly end?: boolean;
}

export type StepRef = Pick<
  StepResult,
  'path' | 'depth' | 'verb' | 'title' | 'name' | 'note' | 'file' | 'line'
>;

export interface StepError extends Translatable {
  readonly message: string;
  readonly expected: string | undefined;
  readonly actual: string | undefined;
}

/** The state of a run at the point where it is paused. */
export interface PauseState {
  readonly why: 'step' | 'failure' | 'moment' | 'end';
  readonly timeMs: number;
  /** The next or failed step; undefined at the end. */
  readonly step: StepRef | undefined;
  readonly failure: StepError | undefined;
  /** The names in scope, for validating steps that are entered interactively. */
  readonly names: readonly (readonly [name: string, kind: BoundKind])[];
  /** The values of the names that are bound to hosts or text. */
  readonly values?: NameValues;
  /** The `as` names of the faults that are still in effect. */
  readonly lasting: readonly string[];
  /** Host -> current prompt of its shell, if known. */
  readonly prompts: Readonly<Record<string, string>>;
  readonly terminals: readonly TerminalState[];
  /** Hosts without power, which accept no input. */
  readonly dark: readonly string[];
}

export interface TerminalState {
  readonly name: string;
  readonly host: string;
  /** The program that waits for keyboard input. */
  readonly program: string | undefined;
  readonly prompt: string;
}

export type InteractiveRequest =
  /** Run this step, then stay paused. */
  | { readonly kind: 'step'; readonly step: Step }
  /** Return information about the run, then stay paused. */
  | { readonly kind: 'roles' }
  | { readonly kind: 'why'; readonly host?: string }
  | { readonly kind: 'trace'; readonly host?: string; readonly count: number }
  | { readonly kind: 'calls'; readonly filter: CallFilter; readonly count: number }
  /** Read the state of a host, then stay paused. Has no side effects and takes no virtual time. */
  | { readonly kind: 'look'; readonly host: string; readonly probe: HostProbe }
  /** Run `eventually`, with one `goal` event for each item. Its commands can change the cluster. */
  | { readonly kind: 'goals' }
  /** Report which of these checks hold now. Has no side effects and takes no virtual time. */
  | { readonly kind: 'tasks'; readonly checks: readonly Check[] }
  /** Bind names atomically, for later `tasks` requests and `PauseState.values`. A `tasks` event reports success. */
  | { readonly kind: 'bind'; readonly bindings: readonly Binding[] }
  /** Resume the scenario: `next` runs one step, and `continue` runs to the next breakpoint. */
  | { readonly kind: 'next' }
  | { readonly kind: 'continue' }
  /** Run no more steps. The client has separately requested that the run be stopped. */
  | { readonly kind: 'leave' };

export interface HostState {
  readonly host: string;
  readonly powered: boolean;
  readonly roles: readonly {
    readonly role: string;
    readonly pid: number;
    readonly state: string | undefined;
    readonly paused: boolean;
  }[];
}

export type InteractiveEvent =
  | {
      readonly kind: 'output';
      readonly host: string;
      readonly terminal: string;
      readonly part: ScreenPart;
    }
  | { readonly kind: 'begins'; readonly step: StepRef }
  /**
   * An interactive step has finished. `exit` is the exit code of its last command. If the command failed, `errors`
   * holds the tail of its output, followed by the logs of the programs that failed during the step.
   */
  | { readonly kind: 'done'; readonly exit: number | undefined; readonly errors?: string }
  /** An interactive step has failed or was invalid. `why` is the kind of failure. */
  | ({ readonly kind: 'failed'; readonly why: string | undefined } & StepError)
  | { readonly kind: 'roles'; readonly hosts: readonly HostState[] }
  | { readonly kind: 'seen'; readonly answer: PlainValue }
  | { readonly kind: 'goal'; readonly holds: boolean }
  | { readonly kind: 'tasks'; readonly hold: readonly boolean[] }
  | ({ readonly kind: 'calls' } & RecentCalls)
  | { readonly kind: 'why'; readonly links: readonly CauseLink[] }
  | { readonly kind: 'trace'; readonly links: readonly CauseLink[] };

export interface InteractiveClient {
  readonly stops: Breakpoints;
  ask(state: PauseState): Promise<InteractiveRequest>;
  notify(event: InteractiveEvent): void;
  /** For a client in the run's own thread: provides the trace so far, to be read during a pause. */
  attachTrace?(readTrace: () => TraceReader): void;
}
