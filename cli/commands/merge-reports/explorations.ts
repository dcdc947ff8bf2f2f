/** `quorate merge-reports` for the reports of `explore --shard`. */

import { existsSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import { throwAll } from '../../../core/base/errors/quorate-error.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { StormFinding } from '../../../features/explore/exploration.ts';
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

  const findings = merged.findings.map((finding) => saved(finding, merged.folder));

  const passed = merged.passed && missing.length === 0;
  await openDocument(flags)(explorationDocument({ ...merged, findings, passed }));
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

/** Saves the finding, and returns it with the path that it got. */
function saved(finding: StormFinding, folder: string): StormFinding {
  const { scenario } = finding;
  // Reports are untrusted input, so findings are only written below the current folder.
  const isBelowCwd = !isAbsolute(folder) && !folder.split(/[\\/]/).includes('..');
  if (!scenario || !isBelowCwd) return finding;

  const path = toPosixPath(join(folder, `${basename(scenario.file, '.yaml')}.yaml`));
  // The file that a shard saved has the real passwords, so it is not overwritten.
  if (scenario.isMasked && existsSync(path)) return finding;

  const advice = scenario.isMasked ? '# Replace each `masked-N` above with its password.\n' : '';
  return { ...finding, scenario: { ...scenario, file: saveFinding(path, scenario.text + advice) } };
}

function difference(a: ExplorationReportFile, b: ReportFile): string | undefined {
  if (!('findings' in b)) return 'one is from `explore`, the other from `run`';
  const why =
    a.id === b.id ? undefined : 'their seeds, files, flags, code or builds of Quorate differ';
  return shardDifference(a, b) ?? why;
}
