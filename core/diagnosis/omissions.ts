/** Finds what a scenario has left undone: a daemon that nobody started again, or keys that no daemon has read. */

import { msg, type Text } from '../base/errors/message.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import type { TimelineRunner } from '../timeline/timeline-runner.ts';
import type { TraceIndex } from './trace-index.ts';

/** Commands that make a daemon read its files again, such as `yarn rmadmin -refreshNodes`. */
const RELOADS_KEYS = /refresh|reconfig|update_\w*config/i;

export function omissionHint(runner: TimelineRunner, history: TraceIndex): Text | undefined {
  return forgottenRestart(runner, history) ?? forgottenStart(runner);
}

function forgottenRestart(
  { steps, view, registry, timeline }: TimelineRunner,
  history: TraceIndex,
): Text | undefined {
  const edit = steps.findLast(
    ({ verb, passed, setup }) => verb === 'configure' && passed && !setup,
  );
  if (!edit) return undefined;
  const typedSince = steps.slice(steps.indexOf(edit)).flatMap(({ commands }) => commands);
  if (typedSince.some(({ text }) => RELOADS_KEYS.test(text))) return undefined;
  const daemons = view
    .processes()
    .filter(
      ({ host, jvm, program }) => jvm && registry.roles.has(program) && edit.hosts?.includes(host),
    );
  // The trace also has the daemons that have ended again, perhaps over the new keys.
  const lanes = edit.hosts?.map((host) => timeline.laneOf(host)) ?? [];
  const hasStarted = [...history.changes].some(
    ({ kind, lane, time }) =>
      kind === EVENT_KIND.started && lanes.includes(lane) && time >= edit.endMs * 1_000,
  );
  if (daemons.length === 0 || hasStarted) return undefined;
  return msg`[configure-restarts-nothing] No daemon has started since \`configure\` in line ${edit.line}. Unless a command refreshes them, add \`fault: restart\`.`;
}

/** Only after a fault has ended, since the author may then think that everything is back. */
function forgottenStart({ scenario, view, steps, faultState }: TimelineRunner): Text | undefined {
  const { hosts, systemd } = scenario.cluster;
  const ended = [...faultState.injected].flatMap(([id, fault]) =>
    ['power-off', 'reboot'].includes(fault.name) && !faultState.active.has(id) ? fault.hosts : [],
  );
  const isHealed = steps.some(({ verb, passed }) => verb === 'heal' && passed);
  const struck = [...faultState.injected.values()].flatMap((fault) => fault.hosts);
  for (const { name, roles } of systemd ? [] : hosts) {
    if (!view.isPowered(name) || !(isHealed ? struck : ended).includes(name)) continue;
    const role = roles.find((role) => !view.running(role).some(({ host }) => host === name));
    if (role)
      return msg`[daemon-stays-down] ${role} on ${name} is down, and does not start by itself. \`heal: daemons\` starts it.`;
  }
  return undefined;
}
