/** Describes the cluster at the end of a failed run. */

import { concat, english, msg, type Text, term } from '../../../core/base/errors/message.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ProcessView } from '../../../core/plugin/matchers/observed.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import { formatSeconds, SECOND } from '../../../core/simulator/kernel/time.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { ActiveFault } from '../../../core/timeline/view/fault-state.ts';

/** Formats cut links: `cut: m2 | m1, m3` for both directions, or with an arrow for one. */
function cutLinks(rules: readonly LinkRule[]): Text[] {
  const cuts = rules
    .filter(({ cut }) => cut)
    .map(({ from, to, ports }) => ({ from: from.join(', '), to: to.join(', '), ports }));
  const lines = cuts.map(({ from, to, ports }) => {
    const isSymmetric = cuts.some((other) => other.from === to && other.to === from);
    const sides = isSymmetric ? [from, to].sort().join(' | ') : `${from} -> ${to}`;
    return msg`[cut] cut: ${sides}${ports.length > 0 ? msg`[port] , port ${ports.join(', ')}` : ''}`;
  });
  return [...new Map(lines.map((line) => [english(line), line])).values()];
}

/** The final state: daemons that run or should run, hosts without power, and active faults. */
export function describeFinalState(timelineRun: TimelineRun): Text[] {
  const { registry, view, scenario, faultState } = timelineRun;
  const processes = view.processes().filter(({ program }) => registry.roles.has(program));

  return [
    ...scenario.cluster.hosts.flatMap((host) => describeHost(host, processes, timelineRun)),
    ...[...faultState.active].flatMap(([id, fault]) =>
      describeActiveFault(fault, faultState.linksOf.get(id) ?? []),
    ),
  ];
}

function describeHost(
  { name, roles }: HostPlan,
  processes: readonly ProcessView[],
  { view, registry }: TimelineRun,
): Text[] {
  if (!view.isPowered(name)) return [msg`[powered-off] ${name} powered off`];

  const daemons = processes.filter(
    ({ host, jvm, program }) => host === name && (jvm || roles.includes(program)),
  );
  const runningRoles = daemons.map(({ program }) => program);
  const goneRoles = roles.filter((role) => !runningRoles.includes(role));

  return [
    ...daemons.map((daemon) => describeDaemon(daemon, registry)),
    ...goneRoles.map((role) => msg`[failure-gone] ${name} ${role} gone`),
  ];
}

function describeDaemon(
  { host, program, state = 'starting', stopped, rank }: ProcessView,
  { roles }: Registry,
): Text {
  const rankName = roles.get(program)?.definition.rankIs;
  const ranked = rankName !== undefined && rank > 0 ? `, ${rankName} ${rank}` : '';
  const paused = stopped ? msg`[paused] , paused` : '';
  return concat`${host} ${program} ${term(state)}${ranked}${paused}`;
}

/** A fault that does not describe itself is quoted, with the links that it has cut. */
function describeActiveFault(
  { title, beganAt, describe }: ActiveFault,
  rules: readonly LinkRule[],
): Text[] {
  const effects = describe();
  if (effects)
    return effects.map((effect) => msg`[effect-since] ${effect} since ${formatSeconds(beganAt)}`);
  const seconds = (beganAt / SECOND).toFixed(3);
  return [
    msg`[force-since] since ${seconds} s, the fault \`${title}\` has been active`,
    ...cutLinks(rules),
  ];
}
