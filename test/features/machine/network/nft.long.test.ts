/** The real `nft` checks the firewall's scripts, in a network namespace of the test's own. */

import { expect, onTestFinished, test } from 'vitest';
import { IsolatedNetwork } from '../../../../features/machine/namespaces/isolated-network.ts';
import {
  DELAY_DEVICE,
  firewallScript,
  type InboundRule,
} from '../../../../features/machine/network/firewall.ts';

const CHOICES: { [Key in Exclude<keyof InboundRule, 'id' | 'from' | 'to'>]: InboundRule[Key][] } = {
  sources: [['10.0.0.1'], ['10.0.0.1', '10.0.0.3']],
  ports: [[], [7], [7, 7, 65_535]],
  cut: [false, true],
  blocksNew: [false, true],
  lossPpm: [0, 0.6, 999_999.6, 1_000_000],
  delayMs: [0, 5],
  jitterMs: [0, 5],
};

/** Without privileges, a transaction must fit into a netlink socket's default buffer. */
const SCRIPTS_PER_CALL = 20;

test('`nft` accepts every combination of options', async () => {
  const network = await IsolatedNetwork.open();
  onTestFinished(() => network.close());
  await network.configure(
    ['ip', '-batch', '-'],
    `link add eth0 type veth peer name ${DELAY_DEVICE}\n`,
  );
  const rules = Object.entries(CHOICES).reduce(
    (partial, [key, values]) =>
      partial.flatMap((rule) => values.map((value) => ({ ...rule, [key]: value }))),
    [{} as InboundRule],
  );
  const scripts = [[], [{ address: '10.0.0.2', port: 2181 }]].flatMap((simulated) =>
    rules.map((rule) => firewallScript([rule], simulated, { hasDelayed: true })),
  );
  // Each script begins by flushing the rules, so one call can check many. An error quotes its line.
  const distinct = [...new Set(scripts)];
  for (let first = 0; first < distinct.length; first += SCRIPTS_PER_CALL) {
    const batch = distinct.slice(first, first + SCRIPTS_PER_CALL).join('');
    await expect(network.configure(['nft', '--check', '-f', '-'], batch)).resolves.toBeUndefined();
  }
});
