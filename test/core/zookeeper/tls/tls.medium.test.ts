/**
 * TLS between simulated hosts: who is refused, and why, as recorded from ZooKeeper 3.8.0 and Java 17.
 * `clusters/zk-tls` plays whole ensembles.
 */

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Certificate,
  type CertificateDraft,
  readCertificate,
} from '../../../../core/zookeeper/tls/certificate.ts';
import { DerError } from '../../../../core/zookeeper/tls/der.ts';
import { encodeName } from '../../../../core/zookeeper/tls/distinguished-name.ts';
import {
  type Entry,
  readKeyStore,
  readPem,
  writeKeyStore,
} from '../../../../core/zookeeper/tls/key-store.ts';
import { readMessage } from '../../../../core/zookeeper/tls/messages.ts';
import {
  simulatedCertificate,
  simulatedKeys,
} from '../../../../core/zookeeper/tls/simulated-keys.ts';
import { refusalOf, verifyHostName } from '../../../../core/zookeeper/tls/trust.ts';
import { formatCertificate } from '../../../../plugins/zookeeper/commands/openssl-text.ts';
import { play } from '../../../support/play.ts';

const [YEAR_2020, YEAR_2025, YEAR_2030] = [2020, 2025, 2030].map((year) => Date.UTC(year, 0)) as [
  number,
  number,
  number,
];

function certificate(subject: string, more: Partial<CertificateDraft> = {}): Certificate {
  const { publicKey } = simulatedKeys(`${subject} ${more.fromMs}`);
  const usual = { fromMs: YEAR_2020, untilMs: YEAR_2030, names: [], isAuthority: false };
  return simulatedCertificate({ ...usual, subject, publicKey, ...more });
}

const CA = certificate('CN=CA', { isAuthority: true });
const OTHER_CA = certificate('CN=CA', { isAuthority: true, fromMs: YEAR_2020 + 1_000 });
const SIGNED = certificate('CN=m1', { issuer: CA });
const OLD = certificate('CN=m1', { issuer: CA, untilMs: YEAR_2025 - 1_000 });
const EARLY = certificate('CN=m1', { issuer: CA, fromMs: YEAR_2025 + 1_000 });
const MIDDLE = certificate('CN=Middle', { issuer: CA, isAuthority: true });
const BELOW = certificate('CN=m1', { issuer: MIDDLE });

test.each([
  ['signed by a trusted authority', [SIGNED], [CA], undefined],
  ['signed by one below it', [BELOW, MIDDLE], [CA], undefined],
  ['the one between is missing', [BELOW], [CA], 'unable to find valid certification path'],
  ['nobody is trusted', [SIGNED, CA], [], 'unable to find valid certification path'],
  ['another authority with the same name', [SIGNED], [OTHER_CA], 'unable to find valid'],
  ['expired', [OLD], [CA], 'CertificateExpiredException: NotAfter: Tue Dec 31 23:59:59 UTC 2024'],
  ['expired, and itself trusted', [OLD], [OLD], undefined],
  ['not yet valid', [EARLY], [CA], 'CertificateNotYetValidException: NotBefore: Wed Jan 01'],
])('a certificate chain is validated: %s', (_, chain, trusted, why) => {
  const refusal = refusalOf(chain, trusted, YEAR_2025);
  if (why === undefined) expect(refusal).toBeUndefined();
  else expect([refusal?.message, ...(refusal?.causes ?? [])].join('\n')).toContain(why);
});

const NAMES = ['dns:m1.lab', 'dns:*.example.com', 'ip:10.0.0.1'];

test.each([
  ['m1.lab', '10.0.0.9', NAMES, true],
  ['M1.LAB', '10.0.0.9', NAMES, true],
  ['m2', '10.0.0.1', NAMES, true],
  ['a.example.com', '10.0.0.9', NAMES, true],
  ['a.b.example.com', '10.0.0.9', NAMES, false],
  ['m1', '10.0.0.9', NAMES, false],
  ['m1', '10.0.0.9', [], true],
])('hostname verification checks a certificate for %s at %s', (host, address, names, isRight) => {
  const refusal = verifyHostName(certificate('CN=m1,O=Lab', { names }), { host, address });
  expect(refusal === undefined).toBe(isRight);
});

test('distinguished names are formatted as in Java', () => {
  const [real] = readPem(readFileSync('test/fixtures/tls/server.pem', 'utf8'));
  expect(real!.chain[0]).toMatchObject({
    subject: 'CN=localhost',
    names: ['dns:localhost', 'ip:127.0.0.1'],
    fromMs: expect.any(Number),
  });
  for (const name of ['CN=alice,O=Lab', 'CN=a\\,b,OU=\\+\\"x,C=DE', 'CN=Übung']) {
    expect(certificate(name).subject).toBe(name);
  }
  expect(certificate('cn = m1 , o="a, b"').subject).toBe('CN=m1,O=a\\, b');
  for (const name of ['eve', '', 'CN', 'X=1', 'CN=a,,O=b'])
    expect(encodeName(name)).toBeUndefined();
});

