/** The report of `quorate explore`, as a document. */

import { basename } from 'node:path';
import { compact } from '../../../core/base/util/lists.ts';
import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import { drawHistorySvg } from '../../../report/chart/history-svg.ts';
import {
  type Block,
  type DocumentCheck,
  type Field,
  list,
  type Panel,
  pairsBlock,
  type ReplayFiles,
  type ReportDocument,
  section,
  type Table,
} from '../../../report/document/document.ts';
import { capitalized, describeEdit } from '../../../report/document/wording.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { redactForPage } from '../../../report/redaction/sources.ts';
import { verdictWithReleases } from '../../../report/summary/release-remarks.ts';
import { humanDuration, pluralize } from '../../../report/text/units.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import { loadProject } from '../../project/load-project.ts';
import { notesOf } from '../../trials/diagnostic.ts';
import { describeOtherHarm, otherHarmChecks, otherHarmsSection } from '../../trials/report.ts';
import { EXPLORATION_SCHEMA, type Exploration, type StormFinding, WAIVED } from '../exploration.ts';
import { describeReproduction } from '../finding/reproduction.ts';
import { describeSpares } from '../finding/spares.ts';
import { coverageBlocks } from './coverage-blocks.ts';
import { describeUntestedEvents } from './events.ts';
import { describeIncompleteCases, describeOpening, describeUnfinishedOpening } from './opening.ts';
import { describeUntornWrites } from './torn-writes.ts';

const MAX_RISKS = 3;

export function explorationDocument(
  exploration: Exploration,
  mask = new SecretMask(),
): ReportDocument {
  const { path, cluster, findings, failed } = exploration;
  const maskedFindings = findings.map((finding) => withMaskedScenario(finding, mask));
  const notes = [...exploration.notes, ...maskedFindings.flatMap(warnOfSecrets)];
  const unaccepted = findings.filter(({ accepted }) => accepted === undefined);
  const { overview, missed, reached } = coverageBlocks(exploration.coverage);

  const progress = section(
    'Progress',
    list([
      ...describeOpening(exploration),
      ...describeUntestedEvents(exploration.coverage),
      ...progressOf(exploration),
      ...describeLongestFault(exploration),
      ...describeUntornWrites(exploration.coverage),
    ]),
  );
  const table = section('Findings', findings.length > 0 ? [tableOf(findings)] : []);
  const explanations = section('Details', unaccepted.map(findingPanel));
  const harms = [
    ...otherHarmsSection(exploration.otherHarms),
    ...section('Accepted damage', list(findings.flatMap(describeAcceptedHarms))),
  ];

  const safeFixes = unaccepted
    .filter(({ saferFix }) => saferFix === undefined)
    .flatMap(describeFix);
  const unsafeFixes = unaccepted
    .filter(({ saferFix }) => saferFix !== undefined)
    .flatMap(describeFix);
  const harmChecks = otherHarmChecks(exploration.otherHarms);
  const hasFailure = unaccepted.length > 0 || harmChecks.length > 0;

  return {
    command: 'explore',
    path,
    name: cluster ? `Cluster ${cluster}` : basename(path),
    status: statusOf(exploration, hasFailure),
    verdict: verdictWithReleases(verdictOf(exploration), exploration),
    scope: `A storm is a run with one or more faults. ${pluralize(failed, 'run')} failed. Seed ${exploration.seed}, took ${humanDuration(exploration.wallTimeMs)}.`,
    hasRealProcesses:
      exploration.hasRealProcesses ?? findings.some(({ reproduction }) => reproduction),
    scores: scoresOf(exploration),
    sections: [
      ...section('Largest risks', riskPanels(unaccepted), 'highlights'),
      ...table,
      ...explanations,
      ...harms,
      ...progress,
      ...section('Notes', list(notes), 'details'),
      ...section('Coverage', overview, 'details'),
      ...section('Not reached', missed, 'appendix'),
      ...section('Reached (number of storms)', reached, 'appendix'),
    ],
    brief: {
      details: [
        ...explanations,
        ...harms,
        ...section('Coverage', overview),
        ...section('Notes', list(notes)),
      ],
      summary: [
        ...progress,
        ...table,
        ...section('What to change', list(safeFixes)),
        ...section('Your decision: changes that weaken safety', list(unsafeFixes)),
      ],
    },
    checks: [
      completionCheck(exploration),
      ...openingChecks(exploration),
      ...findings.map(checkOf),
      ...harmChecks,
    ],
    json: {
      schema: EXPLORATION_SCHEMA,
      data: {
        ...exploration,
        findings: maskedFindings,
      },
    },
    replays: () => replaysOf(findings, mask),
  };
}

function statusOf({ passed }: Exploration, hasFailure: boolean): ReportDocument['status'] {
  if (passed) return 'pass';
  return hasFailure ? 'fail' : 'unknown';
}

function scoresOf({ storms, failed, untested }: Exploration): ReportDocument['scores'] {
  if (storms === 0 || untested) return [];
  return [{ label: 'storms survived', value: Math.max(0, storms - failed), total: storms }];
}

