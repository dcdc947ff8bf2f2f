/**
 * Makes sure that replays are about the reported run, whatever state the test's plugins keep.
 *
 * A replay counts only if its plugins have first reproduced the trace of that run. If they may keep state, the replay
 * must also give the same trace twice, and they must reproduce the run again afterwards. For example, a stub that
 * crashes only once, and remembers that outside its factory, would otherwise look healthy in all later replays.
 */

import { msg } from '../../core/base/errors/message.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { PluginSource } from '../../core/plugin/loading/loader.ts';
import type { ClientFindings } from '../../core/runner/clients/confirmation.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import { SILENT } from '../../core/runner/plugin-console.ts';
import type { RunReport } from '../../core/runner/run.ts';

export type RunVariant = Pick<
  RunOptions,
  'plugins' | 'ofSweep' | 'collect' | 'replays' | 'clientFindings' | 'silentUntilUs'
>;

export type Run = (variant: RunVariant) => Promise<RunReport>;
export type Simulate = (plugins: PluginSource) => Promise<RunReport>;

/** Provides the plugins of replays. */
export interface StandIn {
  /** Whether the test's own code runs, which could carry state from one simulation to the next. */
  readonly mayKeepState: boolean;
  /** Returns undefined if the stand-in gave up, because it could not tell what the original would do. */
  attempt(simulate: Simulate): Promise<RunReport | undefined>;
}

/** With these, a run asks no client, and is a single simulation. */
export const NO_FINDINGS: ClientFindings = { changes: [], notes: [] };

/** A simulation that was cut short cannot be compared, so its timeout becomes the result. */
export class TimedOut extends Error {
  constructor(readonly report: RunReport) {
    super('a simulation has timed out');
  }
}

export class Repeats {
  private readonly isFaithful = new Map<StandIn, boolean>();

  constructor(
    private readonly run: Run,
    private report: RunReport,
  ) {}

  /** Runs the scenario with clients. Later replays are about the run that it returns. */
  async askClients(standIns: readonly StandIn[], simulate: Simulate): Promise<RunReport> {
    this.report = await this.withFirstFaithful(standIns, async (standIn) => {
      const asked = await standIn.attempt(simulate);
      if (!asked || !standIn.mayKeepState) return asked;
      return (await this.reproduces(standIn, asked)) ? asked : undefined;
    });
    return this.report;
  }

  replay(standIns: readonly StandIn[], simulate: Simulate): Promise<RunReport> {
    return this.withFirstFaithful(standIns, async (standIn) => {
      const replayed = await standIn.attempt(simulate);
      if (!replayed || !standIn.mayKeepState) return replayed;
      const isStable = areSame(replayed, await standIn.attempt(simulate));
      return isStable && (await this.reproduces(standIn)) ? replayed : undefined;
    });
  }

  async reproduces(standIn: StandIn, report = this.report): Promise<boolean> {
    const { clientFindings = NO_FINDINGS } = report;
    return areSame(
      report,
      await standIn.attempt((plugins) => this.run({ plugins, clientFindings, ...SILENT })),
    );
  }

  private async withFirstFaithful(
    standIns: readonly StandIn[],
    use: (standIn: StandIn) => Promise<RunReport | undefined>,
  ): Promise<RunReport> {
    for (const standIn of standIns) {
      const isFaithful = this.isFaithful.get(standIn) ?? (await this.reproduces(standIn));
      const report = isFaithful ? await use(standIn) : undefined;
      this.isFaithful.set(standIn, report !== undefined);
      if (report) return report;
    }
    throw notRepeatable();
  }
}

/** A plugin's check leaves no trace, so the outcomes are compared too. @throws TimedOut */
export function areSame(first: RunReport, second: RunReport | undefined): boolean {
  if (!second) return false;
  const [a, b] = [finished(first).result, finished(second).result];
  return a.traceHash === b.traceHash && a.passed === b.passed;
}

/** @throws TimedOut */
export function finished(report: RunReport): RunReport {
  if (report.result.failure?.kind === 'executor/timed-out') throw new TimedOut(report);
  return report;
}

export function notRepeatable(): QuorateError {
  const why = msg`[plugin-object-keeps-state] a plugin passed to \`play\` keeps state from one simulation to the next`;
  return new QuorateError('plugin/not-repeatable', { why });
}
