/** Implements `quorate shell`: creates a session from a file and runs it until the user leaves. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { loadProjectSettings } from '../../../features/config/project-settings.ts';
import { promptAfterFailure } from '../../../features/interactive/shell/after-failure.ts';
import { LiveSession } from '../../../features/interactive/shell/live-session.ts';
import { loadBaseScenario } from '../../../features/interactive/shell/load-base.ts';
import { writeScenario } from '../../../features/interactive/shell/save.ts';
import {
  formatSession,
  type SessionOrigin,
} from '../../../features/interactive/shell/session-text.ts';
import type { ShellIO } from '../../../features/interactive/shell/shell-io.ts';
import { TroubleHints } from '../../../features/interactive/shell/trouble-hints.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { SIGNAL_EXIT } from '../../../report/exit-code.ts';
import { drawFailure } from '../../../report/failure/failure.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { Style } from '../../../report/text/style.ts';
import { formatTimestamp, pluralize } from '../../../report/text/units.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { toReportedError } from '../../output/errors.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { openShellIO } from '../../terminal/terminal-io.ts';
import { troublesWithExercises } from '../troubles/log-lines.ts';
import type { ShellFlags } from './flags.ts';

export async function shellCommand(path: string, flags: ShellFlags): Promise<number> {
  const page = new CommandOutput(flags.color);
  await using pool = new RunPool(1, flags.executor);
  const interruption = new SignalHandler();
  try {
    const choices = { start: flags.start, seed: flags.seed };
    // `run` must be able to repeat a saved session.
    const { software, uptime } = (await loadProjectSettings(flags.config ?? true)).settings;
    const params = flags.param ?? {};
    const options = { ...choices, flag: '`quorate shell`', params, software, uptime };
    const { scenario, files, file, source } = await loadBaseScenario(path, options);
    if (!scenario) return await page.rejectFiles(files);
    if (commandPrograms(scenario.cluster).length > 0) {
      interruption.close();
      return await (await import('./attach.ts')).shellOnMembers(path, flags);
    }

    const registry = files.registries.get(scenario.cluster)!;
    const session = new Session(scenario, registry, { file, source, choices }, page.style);
    interruption.onSignal = () => {
      session.live.leave();
      pool.stopAll();
    };

    const code = await session.run(pool, flags.executor);
    return interruption.signal ? SIGNAL_EXIT[interruption.signal] : code;
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    page.errors([toReportedError(error)]);
    return error.exit;
  }
}

class Session {
  readonly live: LiveSession;
  private readonly io: ShellIO = openShellIO(() => this.live);
  private readonly seed: number;
  /** The last file that `:save` wrote, and its number of steps. */
  private saved: { readonly path: string; readonly steps: number } | undefined;

  constructor(
    private readonly scenario: ScenarioModel,
    registry: Registry,
    origin: SessionOrigin,
    private readonly style: Style,
  ) {
    this.seed = origin.choices.seed ?? scenario.seed;
    this.live = new LiveSession({
      mask: new SecretMask(scenario),
      io: this.io,
      style,
      scenario,
      registry,
      stops: { end: true },
      hints: scenario.exercise ? undefined : new TroubleHints(troublesWithExercises),
      greeting: (place) => (this.io.isTerminal ? this.greeting(place) : []),
      save: (path, overwrite, steps) => {
        writeScenario(path, overwrite, formatSession(path, steps, origin, DISK_FILES));
        this.saved = { path, steps: steps.length };
        return [style.dim(`${pluralize(steps.length, 'step')} in ${path}`)];
      },
    });
  }

  /** Returns the exit code. */
  async run(pool: RunPool, executor: 'threads' | 'inline'): Promise<number> {
    const { live, io, scenario, seed, style } = this;
    const options = { seed, executor };
    try {
      for (;;) {
        const { result } = await live.run((client, signal) =>
          pool.run({ scenario, options, client, signal }),
        );
        if (result.failure) {
          // Typed steps are not in a file, so no excerpt is shown.
          const format = { style, readFile: () => undefined, columns: process.stdout.columns };
          io.print('', ...drawFailure(new SecretMask(scenario).inData(result), format));
          if (io.isTerminal && (await promptAfterFailure(live, style)) === 'undo') continue;
        }

        if (!result.interrupted) io.print(...this.summary(result));
        return Math.max(live.exitCode, result.failure?.exit ?? 0);
      }
    } finally {
      io.close();
    }
  }

  private greeting({ timeMs }: PauseState): string[] {
    const { scenario, seed, style } = this;
    const hosts = scenario.cluster.hosts.map(({ name }) => name).join(', ');
    const stage = `${scenario.start} at ${formatTimestamp(timeMs)} s`;
    return [
      `${style.bold(hosts)}   ${stage}   ${style.dim(`seed ${seed}`)}`,
      style.dim(
        'Virtual time stops while you type. :help lists all commands; Ctrl-D ends the run.',
      ),
    ];
  }

  private summary({ virtualTimeMs, traceHash }: ScenarioResult): string[] {
    const { style, saved, seed } = this;
    const steps = this.live.steps.length;
    const facts = `${pluralize(steps, 'step')}, ${formatTimestamp(virtualTimeMs)} s of virtual time   seed ${seed}`;
    const unsavedSteps = steps - (saved?.steps ?? steps);
    const warnings =
      unsavedSteps > 0 ? [`${saved!.path} lacks the last ${pluralize(unsavedSteps, 'step')}`] : [];
    return [style.dim(facts), style.dim(`trace ${traceHash}`), ...warnings.map(style.yellow)];
  }
}
