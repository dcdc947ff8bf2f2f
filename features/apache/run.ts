/**
 * Runs a scenario on the real software (`--executor real`). The timeline, the checks and the reports are the usual
 * ones, and only the hosts are replaced. A real host (`hosts/real-host.ts`) is a lane too: it gets the same commands
 * and emits the same events as a simulated host, by the wall clock. Only the agent inside each host (`agent/main.ts`)
 * touches its processes, files and logs while it runs.
 *
 * What is specific to a product belongs in its plugin's `real/` directory: the jars, the launchers, the workloads, and
 * the log lines that show its states.
 */

import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import type { Note } from '../../core/result/note.ts';
import { readNotes, withNotes } from '../../core/result/stored-notes.ts';
import { notesOn } from '../../core/rules/judge.ts';
import { simulateConfirmed } from '../../core/runner/clients/confirmed-run.ts';
import { loadClusterRegistry } from '../../core/runner/machines.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { RUN_EXPLAINER } from '../../report/run-explainer.ts';
import { createLogDirectory } from '../machine/tools/kept-logs.ts';
import type { RunReport } from '../run/run.ts';
import { powerCutsOf, withNeededDisks } from './disks-on-demand.ts';
import { equipmentFor } from './hosts/equipment.ts';
import { RealExecutor } from './hosts/real-executor.ts';
import { WallClock } from './hosts/wall-clock.ts';
import { loadRealPluginsFor } from './plugins.ts';
import { realMode } from './real-mode.ts';
import { APACHE_RULES } from './rules/index.ts';
import { installationKey, type RealOptions } from './runner.ts';
import { withSlack } from './slack.ts';
import { notesOnUnreportedPrograms } from './support/unreported-programs.ts';

/** @throws QuorateError real/no-isolation, real/host-lost, real/disk-lost, command-line/unwritable */
export default async function runReal(
  written: ScenarioModel,
  options: RunOptions,
  { installations, slackMs, keepLogs }: RealOptions,
): Promise<RunReport> {
  const scenario = withNeededDisks(written);
  const { mounts, versions } = installations[installationKey(scenario)]!;
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const plugins = await loadRealPluginsFor(registry, scenario.cluster.software);
  const clock = new WallClock(scenario.cluster.hosts.length + 1);
  const relaxed = withSlack(scenario, slackMs, registry);
  const logs = keepLogs === undefined ? undefined : createLogDirectory(keepLogs, scenario.file);

  let executor: RealExecutor | undefined;
  const {
    result,
    reader: _reader,
    clients: _clients,
    ...collected
  } = await simulateConfirmed(relaxed, {
    ...options,
    plugins: IMPORT_SOURCE,
    mode: realMode(clock, slackMs),
    explainer: RUN_EXPLAINER,
    makeHosts: async (spec) => {
      const equipment = equipmentFor(scenario);
      executor = new RealExecutor({
        spec,
        registry,
        plugins,
        mounts,
        equipment,
        clock,
        slackMs,
        logs,
      });
      return executor;
    },
  });

  const disks = executor?.isolatedDisks;
  // The daemons have met errors that no fault has caused.
  if (disks?.mounts.lossError) throw disks.mounts.lossError;
  const notes = [
    ...(disks?.mounts.notesOnUnsupportedCalls(scenario) ?? []),
    ...notesOnUnreportedPrograms(scenario, registry, plugins),
    ...notesOnLosslessPowerCuts(scenario),
  ];
  const noted = notes.length > 0 ? withNotes(result, [...readNotes(result), ...notes]) : result;

  const products = [...plugins.flatMap((real) => Object.keys(real.versions ?? {})), 'java'];
  const real = {
    slackMs,
    versions: Object.fromEntries(products.map((product) => [product, versions[product]!])),
    errors: executor?.errors ?? [],
    ...(disks && { powerCuts: disks.powerCuts }),
    ...(logs !== undefined && { logs }),
  };
  return { trace: [], ...collected, result: { ...noted, real } };
}

function notesOnLosslessPowerCuts(scenario: ScenarioModel): Note[] {
  const hasIsolatedDisks = scenario.cluster.disk.isolated === true;
  return powerCutsOf(scenario).flatMap((step) =>
    notesOn({ kind: 'real-power-cut', hasIsolatedDisks }, step, {
      waivers: scenario.waivers,
      rules: APACHE_RULES,
    }),
  );
}
