/** Tells from their arguments when Hadoop's scripts and tools only read. */

type IsQuery = (args: readonly string[]) => boolean;

/** The options that can precede a tool's subcommand, and have a value. */
const LEADING_OPTIONS = ['-D', '-fs', '-conf', '-ns'];

/** A script only starts a tool, which answers for itself, unless it controls a daemon. */
export const isScriptQuery: IsQuery = (args) =>
  !args.includes('--daemon') || args[args.indexOf('--daemon') + 1] === 'status';

/** Each of `subcommands` is a word, or the words that the tool's arguments begin with. Case is ignored. */
export function isSubcommandAmong(...subcommands: readonly string[]): IsQuery {
  return (args) => {
    const start = args.findIndex(
      (word, at) => !/^-D./.test(word) && ![word, args[at - 1]].some(isLeadingOption),
    );
    const typed = `${args.slice(start).join(' ')} `.toLowerCase();
    return subcommands.some((subcommand) => typed.startsWith(`${subcommand.toLowerCase()} `));
  };
}

function isLeadingOption(word: string | undefined): boolean {
  return LEADING_OPTIONS.includes(word ?? '');
}
