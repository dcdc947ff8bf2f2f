/** Formats and parses the ids of applications, attempts and containers, as Hadoop prints them. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';

/** `application_1797606950000_0002` */
export interface ApplicationId {
  /** The time at which the ResourceManager became active. */
  readonly clusterTimestamp: number;
  readonly id: number;
}

/** `appattempt_1797606950000_0002_000001` */
export interface AttemptId extends ApplicationId {
  readonly attempt: number;
}

/** `container_e04_1797606950000_0002_01_000003`; the epoch is omitted if it is 0. */
export interface ContainerId extends AttemptId {
  readonly epoch: number;
  readonly container: number;
}

/** The 64-bit id of a container has its number in the lower 40 bits, and the epoch above them. */
const EPOCH_FACTOR = 2 ** 40;

const padded = (value: number, length: number): string => String(value).padStart(length, '0');

export function applicationIdText({ clusterTimestamp, id }: ApplicationId): string {
  return `application_${clusterTimestamp}_${padded(id, 4)}`;
}

export function attemptIdText({ clusterTimestamp, id, attempt }: AttemptId): string {
  return `appattempt_${clusterTimestamp}_${padded(id, 4)}_${padded(attempt, 6)}`;
}

export function containerIdText(of: ContainerId): string {
  const { clusterTimestamp, id, attempt, epoch, container } = of;
  const era = epoch > 0 ? `e${padded(epoch, 2)}_` : '';
  return `container_${era}${clusterTimestamp}_${padded(id, 4)}_${padded(attempt, 2)}_${padded(container, 6)}`;
}

/** `ContainerId.getContainerId`: packs the epoch and the container's sequence number into one number. */
export function containerNumber({ epoch, container }: ContainerId): number {
  return epoch * EPOCH_FACTOR + container;
}

export function splitContainerNumber(value: number): { epoch: number; container: number } {
  return { epoch: Math.floor(value / EPOCH_FACTOR), container: value % EPOCH_FACTOR };
}

/** @throws JavaException IllegalArgumentException */
export function parseApplicationId(text: string): ApplicationId {
  const [, timestamp, id] = /^application_(\d+)_(\d+)$/.exec(text) ?? [];
  if (timestamp === undefined) throw invalidId(text, 'application', 'ApplicationId');
  return { clusterTimestamp: Number(timestamp), id: Number(id) };
}

/** @throws JavaException IllegalArgumentException */
export function parseAttemptId(text: string): AttemptId {
  const [, timestamp, id, attempt] = /^appattempt_(\d+)_(\d+)_(\d+)$/.exec(text) ?? [];
  if (timestamp === undefined)
    throw invalidId(text, 'appattempt', 'ApplicationAttemptId', 'AppAttemptId');
  return { clusterTimestamp: Number(timestamp), id: Number(id), attempt: Number(attempt) };
}

/** @throws JavaException IllegalArgumentException */
export function parseContainerId(text: string): ContainerId {
  const found = /^container_(?:e(\d+)_)?(\d+)_(\d+)_(\d+)_(\d+)$/.exec(text);
  if (!found) throw invalidId(text, 'container', 'ContainerId');
  const [epoch = 0, clusterTimestamp = 0, id = 0, attempt = 0, container = 0] = found
    .slice(1)
    .map((digits) => Number(digits ?? 0));
  return { epoch, clusterTimestamp, id, attempt, container };
}

function invalidId(text: string, prefix: string, kind: string, shortKind = kind): Error {
  const hint = `. The valid ${kind} should start with prefix ${prefix}`;
  return illegalArgument(`Invalid ${shortKind}: ${text}${text.startsWith(prefix) ? '' : hint}`);
}
