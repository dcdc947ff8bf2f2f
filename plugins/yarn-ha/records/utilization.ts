/** Simulated processes use no memory or CPU time, so a report that shows a node's utilization has a note. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export function noteZeroUtilization(sys: System): void {
  sys.caveat({
    notModelled: msg`[node-utilization] a node's utilization`,
    what: msg`[node-utilization-zero] its report shows 0 for the measured memory and CPU usage`,
    isLenient: true,
    isMinor: true,
  });
}
