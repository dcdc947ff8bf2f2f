/** The parts of one Node process, from which its built-in modules are made. */

import type { GuestSystem } from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';
import type { Loop } from './loop.ts';
import type { Project } from './project.ts';

export interface Launch {
  readonly name: string;
  /** The script's path on the real machine. */
  readonly script: string;
  readonly args: readonly string[];
  readonly env: Record<string, string>;
  /** Gets each line of stdout and stderr. */
  onLine(text: string): void;
  /** Called when the script has run to its end, or to its first `await`. */
  onLoaded(): void;
}

export interface Runtime {
  readonly sys: System;
  readonly guest: GuestSystem;
  readonly launch: Launch;
  readonly loop: Loop;
  readonly project: Project;
  /** The global object that the program sees. */
  readonly global: typeof globalThis;
  /** A built-in module of this process, by its name without `node:`. */
  builtin<T>(name: string): T;
  /** Returns the `require` function for a file, given its path on the simulated host. */
  requireFrom(file: string): unknown;
}

export type Callback = (...values: unknown[]) => unknown;
