/**
 * The configuration of the authentication schemes `digest`, `sasl`, `x509` and `ensemble`. The scheme
 * `ensemble` grants no id: it only rejects clients that ask for another ensemble.
 */

import { javaBoolean } from '../../stdlib/java/index.ts';

const PROVIDER_KEY = 'zookeeper.authProvider.';
const ENSEMBLE_PROVIDER = 'org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider';
export const X509_PROVIDER = 'org.apache.zookeeper.server.auth.X509AuthenticationProvider';
const SASL_PROVIDER = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';

/** Maps Java's hash algorithm names to Node's. The hyphen after SHA is optional. */
const HASHES: Readonly<Record<string, string>> = {
  MD5: 'md5',
  SHA: 'sha1',
  'SHA-1': 'sha1',
  'SHA-224': 'sha224',
  'SHA-256': 'sha256',
  'SHA-384': 'sha384',
  'SHA-512': 'sha512',
  'SHA-512/224': 'sha512-224',
  'SHA-512/256': 'sha512-256',
  'SHA3-224': 'sha3-224',
  'SHA3-256': 'sha3-256',
  'SHA3-384': 'sha3-384',
  'SHA3-512': 'sha3-512',
};

export interface AuthProviders {
  /** The Node.js name of the hash algorithm for the `digest` scheme. Undefined if the scheme is disabled. */
  readonly digest: string | undefined;
  /** The configured hash algorithm, if Java does not support it. The server then fails to start. */
  readonly unknownHash: string | undefined;
  /** `super:<digest>`, when set. */
  readonly superDigest: string | undefined;
  /** Set if the scheme `ensemble` is enabled. If `names` is undefined, every name is accepted. */
  readonly ensemble: { readonly names: ReadonlySet<string> | undefined } | undefined;
  /** Set if the scheme `sasl` is enabled. An ACL with the id `anyUser` matches every SASL client. */
  readonly sasl: { readonly anyUser: string | undefined } | undefined;
  /** Set if the scheme `x509` is enabled, whose ids are the subjects of certificates. */
  readonly x509: { readonly superUser: string | undefined } | undefined;
  /** The authentication schemes that are enforced for clients (`enforce.auth.schemes`). */
  readonly enforced: readonly string[];
}

export function authProviders(properties: ReadonlyMap<string, string>): AuthProviders {
  const digest = (key: string) => properties.get(`zookeeper.DigestAuthenticationProvider.${key}`);
  const isEnabled = javaBoolean(digest('enabled') ?? 'true');
  const wanted = digest('digestAlg') ?? 'SHA1';
  const hash = HASHES[wanted.toUpperCase().replace(/^SHA(?=1$|[2-5]\d\d)/, 'SHA-')];

  return {
    digest: isEnabled ? hash : undefined,
    unknownHash: hash === undefined ? wanted : undefined,
    superDigest: digest('superDigest'),
    ensemble: ensembleProvider(properties),
    sasl: hasProvider(properties, SASL_PROVIDER)
      ? { anyUser: properties.get('zookeeper.letAnySaslUserDoX') }
      : undefined,
    x509: hasProvider(properties, X509_PROVIDER)
      ? { superUser: properties.get('zookeeper.X509AuthenticationProvider.superUser') }
      : undefined,
    enforced: enforcedSchemes(properties),
  };
}

/** The keys that name a provider which is not modelled, without `zookeeper.`. */
export function unmodelledProviders(properties: ReadonlyMap<string, string>): readonly string[] {
  const modelled =
    /^org\.apache\.zookeeper\.server\.auth\.(Digest|Ensemble|IP|SASL|X509)AuthenticationProvider$/;
  return [...properties]
    .filter(([key, name]) => key.startsWith(PROVIDER_KEY) && !modelled.test(name))
    .map(([key]) => key.replace('zookeeper.', ''));
}

function hasProvider(properties: ReadonlyMap<string, string>, className: string): boolean {
  return [...properties].some(
    ([key, value]) => key.startsWith(PROVIDER_KEY) && value === className,
  );
}

function enforcedSchemes(properties: ReadonlyMap<string, string>): readonly string[] {
  const isTrue = (key: string) => javaBoolean(properties.get(`zookeeper.${key}`));
  if (isTrue('sessionRequireClientSASLAuth')) return ['sasl'];
  if (!isTrue('enforce.auth.enabled')) return [];
  const schemes = properties.get('zookeeper.enforce.auth.schemes') ?? '';
  return schemes.split(',').map((scheme) => scheme.trim());
}

function ensembleProvider(properties: ReadonlyMap<string, string>): AuthProviders['ensemble'] {
  if (!hasProvider(properties, ENSEMBLE_PROVIDER)) return undefined;
  const names = properties.get('zookeeper.ensembleAuthName');
  return {
    names: names === undefined ? undefined : new Set(names.split(',').map((name) => name.trim())),
  };
}
