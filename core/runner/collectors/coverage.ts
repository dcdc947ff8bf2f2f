/** Collects the coverage of a run, and on request the places where further faults could go. */

import { unique } from '../../base/util/lists.ts';
import { readTearAttempts } from '../../simulator/host/records/torn-writes.ts';
import { isCoverageKind } from '../../trace/coverage.ts';
import { readFootprints, readHostCalls } from '../../trace/footprints.ts';
import type { Point, PointsRequest } from '../../trace/point.ts';
import { readPoints } from '../../trace/read-points.ts';
import type { Collector, FinishedRun } from './collector.ts';

export interface CoverageSettings {
  /** Adds what each program has used. */
  readonly footprints?: boolean;
  /** Adds these points, if the run passes. */
  readonly points?: PointsRequest | undefined;
}

export function coverageCollector({ footprints, points }: CoverageSettings = {}): Collector {
  return {
    recordedRoles: points?.roles,
    async collect(run) {
      const { coordinator, hostLanes, reader, result } = run;
      const fileTears = readTearAttempts(run.annotations).flatMap(({ files }) => files);
      const coverage = {
        ...reader.coverage(),
        tears: unique(fileTears.map(({ outcome }) => outcome)),
        ...(footprints && { footprints: await readFootprints(coordinator, hostLanes) }),
        ...(points && result.passed && { points: await pointsOf(run, points) }),
      };
      return { coverage };
    },
  };
}

async function pointsOf(
  { timelineRun, coordinator, outcome, spec }: FinishedRun,
  request: PointsRequest,
): Promise<readonly Point[]> {
  return readPoints(request, {
    registry: timelineRun.registry,
    hosts: await readHostCalls(coordinator, spec.cluster.hosts),
    trace: outcome.log.merged(isCoverageKind),
    steps: timelineRun.steps,
    lookaheadUs: spec.lookahead,
  });
}
