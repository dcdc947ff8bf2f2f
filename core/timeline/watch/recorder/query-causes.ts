/**
 * Tells whether a query's result has changed because work has ended normally.
 *
 * Output has no subject, so this goes by what the command has declared that it shows, and by what has happened since.
 * `jps` may lose a line if a task has succeeded since the last repetition, and a list of jobs may change at any time.
 * Neither holds once a task has failed, or a daemon has started, paused or exited, since that may be the cause.
 */

import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { Transient } from '../../../simulator/host/system.ts';
import { hostOfLane } from '../../../simulator/kernel/host-lanes.ts';
import type { RecordOf } from '../../../simulator/kernel/trace.ts';
import type { WatchContext } from './watch-context.ts';

export class QueryCauses {
  private lastSuccessUs = Number.NEGATIVE_INFINITY;
  private hasOtherCause = false;

  /** Create it when the query has passed. */
  constructor(
    private readonly context: WatchContext,
    readonly shown: readonly Transient[],
  ) {
    context.timeline.on(EVENT_KIND.exited, (event) => this.onExit(event));
    for (const kind of [EVENT_KIND.started, EVENT_KIND.stopped])
      context.timeline.on(kind, (event) => {
        this.hasOtherCause ||= this.isOfDaemon(event);
      });
  }

  isNormalChangeSince(lastTrueUs: number): boolean {
    const { shown } = this;
    if (this.hasOtherCause || shown.includes('phase')) return false;
    return (
      shown.includes('job') || (shown.includes('processes') && this.lastSuccessUs >= lastTrueUs)
    );
  }

  private onExit(event: RecordOf<'process/exited'>): void {
    const { registry, timeline, view } = this.context;
    const { program, code } = event.data;
    if (!registry.roles.has(program)) return;

    const hasFailed =
      view.lastPublished(program, view.hostOf(event.lane))?.isUnfinished ?? code !== 0;
    if (hasFailed || this.isOfDaemon(event)) this.hasOtherCause = true;
    else this.lastSuccessUs = timeline.now;
  }

  private isOfDaemon(
    event: RecordOf<'process/started' | 'process/stopped' | 'process/exited'>,
  ): boolean {
    const { scenario, view, viewSources } = this.context;
    const host = hostOfLane(scenario.cluster.hosts, event.lane);
    const program = event.data.program ?? view.event(event).process;
    return host !== undefined && viewSources.members.daemonsOn(host).includes(program);
  }
}
