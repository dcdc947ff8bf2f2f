/** Verifies certificate chains and host names, with Java's rules and messages. */

import { javaDate } from '../../stdlib/java/index.ts';
import type { Certificate } from './certificate.ts';
import { commonName } from './distinguished-name.ts';
import type { CertificateRejection } from './tls-error.ts';

export const PKIX_NO_PATH =
  'PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: unable to find valid certification path to requested target';
export const PKIX_NOT_VALID =
  'PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed';

/** @returns why the chain is rejected, or undefined if it is trusted */
export function refusalOf(
  chain: readonly Certificate[],
  trusted: readonly Certificate[],
  nowMs: number,
): CertificateRejection | undefined {
  // A certificate that is in the trust store is accepted even if it has expired.
  const [own] = chain;
  if (own && trusted.some((certificate) => isSameCertificate(certificate, own))) return undefined;

  const path: Certificate[] = [];
  const issuerInChain = (signed: Certificate) =>
    chain.find(
      (issuer) => !path.includes(issuer) && issuer.isAuthority && hasSigned(issuer, signed),
    );

  for (let last = own; last !== undefined; last = issuerInChain(last)) {
    path.push(last);
    if (trusted.some((issuer) => hasSigned(issuer, last))) return expiryOf(path, nowMs);
  }

  return {
    alert: 'certificate_unknown',
    message: PKIX_NO_PATH,
    causes: [`sun.security.validator.ValidatorException: ${PKIX_NO_PATH}`],
  };
}

/** Checks the validity periods. If several certificates fail, reports the closest to the root, as Java does. */
function expiryOf(path: readonly Certificate[], nowMs: number): CertificateRejection | undefined {
  const invalid = path.findLast(({ fromMs, untilMs }) => nowMs < fromMs || nowMs > untilMs);
  if (invalid === undefined) return undefined;

  const isOver = nowMs > invalid.untilMs;
  const why = isOver
    ? `CertificateExpiredException: NotAfter: ${javaDate(invalid.untilMs)}`
    : `CertificateNotYetValidException: NotBefore: ${javaDate(invalid.fromMs)}`;

  return {
    alert: isOver ? 'certificate_expired' : 'bad_certificate',
    message: PKIX_NOT_VALID,
    causes: [
      `sun.security.validator.ValidatorException: ${PKIX_NOT_VALID}`,
      'java.security.cert.CertPathValidatorException: validity check failed',
      `java.security.cert.${why}`,
    ],
  };
}

function hasSigned(issuer: Certificate, certificate: Certificate): boolean {
  if (issuer.subject !== certificate.issuer) return false;
  return certificate.issuerKeyId === undefined || issuer.keyId === undefined
    ? !isSelfSigned(certificate)
    : certificate.issuerKeyId === issuer.keyId;
}

const isSelfSigned = ({ subject, issuer }: Certificate): boolean => subject === issuer;

export function isSameCertificate(first: Certificate, second: Certificate): boolean {
  const [a, b] = [first.der, second.der];
  return a.length === b.length && a.every((byte, at) => byte === b[at]);
}

export interface TlsPeer {
  readonly host: string;
  readonly address: string;
}

/** @returns undefined if the certificate is valid for this host name or address */
export function verifyHostName(
  certificate: Certificate,
  { host, address }: TlsPeer,
): CertificateRejection | undefined {
  if (isFor(certificate, 'ip', address) || isFor(certificate, 'dns', host)) return undefined;

  const message = 'Failed to verify both host address and host name';
  return {
    alert: 'certificate_unknown',
    message,
    causes: [
      `java.security.cert.CertificateException: ${message}`,
      `javax.net.ssl.SSLPeerUnverifiedException: Certificate for <${host}> doesn't match ${names(certificate)}`,
    ],
  };
}

function names({ subject, names: all }: Certificate): string {
  const values = all.map((name) => name.replace(/^\w+:/, ''));
  return all.length > 0
    ? `any of the subject alternative names: [${values.join(', ')}]`
    : `common name of the certificate subject: ${commonName(subject)}`;
}

/** Matches the alternative names, or the common name if the certificate has no alternative names. */
export function isFor(
  { subject, names: all }: Certificate,
  kind: 'dns' | 'ip',
  wanted: string,
): boolean {
  if (all.length === 0) return matches(commonName(subject) ?? '', wanted);
  return all.some(
    (name) => name.startsWith(`${kind}:`) && matches(name.slice(kind.length + 1), wanted),
  );
}

/** Matches a host name. The `*` in `*.example.com` matches exactly one label. */
function matches(pattern: string, host: string): boolean {
  const [a, b] = [pattern.toLowerCase(), host.toLowerCase()];
  return (
    a === b || (a.startsWith('*.') && b.includes('.') && a.slice(1) === b.slice(b.indexOf('.')))
  );
}
