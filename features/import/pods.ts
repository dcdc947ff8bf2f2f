/** The restart behaviour of a host that is a Kubernetes pod or a Compose container. */

import { unique } from '../../core/base/util/lists.ts';
import type { PodFolder } from './volumes.ts';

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

export function withFolders(pod: Pod, folders: readonly PodFolder[]): Pod {
  const lost = folders.filter(({ fate }) => fate === 'lost');
  if (lost.length === 0) return { ...pod, folders };

  const lostFolders = unique(lost.map(({ path }) => path));
  const isEphemeral = pod.isEphemeral || (pod.kind === 'pod' && lost.some(isDataLoss));
  return { ...pod, folders, lostFolders, isEphemeral };
}

export function isDataLoss({ fate, isDispensable }: PodFolder): boolean {
  return fate === 'lost' && !isDispensable;
}

/** The steps that delete what a replaced pod loses. They belong after its daemons have ended. */
export function podDataLossSteps(host: string, { lostFolders }: Pick<Pod, 'lostFolders'>) {
  return lostFolders
    ? [{ host, run: `rm -rf ${lostFolders.map((path) => `'${path}'`).join(' ')}` }]
    : [];
}
