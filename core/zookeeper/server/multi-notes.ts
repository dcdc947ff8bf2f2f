/** The creates in a `multi` are answered as in 3.8.0. This notes where later releases answer differently. */

import { msg } from '../../base/errors/message.ts';
import { isVersionInRange, type VersionRange } from '../../simulator/host/release.ts';
import type { System } from '../../simulator/host/system.ts';
import type { MultiOperation } from '../protocol/multi.ts';
import { CreateMode, Op } from '../protocol/opcodes.ts';

/** Includes the modelled release. From `MultiOperationRecord` of 3.7.1, 3.7.2, 3.8.1, 3.8.2 and 3.9.0. */
const RELEASES: VersionRange = { since: '3.7.2', except: [{ since: '3.8', before: '3.8.2' }] };

export function noteNewerMultiAnswers(sys: System, operations: readonly MultiOperation[]): void {
  const version = sys.release.versions.zookeeper;
  if (version !== undefined && !isVersionInRange(version, RELEASES)) return;

  for (const { type, request } of operations) {
    if (!('flags' in request) || type === Op.createTTL) continue;

    // The higher modes need a TTL, which only `createTTL` carries.
    if (request.flags < CreateMode.persistent || request.flags > CreateMode.container) {
      sys.caveat({
        notModelled: msg`[multi-invalid-flags] A multi with invalid create flags`,
        what: msg`[multi-rejected-whole] the real server rejects the whole request with MarshallingError`,
      });
    } else if (type === Op.create2 && request.flags !== CreateMode.container) {
      sys.caveat({
        notModelled: msg`[multi-create2] create2 in a multi`,
        what: msg`[multi-lacks-stat] its result lacks the Stat that the real server returns`,
        isMinor: true,
      });
    }
  }
}
