/** Narrows the entries of a sequence diagram to what the user asks for. */

import { filterCalls } from '../../../core/trace/calls/filter.ts';
import type { DiagramEntries } from './entries.ts';
import type { Lifeline } from './lifelines.ts';

/** An empty string matches everything. */
export interface DiagramFilter {
  readonly host: string;
  readonly role: string;
  readonly method: string;
  /** Any part of a path. */
  readonly path: string;
  /** Hides the calls that were answered without an error. */
  readonly onlyProblems: boolean;
  /** Also shows the periodic calls that succeeded. Asking for a method or a path implies this. */
  readonly withPeriodic: boolean;
}

export const NO_FILTER: DiagramFilter = {
  host: '',
  role: '',
  method: '',
  path: '',
  onlyProblems: false,
  withPeriodic: false,
};

export function showsPeriodic({ withPeriodic, method, path }: DiagramFilter): boolean {
  return withPeriodic || method !== '' || path !== '';
}

/** Steps and faults always stay, and so do the states of the processes that remain. */
export function filterEntries(entries: DiagramEntries, filter: DiagramFilter): DiagramEntries {
  const { host, role, method, path, onlyProblems } = filter;
  const isChosen = (line: Lifeline) =>
    (host === '' || line.host === host) && (role === '' || line.role === role);
  const calls = filterCalls(entries.calls, {
    path: path === '' ? undefined : `*${path.trim()}*`,
  }).filter(
    (call) =>
      (isChosen(call.caller) || isChosen(call.callee)) &&
      (!call.isRoutine || showsPeriodic(filter)) &&
      (method === '' || call.method === method) &&
      !(onlyProblems && call.outcome === 'answered'),
  );

  // A filter on calls hides all notes, and keeps only the lifelines of matching calls. The notes are selected before
  // callers and callees join `kept`, so filtering by a host does not show the notes of its peers.
  const isAboutCalls = method !== '' || path !== '' || onlyProblems;
  const kept = new Set(isAboutCalls ? [] : entries.lifelines.filter(isChosen));
  const notes = entries.notes.filter(({ on }) => kept.has(on));
  for (const { caller, callee } of calls) kept.add(caller).add(callee);

  return {
    ...entries,
    lifelines: entries.lifelines.filter((line) => kept.has(line)),
    states: entries.states.filter(({ on }) => kept.has(on)),
    calls,
    notes,
  };
}
