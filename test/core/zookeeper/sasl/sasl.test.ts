/**
 * SASL logins: tokens and messages beside those recorded from ZooKeeper 3.8.0, its zkCli.sh and a KDC.
 * `clusters/zk-guarantees/logins.yaml` and `clusters/ha-hdfs/secured-znodes.yaml` play whole logins.
 */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  digestChallenge,
  digestResponse,
  parseDirectives,
  verifyDigestResponse,
} from '../../../../core/zookeeper/sasl/digest-md5.ts';
import { JaasError, parseJaas } from '../../../../core/zookeeper/sasl/jaas.ts';
import { authorizedId } from '../../../../core/zookeeper/sasl/kerberos-name.ts';
import { SaslError } from '../../../../core/zookeeper/sasl/mechanism.ts';
import { play } from '../../../support/play.ts';

const NONCE = 'OlZmezLc7poh14T2rzZ0Z8KX8TEW+HRvASsMeFOD';
const CNONCE = 'SWV9ehM2RNh90iG93weUrmsew8QuY+Il9OLqZcvs';
const CHALLENGE = `realm="zk-sasl-md5",nonce="${NONCE}",charset=utf-8,algorithm=md5-sess`;
const RESPONSE = `charset=utf-8,username="bob",realm="zk-sasl-md5",nonce="${NONCE}",nc=00000001,cnonce="${CNONCE}",digest-uri="zookeeper/zk-sasl-md5",maxbuf=65536,response=1ea404ec4a061fa7fb35c50d2e7f9d06,qop=auth,authzid="bob"`;
const PROOF = 'rspauth=4964d9a716b1e8d13ab0c7686e7c18ea';

const token = (text: string) => parseDirectives(new TextEncoder().encode(text));

test('DIGEST-MD5 produces the same tokens as the real client and server', () => {
  expect(digestChallenge(NONCE)).toBe(CHALLENGE);
  const bob = { username: 'bob', password: 'bobsecret' };
  expect(digestResponse(bob, token(CHALLENGE), CNONCE)).toBe(RESPONSE);
  const checked = verifyDigestResponse(token(RESPONSE), NONCE, () => 'bobsecret');
  expect(checked).toEqual({ username: 'bob', proof: PROOF });
  const refused = (changed: string, why: string, password: string | undefined = 'bobsecret') => {
    const check = () => verifyDigestResponse(token(changed), NONCE, () => password);
    expect(check).toThrow(new SaslError(`DIGEST-MD5: digest response format violation. ${why}`));
  };
  refused(RESPONSE, 'Mismatched response.', 'oops');
  refused(RESPONSE.replace(NONCE, CNONCE), 'Mismatched nonce.');
  refused(RESPONSE.replace('username', 'user'), 'Missing username.');
});

/** Files and what Java says of them, `Configuration Error:` left out. */
const BROKEN: readonly (readonly [file: string, problem: string])[] = [
  ['Server {\n m required\n user_bob="x"\n};', 'Line 4: expected [option key]'],
  ['Server {\n m needed\n user_bob="x";\n};', 'Invalid control flag, NEEDED'],
  ['C { m required a=b; };\nC { m required; };', 'Can not specify multiple entries for C'],
  ['C {\n m required a=bob b=12x;\n}', 'Line 2: expected [option value], found [null]'],
  ['C {\n m required username bob;\n};', 'Line 2: expected [=], found [bob]'],
  ['C {\n m required\n # why\n a="b";\n};', 'Line 3: expected [option key], found [null]'],
  ['C {\n m required\n a="b" b="x"', 'expected [option key], read [end of file]'],
  ['C\n org.M required\n a="b";\n};', 'Line 2: expected [{], found [org.M]'],
  ['C {\n m required\n a="bob" b="x;\n};', 'Line 4: expected [option key]'],
];

