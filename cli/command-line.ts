/** The entry point of the CLI, callable as a function. Subcommands load lazily, so `--help` responds immediately. */

import { type Command, CommanderError } from 'commander';
import { allErrors, QuorateError } from '../core/base/errors/quorate-error.ts';
import { commitOutputs, discardOutputs } from '../core/base/output/outputs.ts';
import { packageVersion } from '../core/scenario/version.ts';
import { ConfigProblems } from '../features/config/problems.ts';
import { formatError } from '../report/error.ts';
import { SIGNAL_EXIT, USAGE_EXIT } from '../report/exit-code.ts';
import { fittedText } from '../report/text/fit.ts';
import { styleForStream } from '../report/text/style.ts';
import { asQuorateError, toReportedError } from './output/errors.ts';
import { makeProgram } from './program.ts';

/** Runs `quorate` with these arguments. Returns the exit code and does not end the process. */
export async function main(argv: readonly string[]): Promise<number> {
  let exitCode = 0;
  const program = makeProgram(packageVersion(), (code) => {
    exitCode = code;
  });
  const colour = argv.includes('--no-color') ? false : undefined;
  try {
    await program.parseAsync(argv, { from: 'user' });
    const isInterrupted = Object.values(SIGNAL_EXIT).includes(exitCode);
    const failures = commitOutputs(isInterrupted).map((error) => report(error, colour));
    return Math.max(exitCode, ...failures);
  } catch (error) {
    if (error instanceof ConfigProblems) return reportProblems(error, colour);
    if (!(error instanceof CommanderError)) return report(asQuorateError(error), colour);
    // Commander also throws after it has printed the help or the version. Nothing is left to report then.
    if (error.exitCode === 0) return 0;
    if (error.code === 'commander.help') return USAGE_EXIT;
    return report(usageError(error, program, argv[0]), colour);
  } finally {
    discardOutputs();
  }
}

async function reportProblems(error: ConfigProblems, colour: false | undefined): Promise<number> {
  const { CommandOutput } = await import('./output/command-output.ts');
  const readFile = (file: string) => error.sources.get(file);
  return new CommandOutput(colour).rejectFiles(error, { readFile });
}

function report(error: QuorateError, colour: false | undefined): number {
  const style = styleForStream(colour, process.stderr);
  const lines = allErrors(error).flatMap((error) => formatError(toReportedError(error), style));
  process.stderr.write(fittedText(lines, process.stderr));
  return error.exit;
}

/** Converts a Commander error to a QuorateError, with a one-sentence message and no `error:` prefix. */
function usageError(error: CommanderError, program: Command, firstArgument = ''): QuorateError {
  // After the prefix is removed, the patterns shorten the message for an invalid option value, then the one for an
  // invalid argument, and turn a last line such as "(Did you mean run?)" into a sentence.
  const why = error.message
    .replace(/^error: /, '')
    .replace(/^option '(--?\w[\w-]*)[^']*' argument .*? is invalid\. /s, '`$1`: ')
    .replace(
      /^command-argument value '(.*)' is invalid for argument '(\w+)'/s,
      '`$1` is not a valid $2',
    )
    .replace(/\n\((.*)\)$/s, '. $1');
  const isCommand = program.commands.some((command) => command.name() === firstArgument);

  return new QuorateError('command-line/usage', {
    why,
    help: `quorate ${isCommand ? `${firstArgument} ` : ''}--help`,
  });
}
