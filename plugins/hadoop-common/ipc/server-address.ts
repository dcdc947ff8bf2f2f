/**
 * The cached IP address of a server. An IPC client resolves the name again only after a failed connect.
 * Releases differ in the details.
 */

import type { System } from '../../../core/plugin/index.ts';
import { addressOf, formatSocketAddress, pinnedAddress } from './net-utils.ts';
import type { NetAddress } from './types.ts';

/** The ids under which the release table lists the differences in address resolution. */
export const IPC_BEHAVIOURS = {
  noExtraAttempt: 'ipc-no-extra-attempt-after-address-change',
  staysUnresolved: 'ipc-stays-unresolved',
  forgetsNewAddress: 'ipc-forgets-new-address',
  keepsLastAddress: 'ipc-keeps-last-address',
} as const;

export function hasBehaviour(sys: System, name: keyof typeof IPC_BEHAVIOURS): boolean {
  return sys.release.behaviours.includes(IPC_BEHAVIOURS[name]);
}

export class ServerAddress {
  /** @param ip undefined if the name did not resolve */
  constructor(
    private readonly sys: System,
    private readonly address: NetAddress,
    public ip = pinnedAddress(sys, address),
  ) {}

  /** Returns the address for a new connection. Old releases get a copy, so the proxy never learns a changed IP. */
  forConnection(): ServerAddress {
    const isCopy = hasBehaviour(this.sys, 'forgetsNewAddress');
    return isCopy ? new ServerAddress(this.sys, this.address) : this;
  }

  /** Looks the name up again. Returns whether the address has changed. */
  refresh(): boolean {
    const ip = addressOf(this.sys, this.address.host);
    if (ip === this.ip) return false;
    if (ip === undefined && hasBehaviour(this.sys, 'keepsLastAddress')) return false;
    this.ip = ip;
    return true;
  }

  toString(): string {
    return formatSocketAddress(this.address, this.ip);
  }
}
