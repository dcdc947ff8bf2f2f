/**
 * Deliberate bugs of the journal, enabled in tests by the hook `mutant:<name>` of a running
 * process. The invariants must detect each bug. Mutants named after a Jira issue reproduce past Hadoop bugs.
 */

import type { System } from '../../core/plugin/index.ts';
import { hasMutant } from '../../core/plugin/internal.ts';

export const MUTANTS = {
  'accept-old-epoch': 'a JournalNode accepts edits from a writer that it has promised to reject',
  'forget-promise': 'a JournalNode does not write its promised epoch to disk',
  'recover-from-minority':
    'a new writer recovers a segment from the first response instead of a majority',
  'prefer-longer-log': "recovery chooses the longest log, regardless of its writer's epoch",
  'accept-without-record': 'a JournalNode accepts a recovery without recording it',
  'quorum-of-one': 'a writer considers edits durable when one JournalNode has them',
  'serve-undurable-edits': 'a reader accepts edits that are not on a majority yet',
  'hdfs-3955': 'a JournalNode replaces its log before it records the accepted recovery',
  'hdfs-16771': 'a lagging JournalNode replies "no new edits" to a request beyond its last edit',
} as const;

export type Mutant = keyof typeof MUTANTS;

export function isMutantOn(sys: System, name: Mutant): boolean {
  return hasMutant(sys, name);
}
