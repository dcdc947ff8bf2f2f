/** The steps of a Compose project's scenarios that depend on its services. The others are in templates/compose. */

import type { ReadProject } from './read-cluster.ts';
import type { Plain } from './service.ts';
import { formatMillis } from './start-order.ts';

/** What "healthy again" means. It must last a moment, since a member may fail just after its start. */
export function recoverySteps({ groups, patienceMs }: ReadProject): Plain[] {
  const leaderCounts = groups.flatMap(({ name, known }) =>
    known?.leaderState ? { count: `${known.leaderState} ${name}`, is: 1 } : [],
  );
  const checks = [...leaderCounts, { cluster: 'whole' }];
  const expect = checks.length === 1 ? checks[0] : { all: checks };
  return [{ expect, within: formatMillis(patienceMs), for: '1s' }];
}
