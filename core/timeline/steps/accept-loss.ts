/** `accept-loss`: lets the invariants of a plugin begin again, while its daemons are down. */

import { msg } from '../../base/errors/message.ts';
import { StepFailure } from '../failure-draft.ts';
import type { RunningStep } from './step-context.ts';

/** A stop script returns when it has sent its signal, and the daemon may need a moment more. */
const ENDING_US = 5_000_000;

export async function runAcceptLoss({ context, step, scope }: RunningStep<'accept-loss'>) {
  const { timeline } = context;
  const world = context.stepView(scope, scope.path);
  const losers = step.losers.map((selector) => {
    const selectedHosts = world.hostsOfLoop(selector);
    // The members of an ensemble or a nameservice share one history, so all of them must stop before it is reset.
    const groups = world.groupsOf(selector.role).map(({ hosts }) => hosts);
    const peers = groups
      .filter((hosts) => hosts.some((host) => selectedHosts.includes(host)))
      .flat();
    const mustStop = (host: string) => peers.includes(host) || world.isAmong(selector, host);
    return { role: selector.role, selectedHosts, mustStop };
  });

  const running = () =>
    losers.flatMap(({ role, mustStop }) =>
      world.processes(role).filter(({ host }) => mustStop(host)),
    );
  await timeline.until(() => running().length === 0 || undefined, timeline.now + ENDING_US);

  // A daemon that keeps running still has the old history, which the reset invariants would report as a violation.
  const [left] = running();
  if (left) {
    const message = msg`[loser-still-runs] ${left.program} still runs on ${left.host}`;
    const hint = msg`[accept-loss-when-stopped] Put \`accept-loss\` after all of them have stopped and before they restart.`;
    throw new StepFailure(message, { hint });
  }

  context.hasAcceptedLoss = true;
  for (const { role, selectedHosts } of losers) context.onLossAccepted(role, selectedHosts);
}
