/** An outcome from an earlier release does not vouch for what its fingerprint ignores. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { legacyFingerprints } from '../../../features/compare/upgrade/legacy-fingerprint.ts';
import { checksOutsideLegacyFingerprint } from '../../../features/compare/upgrade/legacy-gaps.ts';
import { tempProject } from '../../support/temp-project.ts';

const RUN = { host: 'm1', run: 'true' };
const exists = (znode: string) => ({ znode, exists: true });
const LONG = exists(`/${'a'.repeat(100)}`);

async function load(content: object) {
  const cluster = { hosts: { m1: { roles: 'QuorumPeerMain' } } };
  const text = JSON.stringify({ name: 'a', cluster, timeline: [RUN], ...content });
  const { scenarios, problems } = await loadScenarios([
    join(tempProject({ 'a.yaml': text }).root, 'a.yaml'),
  ]);
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

test.each<[string, (path: string) => object]>([
  ['`expect`', (path) => ({ timeline: [{ expect: [exists('/c'), exists(path)] }] })],
  ['`never`', (path) => ({ never: exists(path) })],
  ['`eventually`', (path) => ({ eventually: exists(path) })],
  ['`sometimes`', (path) => ({ sometimes: exists(path) })],
  ['a group', (path) => ({ timeline: [{ steps: [RUN], always: exists(path) }] })],
  ['a loop', (path) => ({ timeline: [{ steps: [RUN], repeat: 2, never: exists(path) }] })],
  // biome-ignore lint/suspicious/noThenProperty: a keyword of scenarios
  ['`then`', (path) => ({ whenever: { when: exists('/c'), then: exists(path), within: '1s' } })],
  ['a long check', (path) => ({ never: { any: [LONG, exists(path)] } })],
  ['a final script', (path) => ({ eventually: { host: 'm1', run: `true\ntest -e ${path}` } })],
])('a check in %s is unconfirmed exactly if the fingerprint misses an edit', async (_, build) => {
  const [before, after] = [await load(build('/a')), await load(build('/b'))];
  const isMissed = legacyFingerprints(before)[0] === legacyFingerprints(after)[0];
  expect(checksOutsideLegacyFingerprint(after)).toHaveLength(isMissed ? 1 : 0);
});
