/** Points to `ready-within` if a member of a program still runs, but has not become ready in time. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { TraceIndex } from '../events/trace-index.ts';

export function slowStartHint(
  { scenario: { cluster }, view }: TimelineRun,
  draft: FailureDraft,
  { sources }: TraceIndex,
): Text | undefined {
  const step = sources.stepAt(draft.step ?? '');
  if (draft.kind !== 'expectation' || step?.verb !== 'expect') return undefined;

  const program = cluster.programs?.find(({ name }) => name === step.awaitedRole);
  if (!program) return undefined;

  // More time does not help a member that has exited.
  const members = cluster.hosts.flatMap(({ roles }) =>
    roles.filter((role) => role === program.name),
  );
  if (view.running(program.name).length < members.length) return undefined;

  if (!program.states)
    return msg`[raise-ready-within-or-check] If \`${program.name}\` needs longer to start, raise \`ready-within\`. Otherwise, look at its healthcheck and its ports, and read its output with \`--keep-logs\`.`;
  return msg`[raise-ready-within] If \`${program.name}\` needs longer to start, raise the program's \`ready-within\`. Otherwise, check that its \`states\` match its output.`;
}
