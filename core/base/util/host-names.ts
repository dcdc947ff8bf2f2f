/** The one name under which the terminal and the page show each host: without a domain that all share. */

const IP_ADDRESS = /^[\d.]+$/;
export const ADDRESS_IN_TEXT = /\b\d{1,3}(?:\.\d{1,3}){3}\b/g;
const NAME_IN_TEXT = /\w[\w-]*(?:\.\w[\w-]*)+/g;

export interface ShortHostNames {
  /** What the names leave out, such as `prod.example.com`. Empty if they are shown in full. */
  readonly domain: string;
  /** The display name of a host. Any other name is returned as it is. */
  of(host: string): string;
  /** Replaces the full names of hosts in a text. */
  inText(text: string): string;
}

/** `hosts` are all hosts of a cluster. A name without a domain, or an address, stays as it is. */
export function hostNames(hosts: readonly string[]): ShortHostNames {
  const qualifiedHosts = hosts.filter((host) => host.includes('.') && !IP_ADDRESS.test(host));
  const shorten = (host: string, domain: string) => host.slice(0, -domain.length - 1);
  const canOmit = (domain: string) =>
    qualifiedHosts.every(
      (host) => host.endsWith(`.${domain}`) && !hosts.includes(shorten(host, domain)),
    );
  const domain = domainsOf(qualifiedHosts[0] ?? '').find(canOmit) ?? '';
  const shortNames = new Map(
    domain === '' ? [] : qualifiedHosts.map((host) => [host, shorten(host, domain)]),
  );
  const displayName = (host: string) => shortNames.get(host) ?? host;
  return {
    domain,
    of: displayName,
    inText: (text) => (domain === '' ? text : text.replace(NAME_IN_TEXT, displayName)),
  };
}

/** The domains of a host, the longest first. */
function domainsOf(host: string): string[] {
  const labels = host.split('.');
  return labels.slice(1).map((_, at) => labels.slice(at + 1).join('.'));
}
