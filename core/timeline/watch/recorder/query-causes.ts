/**
 * Tells whether a query's result has changed because work has ended normally.
 *
 * Output has no subject, so this goes by what the command has declared that it shows, and by what has happened since.
 * `jps` may lose a line if a task has succeeded since the last repetition, and a list of jobs may change at any time.
 * Both hold only while nothing has gone wrong: once a task has failed or a daemon has exited, that may be the cause.
 */

import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { Transient } from '../../../simulator/host/system.ts';
import { hostOfLane } from '../../../simulator/kernel/host-lanes.ts';
import type { RecordOf } from '../../../simulator/kernel/trace.ts';
import type { WatchContext } from './watch-context.ts';

export class QueryCauses {
  private lastSuccessUs = Number.NEGATIVE_INFINITY;
  private hasSetback = false;

  /** Create it when the query has passed. */
  constructor(
    private readonly context: WatchContext,
    readonly shown: readonly Transient[],
  ) {
    context.timeline.on(EVENT_KIND.exited, (event) => this.onExit(event));
  }

  isNormalChangeSince(lastTrueUs: number): boolean {
    const { shown } = this;
    if (this.hasSetback || shown.includes('phase')) return false;
    return (
      shown.includes('job') || (shown.includes('processes') && this.lastSuccessUs >= lastTrueUs)
    );
  }

  private onExit({ lane, data: { program, code } }: RecordOf<'process/exited'>): void {
    const { registry, scenario, timeline, view, viewSources } = this.context;
    const host = hostOfLane(scenario.cluster.hosts, lane);
    if (!host || !registry.roles.has(program)) return;

    const isDaemon = viewSources.members.daemonsOn(host).includes(program);
    const hasFailed = view.lastPublished(program, host.name)?.isUnfinished ?? code !== 0;
    if (isDaemon || hasFailed) this.hasSetback = true;
    else this.lastSuccessUs = timeline.now;
  }
}
