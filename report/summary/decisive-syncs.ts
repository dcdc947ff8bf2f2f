/** Formats the note that a sync property decided whether data survived a power failure. */

import { msg, type Text } from '../../core/base/errors/message.ts';
import type { DecisiveSync } from '../../core/result/result.ts';
import { formatHosts } from './roles.ts';

export function describeDecisiveSync({ key, isSynced, hosts }: DecisiveSync): Text {
  const where = formatHosts(hosts);
  return isSynced
    ? msg`[sync-saved-data] this run passes only because \`${key}\` is true; with false, the power failure loses data on ${where}, and the run fails`
    : msg`[no-sync-lost-data] the power failure lost data on ${where} because \`${key}\` is false; with true, this run passes`;
}
