/** Builds the program with all subcommands, for the command line and for the documentation. */

import { Command } from 'commander';
import { type AppliedConfig, addSharedFlags, type LazyAction } from './commands/command.ts';
import { addCompletion } from './commands/completion/command.ts';
import { COMMANDS } from './commands/index.ts';
import { hasConfig } from './settings/find.ts';

const INTRODUCTION = `
Examples:
  $ quorate run clusters/zk-ensemble/lab.yaml     run one scenario
  $ quorate run clusters                          run all scenarios in a folder
  $ quorate validate clusters                     only check the files
  $ quorate serve cluster.yaml                    run a cluster for real clients

A run depends only on its files and its seed (default: 1). The same seed gives the same trace.
`;

/** Builds the Commander program. Calls `end` once with the exit code when a subcommand finishes. */
export function makeProgram(version: string, end: (exitCode: number) => void): Command {
  const program = new Command('quorate');
  program
    .description('Runs cluster scenarios written in YAML on a deterministic simulated data centre.')
    .version(version, '-V, --version')
    .addHelpText('after', INTRODUCTION)
    .exitOverride()
    .configureOutput({ outputError: () => {} });
  let applied: AppliedConfig | undefined;
  const lazy: LazyAction = (load) => {
    return async (...parameters: unknown[]) => {
      const action = await load();
      end(await action(...([...parameters, applied] as never[])));
    };
  };
  for (const add of COMMANDS) addSharedFlags(add(program, lazy));
  addCompletion(program);
  for (const command of program.commands) command.exitOverride().copyInheritedSettings(program);
  program.hook('preAction', async (_, command) => {
    const { config } = command.opts<{ config?: string | boolean }>();
    if (config === false || !command.options.some(({ long }) => long === '--config')) return;
    const named = typeof config === 'string' ? config : undefined;
    if (named === undefined && !hasConfig(process.cwd())) return;
    const [{ loadConfig }, { applyConfig }] = await Promise.all([
      import('./settings/load.ts'),
      import('./settings/apply.ts'),
    ]);
    const loaded = await loadConfig(named);
    if (loaded) applied = { file: loaded.file, places: applyConfig(command, loaded) };
  });
  return program;
}
