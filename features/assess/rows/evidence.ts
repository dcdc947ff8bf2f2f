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

  return {
    facts: {
      ...extractFailureFacts(result, [faultFacts(fault)]),
      ...factsOfOutage,
      service: name,
      workload: String(workload.workload),
      noRecovery: needsOperator ? 'during-fault' : undefined,
      isOverLimit: outageMs > limitMs,
      harms: Object.keys(lost),
      logs: [...factsOfOutage.logs, ...(result.warnings ?? [])],
    },
    lines: linesOfCell(cell).map((line) => `${name}: ${line}`),
  };
}

/** The text that the deprecated `cures` patterns of plugins are matched against. */
function linesOfCell({ outage, needsOperator, lost = {} }: Cell): string[] {
  const lines: string[] = [];
  if (outage) {
    lines.push(...outage.spent.flatMap(linesOfWait));
    if (outageRemainder(outage)) lines.push(...renderReleased('outage/remainder'));
    if (outage.said) lines.push(outage.said);
  }
  if (needsOperator) lines.push(CURE_LINES.noRecovery);
  if (Object.keys(lost).length > 0) lines.push(CURE_LINES.dataLost);

  return lines.filter(Boolean);
}

/** Renders a wait in every released wording, since a plugin's `cures` patterns may target any release. */
function linesOfWait({ what, key, limitMs }: TimeSpent): string[] {
  if (key === undefined) return [what];
  const code = limitMs === 0 ? 'outage/no-timeout' : 'outage/timeout';
  return renderReleased(code, { what, key, limit: humanDuration(limitMs) });
}
