/**
 * Upgrades a report of `assess` that an earlier release wrote, for `--against`. Old reports have sentences where
 * today's have codes. Facts cannot be parsed out of a sentence, so the upgrade needs the new assessment, and recognises
 * what that has too.
 */

import type { SettingChange } from '../../../core/plugin/declarations/procedure.ts';
import { compareVersions } from '../../../core/simulator/host/release.ts';
import { isScript } from '../../changes/source-values.ts';
import { isReleasedText } from '../../import/index.ts';
import { ASSESSMENT_SCHEMA, type Assessment, type Cell, type Row } from '../assessment.ts';
import { matchRows } from '../comparison/match-rows.ts';
import { withCurrentPlaceholders } from './old-placeholders.ts';
import { withCodes } from './old-wording.ts';

interface StoredAssessment extends Assessment {
  /** The version that wrote it. */
  readonly quorate: string;
}

export interface UpgradedAssessment extends Assessment {
  /** Whether a setting may differ although the files are unchanged, since that release imported them differently. */
  isUnrecorded(change: SettingChange, hasPods: boolean): boolean;
}

/** Version 1 has the same fields, but calls a replaced container a pod. */
export function upgradeSchema(schema: string): string {
  return schema === 'quorate-assessment/1' ? ASSESSMENT_SCHEMA : schema;
}

export function upgradeAssessment(stored: StoredAssessment, now: Assessment): UpgradedAssessment {
  const coded = withCodes(withCurrentPlaceholders(stored, now), now);
  const pairs = matchRows(coded, now);
  const rows = coded.rows.map((row) => {
    const successors = pairs.flatMap(({ before, after }) => (before === row && after) || []);
    return withoutLostFolders(withDoubts(row, successors), successors, stored, now);
  });

  return { ...coded, rows, isUnrecorded: unrecordedBy(stored.quorate) };
}

/** Up to 0.1.6, a cell had only the sentence of why it is unknown. */
function withDoubts(row: Row, successors: readonly Row[]): Row {
  const cells = row.cells.map((cell): Cell => {
    const { unknown } = cell;
    if (!unknown || cell.doubts) return cell;

    // An undecided check has no template, so its text is compared directly.
    const same = successors
      .flatMap(({ cells }) => cells)
      .find(
        (other) =>
          other.unknown &&
          (other.unknown === unknown || isReleasedText(unknown, other.doubts ?? [])),
      );
    return same?.doubts ? { ...cell, doubts: same.doubts } : cell;
  });
  return { ...row, cells };
}

/** Up to 0.1.9, a daemon that came back without its data counted as a single point of failure. */
function withoutLostFolders(
  row: Row,
  successors: readonly Row[],
  stored: Assessment,
  now: Assessment,
): Row {
  const isRelabelled = ({ holds, singlePoints }: Row) => !holds && singlePoints.length === 0;
  const applies = !stored.findings && now.findings && successors.some(isRelabelled);
  return applies ? { ...row, singlePoints: [] } : row;
}

function unrecordedBy(release: string): UpgradedAssessment['isUnrecorded'] {
  const isBefore = (later: string) => compareVersions(release, later) < 0;

  return ({ file, key, before, after }, hasPods) => {
    // The principal that the import assumed for a service had no realm.
    const gainsRealm = before === `${file.split('-')[0]}/_HOST` && after?.startsWith(`${before}@`);
    if (gainsRealm && isBefore('0.2.0')) return true;
    if (isScript(file) || !isBefore('0.1.4')) return false;

    // The import knew fewer image variables, and replaced the user's rack table with a generated one.
    return before === undefined ? hasPods || key === undefined : before.endsWith('/racks.table');
  };
}
