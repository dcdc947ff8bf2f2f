/** Derives causes, coverage and the chart from the trace of a run. The trace is read on demand. */

import { Explainer, type ExplainerSources } from '../../report/diagnosis/explainer.ts';
import type { RunChart, WorkloadOperations } from '../result/chart.ts';
import type { TraceRecord } from '../simulator/kernel/trace.ts';
import { buildChart, type ChartSources, isCharted } from './chart.ts';
import { CoverageReader, isCoverageKind, type RunCoverage } from './coverage.ts';

export interface TraceReaderSources
  extends ChartSources,
    Omit<ExplainerSources, 'trace' | 'cluster'> {
  /** Returns the events of all hosts so far, merged into one order and optionally filtered by kind. */
  readonly read: (wants?: (kind: string) => boolean) => readonly TraceRecord[];
  readonly operations: () => readonly WorkloadOperations[];
}

export class TraceReader {
  private records: readonly TraceRecord[] | undefined;
  private cachedExplainer: Explainer | undefined;

  constructor(private readonly sources: TraceReaderSources) {}

  get trace(): readonly TraceRecord[] {
    this.records ??= this.sources.read();
    return this.records;
  }

  get explainer(): Explainer {
    this.cachedExplainer ??= new Explainer({ ...this.sources, trace: this.trace });
    return this.cachedExplainer;
  }

  /** Drops the cached trace to free memory. It is read again on demand. */
  release(): void {
    this.records = undefined;
    this.cachedExplainer = undefined;
  }

  coverage(): RunCoverage {
    return new CoverageReader(this.sources).read(this.records ?? this.sources.read(isCoverageKind));
  }

  chart({ withOperations = true } = {}): RunChart {
    const { read, registry } = this.sources;
    const chart = buildChart(
      read((kind) => isCharted(kind, registry)),
      this.sources,
    );
    const operations = withOperations ? this.sources.operations() : [];
    return operations.length > 0 ? { ...chart, operations } : chart;
  }
}
