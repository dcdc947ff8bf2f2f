/** Makes an invariant of one ensemble hold for each ensemble of a cluster. */

import type { ClusterPlan, InvariantDefinition, TraceEvent } from '../../../core/plugin/index.ts';
import { onDeletion } from '../../linux/api.ts';
import { ensembleOf } from '../ensembles.ts';
import { defineInvariant, type EventOf, type Handlers } from '../trace.ts';
import { serverHosts } from '../zoo-cfg.ts';
import { EnsembleState, type FailWithHint, type Handler } from './ensemble-state.ts';
import { ServerProcesses } from './server-processes.ts';

class Ensembles {
  /** The ensemble of all hosts whose files name no other. */
  private readonly usual: EnsembleState;
  private readonly ofHosts = new Map<string, EnsembleState>();
  private readonly ofSessions = new Map<unknown, EnsembleState>();
  readonly all: readonly EnsembleState[];
  readonly processes = new ServerProcesses();

  constructor(start: () => unknown, cluster: ClusterPlan = { name: '', hosts: [] }) {
    const names = serverHosts(cluster).map((host) => ensembleOf(host, cluster));
    const byName = new Map(names.map((name) => [name, new EnsembleState(start)]));
    this.usual = byName.get(names[0]) ?? new EnsembleState(start);
    this.all = [...new Set([this.usual, ...byName.values()])];
    for (const host of byName.size > 1 ? cluster.hosts : [])
      this.ofHosts.set(host.name, byName.get(ensembleOf(host, cluster)) ?? this.usual);
  }

  ofServer({ host }: Pick<TraceEvent, 'host'>): EnsembleState {
    return this.ofHosts.get(host) ?? this.usual;
  }

  /** The ensemble that has opened the client's session. What a client does before it has one concerns all. */
  ofClient(event: TraceEvent): readonly EnsembleState[] {
    const { session } = event.data;
    if (this.all.length === 1 || !session) return this.all;
    return [this.ofSessions.get(session) ?? this.ofServer(event)];
  }

  recordStart(event: EventOf<'recovered'>, fail: FailWithHint): void {
    const ensemble = this.ofServer(event);
    // The older process still has the server's data in memory, whatever this one has found on disk.
    if (this.processes.isDuplicate(event)) ensemble.ids.recordId(event);
    else ensemble.recordStart(event, fail);
  }

  recordSession(event: EventOf<'session-opened'>): void {
    if (this.all.length > 1) this.ofSessions.set(event.data.session, this.ofServer(event));
  }
}

type Route = (ensembles: Ensembles, event: TraceEvent, fail: FailWithHint) => void;

const DELETIONS = onDeletion((ensembles: Ensembles, deletion) =>
  ensembles.ofServer(deletion).recordDeletion(deletion),
);

const BACKGROUND: Handlers<Ensembles> = {
  ...DELETIONS,
  'process/exited': (ensembles, event) => {
    ensembles.processes.recordExit(event);
    DELETIONS['process/exited'](ensembles, event);
  },
  recovered: (ensembles, event, fail) => {
    const isStart = ensembles.processes.recordRecovery(event);
    if (!isStart) ensembles.ofServer(event).recordActivity(event, fail);
    else if (!ensembles.processes.isPending(event)) ensembles.recordStart(event, fail);
  },
  'session-opened': (ensembles, event) => ensembles.recordSession(event),
  'epoch-accepted': (ensembles, event, fail) =>
    ensembles.ofServer(event).recordActivity(event, fail),
  established: (ensembles, event) => ensembles.ofServer(event).recordLeader(event),
  synced: (ensembles, event, fail) => ensembles.ofServer(event).recordSync(event, fail),
};

function routed(kind: string, handler: Handler): Route {
  if (kind.startsWith('client-')) {
    return (ensembles, event, fail) => {
      for (const ensemble of ensembles.ofClient(event)) ensemble.check(handler, event, fail);
    };
  }
  return (ensembles, event, fail) => {
    if (kind === 'recovered' && ensembles.processes.isPending(event)) return;
    const ensemble = ensembles.ofServer(event);
    ensemble.recordActivity(event, fail);
    ensemble.check(handler, event, fail);
  };
}

export function forEachEnsemble(invariant: InvariantDefinition): InvariantDefinition<Ensembles> {
  const routes = Object.fromEntries(
    Object.entries(invariant.on).map(([kind, on]) => [kind, routed(kind, on)]),
  );

  const admit: Route = (ensembles, event, fail) => {
    const start = ensembles.processes.admit(event);
    if (!start) return;
    ensembles.recordStart(start, fail);
    routes.recovered?.(ensembles, start, fail);
  };

  return defineInvariant<Ensembles>({
    summary: invariant.summary,
    start: (cluster) => new Ensembles(() => invariant.start(), cluster),
    afterLoss(ensembles, hosts) {
      for (const host of hosts)
        ensembles.ofServer({ host }).beginAgain((state) => invariant.afterLoss?.(state, hosts));
    },
    background: { ...BACKGROUND, looking: admit, serving: admit },
    on: routes,
  });
}
