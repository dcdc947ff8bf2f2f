/** Chooses the `fix` of a failure. Each hint needs evidence that ties it to the check that failed. */

import {
  english,
  joinTexts,
  messageAt,
  msg,
  type Text,
} from '../../../core/base/errors/message.ts';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { hintForNotFound } from '../../../core/scenario/misspelt-command.ts';
import { findSinglePoints } from '../../../core/scenario/single-points.ts';
import { leaves } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { SymptomSources } from '../causes/symptoms.ts';
import { failedWorkloads, pluginsBehindCheck } from '../check/failed-programs.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { slowStartHint } from './slow-start.ts';
import { startOrderHint } from './start-order.ts';
import { unformedServiceHint } from './unformed-service.ts';

/** The failures in which something expected did not happen. Starting a daemon cannot undo the others. */
const UNMET_KINDS = ['expectation', 'selector', 'whenever'];

export function fixFor(
  draft: FailureDraft,
  timelineRun: TimelineRun,
  sources: SymptomSources,
): Text | undefined {
  const mainHint =
    singlePointHint(draft, timelineRun, sources) ??
    draft.hint ??
    startOrderHint(timelineRun, draft, sources.usage) ??
    unformedServiceHint(timelineRun, draft) ??
    slowStartHint(timelineRun, draft, sources.traceIndex) ??
    hintForNotFound(english(draft.actual ?? ''), timelineRun.registry);
  const hints = compact([mainHint, notStartedAtBootHint(draft, timelineRun, sources)]);

  return hints.length > 1 ? joinTexts(hints, ' ') : hints[0];
}

/** Advises a standby if the failed workload still waits, and needs a role that was lost with a single host. */
function singlePointHint(
  draft: FailureDraft,
  timelineRun: TimelineRun,
  { traceIndex, usage }: SymptomSources,
): Text | undefined {
  const neededRoles = usage.programsBehind(waitingWorkloads(draft, timelineRun));
  const guessedRoles = timelineRun.scenario.cluster.unsettled?.guessedRoles ?? [];
  const points = lostSinglePoints(timelineRun, traceIndex).filter(({ role }) =>
    neededRoles.includes(role),
  );

  const hints = points.map((point) =>
    guessedRoles.includes(point.role)
      ? msg`[guessed-single-point] Quorate guessed which hosts run ${point.role}, so your cluster may survive this. List each host's \`daemons\` in the cluster file.`
      : messageAt(point, 'advice'),
  );
  return joinTexts(hints, ' ') || undefined;
}

/** The single points of failure on the hosts that faults have hit, if their daemons are still down. */
function lostSinglePoints(timelineRun: TimelineRun, traceIndex: TraceIndex) {
  const { scenario, registry, view, timeline, faultState } = timelineRun;
  const faultyHosts = unique([...faultState.injected.values()].flatMap(({ hosts }) => hosts));

  const isLostToFault = (host: string, program: string) => {
    const lastChange = traceIndex.changesOf({ lane: timeline.laneOf(host), program }).at(-1);
    const works = view
      .running(program)
      .some((process) => process.host === host && !process.stopped);
    return !works && lastChange !== undefined && !traceIndex.exitedWithError(lastChange);
  };

  return faultyHosts.flatMap((faulty) =>
    findSinglePoints(
      scenario.cluster,
      registry,
      (host, role) => host === faulty && isLostToFault(host, role),
    ),
  );
}

/** The programs of the failed workloads that have not recovered: a process has failed, or an outage has not ended. */
function waitingWorkloads(draft: FailureDraft, timelineRun: TimelineRun): string[] {
  const { workloads, scenario } = timelineRun;
  const waiting = [
    ...workloads.failedProcesses.map(({ program }) => program),
    ...workloads.checkedOutages.flatMap(({ model, outage }) =>
      outage.endedBy ? [] : model.workload,
    ),
  ];
  return failedWorkloads(draft, scenario).filter((program) => waiting.includes(program));
}

/** Suggests `heal: daemons` if a daemon that can bear on the failed step has stayed down after its host booted. */
function notStartedAtBootHint(
  draft: FailureDraft,
  timelineRun: TimelineRun,
  { traceIndex, usage }: SymptomSources,
): Text | undefined {
  const { scenario, timeline, view, viewSources, registry } = timelineRun;
  if (!UNMET_KINDS.includes(draft.kind) || draft.isFinal || scenario.cluster.systemd)
    return undefined;

  const plugins = pluginsBehindCheck(draft, timelineRun, usage);
  const paths = checkedFiles(draft, traceIndex);
  const canAffectFiles = (host: string, program: string) =>
    paths?.some((path) => usage.hasUsed({ lane: timeline.laneOf(host), program }, path, 0)) ?? true;

  const gone = scenario.cluster.hosts
    .flatMap((host) =>
      viewSources.members.daemonsOn(host).map((role) => ({ host: host.name, role })),
    )
    .filter(({ role }) => plugins?.has(registry.roles.get(role)?.plugin ?? '') ?? true)
    .filter(({ host, role }) => canAffectFiles(host, role))
    .filter(({ host, role }) => !view.running(role).some((process) => process.host === host));

  const wasLostAtBoot = ({ host, role }: (typeof gone)[number]) => {
    const lane = timeline.laneOf(host);
    const exit = traceIndex.changesOf({ lane, program: role }).at(-1);
    if (!exit || traceIndex.exitedWithError(exit) || !view.isPowered(host)) return false;
    return traceIndex.sources.trace.some(
      (event) => event.kind === EVENT_KIND.booted && event.lane === lane && event.time >= exit.time,
    );
  };

  const first = gone.find(wasLostAtBoot);
  if (!first) return undefined;
  return msg`[daemon-stays-down] ${first.role} on ${first.host} is down and does not restart automatically. Use \`heal: daemons\` to start it.`;
}

/** The paths of a step that checks nothing but local files. Only a daemon that has used one is tied to its failure. */
function checkedFiles(draft: FailureDraft, { sources }: TraceIndex): string[] | undefined {
  const step = sources.stepAt(draft.step ?? '');
  if (step?.verb !== 'expect' || step.screen) return undefined;

  const checks = leaves(step.checks);
  if (checks.some(({ expectation }) => expectation !== 'file')) return undefined;
  return checks.map(({ options }) => String(options.file));
}
