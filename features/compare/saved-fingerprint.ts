/**
 * Identifies what a saved outcome ran: the whole scenario, with the exceptions below. Users commit these hashes, so
 * a new field of the model must be undefined in scenarios that do not use it.
 *
 * A value is "counted" if it goes into the hash, so that changing it makes a saved outcome stale.
 */

import { isRecord, mapValues, omit } from '../../core/base/util/records.ts';
import type { ConfPlan, HostPlan } from '../../core/plugin/cluster-plan.ts';
import { withDrawnDurations } from '../../core/scenario/drawn-durations.ts';
import { fingerprint } from '../../core/scenario/fingerprint/fingerprint.ts';
import { isSpan, portable, scenarioInputs } from '../../core/scenario/fingerprint/inputs.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { isPluginSpan } from '../../core/scenario/plugin-span.ts';
import { countedOptions } from './counted-options.ts';

const EXCEPTIONS = {
  /** Labels, and sections for other commands. */
  scenario: [
    'name',
    'note',
    'tags',
    'cell',
    'params',
    'waivers',
    'seedLimits',
    'nemesis',
    'exercise',
  ],
  /** Only the simulation reads these, and it runs again. `software` is matched against the saved versions. */
  cluster: [
    'name',
    'plugins',
    'findingFormat',
    'essentialKeys',
    'wiredKeys',
    'assumed',
    'unsettled',
    'limits',
    'startup',
    'restartTimes',
    'software',
    'distribution',
    'acceptedReleases',
  ],
  /** The outcome itself says which disks its hosts had. */
  disk: ['isIsolationDeclined'],
  /** The wording of steps and checks. */
  labels: [
    'title',
    'subject',
    'round',
    'awaitedRole',
    'writtenTitle',
    'messages',
    'firstLine',
    'name',
    'note',
    'differs',
    'shows',
    'lesson',
  ],
  /** The real times and output stay comparable. `saved-expectations.ts` tracks these instead. */
  expected: ['within', 'result', 'rewritable'],
} as const;

export function scenarioFingerprint(scenario: ScenarioModel): string {
  return fingerprint(countedInputs(scenario), (value) => countedPart(withoutWarnings(value)));
}

export function countedInputs(scenario: ScenarioModel) {
  const inputs = scenarioInputs(withDrawnDurations(scenario, scenario.seed));
  const { cluster, setup, eventually, without } = inputs;
  return {
    ...omit(inputs, EXCEPTIONS.scenario),
    cluster: {
      ...omit(cluster, EXCEPTIONS.cluster),
      disk: omit(cluster.disk, EXCEPTIONS.disk),
      hosts: cluster.hosts.map(hostInputs),
    },
    // A new release may start the cluster with other steps.
    setup: setup.filter(({ at }) => !isPluginSpan(at)),
    eventually: eventually.map(({ steps }) => steps),
    without: without.map(({ invariant }) => invariant),
  };
}

function withoutWarnings(value: unknown): unknown {
  return isRecord(value) && value.verb === 'configure' ? { ...value, warnings: [] } : value;
}

export function countedPart(value: unknown): unknown {
  return withoutWording(withoutDefaults(value));
}

function withoutDefaults(value: unknown): unknown {
  if (!isRecord(value) || !isRecord(value.options)) return value;
  const owner = String(value.fault ?? value.expectation ?? value.workload);
  const options = countedOptions(owner, { ...value, options: value.options });
  return { ...omit(value, ['defaulted']), options };
}

/** Applies the exceptions to one value of the model. It recognises steps, checks and commands by their fields. */
function withoutWording(value: unknown): unknown {
  // Ignore `listsHosts`: it follows from the option's type, and hashes saved by earlier releases lack it.
  if (isRecord(value) && value.listsHosts === true) return omit(value, ['listsHosts']);
  // The options of a check or a fault have no location, and count whatever their names are.
  if (!isRecord(value) || !isSpan(value.at)) return portable(value);
  // A transcript's command. `saved-expectations.ts` tracks its expected output.
  if ('typedUntil' in value) return omit(value, ['output']);
  if (value.skip !== undefined) return 'skipped';
  return 'title' in value ? omit(value, [...EXCEPTIONS.labels, ...EXCEPTIONS.expected]) : value;
}

function hostInputs(host: HostPlan): object {
  return {
    ...omit(host, ['release']),
    roles: host.roles.toSorted(),
    conf: mapValues(host.conf, withoutComments),
  };
}

/** Undefined for a file that sets nothing. */
function withoutComments({ text, keys, includes }: ConfPlan): unknown {
  if (Object.keys(keys).length > 0) return keys;
  const lines = text.split('\n').map((line) => line.trim());
  const settings = lines.filter((line) => line !== '' && !line.startsWith('#'));
  return settings.length > 0 ? [settings, includes] : undefined;
}
