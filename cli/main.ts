/** The executable. Runs the command line and ends the process with its exit code. */

import { saveBytecode } from '../core/workers/compiled.ts';
import { main } from './command-line.ts';
import { isRoundProcess, serveRounds } from './commands/run/watch/serve-rounds.ts';
import { divertConsole } from './output/main-console.ts';
import { tolerateWriteErrors } from './write-errors.ts';

const UNWRITABLE_EXIT = 2;

const isStdoutLost = tolerateWriteErrors(process.stdout, 'stdout');
tolerateWriteErrors(process.stderr, 'stderr');
divertConsole();

const ended = isRoundProcess() ? serveRounds(runToEnd) : runToEnd(process.argv.slice(2));
void ended.then((exitCode) =>
  process.exit(Math.max(exitCode, isStdoutLost() ? UNWRITABLE_EXIT : 0)),
);

/** Resolves with the exit code once stdout is flushed. */
async function runToEnd(args: readonly string[]): Promise<number> {
  const exitCode = await main(args);
  process.exitCode = exitCode;
  saveBytecode();
  await new Promise((flushed) => process.stdout.write('', flushed));
  return exitCode;
}
