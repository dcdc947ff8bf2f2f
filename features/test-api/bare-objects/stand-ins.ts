/**
 * Runs plugins that have no factory, which is deprecated. Such an object cannot be created again, and its spies should
 * not see replays. So replays use the first stand-in that works:
 *
 * 1. a recording of its commands, which runs none of its code;
 * 2. a copy of the object as it was before the run;
 * 3. the object itself, if the run has not changed it.
 *
 * Released tests also change state that no copy can have to itself, such as a library's cache. They must keep working,
 * so the last resort is any stand-in that repeats the run, with a warning that this proves nothing about later events.
 */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import type { PluginSource } from '../../../core/plugin/loading/loader.ts';
import { readNotes } from '../../../core/result/released-notes.ts';
import { SILENT } from '../../../core/runner/plugin-console.ts';
import type { RunReport } from '../../run/run.ts';
import type { GivenPlugins } from '../object-plugins.ts';
import {
  areSame,
  COLLECTED,
  finished,
  NO_OBSERVATIONS,
  notRepeatable,
  reproduce,
  type Simulations,
  settleVerified,
} from '../repeats.ts';
import { Usage } from './copies/recipe.ts';
import { Snapshot } from './copies/snapshot.ts';
import { RecordedCommands } from './recorded-commands.ts';

type Task = (plugins: PluginSource) => Promise<RunReport>;
type Objects = readonly PluginDefinition[];

const INEXACT =
  'a plugin object has changed state that Quorate cannot copy, so a replay may have missed a failure. Pass a factory, as in `plugins: [() => makeStub()]`.';

/** @throws QuorateError plugin/not-repeatable */
export async function runBareObjects(
  simulations: Simulations,
  given: GivenPlugins,
  { hasClients, hasUserClient }: { hasClients: boolean; hasUserClient: boolean },
): Promise<RunReport> {
  const run = new BareRun(simulations, given);
  try {
    // A built-in client talks to built-in servers, so a stand-in only has to reach the check, which the trace confirms.
    const report = await (hasClients ? run.withClients(hasUserClient) : run.withOriginals());
    const settled = await run.withStandIn((plugins) =>
      settleVerified(simulations, report, plugins),
    );
    await run.callOwnClients(report);
    return settled;
  } finally {
    run.snapshot.release();
  }
}

class BareRun {
  readonly snapshot: Snapshot<Objects>;
  private readonly commands: RecordedCommands;

  constructor(
    private readonly simulations: Simulations,
    private readonly given: GivenPlugins,
  ) {
    this.commands = new RecordedCommands(given.objects);
    this.snapshot = new Snapshot(given.objects);
  }

  async withOriginals(clientObservations = NO_OBSERVATIONS): Promise<RunReport> {
    const plugins = this.given.source(() => this.commands.record());
    return finished(
      await this.simulations.run({ plugins, clientObservations, collect: COLLECTED }),
    );
  }

  /**
   * If clients fail a check, the steps after it must not call a spy. So a copy finds that out before the originals run.
   *
   * The clients are those that replays start to confirm a check, and the copy's run is the `dryRun`. If the
   * originals repeat it, and the copy was exact or need not be, their run stands. Otherwise the clients are tried again
   * on a stand-in, which must reproduce both the originals' run and its own.
   */
  async withClients(mustBeExact: boolean): Promise<RunReport> {
    const usage = new Usage();
    // A shared function may be the test's spy. If a recording can be used instead, give up rather than call the
    // function.
    const copy = (giveUp: () => never) =>
      this.snapshot.copy(usage, this.commands.isComplete ? giveUp : undefined);
    const dryRun = await this.attempt(this.askClients, copy);
    const firstReport = await this.withOriginals(dryRun?.clientObservations);
    if (areSame(firstReport, dryRun)) {
      if (!mustBeExact || (!usage.hasGuessed && this.snapshot.isExact(usage))) return firstReport;
    } else if (dryRun) {
      // The copy's run may have consumed state that the originals should have seen, such as the lines of a file.
      await reproduce(
        this.simulations,
        dryRun,
        this.given.source(() => this.snapshot.copy()),
      );
    }
    if (!firstReport.clientObservations) return firstReport;

    const asked = await this.withStandIn(async (plugins) => {
      await reproduce(this.simulations, firstReport, plugins);
      const report = await this.askClients(plugins);
      await reproduce(this.simulations, report, plugins);
      return report;
    }, mustBeExact);
    // Only the originals' call log is sure to have their console output.
    return areSame(firstReport, asked) ? { ...firstReport, result: asked.result } : asked;
  }

