/** The notes that cannot explain an unsolved answer, because real hosts would only be stricter, slower or more random. */

import { codesIn } from '../../../core/base/errors/message.ts';
import type { CaveatResult } from '../../../core/result/result.ts';

const LENIENT_CODES: ReadonlySet<string> = new Set([
  'abort-shutdown-effect',
  'added-later',
  'attempt-delays-election',
  'automatic-split-effect',
  'balancer-choice-effect',
  'balancer-costs-effect',
  'block-tokens-differ',
  'block-tokens-expire',
  'cli-ignores-arguments',
  'daemon-cannot-reach',
  'dead-server-znode-effect',
  'deposed-master-effect',
  'early-split-effect',
  'edits-need-a-mebibyte',
  'global-memstore-effect',
  'hbase-tool-job-effect',
  'heap-shares-effect',
  'history-directory-refused',
  'host-needs-realm',
  'kdc-gives-no-ticket',
  'keytab-lacks-key',
  'keytab-outdated',
  'master-needs-all-names',
  'may-exceed-virtual-memory',
  'needs-jsvc',
  'no-room-beside-open-blocks',
  'node-utilization-zero',
  'padded-uri-rejected',
  'page-needs-ticket',
  'prompt-repeats',
  'queue-limit-exceeded',
  'real-namenode-marks-corrupt',
  'remote-access-denied',
  'reopen-time-effect',
  'scanner-finds-damage',
  'slow-wal-datanode-effect',
  'store-file-changed',
  'store-file-loss-effect',
  'store-file-read-effect',
  'stored-secret-changed',
  'unstored-container-starts',
  'zookeeper-splits-logs',
]);

export function isLenientNote({ messages }: CaveatResult): boolean {
  return codesIn(messages?.text ?? '').some((code) => LENIENT_CODES.has(code));
}