function completionCheck(exploration: Exploration): DocumentCheck {
  const { interrupted, untested } = exploration;
  const message = interrupted ? 'stopped' : (untested ?? describeInconclusive(exploration));
  return { name: 'the storms are run', failure: message ? { message, blocks: [] } : undefined };
}

function openingChecks(exploration: Exploration): DocumentCheck[] {
  const message = describeUnfinishedOpening(exploration);
  if (!message) return [];

  const blocks = list(describeOpening(exploration));
  return [{ name: 'the opening is finished', failure: { message, blocks } }];
}

function describeFix({ cause, set = [] }: StormFinding): string[] {
  return set.map((edit) => `${describeEdit(edit)} (${cause})`);
}

function describeAcceptedHarms({ cause, accepted, harms = [] }: StormFinding): string[] {
  if (accepted === undefined) return [];
  return harms.map(({ text }) => `With the accepted cause ${cause}, ${text}.`);
}

function withMaskedScenario(finding: StormFinding, mask: SecretMask): StormFinding {
  const { scenario } = finding;
  if (!scenario) return finding;
  const text = mask.inReplayedFile(scenario.text, scenario.file);
  return text === scenario.text
    ? finding
    : { ...finding, scenario: { ...scenario, text, isMasked: true } };
}

function warnOfSecrets({ scenario, reproduction }: StormFinding): string[] {
  if (!scenario?.isMasked || !reproduction) return [];
  return [
    `\`${scenario.file}\` has the passwords of your scenario. To keep them out of findings, move them to a cluster file.`,
  ];
}

function checkOf(finding: StormFinding): DocumentCheck {
  const { cause: name, title, scenario, accepted = '' } = finding;
  return scenario
    ? { name, failure: { message: title, blocks: [findingPanel(finding)] } }
    : { name, skipped: accepted };
}

/** A browser cannot replay real processes. */
function replayedFile({
  scenario,
  reproduction,
}: Pick<StormFinding, 'scenario' | 'reproduction'>): string | undefined {
  return reproduction ? undefined : scenario?.file;
}

/** Loads the files to replay the findings. Undefined if the cluster's files are missing, as in `merge-reports`. */
async function replaysOf(
  findings: readonly StormFinding[],
  mask: SecretMask,
): Promise<ReplayFiles | undefined> {
  const texts = new Map(
    findings.flatMap((finding) => {
      const file = replayedFile(finding);
      return file ? [[file, finding.scenario!.text]] : [];
    }),
  );
  const loaded = texts.size > 0 && (await loadProject([...texts.keys()], { texts }));
  if (!loaded || loaded.scenarios.length === 0) return undefined;

  const pageMask = new SecretMask(loaded.sources, loaded.scenarios, mask);
  const { files, isChanged } = redactForPage(loaded, pageMask);

  return {
    files,
    isReduced: isChanged,
    plugins: pluginNames([...loaded.registries.values()]),
    ownPlugins: collectUserPlugins(loaded.registries.keys(), process.cwd()),
    mask: pageMask,
    folder: process.cwd(),
  };
}

function verdictOf(exploration: Exploration): string {
  const { findings, storms, interrupted, untested, wallTimeMs } = exploration;
  const unaccepted = findings.filter(({ accepted }) => accepted === undefined);
  const acceptedCount = findings.length - unaccepted.length;
  const waivedCount = notesOf(exploration).filter(({ code }) => code === WAIVED).length;
  const harm = exploration.otherHarms?.find(({ fails }) => fails);
  const clauses = [
    harm && describeOtherHarm(harm),
    interrupted && `stopped after ${humanDuration(wallTimeMs)}`,
    describeInconclusive(exploration),
    untested?.replace(/\.$/, ''),
    describeFindingCount(unaccepted, storms),
    acceptedCount > 0 && `${pluralize(acceptedCount, 'cause')} accepted`,
    waivedCount > 0 && `${waivedCount} waived`,
    exploration.skipsOpening && 'the opening was skipped',
    describeUnfinishedOpening(exploration) ?? describeIncompleteCases(exploration),
  ];
  return clauses.filter(Boolean).join('; ');
}

function describeFindingCount(findings: readonly StormFinding[], storms: number): string {
  const count = findings.length > 0 ? pluralize(findings.length, 'finding') : 'no findings';
  const summary = `${count} in ${pluralize(storms, 'storm')}`;

  const fixedCount = findings.filter(({ isCured }) => isCured).length;
  if (fixedCount === 0) return summary;
  if (findings.length === 1) return `${summary}, with a tested fix`;
  return `${summary}, ${fixedCount} with a tested fix`;
}

function describeInconclusive({ inconclusive, codedNotes = [] }: Exploration): string | undefined {
  if (!inconclusive) return undefined;
  const isSlow = codedNotes.some(({ code }) => code === 'explore/machine-too-slow');
  return `${pluralize(inconclusive, 'inconclusive run')}${isSlow ? ', and the machine was too slow' : ''}`;
}

