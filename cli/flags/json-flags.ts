/** Lets `--json` and `--reporter json` stand for each other, in a command that declares one of them. */

import { type Command, Option } from 'commander';
import { InvalidValue } from '../../features/config/values.ts';
import { OTHER_NAMES } from './other-names.ts';
import { readReporter } from './values.ts';

/** An option that stores its value under the name of another one. */
class Synonym extends Option {
  constructor(
    flags: string,
    description: string,
    private readonly target: string,
  ) {
    super(flags, description);
  }

  override attributeName(): string {
    return this.target;
  }
}

export function addJsonFlags(command: Command): Command {
  const has = (flag: string) => command.options.some(({ long }) => long === flag);
  if (has('--reporter') === has('--json')) return command;
  const synonym = has('--json')
    ? new Synonym('--reporter <name>', '', 'json').argParser(isJson).hideHelp()
    : new Synonym('--json', 'the same as --reporter json', 'reporter')
        .helpGroup(OTHER_NAMES)
        .preset('json')
        .argParser(readReporter);
  return command.addOption(synonym);
}

function isJson(name: string): boolean {
  if (name === 'json' || name === 'pretty') return name === 'json';
  throw new InvalidValue(
    'This command supports `json` and `pretty`',
    'Redirect with `>` to write a file.',
  );
}
