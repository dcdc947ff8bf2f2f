/** The restart behaviour of a host that is a Kubernetes pod or a Compose container. */

export interface Pod {
  readonly kind: 'pod' | 'container';
  /** True if the address survives a replacement: it is the node's address, a fixed one, or a Kubernetes Service's. */
  readonly keepsAddress: boolean;
  /** True if the pod's name is missing from DNS until its readiness probe passes. */
  readonly resolvesWhenReady: boolean;
  /** True if the pod has no persistent volume, so in production its replacement starts without data. */
  readonly isEphemeral: boolean;
  /** Set for a StatefulSet's pod. A rolling update starts at the highest ordinal, and waits `minReadyMs` per pod. */
  readonly statefulSet?: {
    readonly name: string;
    readonly ordinal: number;
    readonly minReadyMs: number;
  };
  /** The readiness probe. If undefined, the pod is ready as soon as it has started. */
  readonly readiness?: Readiness;
}

export interface Readiness {
  /** The probe as written in the source. It may contain secrets. */
  readonly written: string;
  /** The probe as a shell command that exits with 0 when ready. Undefined if it needs a program from the image. */
  readonly command?: string;
  readonly initialDelayMs: number;
  readonly periodMs: number;
}

/** The fault that takes a pod away. Healing it brings the host back, without its daemons. */
export function podReplacementFault(host: string, { keepsAddress }: Pod) {
  return { fault: keepsAddress ? 'power-off' : 'replace', host };
}
