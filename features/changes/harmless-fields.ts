/** An allowlist of container and manifest changes that cannot harm a daemon. */

import { MAX_FACTOR } from '../../core/plugin/keys/amounts.ts';
import { parseDuration } from '../../core/plugin/values/duration.ts';
import type { DifferenceJudgement } from './judgement.ts';
import { dockerBytes, kubernetesBytes } from './sizes.ts';
import type { SourceChanges, ValueChange } from './source-changes.ts';
import { isManifestPath, type SourceValue } from './source-values.ts';

interface Growth {
  /** Matches the value's space-separated field path. */
  readonly fields: RegExp;
  /** What a missing value stands for. */
  readonly unset: number;
  /** A value may grow to `MAX_FACTOR` times this or the old one, whichever is larger. */
  readonly small: number;
  readonly judgement: DifferenceJudgement;
}

const GIB = 2 ** 30;
const NO_LIMIT = Number.POSITIVE_INFINITY;
const ONLY_DESCRIPTIVE: DifferenceJudgement = {
  is: 'harmless',
  why: 'it only describes the object',
};
const MORE_RESOURCES: DifferenceJudgement = {
  is: 'harmless',
  why: 'it only increases; check that the nodes have enough capacity',
};
const MORE_TIME: DifferenceJudgement = {
  is: 'simulated',
  why: 'it only gives a container more time',
};
const ONLY_LOGGING: DifferenceJudgement = {
  is: 'harmless',
  why: 'it changes only how much is logged or kept',
};
const UNUSED: DifferenceJudgement = { is: 'harmless', why: 'nothing in the files acts on it' };

export const MEMORY_LIMIT = /(limits memory|mem_limit)$/;
const GROWTHS: readonly Growth[] = [
  { fields: MEMORY_LIMIT, unset: NO_LIMIT, small: 2 * GIB, judgement: MORE_RESOURCES },
  {
    fields: /( limits cpus?|^services \S+ cpus)$/,
    unset: NO_LIMIT,
    small: 1,
    judgement: MORE_RESOURCES,
  },
  {
    fields: /((requests|reservations) memory|mem_reservation)$/,
    unset: 0,
    small: 2 * GIB,
    judgement: MORE_RESOURCES,
  },
  { fields: / (requests|reservations) cpus?$/, unset: 0, small: 1, judgement: MORE_RESOURCES },
  {
    fields: / ulimits nofile( soft| hard)?$/,
    unset: 65_535,
    small: 2 ** 18,
    judgement: MORE_RESOURCES,
  },
  { fields: / terminationGracePeriodSeconds$/, unset: 30, small: 150, judgement: MORE_TIME },
  { fields: / stop_grace_period$/, unset: 10, small: 150, judgement: MORE_TIME },
  { fields: /(Probe initialDelay| minReady)Seconds$/, unset: 0, small: 30, judgement: MORE_TIME },
  { fields: /Probe timeoutSeconds$/, unset: 1, small: 5, judgement: MORE_TIME },
  { fields: /Probe failureThreshold$/, unset: 3, small: 5, judgement: MORE_TIME },
];
/** Maps a field to the field that is its upper bound. */
const UPPER_FIELDS = new Map([
  ['requests', 'limits'],
  ['reservations', 'limits'],
  ['mem_reservation', 'mem_limit'],
  ['mem_limit', 'memswap_limit'],
  ['soft', 'hard'],
]);
const DESCRIPTIONS =
  /^version$|^services \S+ (annotations|expose)\b|^\S+ spec revisionHistoryLimit$|^(StatefulSet|Deployment|DaemonSet|ConfigMap)\/\S* metadata labels /;
const METADATA = /^\S+ (spec template )?metadata (labels|annotations) \S+$/;
/**
 * Matches label and annotation names that are only descriptive. Other prefixes may drive an external controller, such
 * as a service mesh.
 */
const PLAIN_NAME =
  /^([^/]+$|(app\.kubernetes\.io|helm\.sh\/chart|meta\.helm\.sh|prometheus\.io|(kubectl|deployment)\.kubernetes\.io)\b)|checksum|\/(owner|team|contact|description|change-cause)$/;
const LOG_ROTATION = /^services \S+ logging (driver=|options max-(size|file)=[1-9]\d*[kmg]?$)/i;
/** The logging drivers that support the rotation options. With any other, Docker refuses to create the container. */
const ROTATING_DRIVERS = ['json-file', 'local'];
/** Fields for which empty and absent mean the same. Helm charts often emit them empty. */
const COLLECTION = /^(env|labels|annotations|resources|volumes|volumeMounts|ports)$/;
/**
 * Matches `FIELDS=VALUE` for the parts of a container port that are harmless to add. It excludes names over 15
 * characters, which Kubernetes rejects, and protocols other than TCP, since a Service finds a named port only if the
 * protocol matches.
 */
