/**
 * The names that one host knows for the others.
 *
 * A container of a Compose project has names only while it runs, and only in the networks that it shares with the one
 * who asks. That one gets a name of several replicas from DNS, in a random order, and all others from /etc/hosts too.
 */

import { chmodSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { type HostPlan, namesOf } from '../../../core/plugin/cluster-plan.ts';
import {
  type Attachment,
  attachmentOf,
  sharedNetworks,
} from '../../../core/plugin/declarations/attachments.ts';
import type { AddressChange } from '../../../core/simulator/host/network/address-change.ts';
import type { AddressesByName } from '../keeper/network-protocol.ts';
import { kernelNameOf } from '../namespaces/host-namespaces.ts';
import type { NetworkLayout } from './layout.ts';
import { LOOPBACK } from './loopback.ts';

interface Peer {
  readonly host: string;
  readonly names: readonly string[];
  /** Those that it keeps while its container is down. */
  readonly lastingNames: readonly string[];
  address: string;
  isResolvable: boolean;
}

export class HostNames {
  readonly recordsFile: string;
  readonly attachment: Attachment | undefined;
  private readonly peers: readonly Peer[];
  private runningHosts: ReadonlySet<string> = new Set();
  private hostsText = '';

  /** @param directory gets the file `hosts` */
  constructor(
    private readonly host: string,
    layout: NetworkLayout,
    private readonly directory: string,
  ) {
    this.recordsFile = join(directory, 'records.json');
    this.attachment = attachmentOf(layout.compose?.attachments, host);
    this.peers = layout.hosts.map((plan) =>
      this.peerOf(plan, attachmentOf(layout.compose?.attachments, plan.name)),
    );

    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'hosts'), '');
    chmodSync(join(directory, 'hosts'), 0o644);
    this.write();
  }

  changeAddress({ host, address, isResolvable }: AddressChange): void {
    const peer = this.peers.find((candidate) => candidate.host === host)!;
    peer.address = address;
    peer.isResolvable = isResolvable || host === this.host;
    this.write();
  }

  /** @param hosts those whose container is running */
  setRunning(hosts: ReadonlySet<string>): void {
    this.runningHosts = hosts;
    this.write();
  }

  private peerOf(plan: HostPlan, theirs: Attachment | undefined): Peer {
    const { name: host, address } = plan;
    const plainNames = unique([...namesOf(plan), kernelNameOf(host)]);
    const peer = { host, address, isResolvable: true };
    if (!theirs) return { ...peer, names: plainNames, lastingNames: plainNames };

    const own = this.attachment;
    if (!own) return { ...peer, names: plainNames, lastingNames: [host] };

    const { hostname, domain } = theirs;
    const lastingNames =
      theirs !== own ? [] : domain ? [`${hostname}.${domain}`, hostname] : [hostname];
    const networks = sharedNetworks(own, theirs);
    const linked = own.links.filter((link) => link.host === host && networks.length > 0);
    const names = [
      ...networks.flatMap((name) => theirs.networks[name]!),
      ...linked.map(({ name }) => name),
    ];
    return { ...peer, names: unique([...lastingNames, ...names]), lastingNames };
  }

  private currentNamesOf({ host, names, lastingNames, isResolvable }: Peer): readonly string[] {
    if (!isResolvable) return [];
    return this.runningHosts.has(host) ? names : lastingNames;
  }

  private write(): void {
    // The file is mounted and in use, so it can be neither replaced nor truncated. Blank lines cover the old text.
    this.hostsText = this.formatHosts().padEnd(this.hostsText.length, '\n');
    writeFileSync(join(this.directory, 'hosts'), this.hostsText, { flag: 'r+' });
    if (!this.attachment) return;

    writeFileSync(`${this.recordsFile}.new`, JSON.stringify(this.records()));
    renameSync(`${this.recordsFile}.new`, this.recordsFile);
  }

  private formatHosts(): string {
    const { attachment, peers } = this;
    const extraHosts = attachment?.extraHosts ?? [];
    const isLeftOut = (name: string, owner: Peer) =>
      !owner.lastingNames.includes(name) &&
      (extraHosts.some((extra) => extra.name === name) ||
        peers.some((other) => other !== owner && other.names.includes(name)));

    const ofPeers = peers.flatMap((peer) => {
      const names = this.currentNamesOf(peer).filter(
        (name) => !attachment || !isLeftOut(name, peer),
      );
      return names.length > 0 ? `${peer.address} ${names.join(' ')}` : [];
    });
    const lines = [
      `${LOOPBACK} localhost`,
      ...(attachment ? ['::1 localhost ip6-localhost ip6-loopback'] : []),
      ...extraHosts.map(({ name, address }) => `${address} ${name}`),
      ...ofPeers,
    ];
    return `${lines.join('\n')}\n`;
  }

  private records(): AddressesByName {
    const addresses = new Map<string, string[]>();
    for (const peer of this.peers) {
      for (const name of this.currentNamesOf(peer))
        addresses.getOrInsert(name.toLowerCase(), []).push(peer.address);
    }
    return Object.fromEntries(addresses);
  }
}