test('an invalid JAAS file gives the same messages as Java', () => {
  for (const [file, problem] of BROKEN) {
    const parse = () => parseJaas(file, new Map());
    expect(parse, file).toThrow(new JaasError(`Configuration Error:\n\t${problem}`));
  }
});

test('a JAAS file is parsed with its whitespace, comments, quotes and properties', async () => {
  const name = fc.stringMatching(/^[A-Za-z_]\w{0,8}$/);
  const blank = fc.constantFrom(' ', '\r\n', ' // a "comment;\n', ' /* }; */ ', '\t\n\n');
  const value = fc.string({ unit: fc.constantFrom('a', '=', ' ', ';', '{', '"', '\\', 'é', '/') });
  const options = fc.dictionary(name, value, { maxKeys: 4, noNullPrototype: true });
  await fc.assert(
    fc.property(name, options, blank, (section, given, gap) => {
      const pairs = Object.entries(given).map(([key, text]) => {
        return `${key}${gap}=${gap}"${text.replace(/["\\]/g, '\\$&')}"`;
      });
      const text = [section, '{', 'a.b.Module', 'Required', ...pairs, ';', '}', ';'].join(gap);
      const module = parseJaas(text, new Map()).get(section);
      expect(module?.className).toBe('a.b.Module');
      expect(Object.fromEntries(module?.options ?? [])).toEqual(given);
    }),
    { seed: 1, numRuns: 200 },
  );
  const read = parseJaas('C { m required a="${user.name}"; };', new Map([['user.name', 'ann']]));
  expect(read.get('C')?.options.get('a')).toBe('ann');
});

test("principals are mapped to IDs according to the server's settings", () => {
  const removes = (...parts: string[]) =>
    new Map(parts.map((part) => [`zookeeper.kerberos.remove${part}FromPrincipal`, 'true']));
  const id = (name: string, ...parts: string[]) => authorizedId(name, 'LAB', removes(...parts));
  expect(id('nn/m1@LAB')).toBe('nn/m1@LAB');
  expect(id('nn/m1@LAB', 'Host')).toBe('nn@LAB');
  expect(id('nn/m1@LAB', 'Host', 'Realm')).toBe('nn');
  expect(id('nn/m1@ELSEWHERE', 'Host', 'Realm')).toBe('nn/m1@ELSEWHERE');
  expect(id('bob')).toBe('bob');
});

const JAAS = `Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="melon";
};
Client {
  org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="melon";
};
`;

test('a server with a JAAS file needs a usable login, and can require clients to log in', async () => {
  const refusal = "No JAAS configuration section named 'Server' was found in '/jaas.conf'.";
  const start = { host: 'm1', run: 'zkServer.sh start' };
  const played = await play({
    cluster: {
      plugins: ['zookeeper'],
      hosts: { m1: {} },
      conf: {
        'zoo.cfg': {
          'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
          sessionRequireClientSASLAuth: 'true',
          superUser: 'bob',
        },
        'java.env': 'export SERVER_JVMFLAGS=-Djava.security.auth.login.config=/jaas.conf\n',
      },
    },
    start: 'configured',
    timeline: [
      { ...start, exit: 1 },
      {
        host: 'm1',
        run: 'tail -1 zookeeper-3.8.4/logs/*.out',
        expect: `java.io.IOException: ${refusal}`,
      },
      { write: '/jaas.conf', host: 'm1', content: JAAS },
      start,
      { expect: { role: 'QuorumPeerMain', host: 'm1', is: 'standalone' }, within: '5s' },
      {
        host: 'm1',
        run: 'zkCli.sh get /',
        expect: { exit: 1, stderr: { contains: 'client failed to authenticate for /' } },
      },
      {
        host: 'm1',
        run: 'export CLIENT_JVMFLAGS=-Djava.security.auth.login.config==file:/jaas.conf; echo whoami | zkCli.sh',
        // As the real command prints them.
        expect: { contains: 'Auth scheme: User\nsasl: bob\nsuper: \nip: ' },
      },
    ],
  });
  played.expectPassed();
});
