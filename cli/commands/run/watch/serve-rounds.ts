/**
 * The child process of `--watch`. Each round is a whole `quorate run`, which reads all files again.
 *
 * Only the pool of threads passes from one round to the next, until code is edited. That is as safe as running several
 * scenarios in one command: built-in plugins have no state, and a user's plugin is evaluated again for each run. A round
 * must ask for this with `keepPool`, and otherwise the process exits, so nothing survives an unexpected error.
 */

import type { RunPool } from '../../../../features/run/pool/run-pool.ts';
import type { WatchState } from './affected.ts';
import { CHILD_VARIABLE, type RoundMessage, type RoundRequest } from './round.ts';

export class WatchRound {
  /** The pool for the next round. */
  keptPool: RunPool | undefined;
  private isStopped = false;
  private stopListener = () => {};

  /** @param warmPool the pool of the previous round */
  constructor(
    readonly state: WatchState,
    readonly warmPool: RunPool | undefined,
  ) {}

  /** Calls the listener at once if the round has already been asked to stop. */
  onStop(listener: () => void): void {
    this.stopListener = listener;
    if (this.isStopped) listener();
  }

  stop(): void {
    this.isStopped = true;
    this.stopListener();
  }

  keepPool(pool: RunPool): void {
    this.keptPool = pool;
    this.stopListener = () => {};
  }

  send(message: RoundMessage): void {
    // Ignore a closed channel, which means that the watch has been killed.
    process.send!(message, undefined, undefined, () => {});
  }
}

let round: WatchRound | undefined;

/** Undefined unless this process runs the rounds of `--watch`. */
export function currentRound(): WatchRound | undefined {
  return round;
}

export function isRoundProcess(): boolean {
  return process.env[CHILD_VARIABLE] !== undefined && process.send !== undefined;
}

/**
 * Runs the rounds that the watch requests, and resolves with the last exit code when the process must end.
 * @param runCommandLine resolves once the output has been written
 */
export function serveRounds(
  runCommandLine: (args: readonly string[]) => Promise<number>,
): Promise<number> {
  delete process.env[CHILD_VARIABLE];

  return new Promise((exit) => {
    let isRunning = false;
    process.on('message', async (request: RoundRequest) => {
      if (request.kind === 'stop') return round?.stop();

      const earlier = round;
      const hasNewCode = earlier?.state.codeChanges !== request.state.codeChanges;
      round = new WatchRound(request.state, hasNewCode ? undefined : earlier?.keptPool);
      isRunning = true;
      // Its threads may keep something of the old code.
      if (hasNewCode) await earlier?.keptPool?.close();
      const exitCode = await runCommandLine(request.args);
      isRunning = false;

      if (round.keptPool && process.connected) round.send({ kind: 'ended' });
      else exit(exitCode);
    });
    process.on('disconnect', () => (isRunning ? round?.stop() : exit(0)));
  });
}
