/**
 * Decides when a search slows its clients. In a long outage, and while a service fails to recover, they cost far more
 * than the daemons, and mostly repeat the same operation.
 *
 * A bug may need load: a queue overflows while a member is away, or retries keep a server from recovering. So for a
 * user's own service, slow clients only find failures sooner, and never stand in for a run at the full load. An outage
 * at an event runs again later, and any other storm that passes with slow clients runs again at once. Only the long
 * outages of built-in systems, with built-in clients, can pass without that.
 *
 * A correct service may need load too: a client that pauses for 5 s loses a lease of 3 s. So no finding rests on slow
 * clients either.
 */

import { type Diagnostic, diagnostic } from '../../trials/diagnostic.ts';
import { isSevere } from '../../trials/harm.ts';
import { isSameSymptom } from '../../trials/symptom.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';
import { paceOf, shortLimitMs } from './pace.ts';
import {
  formatStormDuration,
  hasUsersSteps,
  type OpeningStorm,
  parseMicrosOrZero,
  type Storm,
} from './storm.ts';

/** The steps of the user may depend on the load. An option that the user or the workload has set is left alone. */
function canSlowClients(storm: Storm, { isReal, workloads, registry }: ScenarioUnderTest): boolean {
  const entries = Object.values(workloads);
  const usesOption = entries.some((entry) => {
    const declared = registry.workloads.get(entry.workload as string)?.definition.options;
    return 'slow-when-quiet' in { ...declared, ...entry };
  });
  return !isReal && !hasUsersSteps(storm) && entries.length > 0 && !usesOption;
}

export function withSlowClients(storm: Storm, subject: ScenarioUnderTest): Storm {
  if (!canSlowClients(storm, subject)) return storm;
  const limitMs = shortLimitMs(paceOf(subject));
  if (!subject.own)
    return storm.kind === 'outage' && subject.addsWorkloads
      ? { ...storm, quietMs: limitMs }
      : storm;
  if (storm.outageMs !== undefined) return storm;

  // Only a check that waits for a recovery should slow the clients, and none of the storm's own waits.
  const waitsMs = storm.actions.map(({ step }) =>
    Math.ceil(parseMicrosOrZero(step.wait && (step.within ?? step.wait)) / 1_000),
  );
  return { ...storm, quietMs: Math.max(limitMs, ...waitsMs) + 1_000 };
}

/** The cheap version of an outage at an event. Undefined if the clients must keep their pace. */
export function slowedOutage(outage: OpeningStorm, subject: ScenarioUnderTest): Storm | undefined {
  if (!canSlowClients(outage, subject)) return undefined;
  const { subject: index, seed, uptimeUs, keys, actions, outageMs } = outage;
  const quietMs = shortLimitMs(paceOf(subject));
  return {
    kind: 'outage',
    subject: index,
    seed,
    uptimeUs,
    keys,
    actions,
    outageMs: outageMs!,
    quietMs,
  };
}

/** False if no step lasted long enough for that. The run would then have been the same at the full load. */
export function mayHaveSlowedClients({ storm: { quietMs }, result }: Trial): boolean {
  const starts = result.steps.filter(({ setup }) => !setup).map(({ startMs }) => startMs);
  const times = [...starts, result.virtualTimeMs].toSorted((a, b) => a - b);
  return quietMs !== undefined && times.some((ms, at) => at > 0 && ms - times[at - 1]! >= quietMs);
}

/** Reports harm that only the run with slow clients had. It may be a bug, or just a lease that they failed to renew. */
export function notesOnSlowClients(slowed: Trial, full: Trial): Diagnostic[] {
  const { symptom, harms } = slowed;
  if (!symptom || !harms.some(isSevere)) return [];
  if (isSameSymptom(full.symptom, symptom) || full.result.interrupted) return [];

  const option = `slow-when-quiet: ${formatStormDuration(slowed.storm.quietMs!)}`;
  const text =
    `With clients that pause 5 s between operations, but not at the full load, ${symptom.title}. This is not counted as a finding. ` +
    `If such pauses must be harmless, add \`${option}\` to the workloads, and search again.`;
  return [diagnostic('explore/only-with-slow-clients', { symptom: symptom.name }, text)];
}
