/** The parts of a principal such as `nn/m1.example.com@EXAMPLE.COM` (`KerberosName`). */

interface KerberosName {
  readonly service: string;
  readonly host?: string | undefined;
  readonly realm?: string | undefined;
}

/** Parses a principal. Returns undefined if it is malformed. */
export function kerberosName(text: string): KerberosName | undefined {
  const match = /^([^/@]*)(?:\/([^/@]*))?@([^/@]*)$/.exec(text);
  if (match) return { service: match[1]!, host: match[2], realm: match[3] };
  return text.includes('@') ? undefined : { service: text };
}

/**
 * Returns the id under which an authenticated client appears in ACLs. A principal is shortened only if it
 * is in the server's realm.
 */
export function authorizedId(
  name: string,
  defaultRealm: string | undefined,
  properties: ReadonlyMap<string, string>,
): string {
  const parsed = kerberosName(name);
  if (!parsed || (parsed.realm !== undefined && parsed.realm !== defaultRealm)) return name;
  const removes = (part: string) =>
    properties.get(`zookeeper.kerberos.remove${part}FromPrincipal`) === 'true';
  const host = parsed.host === undefined || removes('Host') ? '' : `/${parsed.host}`;
  const realm = parsed.realm === undefined || removes('Realm') ? '' : `@${parsed.realm}`;
  return `${parsed.service}${host}${realm}`;
}
