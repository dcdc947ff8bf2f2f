/** Implements `quorate serve`: checks the files and flags, and starts the cluster. */

import { checkOutput } from '../../../core/base/output/outputs.ts';
import { problem } from '../../../core/plugin/values/problem.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { loadProjectSettings } from '../../../features/config/project-settings.ts';
import { loadServedScenario } from '../../../features/interactive/load-served.ts';
import { planPorts } from '../../../features/serve/ports.ts';
import { ServingThread } from '../../../features/serve/serving-thread.ts';
import { SIGNAL_EXIT } from '../../../report/exit-code.ts';
import { mayRunCommands } from '../../flags/allow-commands.ts';
import { throwConflict } from '../../flags/conflict.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { prepareImages } from '../../prepare-images.ts';
import { inputsOfRealRuns } from '../../real-inputs.ts';
import { SignalHandler } from '../../signal-handler.ts';
import type { ServeFlags } from './flags.ts';
import type { Guest } from './guest.ts';
import { Service } from './service.ts';

/**
 * Returns the exit code.
 * @param words the user's command
 * @throws QuorateError for invalid flags, files or ports
 */
export async function serveCommand(
  file: string,
  words: readonly string[],
  flags: ServeFlags,
): Promise<number> {
  if (words.length === 0) return serveFile(file, flags);
  if (flags.json)
    throwConflict(
      '--json',
      '--',
      'stdout belongs to the command',
      'Read the addresses from its variables.',
    );

  const { UserCommand } = await import('./user-command.ts');
  return serveFile(file, flags, new UserCommand(words));
}

/** Serves until the guest has ended. Without one, it serves until a signal or a failure. */
export async function serveFile(file: string, flags: ServeFlags, guest?: Guest): Promise<number> {
  const thread = new ServingThread();
  const page = new CommandOutput(flags.color);
  try {
    const { timeline, start, seed, param: params = {} } = flags;
    const { software, isStrict } = (await loadProjectSettings(flags.config ?? true)).settings;
    const loaded = await loadServedScenario(
      { name: file },
      {
        timeline: timeline === undefined ? undefined : { name: timeline },
        publishesPorts: guest?.isCommand ?? true,
        ...{ start, seed, params, software, cwd: process.cwd() },
      },
    );
    if ('problems' in loaded) return await page.rejectFiles(loaded);

    const { scenario, registry, sources } = loaded;
    if (guest && scenario.fails)
      throwConflict('fails', '--', 'the failure would cut the command short', 'Use `quorate run`.');

    const interruption = new SignalHandler();
    const problems = await prepareMembers(scenario, flags, interruption.abortSignal);
    if (problems.length > 0) return await page.rejectFiles({ problems, sources });
    if (interruption.signal) return SIGNAL_EXIT[interruption.signal];

    for (const path of [flags.record, flags.save]) if (path !== undefined) checkOutput(path);

    const wanted = { ...flags, ...flags.port, clients: flags.client, neighbours: flags.neighbour };
    const ports = planPorts(scenario.cluster, registry, wanted);
    const service = await Service.start(loaded, {
      flags,
      isStrict,
      ports,
      thread,
      interruption,
      guest,
    });
    return await service.serve();
  } finally {
    await thread.close();
  }
}

/** Checks that the real processes may and can run here, and unpacks their images. */
async function prepareMembers(
  scenario: ScenarioModel,
  flags: ServeFlags,
  signal: AbortSignal,
): Promise<Problem[]> {
  const [program] = commandPrograms(scenario.cluster);
  if (!program) {
    const why = 'it saves the logs of real processes';
    if (flags.keepLogs !== undefined)
      throwConflict(
        '--keep-logs',
        scenario.cluster.file,
        why,
        'Use `--record` for a simulated cluster.',
      );
    return [];
  }

  const { name, command } = program;
  if (!mayRunCommands(flags)) return [problem('services/not-allowed', { name }, command.at)];

  await inputsOfRealRuns({ scenarios: [scenario] });
  const { checkIsolationOfRuns } = await import('../../check-isolation.ts');
  const obstacles = await checkIsolationOfRuns([scenario]);
  return obstacles.length > 0 ? obstacles : prepareImages([scenario.cluster], signal);
}
