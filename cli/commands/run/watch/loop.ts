/** `run --watch`: reruns after a file change or a key press. */

import { basename, relative, resolve } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { SIGNAL_EXIT } from '../../../../report/exit-code.ts';
import { type Style, styleForStream } from '../../../../report/text/style.ts';
import { pluralize } from '../../../../report/text/units.ts';
import type { RunFlags } from '../../../flags/run-flags.ts';
import { readTargets } from '../../../selection/targets.ts';
import { SignalHandler } from '../../../signal-handler.ts';
import type { Verdicts } from './affected.ts';
import { WatchedFiles } from './files.ts';
import { RoundProcess } from './round-process.ts';

/** Returns the exit code. @throws QuorateError command-line/watch-in-ci, command-line/bad-line */
export async function watchCommand(
  args: readonly string[],
  flags: RunFlags,
  configFile: string | undefined,
): Promise<number> {
  if (process.env.CI) throw new QuorateError('command-line/watch-in-ci');
  const { paths } = readTargets(args);
  return new Watch(paths, flags, configFile && resolve(configFile)).run();
}

const KEYS = 'a all   f failed   r or Enter again   s next seed   q quit';
/** In raw mode, Ctrl-C arrives as this character instead of as SIGINT. */
const CTRL_C = '\u0003';

/**
 * Runs one round at a time. A file change or key press puts the next round's arguments in
 * `requestedArgs`, and stops the current round or wakes the idle loop. Setting `exitCode` ends the loop.
 * `args` holds the arguments of the latest round.
 */
class Watch {
  private readonly originalArgs = withoutFlag(process.argv.slice(2), ['--watch']);
  private readonly style: Style;
  private readonly files: WatchedFiles;
  private readonly rounds = new RoundProcess((message) => {
    if (message.kind === 'files') this.files.setFiles(message.list);
    if (message.kind === 'verdicts') this.state.verdicts = message.verdicts;
  });
  /** Set after a change that only a new process is sure to see, such as one of the settings. */
  private needsNewProcess = false;
  private hasNewCode = false;
  private args: readonly string[] = this.originalArgs;
  private requestedArgs: readonly string[] | undefined;
  private readonly state = {
    verdicts: {} as Verdicts,
    restarts: 0,
    codeChanges: 0,
    changedPaths: [] as string[],
  };
  /** Infinite while a round runs. */
  private roundEndEpochMs = Infinity;
  private roundNumber = 0;
  /** The files whose changes were taken for a run's own, until the screen has said so. */
  private readonly ignoredFiles = new Set<string>();
  /** By path: the last round during which a file has changed that a real program may write. */
  private readonly roundOfWrite = new Map<string, number>();
  private seed: number;
  private exitCode: number | undefined;
  private wake: () => void = () => {};

  constructor(
    paths: readonly string[],
    flags: RunFlags,
    private readonly configFile: string | undefined,
  ) {
    this.style = styleForStream(flags.color, process.stderr);
    this.seed = flags.seed ?? flags.seeds?.at(-1) ?? 1;
    this.files = new WatchedFiles(paths, (changed) => this.onFilesChanged(changed));
    const interruption: SignalHandler = new SignalHandler(() =>
      this.stop(SIGNAL_EXIT[interruption.signal!]),
    );
  }

  /** Returns the exit code. */
  async run(): Promise<number> {
    const { stdin } = process;
    const onKeys = (keys: string) => {
      for (const key of keys) this.onKey(key);
    };
    if (stdin.isTTY) stdin.setRawMode(true);
    stdin.setEncoding('utf8').on('data', onKeys);
    await this.files.ready();
    this.requestedArgs = this.originalArgs;

    while (this.exitCode === undefined) {
      // Decide this between rounds, when the process has reported on all the code that it has loaded.
      if (this.hasNewCode && this.files.takeNeedForNewProcess()) this.needsNewProcess = true;
      this.hasNewCode = false;

      if (this.needsNewProcess) {
        await this.rounds.close();
        this.needsNewProcess = false;
        continue;
      }

      this.args = this.requestedArgs ?? this.args;
      this.requestedArgs = undefined;
      this.roundNumber++;
      this.roundEndEpochMs = Infinity;
      await this.rounds.run(this.args, this.state);
      this.roundEndEpochMs = Date.now();
      if (this.exitCode === undefined && this.requestedArgs === undefined) await this.idle();
    }

    if (stdin.isTTY) stdin.setRawMode(false);
    stdin.off('data', onKeys).pause();
    await Promise.all([this.files.close(), this.rounds.close()]);
    return this.exitCode;
  }