test('openssl prints a certificate as the real one does', () => {
  // `openssl x509 -text` of OpenSSL 3.0.19, without the lines of the key and the signature.
  const text = formatCertificate(certificate('CN=m1,O=Lab', { issuer: CA, names: ['dns:m1'] }));
  const lines = text!.split('\n').filter((line) => !/^ +([\da-f]{2}:)+([\da-f]{2})?$/.test(line));
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "Certificate:
        Data:
            Version: 3 (0x2)
            Serial Number: 4618209016255040212 (0x40172ca1c8634ad4)
            Signature Algorithm: sha256WithRSAEncryption
            Issuer: CN = CA
            Validity
                Not Before: Jan  1 00:00:00 2020 GMT
                Not After : Jan  1 00:00:00 2030 GMT
            Subject: O = Lab, CN = m1
            Subject Public Key Info:
                Public Key Algorithm: rsaEncryption
                    Public-Key: (2048 bit)
                    Modulus:
                    Exponent: 65537 (0x10001)
            X509v3 extensions:
                X509v3 Authority Key Identifier: 
                    A2:3F:07:0C:69:C4:02:5B:E4:F5:DA:5A:3C:9B:52:0F:F0:50:9E:B6
                X509v3 Subject Alternative Name: 
                    DNS:m1
                X509v3 Subject Key Identifier: 
                    B2:6B:AD:FA:FF:B9:C4:54:27:AB:92:71:FA:E0:2A:2B:39:6D:68:30
        Signature Algorithm: sha256WithRSAEncryption
        Signature Value:
    "
  `);
});

test('every key store can be read back, but only with its password', async () => {
  const word = fc.string({ unit: 'binary', minLength: 1, maxLength: 12 });
  const aliases = fc.uniqueArray(word, { maxLength: 4 });
  const property = fc.property(aliases, word, fc.boolean(), (names, password, hasKeys) => {
    const entries = names.map((alias): Entry => {
      const key = hasKeys ? { key: simulatedKeys(alias).key } : {};
      return { alias, ...key, chain: [SIGNED, CA], madeMs: YEAR_2025 };
    });
    const text = writeKeyStore(entries, password);
    expect(readKeyStore(text, password)).toEqual(entries);
    expect(() => readKeyStore(text, `${password}x`)).toThrow('password was incorrect');
  });
  await fc.assert(property, { numRuns: 30 });
});

test('corrupt certificates and messages are rejected, never misread', async () => {
  const property = fc.property(fc.nat(SIGNED.der.length - 1), fc.nat(255), (at, byte) => {
    const damaged = SIGNED.der.slice();
    damaged[at] = byte;
    try {
      readCertificate(damaged);
    } catch (error) {
      expect(error).toBeInstanceOf(DerError);
    }
  });
  await fc.assert(property, { numRuns: 300, examples: [[432, 0]] });
  await fc.assert(fc.property(fc.uint8Array(), (bytes) => void readMessage(bytes)));
});

const NETTY = 'org.apache.zookeeper.server.NettyServerCnxnFactory';

describe('a server', () => {
  test.each([
    [{ secureClientPort: 2281 }, "SSL isn't supported in NIOServerCnxn"],
    [{ serverCnxnFactory: 'org.apache.Nope' }, "Couldn't instantiate org.apache.Nope"],
    [
      { secureClientPort: 2281, serverCnxnFactory: NETTY, 'ssl.authProvider': 'foo' },
      "No auth provider configured for the SSL authentication scheme 'foo'.",
    ],
  ])('a server with %o exits at startup', async (keys, message) => {
    const run = await play({
      cluster: { hosts: { m1: {} }, conf: { 'zoo.cfg': keys } },
      start: 'configured',
      timeline: [
        { host: 'm1', run: 'JVMFLAGS= zkServer.sh start', exit: 1 },
        { host: 'm1', run: 'cat $ZK_HOME/logs/*.out', expect: { contains: message } },
      ],
    });
    run.expectPassed();
  });
});

test('generated key stores open with the configured passwords, and an idle client is disconnected', async () => {
  const flags = `-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.client.secure=true -Dzookeeper.ssl.keyStore.location=$ZK_HOME/client.jks -Dzookeeper.ssl.keyStore.password=ab -Dzookeeper.ssl.trustStore.location=trust.pem`;
  const run = await play({
    cluster: {
      hosts: { m1: {} },
      conf: {
        'zoo.cfg': {
          secureClientPort: 2281,
          'ssl.keyStore.location': 'server.jks',
          'ssl.keyStore.passwordPath': '/etc/secret',
          'ssl.trustStore.location': '/etc/trust.p12',
          'ssl.trustStore.password': 'p@ss w=rd',
        },
        'java.env': `export CLIENT_JVMFLAGS="${flags}"\n`,
      },
    },
    timeline: [
      { host: 'm1', run: 'zkCli.sh -server m1:2281 whoami', expect: { contains: 'x509: CN=m1' } },
      { host: 'm1', run: 'keytool -list -keystore /etc/trust.p12 -storepass oops', exit: 1 },
      {
        host: 'm1',
        run: `make() { keytool -genkeypair -keyalg RSA -dname CN=a -keystore k -storepass changeit $*; }
make -alias late -startdate 2025/13/01 || true
make -alias long -validity 3650000 2> /dev/null
keytool -exportcert -rfc -alias long -keystore k -storepass changeit | openssl x509 -noout -enddate
printf -- '-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n' | keytool -printcert || true`,
        expect: `keytool error: java.io.IOException: Illegal startdate value
notAfter=Dec 31 23:59:59 9999 GMT
keytool error: java.lang.Exception: Input not an X.509 certificate`,
      },
      { host: 'm1', run: 'sleep 20 | nc m1 2281' },
      { expect: { log: 'QuorumPeerMain', host: 'm1', contains: 'handshake timed out' } },
    ],
  });
  run.expectPassed();
});
