/** Points to `formed-by` if the members of a program start, but elect no leader in the stage `running`. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { pluginSpan } from '../../../core/scenario/plugin-span.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';

export function unformedServiceHint(
  { registry, scenario, view }: TimelineRun,
  { at }: FailureDraft,
): Text | undefined {
  if (!scenario.hasOwnStages) return undefined;

  const unformed = scenario.cluster.programs?.find(({ name, formedBy, standing = {} }) => {
    const members = view.running(name);
    return (
      formedBy === undefined &&
      at?.file === pluginSpan(registry.roles.get(name)!.plugin).file &&
      Object.values(standing).includes('leads') &&
      members.length > 0 &&
      members.every(({ state }) => standing[state ?? ''] !== 'leads')
    );
  });

  return (
    unformed &&
    msg`[add-formed-by] If \`${unformed.name}\` has no leader until a stage forms it, name that stage in the program's \`formed-by\`.`
  );
}
