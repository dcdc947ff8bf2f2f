/** Picks the most telling errors from the logs of all daemons, since the daemon that has the error often stays up. */

import { groupBy, uniqueBy } from '../base/util/lists.ts';
import type { CauseLink } from '../scenario/result.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import { messageSignature } from '../timeline/workloads/error-messages.ts';
import { allErrors, isOfSilentPeer } from './error-text.ts';
import type { SymptomSources } from './symptoms.ts';

const MAX_ERRORS = 3;
/** Healthy daemons warn about their configuration for this long after they start. */
const STARTUP_US = 3_000_000;
/** An error that has not recurred for this long is probably over. */
const RECENT_US = 120_000_000;
/** Entries this close together belong to one attempt, whose first entry is nearest to the cause. */
const ATTEMPT_US = 500_000;
/** What healthy daemons log at every stop, failover or crash of a peer. */
const ROUTINE = /Ignoring stale result|sleep interrupted|Premature EOF|resyncing|RECEIVED SIGNAL/;

export async function errorsOfDaemons(
  sources: SymptomSources,
  sinceUs: number,
): Promise<CauseLink[]> {
  const { history, end } = sources;
  const starts = [...history.changes].filter(({ kind }) => kind === EVENT_KIND.started);
  const found = [];
  for (const start of uniqueBy(starts.reverse(), ({ lane, data }) => `${lane} ${data.program}`)) {
    const daemon = history.actorOf(start);
    const errors = allErrors(await sources.readLog(daemon))
      .filter(({ time, text }) => time >= sinceUs && time <= end && !ROUTINE.test(text))
      .filter(({ time, isSevere }) => isSevere || time > start.time + STARTUP_US);
    for (const same of groupBy(errors, ({ message }) => messageSignature(message))) {
      const last = same.at(-1)!;
      const attempt = errors.filter(({ time }) => Math.abs(time - last.time) <= ATTEMPT_US);
      const isSevere = attempt.some((error) => error.isSevere);
      const order = { attemptUs: attempt[0]!.time, position: attempt.indexOf(last) };
      found.push({ ...last, ...daemon, ...order, isSevere, times: same.length });
    }
  }
  found.sort(
    (a, b) =>
      Number(isOfSilentPeer(a.message)) - Number(isOfSilentPeer(b.message)) ||
      Number(b.time > end - RECENT_US) - Number(a.time > end - RECENT_US) ||
      Number(b.times > 1) - Number(a.times > 1) ||
      Number(b.isSevere) - Number(a.isSevere) ||
      b.attemptUs - a.attemptUs ||
      a.position - b.position,
  );
  return uniqueBy(found, ({ message }) => messageSignature(message))
    .slice(0, MAX_ERRORS)
    .map(({ time, lane, program, message, times }) => ({
      timeMs: time / 1_000,
      host: history.sources.cluster.hosts[lane - 1]!.name,
      process: program,
      sentence: message,
      key: undefined,
      ...(times > 1 && { times }),
    }));
}
