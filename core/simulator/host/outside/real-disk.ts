/** A host whose real processes have a disk of their own passes on each command that affects its disk. */

import type { PlainValue } from '../../kernel/codec.ts';
import type { HostCommand } from '../control/control.ts';
import type { Host } from '../host.ts';
import type { WatchedCall } from './real-calls.ts';
import { sendOutside } from './send-outside.ts';

export type DiskCommand =
  | Extract<HostCommand, { verb: 'disk' | 'write-back' }>
  | { readonly verb: 'power-failure'; readonly tearingFault?: string };

export type CallCommand =
  /** From now on, the disk holds these calls and no others. */
  | { readonly verb: 'watch'; readonly calls: readonly WatchedCall[] }
  | { readonly verb: 'release'; readonly number: number };

/** Call before executing the command, so that a power failure stops the disk before it kills the processes. */
export function mirrorDiskCommand(machine: Host, control: HostCommand): void {
  if (!machine.options.standIns?.hasRealDisk) return;

  const command = diskCommandOf(control, machine);
  if (command) sendToRealDisk(machine, command);
}

export function sendToRealDisk(machine: Host, command: DiskCommand | CallCommand): void {
  const { net, lane, options } = machine;
  if (options.standIns?.hasRealDisk)
    sendOutside(machine, ['disk', [net.hostName, command as PlainValue, lane.now]]);
}

function diskCommandOf(control: HostCommand, { powered, net }: Host): DiskCommand | undefined {
  switch (control.verb) {
    case 'write-back':
      return control;
    case 'disk':
      // The directory is one of the simulated disk.
      return control.directory === undefined ? control : undefined;
    case 'power': {
      const { on, tearingFault } = control;
      if (on || !powered) return undefined;
      return { verb: 'power-failure', ...(tearingFault !== undefined && { tearingFault }) };
    }
    case 'address': {
      const { host, address, previous } = control.change;
      const losesPower = powered && host === net.hostName && address !== previous;
      return losesPower ? { verb: 'power-failure' } : undefined;
    }
    default:
      return undefined;
  }
}
