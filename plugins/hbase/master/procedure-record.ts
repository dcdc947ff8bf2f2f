/** Procedures as the master stores them: plain data. */

import type { RemoteError } from '../protocols/client-service.ts';

export interface ProcedureRecord {
  readonly id: number;
  readonly parent?: number;
  /** A name in `PROCEDURES`. */
  readonly type: string;
  readonly state: string;
  readonly status: 'RUNNABLE' | 'WAITING' | 'SUCCESS' | 'ROLLEDBACK';
  readonly data: Readonly<Record<string, unknown>>;
  /** The names of the steps that have started so far. */
  readonly trail: readonly string[];
  readonly submittedMs: number;
  readonly updatedMs: number;
  readonly error?: RemoteError;
}

export interface NewProcedure {
  readonly type: string;
  /** The step to begin with; by default the first. */
  readonly state?: string;
  readonly data: Readonly<Record<string, unknown>>;
}
