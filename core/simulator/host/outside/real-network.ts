/** A host whose real processes have a network of their own passes on each command that changes its network. */

import type { PlainValue } from '../../kernel/codec.ts';
import type { HostCommand } from '../control/control.ts';
import type { Host } from '../host.ts';
import { sendOutside } from './send-outside.ts';

const NETWORK_VERBS = ['link', 'unlink', 'power', 'address'] as const;

export type NetworkCommand = Extract<HostCommand, { verb: (typeof NETWORK_VERBS)[number] }>;

/** Call before executing the command, so that a power failure cuts the link before it kills the processes. */
export function mirrorNetworkCommand(machine: Host, command: HostCommand): void {
  if (!machine.options.standIns?.hasRealNetwork) return;
  if (NETWORK_VERBS.some((verb) => verb === command.verb))
    sendOutside(machine, ['network', [machine.net.hostName, command as unknown as PlainValue]]);
}
