/** The observations of a host's programs. They are stored as trace annotations, and not hashed. */

import type { WarningCode } from '../../../base/errors/warnings.ts';
import type { Observation } from '../../../base/observation.ts';
import { carrying } from '../../../rules/released/reports.ts';
import type { Lane } from '../../kernel/lane.ts';
import type { Annotation } from '../../kernel/trace.ts';

/** A probable mistake in a plugin's code that a run has met. */
export interface Mistake {
  /** The code of the note, such as `check/unknown-option`. */
  readonly code: WarningCode;
  /** The values to fill into the warning's message. */
  readonly facts: Readonly<Record<string, string>>;
  /** The path of the step at which the note points. Default: the scenario. */
  readonly step?: string;
  /** The name that the code used, and the valid names. The note suggests the closest one. */
  readonly spelling?: { readonly given: string; readonly known: readonly string[] };
  /** The name to suggest, if the caller knows a better one than the closest spelling. */
  readonly meant?: string | undefined;
  /**
   * If true, the note is informational and does not fail `--strict`, unless `spelling` identifies the intended name.
   */
  readonly isMinor?: boolean;
}

export interface HostObservation {
  readonly observation: Observation;
  readonly program: string;
  /** The path of the step that it is about. Default: the scenario. */
  readonly step?: string | undefined;
}

export const OBSERVATION_TAG = 'observation';

/** Records an observation of the calling program. */
export function observe(
  sys: { reportMistake(mistake: Mistake): void },
  observation: Observation,
  step?: string,
): void {
  sys.reportMistake(carrying<Mistake>(observation, { step }));
}

export function annotateObservation(lane: Lane, observed: HostObservation): void {
  const words = [OBSERVATION_TAG, JSON.stringify(observed)];
  lane.annotateOnce(words.join(' '), words);
}

export function readObservations(annotations: readonly Annotation[]): HostObservation[] {
  return annotations.flatMap(({ words }) =>
    words[0] === OBSERVATION_TAG ? JSON.parse(words[1]!) : [],
  );
}
