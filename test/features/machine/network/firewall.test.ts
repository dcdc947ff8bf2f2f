/** The order of a firewall's rules. The tests of isolated networks show their effects. */

import { expect, test } from 'vitest';
import { firewallScript } from '../../../../features/machine/network/firewall.ts';

const RULE = { id: 'a', from: ['s1'], to: ['z1'], sources: ['10.0.0.1'], ports: [] };

test.each([
  [{ cut: true }, ['drop']],
  [{ lossPpm: 1_000_000 }, ['drop']],
  [{ lossPpm: 1_000 }, ['accept', 'accept', 'drop']],
  [{ delayMs: 5 }, ['accept', 'accept', 'delay0']],
  [{ cut: false }, []],
])("a simulated server's traffic is cut, but not lost or delayed twice: %j", (effect, verdicts) => {
  const script = firewallScript([{ ...RULE, ...effect }], [{ address: '10.0.0.2', port: 2181 }]);
  const rules = script.split('\n').filter((line) => /^(ip|insert) /.test(line));
  expect(rules.map((rule) => rule.split(' ').at(-1))).toEqual(verdicts);
});

test('a new cut only extends the script', () => {
  const rules = [
    { ...RULE, cut: true },
    { ...RULE, lossPpm: 1_000 },
  ];
  const before = firewallScript(rules, []);
  const after = firewallScript([...rules, { ...RULE, ports: [80], cut: true }], []);
  expect(after.startsWith(before)).toBe(true);
  expect(after.slice(before.length)).toMatch(/^insert rule .* dport \{ 80 \}/);
});
