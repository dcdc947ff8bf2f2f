/** Deliberate bugs that the invariants must detect. The hook `mutant:<name>` enables one. */

import type { System } from '../../core/plugin/index.ts';
import { hasMutant } from '../../core/plugin/internal.ts';

export const MUTANTS = {
  'skip-store-fencing': 'a new active ResourceManager does not fence the state store',
  'keep-epoch': "a new active ResourceManager reuses the old one's epoch",
  'forget-application': 'an application is accepted before it is in the state store',
  'run-finished-again': 'a new active ResourceManager reruns finished applications',
  'ignore-attempt-limit': 'a failed application always gets another attempt',
  'kill-on-resync': 'a NodeManager stops its containers when it registers again',
  'ignore-recovered': 'the scheduler does not count containers from before a failover',
} as const;

export function isMutantOn(sys: System, name: keyof typeof MUTANTS): boolean {
  return hasMutant(sys, name);
}
