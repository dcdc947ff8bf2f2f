/** What a reader has done in a lab, kept in the browser so that a reload loses nothing. */

import { type Address, toFragment } from '../address.ts';
import { keep, kept } from '../kept.ts';

export interface Work {
  readonly steps: readonly object[];
  /** How many have been shown. */
  readonly hints: number;
  /** An exercise is solved, or a run was watched. */
  readonly isDone: boolean;
  readonly draft: Draft | undefined;
}

/** The text of an editor that is open. */
export interface Draft {
  /** The terminal, and the line that opened the editor there. */
  readonly host: string;
  readonly line: string;
  /** The file as it was opened. */
  readonly before: string;
  readonly text: string;
}

export const NO_WORK: Work = { steps: [], hints: 0, isDone: false, draft: undefined };

/** Several sites can share the storage of one origin. */
function nameOf(lab: Address): string {
  return `${location.pathname.replace(/index\.html$/, '')}${toFragment(lab)}`;
}

export function keptWork(lab: Address): Work {
  const { steps, hints, isDone, draft } = (kept(nameOf(lab)) ?? {}) as Partial<Work>;
  const isStep = (step: unknown) => typeof step === 'object' && step !== null;
  if (!Array.isArray(steps) || !steps.every(isStep)) return NO_WORK;
  const texts = [draft?.host, draft?.line, draft?.before, draft?.text];
  return {
    ...{ steps, hints: Number(hints) || 0, isDone: isDone === true },
    draft: texts.every((text) => typeof text === 'string') ? draft : undefined,
  };
}

/** Returns false if the browser does not keep it. */
export function keepWork(lab: Address, change: Partial<Work>): boolean {
  return keep(nameOf(lab), { ...keptWork(lab), ...change });
}
