/** Turns the names in a source into the host names of a cluster file. */

import { SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import type { Facts } from '../../core/base/errors/message.ts';
import type { ErrorCode } from '../../core/base/errors/table.ts';
import { SELECTOR_KEYWORDS } from '../../core/plugin/matchers/selector.ts';

const MAX_REPLICAS = SIZE_LIMITS.hostRange.most;
export const LOCALHOST = 'localhost';

/** Converts a name to one that is valid in a cluster file. */
export function validHostName(name: string): string {
  const valid = name.replace(/[^\w.-]+/g, '-').replace(/^[._-]+|[._-]+$/g, '');
  const needsPrefix =
    SELECTOR_KEYWORDS.includes(valid) || valid === LOCALHOST || !/[A-Za-z_-]/.test(valid);
  return needsPrefix ? `host-${valid.replaceAll('.', '-') || 'x'}` : valid;
}

/** Ends an import at the first host, or group of hosts, that is past a limit. */
export class TooManyHosts {
  constructor(
    readonly host: string,
    readonly code: ErrorCode,
    readonly facts: Facts,
  ) {}
}

/** @throws TooManyHosts */
export function replicaNames(name: string, count: number, first: number): string[] {
  if (count > MAX_REPLICAS)
    throw new TooManyHosts(name, 'import/too-many-hosts', { name, count, most: MAX_REPLICAS });
  const length = Number.isNaN(count) ? 1 : count;
  return Array.from({ length }, (_, at) => `${name}-${at + first}`);
}
