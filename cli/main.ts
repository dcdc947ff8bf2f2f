/** The executable. Runs the command line and ends the process with its exit code. */

import { saveBytecode } from '../core/workers/compiled.ts';
import { main } from './command-line.ts';
import { divertConsole } from './output/main-console.ts';
import { tolerateWriteErrors } from './write-errors.ts';

const UNWRITABLE_EXIT = 2;

const isStdoutLost = tolerateWriteErrors(process.stdout, 'stdout');
tolerateWriteErrors(process.stderr, 'stderr');
divertConsole();
void main(process.argv.slice(2)).then((exitCode) => {
  process.exitCode = exitCode;
  saveBytecode();
  // Exit from the write callback, so that stdout is flushed first.
  process.stdout.write('', () =>
    process.exit(Math.max(exitCode, isStdoutLost() ? UNWRITABLE_EXIT : 0)),
  );
});
