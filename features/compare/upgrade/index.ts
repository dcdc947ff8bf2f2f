/**
 * Upgrades the real outcomes that earlier releases saved. A hash cannot be converted by itself, so an old fingerprint
 * is recognised by hashing the scenario at hand in the old way.
 */

import { compact } from '../../../core/base/util/lists.ts';
import { isRecord, omit } from '../../../core/base/util/records.ts';
import { fingerprint } from '../../../core/scenario/fingerprint/fingerprint.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { ComparedOutcome, FailedMonitor } from '../outcome.ts';
import { countedInputs, countedPart, scenarioFingerprint } from '../saved-fingerprint.ts';
import type { UnconfirmedCheck } from '../unconfirmed.ts';
import { isLegacy, legacyFingerprints } from './legacy-fingerprint.ts';
import { checksOutsideLegacyFingerprint, hasEarlyStep } from './legacy-gaps.ts';

interface StoredOutcome {
  readonly fingerprint: string;
  readonly outcome: ComparedOutcome;
}

/** Up to 0.1.6, only these messages said that a step had run out of time. */
const LATE_MESSAGE = / within [\d.]+ s$|^it came too late$/;
/** Up to 0.1.7, only these messages said which monitored check had failed. */
const MONITOR_MESSAGES = {
  always: /^(?:an `always` check became false:|it no longer holds that) (.*)/s,
  never: /^(?:a `never` check became true|it happened): (.*)/s,
};

/** Adds the fields that earlier releases did not save. */
export function withFailureDetails<Saved extends StoredOutcome>(saved: Saved): Saved {
  const { failure } = saved.outcome;
  if (!failure) return saved;

  const [message = ''] = failure.said;
  const { isLate = LATE_MESSAGE.test(message), monitor = monitorIn(message) } = failure;
  return { ...saved, outcome: { ...saved.outcome, failure: { ...failure, isLate, monitor } } };
}

function monitorIn(message: string): FailedMonitor | undefined {
  for (const [keyword, pattern] of Object.entries(MONITOR_MESSAGES)) {
    const [, title] = pattern.exec(message) ?? [];
    if (title !== undefined) return { check: `${keyword} ${title}` };
  }
  return undefined;
}

/** Returns a test of whether any release saved an outcome for this scenario. */
export function savedFor(scenario: ScenarioModel): (saved: StoredOutcome) => boolean {
  const fingerprints = [
    scenarioFingerprint(scenario),
    ...fingerprintsWithSentences(scenario),
    ...legacyFingerprints(scenario),
  ];
  return (saved) =>
    fingerprints.includes(saved.fingerprint) &&
    !(isLegacy(saved) && hasEarlyStep(scenario, saved.outcome));
}

/** Up to 0.1.6, the sentences of assumptions and warnings counted too. Such a hash matches until a warning is reworded. */
export function fingerprintsWithSentences(scenario: ScenarioModel): string[] {
  const { unsettled } = scenario.cluster;
  const counted = countedInputs(scenario);
  if (!unsettled) return [fingerprint(counted, asHashedThen)];
  const { guessedRoles } = unsettled;
  return compact([unsettled.assumptions, unsettled.asReleased]).map((worded) => {
    const assumptions = worded.map((assumption) => omit(assumption, ['id']));
    const cluster = { ...counted.cluster, unsettled: { assumptions, guessedRoles } };
    return fingerprint({ ...counted, cluster }, asHashedThen);
  });
}

/** A warning had no `suspect` then. */
function asHashedThen(value: unknown): unknown {
  return countedPart(isRecord(value) && value.suspect ? omit(value, ['suspect']) : value);
}

/** The checks that may be newer than the real run, since its fingerprint did not cover them. */
export function checksOutsideFingerprint(
  saved: StoredOutcome,
  played: ScenarioModel,
): UnconfirmedCheck[] {
  return isLegacy(saved) ? checksOutsideLegacyFingerprint(played) : [];
}