  /** Runs the task on the first stand-in that works, in the order that the file's header gives. */
  async withStandIn(task: Task, mustBeExact = true): Promise<RunReport> {
    const report =
      (await this.attempt(task, (giveUp) => this.commands.playBack(giveUp))) ??
      (await this.withCopies(task, mustBeExact));
    if (report) return report;
    if (!mustBeExact || !this.snapshot.hasChanged()) return task(this.given.source());
    const inexact = (await this.withCopies(task, false)) ?? (await task(this.given.source()));
    process.emitWarning(INEXACT, { type: 'DeprecationWarning', code: 'plugin/not-repeatable' });
    return inexact;
  }

  /** A plugin's own client runs only in replays, and tests expect a spy in it to see them. This decides nothing. */
  async callOwnClients(report: RunReport): Promise<void> {
    const { objects, definitions } = this.given;
    if (!report.clientObservations || !objects.some(({ writes }) => writes?.attempt)) return;
    await this.attempt(this.askClients, () =>
      this.snapshot.copy().filter(({ writes }) => !writes?.attempt),
    );
    if (objects.length === definitions.length) return;
    // The last instance of a factory must see the reported run.
    await this.withStandIn(
      (plugins) => reproduce(this.simulations, report, plugins).then(() => report),
      false,
    );
  }

  /**
   * Runs the task on copies. Two equal scopes may really be one, so if a copy assigns to either, the task runs with
   * them separate and with them joined. If the verdicts differ, the right variant is the one that leaves those
   * variables as the original run did. Every task ends by reproducing that run, so the values are comparable.
   */
  private async withCopies(task: Task, mustBeExact: boolean): Promise<RunReport | undefined> {
    const tryReading = async (joinsTwins: boolean) => {
      const usage = new Usage(joinsTwins);
      const report = await this.attempt(task, () => this.snapshot.copy(usage));
      return { usage, report, isSound: !report || !mustBeExact || this.snapshot.isExact(usage) };
    };

    const apart = await tryReading(false);
    if (!apart.isSound) return undefined;
    if (!apart.usage.hasGuessed) return apart.report;

    const joined = await tryReading(true);
    if (!joined.isSound) return undefined;
    if (!apart.report) return joined.report;

    if (joined.report) {
      if (verdictOf(apart.report) === verdictOf(joined.report)) return apart.report;
      const isJoined = this.snapshot.endsAlike(joined.usage);
      if (isJoined === this.snapshot.endsAlike(apart.usage)) return undefined;
      if (isJoined) return joined.report;
    }
    // Run the chosen variant again, so that a factory's last instance does not see the rejected one.
    return (await tryReading(false)).report;
  }

  private readonly askClients: Task = async (plugins) =>
    finished(await this.simulations.run({ plugins, collect: COLLECTED, ...SILENT }));

  /** Undefined if the substitutes give up, or do not repeat the run. */
  private async attempt(
    task: Task,
    substitutes: (giveUp: () => never) => Objects,
  ): Promise<RunReport | undefined> {
    // The plugin or the simulator may catch the error, so only this flag counts.
    let hasGivenUp = false;
    const giveUp = (): never => {
      hasGivenUp = true;
      throw notRepeatable();
    };

    try {
      const report = await task(this.given.source(() => substitutes(giveUp)));
      return hasGivenUp ? undefined : report;
    } catch (error) {
      if (hasGivenUp || (error instanceof QuorateError && error.code === 'plugin/not-repeatable'))
        return undefined;
      throw error;
    }
  }
}

/** A key for comparing verdicts. It includes the notes, because a strict level can still fail the run for them. */
function verdictOf({ result }: RunReport): string {
  return JSON.stringify([
    result.passed,
    readNotes(result).map(({ subject, code, rule, isMinor }) => [subject, code, rule, isMinor]),
  ]);
}
