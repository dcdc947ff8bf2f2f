/** Saves the user's steps and progress to the browser's storage, so that a reload loses nothing. */

import type { TerminalsState } from '../../engine/protocol.ts';
import { type Address, toFragment } from '../address.ts';
import { readStored, writeStored } from '../storage.ts';

export interface SavedWork {
  readonly steps: readonly object[];
  readonly desk: TerminalsState | undefined;
  /** The number of hints that have been revealed. */
  readonly hints: number;
  /** The exercise is solved, the lesson is completed, or the run has been watched. */
  readonly isDone: boolean;
  readonly draft: EditorDraft | undefined;
}

/** The unsaved text of an open editor. */
export interface EditorDraft {
  /** The terminal, and the line that opened the editor there. */
  readonly host: string;
  readonly line: string;
  /** The edited file, such as `m3:/etc/hosts`. Missing in drafts saved by older versions. */
  readonly file?: string;
  /** The contents of the file when it was opened. */
  readonly before: string;
  readonly text: string;
}

export const EMPTY_SAVED_WORK: SavedWork = {
  steps: [],
  desk: undefined,
  hints: 0,
  isDone: false,
  draft: undefined,
};

/** The key includes the path of the page, because several sites can share one origin. */
function storageKey(lab: Address): string {
  return `${location.pathname.replace(/index\.html$/, '')}${toFragment(lab)}`;
}

export function loadWork(lab: Address): SavedWork {
  const work = (readStored(storageKey(lab)) ?? {}) as Partial<SavedWork>;
  const { steps, desk } = work;
  if (!Array.isArray(steps) || !steps.every(isObject)) return EMPTY_SAVED_WORK;

  const draft = isValidDraft(work.draft) ? work.draft : undefined;
  return {
    steps,
    desk: isTerminalsState(desk) ? desk : draft && inferTerminals(draft, steps),
    hints: Number(work.hints) || 0,
    isDone: work.isDone === true,
    draft,
  };
}

const isObject = (value: unknown) => typeof value === 'object' && value !== null;

function isValidDraft(draft: EditorDraft | undefined): boolean {
  const requiredFields = [draft?.host, draft?.line, draft?.before, draft?.text];
  return requiredFields.every((field) => typeof field === 'string');
}

function isTerminalsState(desk: TerminalsState | undefined): desk is TerminalsState {
  const areSeats = (seats: unknown) => Array.isArray(seats) && seats.every(isObject);
  // The default is invalid, so that a state without `seats` is rejected.
  const { seats = [null], typedAt } = desk ?? {};
  return Array.isArray(typedAt) && isObject(seats) && Object.values(seats).every(areSeats);
}

/** Rebuilds the terminal state, which older versions did not save, from the last `ssh` login in the steps. */
function inferTerminals(
  { host: terminalHost }: EditorDraft,
  steps: readonly { host?: unknown; run?: unknown; exit?: unknown }[],
) {
  const logins = steps.filter(({ host, run }) => host === terminalHost && LOGIN.test(String(run)));
  const login = logins.at(-1);
  const target = LOGIN.exec(String(login?.run))?.[1];
  const lastStep = steps.at(-1);
  // Assume that the user is still logged in if the login succeeded, and the last step is that login or ran on its
  // target.
  const isStillLoggedIn =
    target !== undefined && !login?.exit && (lastStep === login || lastStep?.host === target);
  const hosts = isStillLoggedIn ? [terminalHost, target] : [terminalHost];
  const seats = hosts.map((host) => ({ host, terminal: undefined, forProgram: false }));
  return { seats: { [terminalHost]: seats }, typedAt: [], at: terminalHost };
}

/** Matches the step that the shell records for `ssh m3`. */
const LOGIN = /^ssh\s+(?:\S+@)?(\S+) true$/;

/** Returns false if storage is disabled or full. */
export function saveWork(lab: Address, change: Partial<SavedWork>): boolean {
  return writeStored(storageKey(lab), { ...loadWork(lab), ...change });
}
