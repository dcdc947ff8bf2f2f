/**
 * Finds the edit that an error quotes: its property, its value or its path, letter for letter. That tells the reader
 * where the quoted name comes from. It does not prove that the edit is wrong, so no report calls it the cause.
 */

import { unique } from '../../../core/base/util/lists.ts';
import { hasPath, hasToken } from '../../../core/base/util/tokens.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { baseName, inForceAt, type RecordedChange } from './changes.ts';
import type { Symptom, SymptomSources } from './symptoms.ts';
import { normalized } from './usage.ts';

/** A class, an address or a path. A number or a plain word may stand for anything, unless it is in quotes. */
const COMPOUND_NAME = /[a-z]\w*[._:/]\w|\d:\d|^\//i;
/** A state that a daemon reaches just before its error does not show that it worked. */
const MIN_WORKING_US = 100_000;

/**
 * Returns the edit that the error quotes, preferring a step's edit to a line of the initial configuration. Returns
 * undefined if that leaves several candidates.
 */
export function changeNamedBy(
  symptom: Symptom,
  sources: SymptomSources,
): RecordedChange | undefined {
  const namedChanges = inForceAt(sources.changes, symptom.time).filter(
    (change) =>
      lineNaming(change, symptom) !== undefined &&
      wasRead(change, symptom, sources) &&
      !hasWorkedSince(change, symptom, sources),
  );
  const stepEdits = namedChanges.filter(({ step }) => step);
  const candidates = stepEdits.length > 0 ? stepEdits : namedChanges;
  const isUnambiguous = unique(candidates.map(({ step, key }) => step ?? key)).length === 1;
  return isUnambiguous ? candidates.at(-1) : undefined;
}

/**
 * Returns the last line of the error that names the change, in one of three ways: by the property (for a change to a
 * whole file, by words such as `myid file`), by the value in double quotes, or by a compound name. That name is an item
 * of the comma-separated value or, for a whole file, its path or base name.
 *
 * A client's error quotes the paths and addresses of its request whatever went wrong. So for a client, compound names
 * count only if a step has set the property on the client's host.
 */
export function lineNaming(
  change: RecordedChange,
  { kind, text, actor }: Pick<Symptom, 'kind' | 'text' | 'actor'>,
): string | undefined {
  const { key, value = '', path, step, lane } = change;
  const isOwnSetting = key !== undefined && step !== undefined && lane === actor.lane;
  const names = kind !== 'client' || isOwnSetting ? compoundNamesOf(change) : [];

  return text
    .split('\n')
    .findLast(
      (line) =>
        hasToken(line, key ?? `${baseName(path)} file`) ||
        (value !== '' && line.includes(`"${value}"`)) ||
        names.some((name) => hasName(normalized(line), name)),
    );
}

function compoundNamesOf({ key, value = '', path }: RecordedChange): string[] {
  const names =
    key === undefined ? [path, baseName(path)] : value.split(/\s*,\s*/).map(withoutFileScheme);
  return names.filter((name) => COMPOUND_NAME.test(name));
}

function hasName(line: string, name: string): boolean {
  return name.startsWith('/') ? hasPath(line, name) : hasToken(line, name);
}

function withoutFileScheme(value: string): string {
  return value.replace(/^file:(\/\/)?/, '');
}

/**
 * Whether the failing program can have seen the change. For a client, a read by a daemon counts too, since clients
 * relay the errors of daemons.
 */
function wasRead(
  { lane, path, time, key }: RecordedChange,
  { kind, actor }: Symptom,
  { usage, traceIndex }: SymptomSources,
): boolean {
  if (kind !== 'client')
    return lane === actor.lane && (key === undefined || usage.hasUsed(actor, path, time));
  return usage
    .programsOn(lane)
    .filter(({ program }) => lane === actor.lane || traceIndex.sources.registry.roles.has(program))
    .some((reader) => usage.hasUsed(reader, path, time));
}

/** Whether the daemon had started with this change before, and has led, or has run until it was stopped. */
function hasWorkedSince(
  { time }: RecordedChange,
  { kind, actor, time: failedAt }: Symptom,
  { traceIndex }: SymptomSources,
): boolean {
  const events = traceIndex
    .changesOf(actor)
    .filter((event) => event.time >= time && event.time < failedAt - MIN_WORKING_US);
  const hasEvent = (pid: number, eventKind: string) =>
    events.some((event) => event.pid === pid && event.kind === eventKind);
  const showsWork = (event: TraceRecord) =>
    traceIndex.takesLead(event) ||
    (kind === 'exit' && traceIndex.failed(event) && !traceIndex.exitedWithError(event));

  return events
    .filter(showsWork)
    .some(({ pid }) => hasEvent(pid, EVENT_KIND.started) && hasEvent(pid, EVENT_KIND.state));
}
