/** `quorate completion`: prints the completion script for a shell. */

import { Argument, type Command } from 'commander';
import { COMPLETION_SCRIPTS, SHELLS } from './scripts.ts';

const INSTALL = `
To install it for the current user:
  bash   echo 'source <(quorate completion bash)' >> ~/.bashrc
  zsh    echo 'source <(quorate completion zsh)' >> ~/.zshrc
  fish   quorate completion fish > ~/.config/fish/completions/quorate.fish

The script completes subcommands, flags, flag values, file names and step line
numbers. It also completes scenario names (-t), tags and parameters (--param)
from the files already on the command line.
`;

export function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('print a shell completion script')
    .addArgument(new Argument('<shell>', 'the shell').choices(SHELLS))
    .addHelpText('after', INSTALL)
    .action((shell: string) => void process.stdout.write(COMPLETION_SCRIPTS[shell] ?? ''));

  // Called by the completion scripts, not by users.
  program
    .command('complete', { hidden: true })
    .argument('<shell>')
    .argument('[words...]')
    .helpOption(false)
    .action(async (shell: string, words: string[]) => {
      const { completionLines } = await import('./action.ts');
      const lines = await completionLines(program, shell, words);
      process.stdout.write(lines.map((line) => `${line}\n`).join(''));
    });
}