  /** Resolves when a file change or a key press requests a rerun, or when the user quits. */
  private idle(): Promise<void> {
    this.printIgnoredFiles();
    this.printStatus(`watching ${pluralize(this.files.count, 'file')}   ${KEYS}`);
    return new Promise((resolve) => {
      this.wake = resolve;
    });
  }

  /** Reruns unchanged files too: `restarts` is part of each file's fingerprint, so no earlier verdict matches. */
  private restart(args: readonly string[]): void {
    this.state.restarts++;
    this.runAffected(args);
  }

  private runAffected(args: readonly string[]): void {
    this.requestedArgs = args;
    this.rounds.stop();
    this.wake();
  }

  private stop(exitCode: number): void {
    this.exitCode = exitCode;
    this.rounds.stop();
    this.wake();
  }

  private onFilesChanged(changed: readonly string[]): void {
    const { own = [], edited: files = [] } = Object.groupBy(changed, (file) =>
      this.isWrittenByRuns(file) ? 'own' : 'edited',
    );
    for (const file of own) this.ignoredFiles.add(relative('', file));
    if (Number.isFinite(this.roundEndEpochMs)) this.printIgnoredFiles();
    if (files.length === 0) return;

    const names = files.map((file) => relative('', file)).sort();
    this.printStatus(`changed ${names.join(', ')}`);
    const isConfig = (file: string) =>
      file === this.configFile || basename(file).startsWith('quorate.config.');
    const hasNewSettings = files.some(isConfig);
    const hasNewCode = files.some((file) => this.files.isCode(file));

    this.state.changedPaths.push(...files);
    if (hasNewSettings) this.state.restarts++;
    if (hasNewCode) this.state.codeChanges++;
    this.needsNewProcess ||= hasNewSettings;
    this.hasNewCode ||= hasNewCode;
    this.runAffected(this.requestedArgs ?? this.args);
  }

  /**
   * A change during a round may be the user's or a program's. It gets one rerun. If the file changes in that one too,
   * a further rerun would never be the last.
   */
  private isWrittenByRuns(file: string): boolean {
    if (!this.files.mayBeWrittenByRun(file, this.roundEndEpochMs)) return false;

    const previous = this.roundOfWrite.get(file) ?? -Infinity;
    this.roundOfWrite.set(file, this.roundNumber);
    return previous >= this.roundNumber - 1;
  }

  private onKey(key: string): void {
    switch (key) {
      case 'a':
        return this.restart(this.originalArgs);
      case 'f':
        return this.restart([
          ...withoutFlag(this.originalArgs, ['--last-failed']),
          '--last-failed',
        ]);
      case 'r':
      case '\r':
      case '\n':
        // The same run can differ only by a change that is not watched, such as a new package.
        this.needsNewProcess = true;
        return this.restart(this.args);
      case 's': {
        this.seed++;
        const args = withoutFlag(this.originalArgs, ['--last-failed'], ['--seed', '--seeds']);
        return this.restart([...args, '--seed', String(this.seed)]);
      }
      case 'q':
        return this.stop(0);
      case CTRL_C:
        return this.stop(SIGNAL_EXIT.SIGINT);
    }
  }

  private printIgnoredFiles(): void {
    for (const file of this.ignoredFiles)
      this.printStatus(`${file} keeps changing during runs; if you have edited it, press r`);
    this.ignoredFiles.clear();
  }

  private printStatus(text: string): void {
    process.stderr.write(`\n${this.style.inverse(' WATCH ')} ${this.style.dim(text)}\n`);
  }
}

function withoutFlag(
  args: readonly string[],
  switches: readonly string[],
  withValue: readonly string[] = [],
): string[] {
  return args.filter((word, at) => {
    const isFlag = switches.includes(word) || withValue.includes(word);
    const isValue = withValue.includes(args[at - 1] ?? '');
    const isFlagWithValue = withValue.some((flag) => word.startsWith(`${flag}=`));
    return !isFlag && !isValue && !isFlagWithValue;
  });
}
