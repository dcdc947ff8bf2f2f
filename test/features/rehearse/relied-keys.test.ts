/** A plan is unknown if it relies on a key that has no effect in the simulation. */

import { expect, test } from 'vitest';
import { listReliedKeysWithoutEffect } from '../../../features/rehearse/runs/relied-keys.ts';
import { PLAIN_HDFS } from '../assess/project.ts';
import { planned } from './planned.ts';

const POLICY = 'dfs.block.replicator.classname';
const OLD = { ...PLAIN_HDFS, 'etc/hdfs-site.xml': { [POLICY]: 'com.example.Policy' } };

test.each([
  ['the removal of a DataNode', { 'etc/workers': 'w1\nw2\nw3\n' }, [POLICY]],
  ['a restart', undefined, []],
])('%s, with a placement policy that both sides have', async (_, changed, keys) => {
  const { context, plan, changes } = await planned(OLD, changed);
  expect(listReliedKeysWithoutEffect(context, plan, changes())).toEqual(keys);
});
