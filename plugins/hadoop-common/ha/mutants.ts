/** Deliberate failover bugs that invariants must detect. The hook `mutant:<name>` enables one. */

import type { System } from '../../../core/plugin/index.ts';
import { hasMutant } from '../../../core/plugin/internal.ts';

export const HA_MUTANTS = {
  'breadcrumb-before-fencing':
    'the new active service writes its breadcrumb before it fences the old one',
  'skip-fencing': 'the election winner does not fence the old active service',
  'accept-stale-results': 'the elector processes events from a session that it has closed',
  'keep-lock-when-unhealthy': 'a controller keeps the lock when its service is unhealthy',
  'hdfs-3561': 'a controller retries the connection to a lost host 45 times before it fences it',
  'hadoop-10251': 'a controller does not notice when its service changes state on its own',
  'hadoop-9459': 'an elector rejoins the election although its service was never healthy',
} as const;

export type HAMutant = keyof typeof HA_MUTANTS;

export function haMutant(sys: System, name: HAMutant): boolean {
  return hasMutant(sys, name);
}
