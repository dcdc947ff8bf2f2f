/** Gathers the inputs of a diagnosis: the failed check's evidence, and what the hosts know beside the trace. */

import type { AddressMismatch, Drift, HostCondition } from '../../core/result/failure-facts.ts';
import type { EndedRun } from '../../core/runner/run-explainer.ts';
import type { RecordOf } from '../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../core/timeline/failure-draft.ts';
import { type CauseSources, readHostRecords } from './causes/causes.ts';
import { isOfWorkload } from './causes/diagnose.ts';
import { lostDaemons } from './causes/lost-daemons.ts';
import { failedCommand } from './causes/symptoms.ts';
import { pluginsBehindCheck, pluginsOf } from './check/failed-programs.ts';
import { explainerOf } from './events/explainer-cache.ts';
import { readConditions } from './now/conditions.ts';
import { findDrift } from './now/drift.ts';
import { findAddressMismatches } from './now/listening-addresses.ts';
import { awaitsSilencedPeer, readRunningTimeouts } from './waits/running-timeouts.ts';

export interface FailureContext extends EndedRun, CauseSources {
  readonly draft: FailureDraft;
  readonly conditions: readonly HostCondition[];
  readonly addressMismatches: readonly AddressMismatch[];
  readonly drift: readonly Drift[];
  /** The timers that still wait for a peer, each as the event that its expiry would be. */
  readonly timers: readonly RecordOf<'process/timed-out'>[];
  /** Those whose peer a fault has silenced. */
  readonly runningTimeouts: readonly RecordOf<'process/timed-out'>[];
  /** The plugins that the failed check names, or whose daemons the failed command has asked. */
  readonly checkedPlugins: readonly string[];
  /** The plugins whose daemons can bear on the failed check; undefined if any can. */
  readonly relevantPlugins: ReadonlySet<string> | undefined;
}

export async function readFailureContext(
  draft: FailureDraft,
  run: EndedRun,
): Promise<FailureContext> {
  const { timelineRun, outcome, coordinator } = run;
  const explainer = explainerOf(run.reader);
  const { traceIndex } = explainer;
  const atMs = Math.min(draft.time, outcome.end) / 1_000;

  // Read the conditions first, because the hosts' time advances while they answer the other queries.
  const conditions = await readConditions(
    coordinator.inspectHost,
    timelineRun.scenario.cluster.hosts,
    timelineRun.timeline.now,
  );
  const timers = await readRunningTimeouts(coordinator, traceIndex, outcome.end);
  const hostRecords = await readHostRecords(
    coordinator,
    traceIndex,
    timelineRun,
    Math.round(atMs * 1_000),
  );

  const evidence = (draft.evidence ?? []).flatMap((ref) => traceIndex.origins.find(ref) ?? []);
  const daemonEvents = evidence.filter((record) => !isOfWorkload(record));
  const failedStep = timelineRun.steps.find(({ path, passed }) => path === draft.step && !passed);
  const command = failedCommand(failedStep, traceIndex, hostRecords.usage);
  const askedRoles = command?.peers.map(({ program }) => program) ?? [];

  return {
    ...run,
    draft,
    explainer,
    atMs,
    conditions,
    addressMismatches: await findAddressMismatches(coordinator.inspectHost, {
      ...hostRecords,
      failedLine: failedStep?.commands.at(-1)?.text,
    }),
    drift: await findDrift(coordinator.inspectHost, hostRecords),
    timers,
    runningTimeouts: timers.filter((timer) => awaitsSilencedPeer(timer, traceIndex)),
    hostRecords,
    evidence,
    lost: daemonEvents.length > 1 ? lostDaemons(evidence, hostRecords) : [],
    command,
    checkedPlugins: draft.subject?.plugins ?? pluginsOf(askedRoles, timelineRun.registry),
    relevantPlugins: pluginsBehindCheck(draft, timelineRun, hostRecords.usage),
  };
}
