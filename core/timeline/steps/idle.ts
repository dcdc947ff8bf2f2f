/** The last setup step of a run with an uptime. */

import { formatDuration } from '../../plugin/values/duration.ts';
import { blankStep } from '../../scenario/blank.ts';
import type { ScenarioModel, Step } from '../../scenario/model.ts';

/** Returns undefined for an uptime of zero, so that its trace equals that of a run without `uptime`. */
export function idleStep({ at }: ScenarioModel, uptimeUs: number): Step | undefined {
  if (uptimeUs === 0) return undefined;
  const step = blankStep(at, `uptime: ${formatDuration(uptimeUs)}`);
  return { ...step, verb: 'wait', until: { duration: uptimeUs }, within: undefined };
}