/** Says how far the sweep got. The estimate assumes the rate so far, and cannot include points that are yet to be seen. */
function progressOf({ coverage, wallTimeMs }: Exploration): string[] {
  const counts = Object.values(coverage.combinations ?? {});
  const tried = counts.filter((count) => count > 0).length;
  const text = `Tested ${tried} of ${pluralize(counts.length, 'known combination')} of injection point and fault.`;
  if (tried === 0) return counts.length > 0 ? [text] : [];
  if (tried === counts.length) return [text, 'A longer search tests more sequences of them.'];
  const minutes = Math.ceil(((counts.length - tried) * wallTimeMs) / tried / 60_000);
  return [
    text,
    `The rest would take about ${minutes} min more, and may reveal new injection points.`,
  ];
}

function describeLongestFault({ longestFaultMs, longestTimeout }: Exploration): string[] {
  if (!longestFaultMs) return [];
  const lasted = `The longest fault lasted ${humanDuration(longestFaultMs)}`;
  if (!longestTimeout || longestFaultMs > longestTimeout.ms) return [`${lasted}.`];
  const { key, ms } = longestTimeout;
  return [`${lasted}, which does not outlast the timeout from \`${key}\` (${humanDuration(ms)}).`];
}

/** Returns panels for the findings that occurred in the most storms. */
function riskPanels(unaccepted: readonly StormFinding[]): Panel[] {
  const frequent = unaccepted.toSorted((a, b) => b.storms - a.storms).slice(0, MAX_RISKS);
  return frequent.map(({ cause, title, why, fix, storms, first, ...finding }) => ({
    heading: cause,
    page: finding.page,
    figure: {
      text: first > 0 ? `in ${pluralize(storms, 'storm')}` : 'without a storm',
      tone: 'bad',
      scenario: replayedFile(finding),
    },
    blocks: [{ text: why ?? `${capitalized(title)}.` }, ...(fix ? [{ text: fix }] : [])],
  }));
}

function tableOf(findings: readonly StormFinding[]): Table {
  const rows = findings.map((finding): Field[] => {
    const { cause, title, storms, first, accepted, scenario, isCured } = finding;
    const replayed = replayedFile(finding);

    return [
      scenario
        ? { text: `✗ ${cause}`, tone: 'bad', note: title, scenario: replayed }
        : { text: `✓ ${cause}`, note: `accepted: ${accepted}` },
      { text: `${storms}`, tone: scenario && 'bad', scenario: replayed },
      { text: `${first}` },
      { text: scenario ? `${scenario.steps}` : '' },
      scenario ? fixField(isCured) : { text: '' },
    ];
  });
  return { head: ['', 'storms', 'first storm', 'steps', 'fix'], rows };
}

function fixField(isCured: boolean | undefined): Field {
  if (isCured === undefined) return { text: 'none tested' };
  return isCured ? { text: '✓ passes', tone: 'fixed' } : { text: 'not enough', tone: 'near' };
}

function findingPanel(finding: StormFinding): Panel {
  const { cause, title, faults, reasons, why, fix, saferFix, isCured, scenario } = finding;
  const flags = finding.reproduction ? ' --allow-commands' : '';
  const fixResult = isCured
    ? ' The scenario passes with this fix.'
    : ' With this fix, the scenario fails in a different way.';

  return {
    heading: cause,
    page: finding.page,
    blocks: compact<Block>([
      { text: `${capitalized(title)}. ${stepsText(finding)}` },
      faults.length > 0 && { quote: faults },
      finding.realFaults?.length && { text: 'In the run that failed:' },
      ...list(finding.realFaults ?? []),
      finding.spares && { text: describeSpares(finding.spares) },
      { text: why ?? 'The failure report:' },
      { quote: reasons, picture: finding.history && drawHistorySvg(finding.history) },
      fix && { text: `Fix: ${fix}${isCured === undefined ? '' : fixResult}` },
      finding.set?.length && { edits: finding.set },
      saferFix && { text: `This change weakens safety. Safe alternative: ${saferFix}` },
      ...pairsBlock([
        [
          finding.reproduction ? 'Run again' : 'Replay',
          scenario && `\`quorate run ${scenario.file}${flags}\``,
        ],
        ['Logs', finding.logs ? `\`${finding.logs}\`` : finding.logsError],
        ['Page', finding.page && `\`${finding.page}\``],
      ]),
    ]),
  };
}

function stepsText({ faults, isMinimal = true, reproduction }: StormFinding): string {
  if (reproduction) {
    const count = faults.length === 0 ? 'no fault.' : `${pluralize(faults.length, 'fault')}:`;
    return `${describeReproduction(reproduction)} The scenario has ${count}`;
  }
  if (faults.length === 0) return 'It occurs without any fault.';
  if (!isMinimal) return 'Shrinking stopped early, so some of these steps may be unnecessary:';
  return faults.length === 1
    ? 'This step reproduces it:'
    : `These ${faults.length} steps are all needed to reproduce it:`;
}
