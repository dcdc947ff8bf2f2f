/** Collects the facts of a failing cell that failure modes are matched against. */

import type { TimeSpent } from '../../../core/result/outage.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { outageRemainder } from '../../../report/failure/outage.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { extractFailureFacts, faultFacts, outageFacts } from '../../trials/facts.ts';
import type { Evidence } from '../../trials/failure-modes.ts';
import { CURE_LINES } from '../../trials/identifiers.ts';
import { renderReleased } from '../../trials/released-wording.ts';
import type { TestedService } from '../../trials/services.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { Cell } from '../assessment.ts';

export function collectFailureEvidence(
  cell: Cell,
  { name, workload }: TestedService,
  result: ScenarioResult,
  fault: Plain,
  limitMs: number,
): Evidence {
  const { outage, outageMs = 0, needsOperator, lost = {} } = cell;
  const factsOfOutage = outageFacts(outage ? [outage] : []);
  const harms = Object.keys(lost);

  return {
    facts: {
      ...extractFailureFacts(result, [faultFacts(fault)]),
      ...factsOfOutage,
      service: name,
      workload: String(workload.workload),
      noRecovery: needsOperator ? 'during-fault' : undefined,
      isOverLimit: outageMs > limitMs,
      harms,
      logs: [...factsOfOutage.logs, ...(result.warnings ?? [])],
    },
    lines: [
      ...(outage?.spent.flatMap(linesOfWait) ?? []),
      ...(outage && outageRemainder(outage) ? renderReleased('outage/remainder') : []),
      outage?.said,
      needsOperator && CURE_LINES.noRecovery,
      harms.length > 0 && CURE_LINES.dataLost,
    ].flatMap((line) => (line ? `${name}: ${line}` : [])),
  };
}

/** Renders a wait in every released wording, since a plugin's `cures` patterns may target any release. */
function linesOfWait({ what, key, limitMs }: TimeSpent): string[] {
  if (key === undefined) return [what];
  const code = limitMs === 0 ? 'outage/no-timeout' : 'outage/timeout';
  return renderReleased(code, { what, key, limit: humanDuration(limitMs) });
}
