/** The report in a terminal without `-v`. It omits details, and all but the most important notes. */

import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import { idOf } from '../../../core/plugin/declarations/statement.ts';
import { type Block, list, type Section, section } from '../../../report/document/document.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import { describeFolderDoubts } from '../../import/index.ts';
import { otherHarmsSection } from '../../trials/report.ts';
import { sessionsSection } from '../../trials/sessions.ts';
import { guessedDaemons, type UserCluster } from '../../trials/target.ts';
import type { OtherHarm } from '../../trials/verdict.ts';
import type { Assessment, Row } from '../assessment.ts';
import { allRows } from '../rows/outcome.ts';
import { describeOmissions } from './account.ts';
import { causesSection } from './causes.ts';
import { briefAdvice } from './changes.ts';
import {
  describeLosses,
  type ExplainOptions,
  explainRows,
  prefixTextsWithRowNames,
  textsWithRowNames,
} from './explanations.ts';
import { findingsSection } from './findings.ts';
import { briefFailureTable, isBrokenByFixes } from './grid.ts';
import {
  brokenSections,
  describeUnmeasured,
  ignoredKeyBlocks,
  limitReasonsSection,
  problemsSection,
  singlePointsSection,
  unknownSection,
} from './notes.ts';
import { describeReleases } from './releases.ts';

const MAX_NAMED_GUESSES = 6;
const MAX_NAMED_HOSTS = 3;
const MAX_NOTES = 5;
/** The codes of assumptions that affect no verdict, but say that a part of the source got none. */
const ABOUT_OMITTED_FILES = ['invalid-leftover', 'unstarted-system', 'standalone-hbase'];

export function briefSections(
  assessment: Assessment,
  options: ExplainOptions,
  target: UserCluster,
): Section[] {
  const { causes = [], ignoredKeys, otherHarms } = assessment;
  const rows = allRows(assessment);
  const withoutCause = rows.filter(
    ({ name }) => !causes.some((cause) => cause.rows.includes(name)),
  );
  const ignored = ignoredKeys.ofRecovery.length > 0 ? ignoredKeyBlocks(assessment) : [];

  return [
    ...brokenSections(assessment),
    ...findingsSection(assessment, true),
    ...causesSection(assessment, options),
    ...singlePointsSection(assessment),
    ...briefAdvice(assessment),
    ...rowsSection(assessment),
    ...section('Where the time went', explainRows(withoutCause, options)),
    ...lossSection(rows.filter((row) => !withoutCause.includes(row))),
    ...sessionsSection(rows),
    ...unknownSection(assessment),
    ...problemsSection(rows.filter(mayHaveProblemsBeyondTable)),
    ...otherHarmsSection(otherHarms?.filter((harm) => !isAbortWithChanges(harm))),
    ...section('Properties with no effect in the simulation', ignored),
    ...limitReasonsSection(assessment),
    ...section('Warnings', list(warningsBeyondCauses(assessment))),
    ...notesSection(rankedNotes(assessment, target)),
  ];
}

/** The table shows only the first problem of a row that fails and is not accepted. */
function mayHaveProblemsBeyondTable({ problems, holds, accepted }: Row): boolean {
  return problems.length > 1 || holds || accepted !== undefined;
}

function rowsSection(assessment: Assessment): Section[] {
  const { rows, notRun, broken, services } = assessment;
  const table = briefFailureTable(assessment);
  const passing = rows.filter((row) => row.holds && !isBrokenByFixes(row)).length;
  const passingFailures = pluralize(passing, table.rows.length > 0 ? 'other failure' : 'failure');
  const survivors = notRun?.length || broken.length > 0 ? joinNames(services) : '✓ The cluster';
  const hasStructural = rows.some(({ afterAll }) => afterAll);

  return section(
    `Single failures${hasStructural ? ', now → with all fixes, including those that are not in the patch' : ''}`,
    compact<Block>([
      table.rows.length > 0 && table,
      passing > 0 && {
        text: `${survivors} survived ${passingFailures}; \`-v\` shows all rows`,
      },
    ]),
  );
}