const NAMED_PORT =
  / containers \S+ ports \S+ (name=[a-z\d-]{1,15}|containerPort=\d+|protocol=TCP)$/;

/** Undefined unless the change is on the list. */
export function judgeHarmlessField(
  change: ValueChange,
  sources: SourceChanges,
): DifferenceJudgement | undefined {
  const { path, name, before, after } = change;
  const { next } = sources;
  const fields = path.join(' ');
  const assignment = `${fields}=${after}`;
  const isAdded = before === undefined;

  if (DESCRIPTIONS.test(fields)) return ONLY_DESCRIPTIVE;
  if (isAdded && NAMED_PORT.test(assignment)) return ONLY_DESCRIPTIVE;
  if (isInServiceField(path, 'labels'))
    return next.some(controlsDocker) ? undefined : ONLY_DESCRIPTIVE;
  if (METADATA.test(fields) && PLAIN_NAME.test(name)) return judgeLabel(change, sources);

  if (COLLECTION.test(name) && !before && !after) return UNUSED;
  if (LOG_ROTATION.test(assignment)) return judgeLogRotation(change, sources);

  // Compose creates such a volume once a service mounts it, which is a change of its own.
  const isPlainVolume = path[0] === 'volumes' && path.length === 2 && after === '';
  if (isAdded && isPlainVolume) return UNUSED;
  if (isInServiceField(path, 'healthcheck')) return next.some(actsOnHealth) ? undefined : UNUSED;

  const growth = GROWTHS.find((candidate) => candidate.fields.test(fields));
  return growth && isModestGrowth(change, growth, next) ? growth.judgement : undefined;
}

function isInServiceField([section, _service, field]: readonly string[], name: string): boolean {
  return section === 'services' && field === name;
}

function judgeLabel(
  label: ValueChange,
  { old, next }: SourceChanges,
): DifferenceJudgement | undefined {
  const isInSelector = [...old, ...next].some((value) => selectsBy(value, label));
  return isInSelector ? undefined : ONLY_DESCRIPTIVE;
}

function judgeLogRotation(
  { path }: ValueChange,
  { old, next }: SourceChanges,
): DifferenceJudgement | undefined {
  const driverPath = [...path.slice(0, 3), 'driver'].join();
  const drivers = [...old, ...next].filter((value) => value.path.join() === driverPath);
  return drivers.every(({ value }) => ROTATING_DRIVERS.includes(value)) ? ONLY_LOGGING : undefined;
}

/** Reads a size in bytes, a number, or a duration in seconds. */
export function amountOf(path: readonly string[], text: string | undefined): number {
  if (isManifestPath(path)) return kubernetesBytes(text);
  if (path.at(-1) !== 'stop_grace_period') return dockerBytes(text);
  const duration = parseDuration(text ?? '');
  return 'wrong' in duration ? Number.NaN : duration.value / 1e6;
}

/**
 * Whether the value does not shrink, grows by at most `MAX_FACTOR` (see `Growth.small`), and stays within its upper
 * field, as a request must stay within its limit. An upper value of `-1` means unlimited. An unreadable amount is NaN,
 * which fails the comparisons, so it is never harmless.
 */
function isModestGrowth(
  { path, before, after }: ValueChange,
  { unset, small }: Growth,
  next: readonly SourceValue[],
): boolean {
  const oldAmount = before === undefined ? unset : amountOf(path, before);
  const newAmount = after === undefined ? unset : amountOf(path, after);
  const upperPath = path.map((field) => UPPER_FIELDS.get(field) ?? field).join();
  const upper = next.find((value) => value.path.join() === upperPath);
  const maxAmount = Math.min(
    MAX_FACTOR * Math.max(oldAmount, small),
    upper && upper.value !== '-1' ? amountOf(path, upper.value) : NO_LIMIT,
  );
  return newAmount >= oldAmount && newAmount <= maxAmount;
}

/** Whether the value is a part of a selector, or of a reference to a field, that has this label. */
function selectsBy({ path, name, value }: SourceValue, label: ValueChange): boolean {
  const isSelectable =
    label.path[2] === 'template' || /^(Pod|Namespace|Node|PersistentVolume)\//.test(label.path[0]!);
  const isSelector = path.some((field) => /selector|LabelKeys|fieldPath/i.test(field));
  return (
    isSelectable &&
    isSelector &&
    (name === label.name || value.split(/[\s'"]/).includes(label.name))
  );
}

/**
 * Whether the value mentions the Docker socket. A container that mounts it may stop, update or route to others by
 * label.
 */
function controlsDocker({ value }: SourceValue): boolean {
  return value.includes('docker.sock');
}

/** Whether something reacts to health checks: a dependent service, a tool that restarts containers, or Swarm. */
function actsOnHealth({ path, value }: SourceValue): boolean {
  const isOfSwarm = path[2] === 'deploy' && path[3] !== 'resources';
  return isOfSwarm || /service_healthy|autoheal/.test([...path, value].join(' '));
}
