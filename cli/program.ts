/** Builds the program with all subcommands, for the command line and for the documentation. */

import { Command } from 'commander';
import { hasConfig } from '../features/config/find.ts';
import { type AppliedConfig, addSharedFlags, type LazyAction } from './commands/command.ts';
import { addCompletion } from './commands/completion/command.ts';
import { COMMAND_GROUPS } from './commands/index.ts';
import { addJsonFlags } from './flags/json-flags.ts';
import { HELP_LAYOUT } from './help-layout.ts';

const INTRODUCTION = `
Examples:
  $ quorate init --cluster hdfs-ha       create a test of a simulated cluster
  $ quorate init --compose compose.yaml  create a test of your real services
  $ quorate run                          run all scenarios in this directory
  $ quorate assess /etc/hadoop/conf      find out which failures it survives

Only simulated runs are deterministic: the same files and seed (default: 1) give
the same trace. Real processes need --allow-commands.
`;

/** Builds the Commander program. Calls `onExit` once with the exit code when a subcommand finishes. */
export function makeProgram(version: string, onExit: (exitCode: number) => void): Command {
  const program = new Command('quorate');
  program
    .description('Fault tests for clusters, simulated or real, written in YAML.')
    .version(version, '-V, --version')
    .addHelpText('after', INTRODUCTION)
    .configureHelp(HELP_LAYOUT)
    .exitOverride()
    .configureOutput({ outputError: () => {} });

  /** Set by the `preAction` hook below. Each lazy action gets it as an extra argument, after Commander's. */
  let appliedConfig: AppliedConfig | undefined;
  const lazy: LazyAction = (load) => {
    return async (...parameters: unknown[]) => {
      const action = await load();
      onExit(await action(...([...parameters, appliedConfig] as never[])));
    };
  };

  for (const [heading, commands] of Object.entries(COMMAND_GROUPS)) {
    program.commandsGroup(heading);
    for (const add of commands) addSharedFlags(addJsonFlags(add(program, lazy)));
  }

  addCompletion(program);
  program.helpCommand('help [command]', 'show help for a command');
  for (const command of program.commands) command.exitOverride().copyInheritedSettings(program);
  program.hook('preAction', async (_, command) => {
    const { config } = command.opts<{ config?: string | boolean }>();
    if (config === false || !command.options.some(({ long }) => long === '--config')) return;

    const configFile = typeof config === 'string' ? config : undefined;
    if (configFile === undefined && !hasConfig(process.cwd())) return;

    const [{ loadConfig }, { applyConfig }] = await Promise.all([
      import('../features/config/load.ts'),
      import('./settings/apply.ts'),
    ]);
    const loaded = await loadConfig(configFile);
    if (loaded) appliedConfig = { file: loaded.file, places: applyConfig(command, loaded) };
  });
  return program;
}
