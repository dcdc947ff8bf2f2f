/** A host whose real processes have a disk of their own passes on each command that affects its disk. */

import type { PlainValue } from '../../kernel/codec.ts';
import type { HostCommand } from '../control/control.ts';
import type { Host } from '../host.ts';
import { sendOutside } from './stand-ins.ts';

export type DiskCommand =
  | Extract<HostCommand, { verb: 'disk' | 'write-back' }>
  | { readonly verb: 'power-failure'; readonly tearingFault?: string };

/** Call before executing the command, so that a power failure stops the disk before it kills the processes. */
export function mirrorDiskCommand(machine: Host, control: HostCommand): void {
  if (!machine.options.standIns?.hasRealDisk) return;

  const command = diskCommandOf(control, machine);
  if (command)
    sendOutside(machine, ['disk', [machine.net.hostName, command as PlainValue, machine.lane.now]]);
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
