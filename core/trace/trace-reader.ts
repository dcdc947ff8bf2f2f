/** Derives the coverage and the chart from the trace of a run. The trace is read on demand. */

import type { RunChart, WorkloadOperations } from '../result/chart.ts';
import type { Step } from '../scenario/model.ts';
import type { TraceRecord } from '../simulator/kernel/trace.ts';
import { buildChart, type ChartSources, isCharted } from './chart.ts';
import { CoverageReader, isCoverageKind, type RunCoverage } from './coverage.ts';

export interface TraceReaderSources extends ChartSources {
  /** Host names by lane. */
  readonly names: readonly string[];
  stepAt(path: string): Step | undefined;
  /** Returns the events of all hosts so far, merged into one order and optionally filtered by kind. */
  readonly read: (wants?: (kind: string) => boolean) => readonly TraceRecord[];
  readonly operations: () => readonly WorkloadOperations[];
}

export class TraceReader {
  private records: readonly TraceRecord[] | undefined;

  constructor(readonly sources: TraceReaderSources) {}

  get trace(): readonly TraceRecord[] {
    this.records ??= this.sources.read();
    return this.records;
  }

  /** Drops the cached trace to free memory. It is read again on demand. */
  release(): void {
    this.records = undefined;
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
