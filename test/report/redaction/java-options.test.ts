/** Hiding secrets must not change whether Java starts, or how ssh logs in. */

import { expect, test } from 'vitest';
import groups from '../../../core/stdlib/java/flags.json' with { type: 'json' };
import { ScriptRedactor } from '../../../report/redaction/script.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';

function reduced(script: string): string {
  const secrets = new Secrets();
  const rules = {
    readsVariable: () => true,
    readsProperty: () => false,
    readsArguments: () => true,
  };
  return secrets.inText(new ScriptRedactor({ secrets, ...rules }).redact(script, true));
}

test('no flag from a recorded JDK is mistaken for a secret', () => {
  const names = groups.flatMap((group) => group.names.split(' '));
  const scripts = names.map((name) => `OPTS="-XX:${name}=1 -XX:${name}=$SIZE"`);
  expect(scripts.filter((script) => reduced(script) !== script)).toEqual([]);
});

test.each([
  'OPTS="-XX:MaxDirectMemorySize=1gb"',
  'OPTS="-XX:NewSize=1.5g"',
  'OPTS="-XX:MaxTenuringThreshold=100000"',
  'ssh -o PasswordAuthentication=no m1',
  'ssh -oStrictHostKeyChecking=no -oPasswordAuthentication=no m1',
])('the Java option `%s` is left unchanged', (script) => {
  expect(reduced(script)).toBe(script);
});

test("a numeric password and a flag's string value are still hidden", () => {
  expect(reduced('OPTS="-Dpin=123456 -Dpassword=1 -XX:OnError=lemon"')).toBe(
    'OPTS="-Dpin=hidden-1 -Dpassword=hidden-2 -XX:OnError=hidden-3"',
  );
});
