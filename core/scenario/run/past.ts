/** What can be told of a run from its trace, at its end or while it pauses. Read when asked for. */

import type { TraceRecord } from '../../kernel/trace.ts';
import type { RunChart } from '../chart.ts';
import { type ChartSources, chartOf, isCharted } from './chart.ts';
import { Explainer, type ExplainerSources } from './failure/why.ts';
import { isReached, type Reach, reachOf } from './reach.ts';

export interface PastSources extends ChartSources, Omit<ExplainerSources, 'trace' | 'cluster'> {
  /** The events so far, in merged order. */
  readonly read: (wants?: (kind: string) => boolean) => readonly TraceRecord[];
}

export class Past {
  private records: readonly TraceRecord[] | undefined;
  private known: Explainer | undefined;

  constructor(private readonly sources: PastSources) {}

  get trace(): readonly TraceRecord[] {
    this.records ??= this.sources.read();
    return this.records;
  }

  get explainer(): Explainer {
    this.known ??= new Explainer({ ...this.sources, trace: this.trace });
    return this.known;
  }

  /** Frees the memory of what was read. It is read again when asked for. */
  release(): void {
    this.records = undefined;
    this.known = undefined;
  }

  reach(): Reach {
    return reachOf(this.records ?? this.sources.read(isReached), this.sources);
  }

  chart(): RunChart {
    const { read, registry } = this.sources;
    return chartOf(
      read((kind) => isCharted(kind, registry)),
      this.sources,
    );
  }
}
