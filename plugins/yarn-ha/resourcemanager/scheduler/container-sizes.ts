/** How large a container may be. */

import type { System } from '../../../../core/plugin/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import { YARN_EXCEPTIONS } from '../../protocols/exceptions.ts';
import { type Resource, resourceText } from '../../records/resource.ts';
import type { SchedulerNode } from './scheduler-node.ts';

export interface SizeLimits {
  readonly minimum: Resource;
  readonly maximum: Resource;
  /** The grace period after startup, while nodes register, during which node sizes do not lower `maximum`. */
  readonly nodesReturnMs: number;
}

export class ContainerSizes {
  private readonly startedAt: number;

  constructor(
    private readonly sys: System,
    private readonly limits: () => SizeLimits,
    private readonly nodes: ReadonlyMap<string, SchedulerNode>,
  ) {
    this.startedAt = sys.clock.monotonic();
  }

  /** `getMaxAllowedAllocation`: no container is larger than the largest node. */
  get most(): Resource {
    const { maximum, nodesReturnMs } = this.limits();
    const isStarting = this.sys.clock.monotonic() - this.startedAt <= nodesReturnMs;
    if (isStarting || this.nodes.size === 0) return maximum;
    const nodes = [...this.nodes.values()].map(({ capability }) => capability);
    return {
      memoryMb: Math.min(maximum.memoryMb, Math.max(...nodes.map(({ memoryMb }) => memoryMb))),
      vcores: Math.min(maximum.vcores, Math.max(...nodes.map(({ vcores }) => vcores))),
    };
  }

  /**
   * `SchedulerUtils.normalizeAndValidateRequest`: memory is rounded up to a multiple of the minimum.
   * @throws JavaException InvalidResourceRequestException
   */
  normalize({ memoryMb, vcores }: Resource): Resource {
    const { minimum, maximum } = this.limits();
    const { most } = this;
    const kind = memoryMb > most.memoryMb ? 'memory-mb' : vcores > most.vcores && 'vcores';
    if (kind) {
      const asked = resourceText({ memoryMb, vcores });
      const message = `Invalid resource request! Cannot allocate containers as requested resource is greater than maximum allowed allocation. Requested resource type=[${kind}], Requested resource=${asked}, maximum allowed allocation=${resourceText(most)}, please note that maximum allowed allocation is calculated by scheduler based on maximum resource of registered NodeManagers, which might be less than configured maximum allocation=${resourceText(maximum)}`;
      throw new JavaException(YARN_EXCEPTIONS.invalidResourceRequest, message);
    }

    const step = minimum.memoryMb;
    return {
      memoryMb: Math.min(most.memoryMb, Math.max(step, Math.ceil(memoryMb / step) * step)),
      vcores: Math.max(minimum.vcores, vcores),
    };
  }
}
