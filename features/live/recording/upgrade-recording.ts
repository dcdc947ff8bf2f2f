/**
 * Upgrades a recording that an earlier release wrote. A recording stores the `ScenarioModel`, so each change of that
 * model needs a step here.
 */

import { isRecord } from '../../../core/base/util/records.ts';
import type { ClusterModel, SavedFinding } from '../../../core/scenario/cluster-model.ts';
import { isSpan } from '../../../core/scenario/fingerprint/inputs.ts';
import type { ScenarioModel, Step } from '../../../core/scenario/model.ts';
import { FINDING_BY_FORMAT } from '../../../core/scenario/saved-finding.ts';
import { withStoredSubject } from '../../../core/scenario/step-title.ts';
import type { RecordingHeader } from './recording.ts';

type RecordedScenario = ScenarioModel & { readonly silencedNotes?: readonly string[] };
type RecordedCluster = ClusterModel & { readonly findingFormat?: SavedFinding['format'] };

/** Their option `contains` was a single string. */
const CHECKS_OF_TEXT = ['file', 'log', 'row', 'hdfs', 'znode'];

export interface UpgradedHeader extends RecordingHeader {
  /** Any neighbour used to disable all invariants, and `scenario.without` did not list them. */
  readonly skipsInvariants: boolean;
}

/** For each value of a line. Steps and checks stand in the header, and in the inputs that came from outside. */
export function upgradeValue(value: unknown): unknown {
  if (!isRecord(value) || !isSpan(value.at)) return value;
  if ('verb' in value && 'title' in value) return withStoredSubject(value as unknown as Step);

  const { expectation, options } = value;
  if (!isRecord(options)) return value;
  if (expectation === 'process' && options.is === 'stopped')
    return { ...value, options: { ...options, is: 'paused' } };
  if (CHECKS_OF_TEXT.includes(String(expectation)) && typeof options.contains === 'string')
    return { ...value, options: { ...options, contains: [options.contains] } };
  return value;
}

export function upgradeHeader(header: RecordingHeader): UpgradedHeader {
  const { scenario, neighbours, listsDisabledInvariants } = header;
  const { seedLimits = [], silencedNotes = [], ...model }: RecordedScenario = scenario;
  const waivers = [
    ...(model.waivers ?? []),
    ...silencedNotes.map((code) => ({ code, because: 'it was turned off', at: scenario.at })),
  ];
  const { findingFormat, ...cluster }: RecordedCluster = scenario.cluster;
  const finding = findingFormat && { finding: FINDING_BY_FORMAT[findingFormat] };

  return {
    ...header,
    scenario: { ...model, seedLimits, waivers, cluster: { ...cluster, ...finding } },
    skipsInvariants: neighbours.length > 0 && !listsDisabledInvariants,
  };
}
