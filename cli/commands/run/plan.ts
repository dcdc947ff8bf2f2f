/** The second phase of `quorate run`: selects the runs, and prepares what they need. */

import { dirname, resolve } from 'node:path';
import { openOutput } from '../../../core/base/output/outputs.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { CustomRunner } from '../../../features/run/custom-runner.ts';
import type { RunInputs } from '../../../features/services/inputs/inputs.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { allowEmptySelection, type Selection } from '../../selection/selection.ts';
import type { AppliedConfig } from '../command.ts';
import { checkCommands, checkKeepLogs, prepareCommands } from './commands.ts';
import type { Invocation } from './invocation.ts';
import { selectShard } from './shard.ts';
import { AffectedRuns, codeFilesOf } from './watch/affected.ts';
import { isCodeReloadable } from './watch/lasting-code.ts';
import type { WatchList } from './watch/round.ts';

export interface RunPlan {
  readonly selection: Selection;
  /** Set for `--executor real`. */
  readonly real?: CustomRunner | undefined;
  /** Set in a round of `--watch`. */
  readonly affected: AffectedRuns | undefined;
}

/** @throws QuorateError command-line/unwritable, and errors of installing the real software */
export async function planRuns(invocation: Invocation): Promise<RunPlan> {
  const { loaded, inputs, flags, settings, config, round, interruption } = invocation;
  round?.send({ kind: 'files', list: watchList(loaded, [...inputs.values()], config) });

  const narrowed = narrowSelection(invocation.selection, loaded, flags);
  checkKeepLogs(invocation.selection, flags);

  const affected = round && new AffectedRuns(narrowed, round.state, inputs);
  const allowed = checkCommands(affected?.selection ?? narrowed, flags);
  const selected = await prepareCommands(allowed, interruption.abortSignal);
  const prepared =
    settings.executor === 'real'
      ? await (await import('./real.ts')).prepareRealSelection(selected, flags)
      : { selection: selected };

  if (flags.trace !== undefined) openTraces(flags.trace, prepared.selection);
  return { ...prepared, affected };
}

/** Applies `--shard` and `--pass-with-no-tests`. */
export function narrowSelection(
  fullSelection: Selection,
  loaded: LoadedFiles,
  flags: RunFlags,
): Selection {
  const narrowed = flags.shard ? selectShard(fullSelection, flags.shard, loaded) : fullSelection;
  // Allow an empty selection if loading was interrupted, since the unread files might have matched.
  return flags.passWithNoTests || loaded.unread.length > 0
    ? allowEmptySelection(narrowed)
    : narrowed;
}

/** The files that affect the run, for `--watch`. */
function watchList(
  { sources, registries, loaded, confDirectories, problems }: LoadedFiles,
  inputs: readonly RunInputs[],
  config?: AppliedConfig,
): WatchList {
  const imported = loaded.flatMap(
    (item) => ('cluster' in item ? item.cluster : item).imported?.usedPaths ?? [],
  );
  const code = [...registries.keys()].flatMap(codeFilesOf);
  const files = [...sources.keys(), ...imported, ...(config ? [config.file] : [])].map((file) =>
    resolve(file),
  );

  // A plugin that does not load is in no cluster, but is usually near the file that names it.
  const nearBrokenCode = problems.flatMap(({ code, at }) =>
    code.startsWith('plugin/') && at ? resolve(at.file) : [],
  );
  const codeDirectories = [...new Set([...code, ...nearBrokenCode].map((file) => dirname(file)))];
  const confNames = [...registries.values()].flatMap(({ configurationFiles }) => [
    ...configurationFiles.keys(),
  ]);

  // The other files of a volume are watched with their directory.
  const namedFiles = inputs
    .flatMap(({ files }) => files)
    .filter(({ origin }) => origin !== 'volume');

  return {
    files: [...new Set([...files, ...code, ...namedFiles.map(({ path }) => path)])],
    code,
    codeDirectories,
    isCodeReloadable: isCodeReloadable([...registries.keys()]),
    conf: { directories: confDirectories, names: [...new Set(confNames)] },
    inputDirectories: inputs.flatMap(({ directories, images }) => [...directories, ...images]),
    writableFiles: namedFiles.flatMap(({ path, mayBeWritten }) => (mayBeWritten ? path : [])),
    isIncomplete: problems.length > 0,
  };
}

function openTraces(pattern: string, { runs }: Selection): void {
  const files = runs.map(({ seed }) => pattern.replaceAll('{seed}', String(seed)));
  for (const file of new Set(runs.length > 0 ? files : [pattern])) openOutput(file);
}
