/** The network of one real host: its link to the bridge, its addresses and its link faults, which outlast a reboot. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { attachmentOf, sharedNetworks } from '../../../core/plugin/declarations/attachments.ts';
import type { AddressChange } from '../../../core/simulator/host/network/address-change.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import type { IsolatedNetwork } from '../namespaces/isolated-network.ts';
import {
  firewallScript,
  type InboundRule,
  inboundRules,
  isDelay,
  reflectorScript,
  type TcpEndpoint,
} from './firewall.ts';
import type { NetworkLayout } from './layout.ts';
import {
  addressScript,
  bridgePortOf,
  connectScript,
  disconnectScript,
  plugScript,
} from './scripts.ts';

const IP = ['ip', '-batch', '-'];
const NFT = ['nft', '-f', '-'];

/** Changes take effect at the next `connect` or `apply`. Its promises reject with `real/no-isolation`. */
export class HostNetwork {
  simulatedServers: readonly TcpEndpoint[] = [];
  private rules: readonly LinkRule[];
  /** A process in the host's network namespace. Undefined while the host is disconnected. */
  private pid: number | undefined;
  /** The last script that each tool has run in that namespace. */
  private readonly applied = new Map<readonly string[], string>();
  /** Whether a delay has been in force since the host was connected. */
  private hasDelayed = false;
  private isPlugged = true;

  constructor(
    private readonly isolation: IsolatedNetwork,
    public plan: HostPlan,
    /** `cluster.hosts` gains an entry whenever a host gets a new address. */
    public cluster: NetworkLayout,
  ) {
    this.rules = separatingRules(plan.name, cluster);
  }

  get isConnected(): boolean {
    return this.pid !== undefined && this.isPlugged;
  }

  get inboundRules(): InboundRule[] {
    return inboundRules(this.plan, this.cluster, this.rules);
  }

  addRule(rule: LinkRule): void {
    this.rules = [...this.rules, rule];
  }

  removeRule(id: string): void {
    this.rules = this.rules.filter((rule) => rule.id !== id);
  }

  changeAddress({ host, address, previous }: AddressChange): void {
    if (address === previous) return;
    const { hosts } = this.cluster;
    const moved = { ...hosts.find(({ name }) => name === host)!, address };
    this.cluster = { ...this.cluster, hosts: [...hosts, moved] };
    if (host === this.plan.name) this.plan = moved;
  }

  /** Attaches the new network namespace of process `pid` to the bridge. */
  async connect(pid: number): Promise<void> {
    await this.isolation.configure(IP, connectScript(this.plan, pid));
    this.pid = pid;
    this.applied.clear();
    this.hasDelayed = false;
    await this.apply();
  }

  /** Call before killing the host's processes. Otherwise the kernel would notify peers when it closes their sockets. */
  async disconnect(): Promise<void> {
    this.pid = undefined;
    await this.isolation.configure(IP, disconnectScript(this.plan));
  }

  /** Unlike `disconnect`, this lets the host's sockets go on. */
  async setPlugged(isPlugged: boolean): Promise<void> {
    this.isPlugged = isPlugged;
    await this.isolation.configure(IP, plugScript(this.plan, isPlugged));
  }

  /** The firewall comes first, so that no packet slips through a new link or route. */
  async apply(): Promise<void> {
    const rules = this.inboundRules;
    if (this.pid !== undefined && !this.hasDelayed && rules.some(isDelay)) {
      await this.isolation.configure(NFT, reflectorScript(bridgePortOf(this.plan)));
      this.hasDelayed = true;
    }

    const { isNameServer } = attachmentOf(this.cluster.compose?.attachments, this.plan.name) ?? {};
    const { simulatedServers, hasDelayed } = this;
    const firewall = firewallScript(rules, simulatedServers, { hasDelayed, isNameServer });
    await this.runIfChanged(NFT, firewall);
    await this.runIfChanged(IP, addressScript(this.plan, this.cluster));
  }

  /** Of a script that extends the last one, only the new lines run. A deletion would make `nft` take five times as long. */
  private async runIfChanged(tool: readonly string[], script: string): Promise<void> {
    const applied = this.applied.get(tool) ?? '';
    const rest = script.startsWith(applied) ? script.slice(applied.length) : script;
    if (this.pid === undefined || rest === '') return;

    await this.isolation.configure(tool, rest, this.pid);
    this.applied.set(tool, script);
  }
}

/** Docker drops the packets between containers that share no network. */
function separatingRules(host: string, { compose }: NetworkLayout): LinkRule[] {
  const own = attachmentOf(compose?.attachments, host);
  if (!own) return [];

  const strangers = Object.entries(compose!.attachments).flatMap(([name, other]) =>
    sharedNetworks(own, other).length === 0 ? name : [],
  );
  return [{ id: 'networks', from: strangers, to: [host], ports: [], cut: true }];
}
