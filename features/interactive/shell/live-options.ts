/** The options of an interactive session. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type {
  Breakpoints,
  InteractiveClient,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { RunOutput } from '../../run/pool/run-pool.ts';
import type { LocalCommandOptions } from './local-commands.ts';
import type { TypedStepData } from './plain-step.ts';
import type { ShellIO } from './shell-io.ts';

export interface LiveOptions extends LocalCommandOptions {
  readonly io: ShellIO;
  readonly scenario: ScenarioModel;
  readonly registry: Registry;
  /** Masks what `:calls` shows. A page needs none, since it runs masked files or shows them anyway. */
  readonly mask?: SecretMask;
  readonly stops: Breakpoints;
  readonly greeting: (place: PauseState) => readonly string[];
  /** Steps of an earlier session, which run and are shown before the first prompt. */
  readonly restoredSteps?: readonly TypedStepData[] | undefined;
  /** Called before each prompt, with all steps so far. */
  readonly onSteps?: (steps: readonly TypedStepData[]) => void;
  /** If true, only `:quit` ends the session, and `exit` does not. */
  readonly ignoresExit?: boolean;
  /** Asks before each step of the file whether to run it. */
  readonly pausing?: boolean;
}

/** Runs the scenario with an interactive client. Resolves when it ends, or soon after the signal aborts. */
export type InteractiveRunner = (
  client: InteractiveClient,
  signal: AbortSignal,
) => Promise<RunOutput>;
