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

const COMMANDER_MESSAGE = {
  prefix: /^error: /,
  invalidOptionValue: /^option '(--?\w[\w-]*)[^']*' argument .*? is invalid\. /s,
  invalidArgument: /^command-argument value '(.*)' is invalid for argument '(\w+)'/s,
  suggestionLine: /\n\((.*)\)$/s,
};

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
  const why = error.message
    .replace(COMMANDER_MESSAGE.prefix, '')
    .replace(COMMANDER_MESSAGE.invalidOptionValue, '`$1`: ')
    .replace(COMMANDER_MESSAGE.invalidArgument, '`$1` is not a valid $2')
    .replace(COMMANDER_MESSAGE.suggestionLine, '. $1');
  const isCommand = program.commands.some((command) => command.name() === firstArgument);

  return new QuorateError('command-line/usage', {
    why,
    help: `quorate ${isCommand ? `${firstArgument} ` : ''}--help`,
  });
}
