/** A root that only superusers may enter refuses every client, although a write of the superuser succeeds. */

import type { System } from '../../core/plugin/index.ts';
import { Configuration } from '../hadoop-common/api.ts';
import { DistributedFileSystem } from './client/distributed-file-system.ts';
import { HDFS_SITE, hdfsKeys } from './keys/index.ts';

const EXECUTE = 1;

export async function isRootClosed(sys: System, uri: string, superuser: string): Promise<boolean> {
  const conf = Configuration.load(sys, HDFS_SITE);
  const fs = DistributedFileSystem.of(sys, conf, uri);
  const root = await fs.status('/');
  if (!root) return false;

  const { owner, group, permission, hasAcl } = root;
  if (permission & EXECUTE) return false;
  if ((permission >> 6) & EXECUTE && owner !== superuser) return false;
  // With an ACL, the group's bits are the mask, which limits all remaining entries.
  if (!((permission >> 3) & EXECUTE)) return true;

  const supergroup = conf.read(hdfsKeys['dfs.permissions.superusergroup']);
  if (!hasAcl) return group === supergroup;

  const { acl = [] } = await fs.client.namenode.getAclStatus({ src: '/' });
  return acl
    .filter((entry) => !entry.isDefault && entry.permission & EXECUTE)
    .every(({ type, name }) =>
      type === 'user' ? name === superuser : (name || group) === supergroup,
    );
}
