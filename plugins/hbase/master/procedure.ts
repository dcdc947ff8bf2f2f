/**
 * Procedures: work of the master in steps that survive it. A step may run again after a crash, so each
 * must be repeatable.
 */

import type { MasterContext } from './context.ts';
import type { NewProcedure } from './procedure-record.ts';

/** What follows a step; by default the next one in the order of the definition. */
export interface Outcome<D> {
  /** Run to their ends before the next step. */
  readonly children?: readonly NewProcedure[];
  /** Replaces these fields. */
  readonly data?: Partial<D>;
  readonly next?: string;
  readonly isOver?: boolean;
}

export type Step<D> = (
  master: MasterContext,
  data: D,
  id: number,
) => Promise<Outcome<D> | void> | Outcome<D> | void;

export interface ProcedureType<D> {
  /** Without `org.apache.hadoop.hbase.master.` */
  readonly javaClass: string;
  /** Procedures with the same key wait for each other. Children share the locks of their parents. */
  lock?(data: D): string | undefined;
  /** Many procedures can share this lock; one that has it for itself keeps them out. */
  share?(data: D): string | undefined;
  /** Runs before `hbase:meta` has been read. */
  needsNoMeta?(data: D): boolean;
  /** What it logs before it repeats a step that has failed. Without this, a failure ends it. */
  insists?(state: string, pauseMs: number): string;
  readonly steps: Readonly<Record<string, Step<D>>>;
}

export function procedureType<D extends object>(type: ProcedureType<D>): ProcedureType<object> {
  return type as unknown as ProcedureType<object>;
}
