/** `write`: changes a file on a host, as a user would in an editor. */

import { msg } from '../../base/errors/message.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import { selectHosts } from '../assertions/skipped-members.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import type { RunningStep, StepContext } from './step-context.ts';

export async function runWrite(running: RunningStep<'write'>): Promise<StepOutcome> {
  const { context, step, scope } = running;
  const { content, append } = step.source;
  const fill = (text: string) => expandPlaceholders(text, scope.names.text);
  const hosts = selectHosts(running);

  const onHost = async (host: string) => {
    const { conf } = context.scenario.cluster.hosts.find(({ name }) => name === host)!;
    for (const written of step.targets) {
      const target = fill(written);
      const file = Object.values(conf).find(({ name, path }) => name === target || path === target);
      const text = content ?? append ?? file?.text;
      if (text === undefined) {
        const message = msg`[cluster-conf-no] the cluster's conf has no ${target} for ${host}`;
        throw new StepFailure(message, { exit: 2 });
      }
      await saveFile(context, host, file?.path ?? target, fill(text), append !== undefined);
    }
  };

  if (step.atOnce) await Promise.all(hosts.map(onHost));
  else for (const host of hosts) await onHost(host);
  return { hosts };
}

export async function saveFile(
  context: StepContext,
  host: string,
  path: string,
  content: string,
  append: boolean,
): Promise<void> {
  const { timeline, edits } = context;
  const id = edits.next();
  timeline.send(host, { verb: 'edit', id, path, content, append });
  const error = await timeline.until(() => edits.resultOf(id));
  if (error)
    throw new StepFailure(msg`[could-not-saved] ${path} could not be saved on ${host}: ${error}`);
}
