/** The phase that writes down what a run did: its steps, notes and measures. The result has no verdict yet. */

import { uniqueBy } from '../../base/util/lists.ts';
import { collectSubstitutedReleases } from '../../plugin/declarations/releases.ts';
import { statementOf } from '../../plugin/declarations/statement.ts';
import type { Failure } from '../../result/failure.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { withNotes } from '../../result/stored-notes.ts';
import { blankResult } from '../../scenario/blank.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { collectUnconfirmedReleases } from '../../scenario/unconfirmed-releases.ts';
import type { WatchEvidence } from '../../timeline/watch/experiment.ts';
import { collectCappedTimes } from '../annotations/capped-times.ts';
import { collectCaveats } from '../annotations/caveats.ts';
import { withHitCalls } from '../annotations/hit-calls.ts';
import { notesOfHosts } from '../annotations/observations.ts';
import { collectSyncEffects } from '../annotations/optional-syncs.ts';
import { observeSimulatedTears } from '../annotations/torn-writes.ts';
import { observeUnusedPorts } from '../annotations/unused-ports.ts';
import type { Execution } from './execute.ts';
import type { PreparedRun } from './prepare.ts';

export function summarize(
  { scenario, options, timelineRun, names, invariantNotes, traceCaveats, startedAtMs }: PreparedRun,
  { outcome, evidence, histories, annotations }: Execution,
  failure: Failure | undefined,
): ScenarioResult & WatchEvidence {
  observeSimulatedTears(annotations, timelineRun);
  if (!failure && options.executor !== 'real') observeUnusedPorts(annotations, timelineRun);

  const { registry, measures } = timelineRun;
  const exercised = timelineRun.judge.withdrawn;
  const checkedMeasures = measures.checked;
  const hasOtherRuns = evidence.isSweep || Object.keys(scenario.cell).length > 0;

  const notes = [
    ...timelineRun.judge.notes,
    ...(failure ? [] : invariantNotes()),
    ...notesOfHosts(annotations, timelineRun, (path) => timelineRun.stepTracker.stepAt(path)),
  ];

  return {
    ...withNotes(blankResult(scenario, options), notes),
    interrupted: evidence.wasInterrupted,
    ...(hasOtherRuns && exercised.length > 0 && { exercised }),
    ...(timelineRun.replayWatch && { experiment: timelineRun.replayWatch.result }),
    workloads: timelineRun.workloads.results.map((result) => histories.addTo(result)),
    ...collectCappedTimes(annotations, registry, scenario),
    ...collectSyncEffects(annotations, names),
    ...collectCaveats(annotations, names, [...timelineRun.shutdowns.caveats, ...traceCaveats]),
    ...collectAssumptions(scenario),
    ...(options.executor !== 'real' && {
      ...collectSubstitutedReleases(registry.plugins, scenario.cluster.software),
      ...collectUnconfirmedReleases(registry, scenario.cluster, timelineRun.view.startedPrograms),
    }),
    steps: withHitCalls(timelineRun.steps, annotations, timelineRun.faultState),
    sightings: timelineRun.sightings,
    measures: measures.results,
    ...(checkedMeasures.length > 0 && { checkedMeasures }),
    takeovers: measures.takeovers,
    rewrites: timelineRun.commands.rewrites,
    traceHash: outcome.hash,
    traceEvents: outcome.events,
    virtualTimeMs: outcome.end / 1_000,
    wallTimeMs: performance.now() - startedAtMs,
  };
}

function collectAssumptions({ cluster }: ScenarioModel): Pick<ScenarioResult, 'assumptions'> {
  // A saved snapshot has no source to import, but lists its assumptions itself.
  const listed = (cluster.assumed ?? [])
    .map(statementOf)
    .map(({ id, lead, why }) => ({ id, summary: lead, text: why }));
  const { remarks = [], assumptions = [] } = cluster.unsettled ?? {};
  const combined = [...remarks, ...assumptions, ...listed];
  return combined.length > 0 ? { assumptions: uniqueBy(combined, ({ id }) => id) } : {};
}
