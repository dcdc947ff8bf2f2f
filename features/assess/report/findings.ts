/** What the files show: before the first run, and with the results of the runs. */

import {
  list,
  type Panel,
  pairsBlock,
  type Section,
  section,
} from '../../../report/document/document.ts';
import { describeEdit, whenAny } from '../../../report/document/wording.ts';
import type { Assessment, Finding } from '../assessment.ts';
import { LOST_FOLDERS } from '../rows/lost-folders.ts';

const TITLE = 'What the files show';
const MAX_NAMED_ROWS = 3;

/** The single points of failure share one panel, since a small cluster has many. */
export function firstAnswerSection(findings: readonly Finding[]): Section[] {
  const points = findings.filter(({ kind }) => kind === 'single-point');
  const pointsPanel = {
    heading: 'Single points of failure:',
    blocks: list(points.map(({ why }) => why)),
  };
  const panels = findings.flatMap((finding) => {
    if (finding.kind !== 'single-point') return panelOf(finding);
    return finding === points[0] ? pointsPanel : [];
  });
  return section(`${TITLE} (untested, worst first)`, panels);
}

/** A brief report omits those that it lists as causes, except for folders, whose details stand only here. */
export function findingsSection({ findings = [] }: Assessment, isBrief = false): Section[] {
  const shown = findings.filter(
    ({ kind, status }) => !isBrief || kind === 'lost-folder' || status !== 'confirmed',
  );
  return section(
    TITLE,
    shown.map((finding) => panelOf(finding, describeRuns(finding))),
  );
}

export function describeWithdrawal({ why, rows }: Finding): string {
  return `${why} The cluster survived ${whenAny(rows, MAX_NAMED_ROWS)}.`;
}

/** Whether a replacement deletes data, and none of the tested changes prevents that. */
export function leavesDataLoss({ findings = [], structuralChanges = [] }: Assessment): boolean {
  return (
    findings.some(({ kind, harm }) => kind === 'lost-folder' && harm === 'data-loss') &&
    !structuralChanges.some(({ id }) => id === LOST_FOLDERS)
  );
}

function panelOf(finding: Finding, runs?: string): Panel {
  const { why, details, fix, set, cost, status } = finding;
  if (status === 'withdrawn')
    return { heading: `Withdrawn: ${why}`, blocks: pairsBlock([['Runs', runs]]) };

  const change = set?.map(describeEdit).join('; ') ?? fix;
  return {
    heading: why,
    blocks: pairsBlock([...details, ['Fix', change], ['Cost', cost], ['Runs', runs]]),
  };
}

function describeRuns({ kind, status, rows }: Finding): string {
  const when = whenAny(rows, MAX_NAMED_ROWS);
  if (status === 'untested') return 'Untested.';
  if (status === 'confirmed') return rows.length > 0 ? `Confirmed ${when}.` : 'Its fix has helped.';
  if (status === 'withdrawn') return `The cluster survived ${when}.`;

  return kind === 'lost-folder'
    ? `The clients lost no data ${when}, but a run has little data, and replaces only one host.`
    : `Neither confirmed nor ruled out ${when}.`;
}
