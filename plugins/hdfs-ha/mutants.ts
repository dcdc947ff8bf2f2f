/** Deliberate bugs that checks on the trace must detect. The hook `mutant:<name>` enables one. */

import type { System } from '../../core/plugin/index.ts';
import { hasMutant } from '../../core/plugin/internal.ts';

export const MUTANTS = {
  'acknowledge-before-sync': 'a NameNode acknowledges a mutation before its edits are durable',
  'skip-operation-check': 'a NameNode serves clients in every state',
  'ignore-state-id': 'an observer serves a read before it has the edits that the client has seen',
  'forget-retry-cache': 'a NameNode executes a retried call a second time',
  'hdfs-16987': 'a standby keeps queued reports for a replica after newer ones arrive (HDFS-16987)',
  'hdfs-17368': 'a NameNode stays in low-resources safe mode after it becomes standby (HDFS-17368)',
  'trust-stale-storages':
    'a new active NameNode deletes excess replicas before all storages have reported again',
  'tail-undurable-edits': 'a standby applies edits that are not on a majority yet',
  'activate-without-catch-up':
    "a new active NameNode writes without reading the old one's last edits",
  'activate-without-recovery': 'a new active NameNode writes without a new epoch',
  'roll-without-finalize': 'rolling the log leaves the old segment open in the journals',
  'ignore-lost-journal': 'a NameNode continues after a required journal has failed',
  'accept-any-image': 'a NameNode accepts an image from any checkpointer',
  'hdfs-4176':
    'a standby cannot take over while it is asking a hung active NameNode to roll its log',
  'hdfs-16689':
    'the final catch-up reads in-progress edits, and can miss some if a JournalNode lags',
  'obey-standby': 'a DataNode executes commands from a NameNode that it does not consider active',
  'join-any-cluster': 'a DataNode joins a cluster with storage from a different cluster',
  'ignore-claim-txid': 'a DataNode accepts every claim to be active, even an old one',
} as const;

export type Mutant = keyof typeof MUTANTS;

export function isMutantOn(sys: System, name: Mutant): boolean {
  return hasMutant(sys, name);
}
