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
  /** Steps that have begun. */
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
