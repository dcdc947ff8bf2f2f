/** When Docker and Kubernetes start a container again whose daemon has ended. */

import type { RestartPolicy } from '../../scenario/cluster-model.ts';

/**
 * The first restart comes after `firstUs`. From then on the delay doubles, between `minUs` and `maxUs`. It begins anew
 * once a container has run for `resetUs`. The kubelet has no back-off for a container until it has restarted it once.
 */
const BACK_OFF = {
  docker: { firstUs: 100_000, minUs: 100_000, maxUs: 60_000_000, resetUs: 10_000_000 },
  kubernetes: { firstUs: 0, minUs: 10_000_000, maxUs: 300_000_000, resetUs: 600_000_000 },
};

export function restartPolicyOf(
  policies: readonly RestartPolicy[] | undefined,
  host: string,
  role: string,
): RestartPolicy | undefined {
  return policies?.find(
    ({ hosts, roles }) => hosts.includes(host) && (roles?.includes(role) ?? true),
  );
}

/** The restarts of one container. */
export class ContainerRestarts {
  private count = 0;
  private delayUs = 0;
  private startedAtUs = Number.NEGATIVE_INFINITY;

  constructor(private readonly policy: RestartPolicy) {}

  /** Whether the policy starts the container again after an end with this signal or exit code. */
  covers(exit: unknown): boolean {
    const { restart, retries = Number.POSITIVE_INFINITY } = this.policy;
    return this.count < retries && (exit !== 0 || restart === 'always');
  }

  /** Counts an end that it covers. Returns the time of the next start. */
  nextStartUs(nowUs: number): number {
    const { runtime } = this.policy;
    const { firstUs, minUs, maxUs, resetUs } = BACK_OFF[runtime];
    const wasStable = nowUs - this.startedAtUs >= resetUs;
    this.count++;
    this.delayUs = wasStable ? firstUs : Math.min(Math.max(2 * this.delayUs, minUs), maxUs);
    this.startedAtUs = nowUs + this.delayUs;
    return this.startedAtUs;
  }
}
