/** Which settings count as timeouts that a long outage must outlast. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import type { ScenarioUnderTest } from '../../../features/explore/subject.ts';
import { configuredTimeouts, longestTimeout } from '../../../features/explore/timeouts.ts';

function longestOf(parts: object) {
  const subject = { nemesis: {}, workloads: {}, ...parts } as unknown as ScenarioUnderTest;
  return longestTimeout(configuredTimeouts(subject));
}

test.each([
  ['LEASE', '2m', 120_000],
  ['RETRY_MS', '9000', 9_000],
  ['GIVE_UP_SECONDS', '90', 90_000],
  ['TIMEOUT_MILLISECONDS', '90', 90],
  ['RELEASE', '20240101', undefined],
  ['MAX_ITEMS', '500000', undefined],
  ['HEAP', '32m', undefined],
])('the variable %s=%s is a timeout of %s ms', (key, value, ms) => {
  const cluster = { hosts: [], programs: [{ env: { [key]: value } }] };
  expect(longestOf({ own: {}, cluster, registry: { configurationFiles: [] } })?.ms).toBe(ms);
});

test('a nested value of a YAML file counts', () => {
  const hosts = [{ roles: ['Till'], conf: { 'shop.yaml': { text: 'till: { timeout: 5m }' } } }];
  const configurationFiles = [
    ['shop.yaml', { plugin: 'shop', definition: { format: 'document' } }],
  ];
  const longest = longestOf({ own: {}, cluster: { hosts }, registry: { configurationFiles } });
  expect(longest).toEqual({ key: 'till.timeout', ms: 300_000 });
});

test.each([
  ['{}', 630_000],
  ['{ core-site.xml: { ipc.client.rpc-timeout.ms: 700000 } }', 700_000],
])('HDFS with the settings %s waits up to %i ms', async (conf, ms) => {
  const text = `cluster: { extends: quorate/hdfs-ha-defaults, conf: ${conf} }\ntimeline: []`;
  const { loaded } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  const { model: cluster, registry } = (loaded[0] as LoadedScenario).cluster;
  expect(longestOf({ cluster, registry })?.ms).toBe(ms);
});
