/** Which containers of a Compose project reach each other, and by which names. */

/** By host. A host without an entry, such as that of the clients, reaches all others. */
export type Attachments = Readonly<Record<string, Attachment>>;

export interface Attachment {
  /** What `hostname` prints in its container. */
  readonly hostname: string;
  readonly domain: string | undefined;
  /** Its names in each of its networks. */
  readonly networks: Readonly<Record<string, readonly string[]>>;
  /** The names that only this container knows for another host. */
  readonly links: readonly { readonly name: string; readonly host: string }[];
  /** Whether the service declares port 53/udp. */
  readonly isNameServer: boolean;
  readonly extraHosts: readonly { readonly name: string; readonly address: string }[];
}

export function attachmentOf(all: Attachments | undefined, host: string): Attachment | undefined {
  return all && Object.hasOwn(all, host) ? all[host] : undefined;
}

export function sharedNetworks(one: Attachment, other: Attachment): string[] {
  return Object.keys(one.networks).filter((name) => Object.hasOwn(other.networks, name));
}