function lossSection(rows: readonly Row[]): Section[] {
  const losses = prefixTextsWithRowNames(rows, (row) =>
    row.cells.flatMap((cell) =>
      cell.unknown ? [] : describeLosses(cell, row).map((loss) => `in ${cell.service}, ${loss}`),
    ),
  );
  return section('Lost or wrong data', list(losses));
}

/** Omits warnings that repeat a listed cause or finding. They are recognized by containing its fix. */
function warningsBeyondCauses({ warnings, causes = [], findings = [] }: Assessment): string[] {
  const listed = [...causes, ...findings];
  return warnings.filter((warning) => !listed.some(({ fix }) => fix && warning.includes(fix)));
}

function notesSection(notes: readonly string[]): Section[] {
  const omitted = notes.length - MAX_NOTES;
  const rest = omitted > 0 ? ` (\`-v\` and the HTML report have ${omitted} more)` : '';
  return section(`Assumptions and notes${rest}`, list(notes.slice(0, MAX_NOTES)));
}

/** What could change a verdict comes first, and what the source states comes last. */
function rankedNotes(assessment: Assessment, { assumed, pods }: UserCluster): string[] {
  const { hosts, assumptions, account, risks = [], otherHarms = [] } = assessment;
  const aborted = otherHarms.filter(isAbortWithChanges).map(({ of }) => of);
  const rows = allRows(assessment);
  const guesses = guessedDaemons(hosts);
  const notes = textsWithRowNames(rows, (row) => row.notes).map(
    ({ text, names }) =>
      `${text} Seen ${names.length > 1 ? `in ${names.length} rows` : `when ${names[0]}`}.`,
  );

  const openIds = assumed
    .filter(
      ({ affects, code = '' }) =>
        affects?.verdicts !== 'none' || ABOUT_OMITTED_FILES.includes(code),
    )
    .map(idOf);
  const open = assessment.assumed?.filter(({ id }) => openIds.includes(id)) ?? [];

  return unique(
    compact([
      ...describeUnmeasured(assessment),
      ...describeFolderDoubts(pods),
      ...assumptions.filter((note) => open.some(({ text }) => note.startsWith(text))),
      guesses.length > 0 && `Guessed: ${joinNames(guesses, MAX_NAMED_GUESSES)}.`,
      describeRestarts(rows),
      ...describeReleases(assessment),
      ...notes,
      ...describeOmissions(account),
      aborted.length > 0 && `${joinNames(aborted)} aborted in runs that tested changes.`,
      risks.length > 0 &&
        `Known bugs that can occur, but lose no data: ${joinNames(unique(risks.map(({ bug }) => bug)))}.`,
      ...assumptions,
    ]),
  );
}

function isAbortWithChanges({ kind, subject }: OtherHarm): boolean {
  return kind === 'abort' && subject === 'changed';
}

function describeRestarts(rows: readonly Row[]): string | undefined {
  const affected = rows.filter(({ down }) => down?.length);
  if (affected.length === 0) return undefined;

  const downDaemons = affected.flatMap(({ down = [] }) => down);
  const roles = groupBy(downDaemons, ({ role }) => role).map((daemons) => ({
    role: daemons[0]!.role,
    hosts: joinNames(unique(daemons.map(({ host }) => host)).toSorted(), MAX_NAMED_HOSTS),
  }));
  const names = groupBy(roles, ({ hosts }) => hosts).map(
    (group) => `${joinNames(group.map(({ role }) => role))} on ${group[0]!.hosts}`,
  );
  const when = affected.length > 1 ? `In ${affected.length} rows` : `When ${affected[0]!.name}`;
  return `${when}, daemons exit and need a restart: ${names.join('; ')}.`;
}
