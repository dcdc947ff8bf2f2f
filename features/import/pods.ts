/** The restart behaviour of a host that is a Kubernetes pod or a Compose container. */

import { unique } from '../../core/base/util/lists.ts';
import type { DataFolder } from '../../core/plugin/declarations/define.ts';

export interface Pod {
  readonly kind: 'pod' | 'container';
  /** True if the address survives a replacement: it is the node's address, a fixed one, or a Kubernetes Service's. */
  readonly keepsAddress: boolean;
  /** True if the pod's name is missing from DNS until its readiness probe passes. */
  readonly resolvesWhenReady: boolean;
  /** True if the pod has no persistent volume, so in production its replacement starts without data. */
  readonly isEphemeral: boolean;
  /** The data folders of its daemons, and what a replacement does to each. */
  readonly folders?: readonly PodFolder[];
  /** The folders with data that no persistent volume has. A replacement starts without them. */
  readonly lostFolders?: readonly string[];
  /** True if Kubernetes may restart a daemon without data that it needs, since it makes a new container. */
  readonly restartsEmpty?: boolean;
  /** Set for a StatefulSet's pod. A rolling update starts at the highest ordinal, and waits `minReadyMs` per pod. */
  readonly statefulSet?: {
    readonly name: string;
    readonly ordinal: number;
    /** The ordinal of the first pod, from `spec.ordinals.start`. */
    readonly firstOrdinal: number;
    readonly minReadyMs: number;
  };
  readonly workload: Workload;
  /** The readiness probe. If undefined, the pod is ready as soon as it has started. */
  readonly readiness?: Readiness;
  /** Set if a container that ends is started again. */
  readonly restart?: {
    readonly when: 'always' | 'on-failure';
    readonly retries?: number | undefined;
    /** The daemons that are known to end their container, and to come back with it. */
    readonly roles: readonly string[];
  };
}

export interface PodFolder extends DataFolder {
  readonly role: string;
  readonly configured: string;
  /** `anonymous`: Compose reuses its volume for a replacement, but not after `docker compose down`. */
  readonly fate: 'kept' | 'anonymous' | 'unknown' | 'lost';
  /** False if the image may use another path. */
  readonly isPathKnown: boolean;
  /** `FILE:LINE` of the property that sets the path, or on which its default is based. */
  readonly place?: string | undefined;
  /** The innermost mount that contains the folder, if that does not keep it for good. */
  readonly mount?:
    | { readonly kind: 'temporary' | 'anonymous'; readonly target: string }
    | undefined;
  /** An image whose own volumes are unknown, and might hold a lost folder. */
  readonly unknownImage?: string | undefined;
  /** True if another folder of the same daemon has a full copy, and is kept. */
  readonly hasCopy?: boolean;
  /** The volume that was probably meant to hold the folder. */
  readonly nearVolume?: NearVolume | undefined;
}

export interface NearVolume {
  readonly source: string | undefined;
  readonly target: string;
  /** True if it contains the folder, but an inner mount hides it there. */
  readonly isHidden: boolean;
  /** Undefined if the folder cannot safely go there. */
  readonly move: FolderMove | undefined;
}

export interface FolderMove {
  readonly path: string;
  /** The container's variable for the folder's property, if its image has one. */
  readonly variable: string | undefined;
  /** Other variables of the container that name the folder. */
  readonly mentions: readonly string[];
}

/** The Kubernetes object or Compose service that a pod belongs to, and how it updates its pods. */
export interface Workload {
  /** Such as `StatefulSet`, or `service` in Compose. */
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
  /** True if a controller replaces all pods in turn. Otherwise the operator replaces each. */
  readonly isRolledOut: boolean;
  /** The time between the request to stop and the kill. */
  readonly graceMs: number;
  /** The liveness and start-up probes. A container is killed if one has not passed `limitMs` after its start. */
  readonly probes: readonly {
    readonly name: string;
    /** Undefined if it needs a program from the image. */
    readonly command: string | undefined;
    readonly limitMs: number;
  }[];
  /** What makes a real update differ from one that replaces a pod at a time, as clauses about the workload. */
  readonly unfollowed: readonly string[];
}

export interface Readiness {
  /** The probe as written in the source. It may contain secrets. */
  readonly written: string;
  /** The probe as a shell command that exits with 0 when ready. Undefined if it needs a program from the image. */
  readonly command?: string;
  readonly initialDelayMs: number;
  readonly periodMs: number;
}

/** The fault that takes a pod away, while its node keeps the unsynced data. Healing it brings the host back, without its daemons. */
export function podReplacementFault(host: string, { keepsAddress }: Pod) {
  return { fault: keepsAddress ? 'power-off' : 'replace', host, synced: true };
}

/** @param hasVolume whether the pod has a persistent mount. Its daemons are then restarted, even if a default misses it. */
export function withFolders(pod: Pod, folders: readonly PodFolder[], hasVolume: boolean): Pod {
  const lost = folders.filter(({ fate }) => fate === 'lost');
  if (lost.length === 0) return { ...pod, folders };

  const lostFolders = unique(lost.map(({ path }) => path));
  const hindersRestart = ({ isDispensable, startsWithout, isDefault }: PodFolder) =>
    !isDispensable && !startsWithout && !(isDefault && hasVolume);
  const restartsEmpty = pod.kind === 'pod' && lost.some(hindersRestart);
  return {
    ...pod,
    folders,
    lostFolders,
    restartsEmpty,
    isEphemeral: pod.isEphemeral || restartsEmpty,
  };
}

/** The steps that delete what a replaced pod loses. They belong after its daemons have ended. */
export function podDataLossSteps(host: string, { lostFolders }: Pick<Pod, 'lostFolders'>) {
  return lostFolders
    ? [{ host, run: `rm -rf ${lostFolders.map((path) => `'${path}'`).join(' ')}` }]
    : [];
}
