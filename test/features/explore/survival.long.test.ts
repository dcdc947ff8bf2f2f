/** Which losses a service is expected to survive, and why. */

import { expect, test } from 'vitest';
import { RELAY, relayProject } from './relay.ts';

const scenario = 'nemesis: { kinds: kill, within: 30s }';

test('a finding says that the daemons of an undeclared role were taken for replicas', async () => {
  const here = relayProject({ plugin: RELAY.replace("Shard: 'all'", ''), scenario });
  const { findings } = await here.explore('a.yaml', '--runs', '30', '--bail');
  expect(findings[0]!.spares).toEqual([
    { role: 'Shard', daemons: 2, needs: 'one', isAssumed: true },
  ]);
  expect(findings[0]!.scenario!.text).toContain('# The service should survive this fault');
  const { stdout } = await here.run('explore', 'a.yaml', '-j', '1', '--runs', '30', '--bail');
  expect(stdout.replace(/\s+/g, ' ')).toContain(
    'is assumed to need only one of the 2 Shard daemons',
  );
});

test('a service that needs all daemons of a role need not survive the loss of one', async () => {
  const plugin = RELAY.replace("'s2:7000'", "'s2:7000', 's3:7000'");
  const here = relayProject({ plugin, hosts: 's3: { roles: [Shard] }', scenario });
  expect(await here.explore('a.yaml', '--runs', '30')).toMatchObject({ code: 0, findings: [] });
});
