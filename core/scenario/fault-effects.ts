/**
 * The effects of a fault that a real process may not feel.
 *
 * A real process is a program with a `command`, which has the machine's clock, and may have its disk. This file
 * only lists what a fault changes; real-members.ts decides which of those changes miss such a process.
 */

import type { Selector } from '../plugin/matchers/selector.ts';
import type { HostCommand } from '../simulator/host/control/control.ts';

export interface LinkEffect {
  readonly kind: 'link';
  readonly ends: readonly [from: string, to: string];
  /** Empty for all ports. */
  readonly ports: readonly number[];
}

export interface HostEffect {
  /**
   * `directory`: a disk fault that is limited to one. `data-loss`: a power failure drops unsynced data. `names`: the
   * host's name resolves differently, or not at all.
   */
  readonly kind: 'disk' | 'directory' | 'clock' | 'data-loss' | 'names';
  readonly host: string;
}

export type FaultEffect = LinkEffect | HostEffect;

export interface SentCommand {
  readonly host: string;
  readonly control: HostCommand;
}

/** Derives the effects of any fault from the commands that it has sent to hosts. */
export function effectsOf(sent: readonly SentCommand[]): FaultEffect[] {
  const wasSent = (host: string, verb: HostCommand['verb']) =>
    sent.some((other) => other.host === host && other.control.verb === verb);

  return sent.flatMap(({ host, control }): FaultEffect[] => {
    switch (control.verb) {
      case 'link': {
        const { from, to, ports } = control.rule;
        return from.includes(host) ? linksBetween([host], to, ports) : [];
      }
      case 'disk':
        return [{ kind: control.directory === undefined ? 'disk' : 'directory', host }];
      case 'clock':
        return [{ kind: 'clock', host }];
      case 'power':
        // `write-back` syncs the disk, so a power failure that comes with it loses no data.
        return control.on || wasSent(host, 'write-back') ? [] : [{ kind: 'data-loss', host }];
      case 'address':
        // Ignore a name resolution change if the fault also changes the host's power: it is unreachable anyway.
        if (control.change.host !== host || wasSent(host, 'power')) return [];
        return [{ kind: 'names', host }];
      default:
        return [];
    }
  });
}

/** Whether the commands only impair links or disks, or pause processes, which leaves no trace if it ends at once. */
export function harmsOnlyWhileActive(sent: readonly SentCommand[]): boolean {
  const isReversible = ({ control }: SentCommand) =>
    control.verb === 'link' ||
    control.verb === 'disk' ||
    (control.verb === 'signal' && control.signal === 'STOP');
  return sent.length > 0 && sent.every(isReversible);
}

interface FaultOptions {
  readonly host?: Selector;
  readonly dir?: string;
  readonly between?: readonly Selector[];
  readonly from?: Selector;
  readonly to?: Selector;
  readonly ports?: readonly number[];
}

/** Resolves selectors to groups of hosts. Undefined if they are not known yet. */
export type GroupResolver = (
  selectors: readonly Selector[],
) => readonly (readonly string[])[] | undefined;

/** Predicts the effects of some built-in faults, so that validation can reject them before anything is started. */
export function predictEffects(
  fault: string,
  { host, dir, between, from, to, ports = [] }: FaultOptions,
  resolve: GroupResolver,
): FaultEffect[] {
  if (host && (fault === 'disk' || fault === 'clock')) {
    const kind = fault === 'disk' && dir ? 'directory' : fault;
    return (resolve([host]) ?? []).flat().map((name) => ({ kind, host: name }));
  }
  if (!['partition', 'delay', 'loss'].includes(fault)) return [];

  const oneWayEnds = from && to ? [from, to] : [];
  const groups = resolve(between ?? oneWayEnds) ?? [];
  return groups.flatMap((group, index) =>
    linksBetween(group, groups.slice(index + 1).flat(), ports),
  );
}

function linksBetween(
  senders: readonly string[],
  receivers: readonly string[],
  ports: readonly number[],
): LinkEffect[] {
  return senders.flatMap((from) =>
    receivers
      .filter((to) => to !== from)
      .map((to): LinkEffect => ({ kind: 'link', ends: [from, to], ports })),
  );
}
