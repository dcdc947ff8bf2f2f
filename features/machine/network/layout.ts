/** What the network needs to know about a cluster. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Attachments } from '../../../core/plugin/declarations/attachments.ts';

export interface NetworkLayout {
  /** One entry for each address that a host has had, oldest first. */
  readonly hosts: readonly HostPlan[];
  /** Set if hosts are the containers of a Compose project. */
  readonly compose?: { readonly attachments: Attachments };
  readonly network: {
    readonly unreachable: 'silent' | 'neighbour';
    /** Set for the user's processes, and unset for Apache's software. */
    readonly isolated?: true;
  };
}
