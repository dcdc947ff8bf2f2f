/** `quorate merge-reports` for the reports of `explore --shard`. */

import { existsSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import { throwAll } from '../../../core/base/errors/quorate-error.ts';
import { combineShardExplorations } from '../../../features/explore/merge.ts';
import { explorationDocument } from '../../../features/explore/report/document.ts';
import { type DocumentFlags, openDocument } from '../../output/documents.ts';
import { saveFinding } from '../explore/output.ts';
import type { ExplorationReportFile, ReportFile } from './read-reports.ts';
import { checkSameSweep, missingShards, shardDifference } from './sweeps.ts';

/** Returns the exit code. @throws QuorateError command-line/other-sweep, command-line/missing-shards */
export async function mergeExplorations(
  reports: readonly ReportFile[],
  flags: DocumentFlags,
): Promise<number> {
  const explorations = reports.filter((report) => 'findings' in report);
  checkSameSweep(explorations[0]!, reports, difference);

  const combined = combineShardExplorations(
    oneReportPerShard(explorations),
  ) as ExplorationReportFile;
  const { file: _file, quorate: _version, ...merged } = combined;
  const missing = missingShards(explorations);

  saveFindings(merged);

  const passed = merged.passed && missing.length === 0;
  await openDocument(flags)(explorationDocument({ ...merged, passed }));
  throwAll(missing);
  return merged.passed ? 0 : 1;
}

function oneReportPerShard(
  explorations: readonly ExplorationReportFile[],
): ExplorationReportFile[] {
  // If a shard was retried and has two reports, keep the report with more storms.
  const longestLast = explorations.toSorted((a, b) => a.storms - b.storms);
  const shards = [
    ...new Map(longestLast.map((exploration) => [exploration.shard?.index, exploration])).values(),
  ];
  return shards.toSorted((a, b) => (a.shard?.index ?? 0) - (b.shard?.index ?? 0));
}

function saveFindings({
  folder,
  findings,
}: Pick<ExplorationReportFile, 'folder' | 'findings'>): void {
  // Reports are untrusted input, so findings are only written below the current folder.
  const isBelowCwd = !isAbsolute(folder) && !folder.split(/[\\/]/).includes('..');
  if (!isBelowCwd) return;

  for (const { scenario } of findings) {
    if (!scenario) continue;
    const path = join(folder, `${basename(scenario.file, '.yaml')}.yaml`);
    // The file that a shard saved has the real passwords, so it is not overwritten.
    if (!scenario.isMasked) saveFinding(path, scenario.text);
    else if (!existsSync(path))
      saveFinding(path, `${scenario.text}# Replace each \`masked-N\` above with its password.\n`);
  }
}

function difference(a: ExplorationReportFile, b: ReportFile): string | undefined {
  if (!('findings' in b)) return 'one is from `explore`, the other from `run`';
  const why =
    a.id === b.id ? undefined : 'their seeds, files, flags, code or builds of Quorate differ';
  return shardDifference(a, b) ?? why;
}
