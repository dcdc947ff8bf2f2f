/** The lower half of a zxid counts the proposals of an epoch. A leader that has used it up steps down. */

import { msg } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';
import { javaLong } from '../../stdlib/java/index.ts';
import type { PeerContext } from './role.ts';

export const LAST_COUNTER = 0xffffffffn;
export const ROLLED_OVER =
  'zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start';

/** The counter before a leader's first proposal. @param setting the value of `testingonly.initialZxid` */
export function initialCounter(sys: System, setting: string | undefined): bigint {
  if (setting === undefined) return 0n;
  const counter = javaLong(setting) ?? -1;
  if (counter >= 0 && counter < LAST_COUNTER) return BigInt(counter);
  // A real leader fails to parse such a value, or proposes in an epoch that is not its own.
  sys.caveat({
    notModelled: `testingonly.initialZxid=${setting}`,
    what: msg`[setting-ignored] the simulation ignores this setting, but the real software does not`,
    isProperty: true,
  });
  return 0n;
}

/** The thread that prepares writes ends with an error, although the server only stops leading. */
export function logRollover({ logger, sid }: PeerContext): void {
  logger.info('Leader', `Shutdown called. For the reason ${ROLLED_OVER}`);
  const javaClass = 'org.apache.zookeeper.server.RequestProcessor$RequestProcessorException';
  const text = `Severe unrecoverable error, from thread : ProcessThread(sid:${sid} cport:-1):`;
  logger.error('ZooKeeperCriticalThread', text, `${javaClass}: ${ROLLED_OVER}`);
}
