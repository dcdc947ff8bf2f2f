/** A project with the plugin of `test/fixtures/relay`. */

import { readFileSync } from 'node:fs';
import { explorer } from './support.ts';

export const RELAY = readFileSync('test/fixtures/relay/relay.ts', 'utf8');

/** `a.yaml` is a scenario with the extra keys of `scenario`. */
export function relayProject({ plugin = RELAY, hosts = '', cluster = '', scenario = '' }) {
  return explorer({
    'relay.ts': plugin,
    'cluster.yaml': `plugins: [./relay.ts]
hosts: { f1: { roles: [Front] }, "s[1:2]": { roles: [Shard] }, c1: {}, ${hosts} }
${cluster}`,
    'a.yaml': `cluster: ./cluster.yaml
${scenario.includes('timeline:') ? '' : 'timeline: []'}
${scenario}`,
  });
}
