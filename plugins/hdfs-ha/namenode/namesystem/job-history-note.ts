/**
 * With the default directories and no JobHistoryServer, a simulated job of root skips the calls that write its history.
 * So only the NameNode can tell that they would have failed.
 */

import { msg } from '../../../../core/plugin/internal.ts';
import { JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import type { Namesystem } from './namesystem.ts';
import { nameOf, parentOf } from './path.ts';
import { checkAccess } from './permission-checker.ts';
import { ONE_INODE_USAGE, verifyQuota } from './quotas.ts';

const JOBS_OF_ROOT = '/tmp/hadoop-yarn/staging/root/.staging/';
const HISTORY_OF_ROOT = '/tmp/hadoop-yarn/staging/history/done_intermediate/root';

export const NO_HISTORY_FOLDER = {
  notModelled: msg`[no-history-directory] the failure of a job without a history directory`,
  what: msg`[history-directory-refused] a real job fails if it cannot create mapreduce.jobhistory.intermediate-done-dir`,
  isLenient: true,
};

/** Adds the note if `newFile` marks the success of a job that could not have created its history directory. */
export function noteRefusedJobHistory(ns: Namesystem, call: RpcCall, newFile: string): void {
  if (!newFile.startsWith(JOBS_OF_ROOT) || nameOf(newFile) !== 'COMMIT_SUCCESS') return;

  try {
    checkCreatable(ns, call, HISTORY_OF_ROOT);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    ns.sys.caveat(NO_HISTORY_FOLDER);
  }
}

/** @throws JavaException if the directory neither exists nor can be created with its parents */
function checkCreatable(ns: Namesystem, call: RpcCall, path: string): void {
  checkAccess(ns, call, path);

  const missing: string[] = [];
  for (let at = path; !ns.dir.lookup(at); at = parentOf(at)) missing.push(at);
  const topmost = missing.at(-1);
  if (topmost === undefined) return;

  checkAccess(ns, call, path, { ancestor: 'WRITE' });
  verifyQuota(ns.dir.parent(topmost), { ...ONE_INODE_USAGE, names: missing.length });
}
