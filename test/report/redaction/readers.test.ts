/** Exactly which text the readers take for a secret, where a wider or narrower reading is tempting. */

import { expect, test } from 'vitest';
import type { SecretCandidate } from '../../../report/redaction/readers/candidate.ts';
import { READERS } from '../../../report/redaction/readers/formats.ts';
import { inJaas } from '../../../report/redaction/readers/jaas.ts';
import { MappedText } from '../../../report/redaction/readers/mapped-text.ts';
import { inPlainText } from '../../../report/redaction/readers/plain-text.ts';
import { ConfFileRedactor } from '../../../report/redaction/redacted-files.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';

function textsOf(candidates: readonly SecretCandidate[]): string[] {
  return [...new Set(candidates.map(({ value }) => value.text))];
}

test.each([
  ['using password=hunter2x9 now', ['hunter2x9']],
  [`using password=\${DB_LOGIN} now`, []],
  ['using password=$(cat /etc/login) now', []],
  [`password="\${DB_LOGIN}"`, []],
  ['password: "hunter2 #x9"', ['hunter2 #x9']],
  ['password: |', []],
  ['password: # ask the operator', []],
])('the plain text %j has the secrets %j', (text, secrets) => {
  expect(textsOf(inPlainText(MappedText.of(text), { isOneValue: false }))).toEqual(secrets);
});

test.each([
  ['a.sh', 'echo hunter2x9 | kinit', ['hunter2x9']],
  ['a.sh', 'echo welcome | grep password', []],
  ['a.sh', "kinit <<'END'\nhunter\\\\2x9\nEND\n", ['hunter\\\\2x9']],
  ['a.sh', 'mysql -phunter2x9', ['hunter2x9']],
  ['a.sh', 'find /etc/password -print', []],
  ['a.yaml', 'first key: 1\npassword: >-\n  hunter2x9\n', ['hunter2x9']],
  ['a.yaml', 'title: password=hunter2x9', ['hunter2x9']],
])('the file %s with %j has the secrets %j', (name, text, secrets) => {
  expect(textsOf(READERS.file(name, MappedText.of(text)))).toEqual(secrets);
});

test('a YAML string without its closing quote does not swallow the next lines', () => {
  const found = textsOf(
    READERS.file('a.yaml', MappedText.of('password: "hunter2x9\n  port: 2181\n')),
  );
  expect(found).toContain('hunter2x9');
  expect(found.join()).not.toContain('2181');
});

test("of a JAAS option with an ordinary name, only a URL's password is secret", () => {
  const entry = MappedText.of('a.LdapLoginModule required provider="ldap://app:hunter2x9@ldap1/";');
  expect(textsOf(inJaas(entry))).toEqual(['hunter2x9']);
});

test.each([
  ['JAAS', 'Client {\n  a.PlainLoginModule required tenant="unread";\n};\n'],
  ['Kerberos', '[libdefaults]\n  site_label = unread\n'],
])('a %s file is recognised under any name, and loses what is not read', (_, text) => {
  const redactor = new ConfFileRedactor([], new Secrets(), '');
  expect(redactor.redactText('login.txt', text)).not.toContain('unread');
});
