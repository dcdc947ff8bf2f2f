/** Implements `quorate list`: prints what would run. */

import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { maskOfFiles } from '../../../report/redaction/secret-mask.ts';
import { formatNote } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import { formatTable, prepareWidths } from '../../../report/text/width.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { type Selection, selectRuns } from '../../selection/selection.ts';
import { readTargets } from '../../selection/targets.ts';

export interface ListFlags extends Pick<RunFlags, 'color' | 'name' | 'tag' | 'param'> {
  readonly json?: boolean;
}

/** Returns the exit code. @throws QuorateError command-line/bad-line */
export async function listCommand(words: readonly string[], flags: ListFlags): Promise<number> {
  const targets = readTargets(words);
  const loaded = await loadProject(targets.paths, { params: flags.param });
  return printSelection(selectRuns(loaded, { ...flags, targets }), loaded, flags);
}

/** Prints problems to stderr and lists the valid scenarios. Returns the exit code. */
export async function printSelection(
  { runs, problems, errors, notes }: Selection,
  loaded: LoadedFiles,
  flags: Pick<ListFlags, 'json' | 'color'>,
): Promise<number> {
  const page = new CommandOutput(flags.color);
  await page.problems({ problems, sources: loaded.sources });
  page.errors(errors);

  if (flags.json) page.json(maskOfFiles(loaded).inData(runs.map(toJson)));
  else {
    await prepareWidths(...runs.map(({ scenario }) => scenario.name));
    page.print(notes.map((note) => formatNote(note, page.style)));
    page.print(formatRuns(runs, page));
  }
  return problems.length + errors.length > 0 ? 2 : 0;
}

function formatRuns(runs: readonly PlannedRun[], { style }: CommandOutput): string[] {
  if (runs.length === 0) return [];

  const rows = runs.map((run) => {
    const { name, tags, start, skip } = run.scenario;
    const facts = [start, `seed ${run.seed}`];
    if (tags.length > 0) facts.push(`tags ${tags.join(', ')}`);
    if (skip !== undefined) facts.push(`skipped: ${skip}`);
    return [location(run), style.bold(name), style.dim(facts.join('   '))];
  });

  const fileCount = new Set(runs.map(({ scenario }) => scenario.file)).size;
  const summary = `${pluralize(runs.length, 'scenario')} in ${pluralize(fileCount, 'file')}`;
  return [...formatTable(rows), '', summary];
}

/** Returns the run's `file` or `file:line`, as `quorate run` accepts it. */
function location({ scenario, cut }: PlannedRun): string {
  return cut ? `${scenario.file}:${cut.line}` : scenario.file;
}

function toJson({ scenario, seed }: PlannedRun) {
  const { name, file, at, note, tags, cell, params, start, skip, cluster, timelineLines } =
    scenario;

  return {
    name,
    file,
    line: at.line,
    timeline: timelineLines,
    note: note ?? null,
    tags,
    cell,
    params,
    start,
    seed,
    skip: skip ?? null,
    cluster: { name: cluster.name, file: cluster.file },
    hosts: cluster.hosts.map((host) => host.name),
  };
}
