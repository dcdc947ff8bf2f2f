/** The mode of a run that external programs take part in, either live or from a recording. */

import { servingDeclaration } from '../../plugin/loading/served-role.ts';
import { OutsideHost } from '../../simulator/host/outside/outside.ts';
import type { Executor } from '../../simulator/kernel/executor.ts';
import type { RunObserver } from '../../timeline/observer.ts';
import { SocketLaneExecutor } from '../../workers/outside-executor.ts';
import { networkOptionsFor } from '../machines.ts';
import type { RunSpecification } from '../specification.ts';
import { RunInspector } from './run-inspector.ts';
import type { AttachedRun, RunMode } from './run-mode.ts';
import {
  clientPorts,
  type ExternalPeers,
  type LiveConnection,
  ServedRunController,
  webPorts,
} from './served-controller.ts';

/** A served run may last for hours, so it cannot keep every event. */
const MAX_KEPT_EVENTS = 5_000;

/** Opens another mode to external programs. */
export function servedMode(base: RunMode, peers: ExternalPeers): RunMode {
  const { inputs, neighbours, clientHosts, skipsInvariants, live } = peers;
  return {
    ...base,
    isReplayable: false,
    checksInvariants: !skipsInvariants,
    maxKeptEvents: MAX_KEPT_EVENTS,
    endsWithTimeline: false,
    pace: base.pace ?? live?.pace,
    inputs,
    neighbours,
    clientHosts,
    withOwnLanes: (hosts, spec) => withOutsideLanes(hosts, spec, live?.gateOf),
    attach(run) {
      const observers = base.attach(run);
      return [serve(run, live, observers), ...observers];
    },
  };
}

export function withOutsideLanes(
  hosts: Executor,
  spec: RunSpecification,
  gateOf: LiveConnection['gateOf'] | undefined,
): Executor {
  if (spec.outside.length === 0) return hosts;

  const { portObservers: _, ...network } = networkOptionsFor(spec);
  const { lookahead } = spec;
  const isLocal = spec.outside.some(({ ports }) => ports.length > 0);
  const lanes = spec.outside.map((self) => {
    const { lane, ports } = self;
    const gate = gateOf?.(lane);
    return new OutsideHost(self, { network, lookahead, ports, isLocal, gate }).lane;
  });
  return new SocketLaneExecutor(hosts, lanes);
}

/** @param laterObservers their `beforeRunEnd` waits until the run is stopped */
function serve(
  { timelineRun, coordinator, histories, explainer, readTrace }: AttachedRun,
  live: LiveConnection | undefined,
  laterObservers: readonly RunObserver[],
): RunObserver {
  const inspector = new RunInspector(timelineRun, explainer, () =>
    readTrace(() => coordinator.tail().records),
  );
  const controller = new ServedRunController(timelineRun, live, laterObservers, (error) =>
    timelineRun.failures.recordException(error),
  );
  live?.onStart({
    inspector,
    ports: clientPorts(timelineRun),
    serving: servingDeclaration(timelineRun.registry),
    webPorts: () => webPorts(timelineRun),
    programs: controller.programs,
    place: () => ({
      ...inspector.place(timelineRun.names),
      why: 'end',
      step: undefined,
      failure: undefined,
    }),
    hasActionsToCome: () => controller.hasActionsToCome(),
    tail: () => coordinator.tail(),
  });

  return {
    afterSetup: () => live?.onReady(timelineRun.timeline.now),
    async beforeRunEnd() {
      // These failures are reported only at the end of a run, so the run must end.
      const hasFailed = timelineRun.scenario.fails || histories.check(timelineRun.timeline.now);
      if (!hasFailed) await controller.runUntilStopped();
    },
    get hasStoppedRun() {
      return controller.wasStoppedEarly;
    },
  };
}
