/** The commands that have deleted the state store, or a part of it, since a ResourceManager last became active. */

import type { ClusterPlan } from '../../../core/plugin/index.ts';
import { hostsRunning, plannedKeys } from '../../hadoop-common/api.ts';
import { coversFile, type Deletion, emptiesServer, onDeletion } from '../../zookeeper/api.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from '../keys/index.ts';
import type { EventOf } from '../trace.ts';

const STORE_CLASS = yarnKeys['yarn.resourcemanager.store.class'];
const STORE_URI = yarnKeys['yarn.resourcemanager.fs.state-store.uri'];

export class StoreDeletions {
  private deletions: Deletion[] = [];

  constructor(private readonly cluster: ClusterPlan = { name: '', hosts: [] }) {}

  record(deletion: Deletion): void {
    this.deletions.push(deletion);
  }

  /** Forgets the commands so far, and tells what they account for in this `activated` event. */
  take({ data }: EventOf<'activated'>) {
    const { deletions } = this;
    this.deletions = [];
    const isGone = (entry: string) => deletions.some((deletion) => this.covers(deletion, entry));
    const isNewStore =
      Number(data.epoch) === 0 && (isGone('EpochNode') || deletions.some(emptiesServer));
    const wasDeleted = (application: string) =>
      isNewStore || isGone('RMAppRoot') || isGone(`RMAppRoot/${application}`);
    return { isNewStore, wasDeleted };
  }

  /** @param entry a path below the root of the store */
  private covers(deletion: Deletion, entry: string): boolean {
    // Each znode is deleted by itself, so the end of its path is enough, whatever the chroot is.
    const isZnode = deletion.paths.some(
      ({ store, path }) => store === 'zookeeper' && path.endsWith(`/ZKRMStateRoot/${entry}`),
    );
    return (
      isZnode || this.folders().some((uri) => coversFile(deletion, `${uri}/FSRMStateRoot/${entry}`))
    );
  }

  /** The URIs of the stores that are in a file system. */
  private folders(): string[] {
    return hostsRunning(this.cluster, 'ResourceManager')
      .map((host) => plannedKeys(host, RESOURCEMANAGER_FILES))
      .filter((keys) => !keys.get(STORE_CLASS.name)?.includes('ZKRMStateStore'))
      .map((keys) => keys.get(STORE_URI.name)?.trim() ?? String(STORE_URI.default));
  }
}

export const TRACK_DELETIONS = onDeletion(
  ({ deletions }: { deletions: StoreDeletions }, deletion) => deletions.record(deletion),
);
