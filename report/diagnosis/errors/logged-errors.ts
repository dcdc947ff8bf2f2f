/** Picks the most telling errors from the logs of all daemons, since the daemon that has the error often stays up. */

import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import {
  type LogWarning,
  mayBeTruncated,
} from '../../../core/simulator/host/records/log-warnings.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { messageSignature } from '../../../core/timeline/workloads/error-messages.ts';
import {
  editedKeys,
  isStillRepeated,
  type SymptomSources,
  unusualEntries,
} from '../causes/symptoms.ts';
import { countRepeats, type Repeats } from '../events/repeats.ts';
import type { HostProgram } from '../events/trace-index.ts';
import { allErrors, type ErrorText, isOfSilentPeer } from './error-text.ts';

const MAX_ERRORS = 3;
/** Healthy daemons warn about their configuration for this long after they start. */
const STARTUP_US = 3_000_000;
/** An error that has not recurred for this long is probably over. */
const RECENT_US = 120_000_000;
/** Entries this close together belong to one attempt, whose first entry is nearest to the cause. */
const ATTEMPT_US = 500_000;
/** A healthy client may need a second attempt, as after a failover. */
const MIN_ATTEMPTS = 3;
const EXCEPTION_CLASS = /[\w.$]+Exception\b/;

interface DistinctError extends ErrorText, HostProgram {
  readonly isSevere: boolean;
  readonly timesUs: readonly number[];
  readonly repeats: Repeats;
  readonly attemptUs: number;
  /** The error's position among the log entries of its attempt. */
  readonly position: number;
}

/**
 * Returns the most telling errors. In order of priority, it prefers those that are not about an unresponsive peer, are
 * recent, are repeated, are severe, belong to a later attempt, and come earlier within their attempt. `sinceUs` is the
 * end of the cluster's setup.
 * @param plugins only their daemons can bear on the failure; undefined if any can
 */
export async function errorsOfDaemons(
  sources: SymptomSources,
  sinceUs: number,
  plugins: ReadonlySet<string> | undefined,
): Promise<CauseLink[]> {
  const { traceIndex, end } = sources;
  const starts = [...traceIndex.changes]
    .filter(({ kind }) => kind === EVENT_KIND.started)
    .filter((start) => plugins?.has(traceIndex.pluginOf(start) ?? '') ?? true);

  const errors: DistinctError[] = [];
  for (const start of uniqueBy(starts.reverse(), ({ lane, data }) => `${lane} ${data.program}`)) {
    errors.push(...(await warningsOf(start, sinceUs, sources)));
    errors.push(...(await failingAttemptsOf(start, sources)));
  }

  errors.sort(
    (a, b) =>
      Number(isOfSilentPeer(a.message)) - Number(isOfSilentPeer(b.message)) ||
      Number(b.time > end - RECENT_US) - Number(a.time > end - RECENT_US) ||
      Number(b.timesUs.length > 1) - Number(a.timesUs.length > 1) ||
      Number(b.isSevere) - Number(a.isSevere) ||
      b.attemptUs - a.attemptUs ||
      a.position - b.position,
  );

  return uniqueBy(errors, ({ message }) => messageSignature(message))
    .slice(0, MAX_ERRORS)
    .map(({ time, lane, program, message, repeats }) => ({
      timeMs: time / 1_000,
      host: hostOfLane(traceIndex.sources.cluster.hosts, lane)!.name,
      process: program,
      sentence: message,
      key: undefined,
      ...repeats,
    }));
}

async function warningsOf(start: TraceRecord, sinceUs: number, sources: SymptomSources) {
  const { traceIndex, end } = sources;
  const daemon = traceIndex.actorOf(start);
  const log = await sources.readLog(daemon);
  const entries = allErrors(unusualEntries(log, sources), editedKeys(daemon, sources));
  const setupSignatures = entries.flatMap(({ time, message }) =>
    time < sinceUs ? messageSignature(message) : [],
  );
  const errors = entries
    .filter(({ time }) => time >= sinceUs && time <= end)
    .filter(({ time, isSevere }) => isSevere || time > start.time + STARTUP_US);

  // Connection errors occur at every restart, and errors that were also logged during the setup are harmless. Keep
  // either kind only if it is still recurring at the end.
  return distinctErrors(errors, daemon, mayBeTruncated(log)).filter(({ message, timesUs }) => {
    const isUsual = isOfSilentPeer(message) || setupSignatures.includes(messageSignature(message));
    return !isUsual || isStillRepeated(timesUs, end);
  });
}

/** The exceptions that a daemon logs as mere information, if it has kept doing so up to the failure. */
async function failingAttemptsOf(start: TraceRecord, sources: SymptomSources) {
  const { traceIndex, end } = sources;
  const daemon = traceIndex.actorOf(start);
  const minorExceptions = await sources.readMinorExceptions(daemon);
  const log = minorExceptions
    .filter(([time]) => time >= start.time && time <= end)
    .map(
      ([time, text]): LogWarning => [time, text.slice(Math.max(0, text.search(EXCEPTION_CLASS)))],
    );
  const errors = allErrors(log).map((error) => ({ ...error, isSevere: false }));

  return distinctErrors(errors, daemon, mayBeTruncated(minorExceptions)).filter(
    ({ message, timesUs }) =>
      !isOfSilentPeer(message) && timesUs.length >= MIN_ATTEMPTS && isStillRepeated(timesUs, end),
  );
}

/** Groups errors that differ only in numbers, and returns the last occurrence of each, with a count. */
function distinctErrors(
  errors: ReturnType<typeof allErrors>,
  daemon: HostProgram,
  isCountPartial: boolean,
): DistinctError[] {
  return groupBy(errors, ({ message }) => messageSignature(message)).map((occurrences) => {
    const last = occurrences.at(-1)!;
    const attempt = errors.filter(({ time }) => Math.abs(time - last.time) <= ATTEMPT_US);

    return {
      ...last,
      ...daemon,
      isSevere: attempt.some(({ isSevere }) => isSevere),
      timesUs: occurrences.map(({ time }) => time),
      repeats: countRepeats(
        occurrences.map(({ message }) => message),
        isCountPartial,
      ),
      attemptUs: attempt[0]!.time,
      position: attempt.indexOf(last),
    };
  });
}
