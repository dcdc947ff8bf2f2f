/** The report of `quorate rehearse` and its runbook, as documents. */

import { compact } from '../../../core/base/util/lists.ts';
import {
  type Block,
  type DocumentCheck,
  type Field,
  list,
  type ReportDocument,
  type Section,
  STATUS_MARKS,
  section,
  type Table,
} from '../../../report/document/document.ts';
import { capitalized, joinNames, roundDuration } from '../../../report/document/wording.ts';
import { verdictWithReleases } from '../../../report/summary/release-remarks.ts';
import { humanDuration, pluralize } from '../../../report/text/units.ts';
import { listJudgements } from '../../changes/changes.ts';
import type { RolloutClusters } from '../../changes/subject.ts';
import { describeDoubt, doubtClauses } from '../../trials/doubts.ts';
import {
  brokenClauses,
  brokenState,
  clusterName,
  collectReplayFiles,
  describeBrokenService,
  describeOtherHarm,
  otherHarmChecks,
  otherHarmsSection,
} from '../../trials/report.ts';
import { sessionsSection } from '../../trials/sessions.ts';
import type {
  FailoverResult,
  Rehearsal,
  RehearsalProblem,
  ServiceOutage,
  StepReport,
} from '../rehearsal.ts';
import { checkOverview, rollbackOverview, stepOverview } from '../runbook/overview.ts';
import {
  describeRollbacks,
  preparationBlocks,
  rollbackBlocks,
  runbookBlocks,
  stepPanels,
} from '../runbook/runbook.ts';
import { longestOutagePerService } from '../runs/outcome.ts';
import { adviceTexts } from './advice.ts';
import { changeTexts, settingText } from './changes.ts';
import {
  describeFaultEffect,
  describeFaultTiming,
  describeLostHostOrDaemon,
  describeRisks,
  isUnsurvivedFault,
  stepsText,
} from './risks.ts';

const MAX_NAMED_HOSTS = 4;
const MAX_TITLE_COLUMNS = 60;
/** An outage longer than this fraction of the limit is highlighted. */
const NEAR_LIMIT = 0.75;

export function rehearsalDocument(rehearsal: Rehearsal, subject: RolloutClusters): ReportDocument {
  const { old, variant, cluster } = subject;
  const { steps, failovers, broken, faults = [] } = rehearsal;
  const shared = sharedSections(rehearsal, subject);
  const failureSections = [
    ...broken.flatMap((service) =>
      section(`${service.service} ${brokenState(service)} in OLD`, describeBrokenService(service)),
    ),
    ...shared.failure,
    ...otherHarmsSection(rehearsal.otherHarms),
    ...shared.unknowns,
  ];

  const stepTables = broken.length > 0 ? [] : [stepTable(steps, rehearsal)];
  const stepSections = [
    ...section('Steps, and the longest outage of each', stepTables),
    ...sessionsSection([{ name: 'during the plan', sessions: rehearsal.sessions }]),
  ];

  const risks = section('One more failure', riskBlocks(rehearsal));
  const failoverSections = section('Failovers after the plan', failoverTable(rehearsal));
  const rollback = rollbackSections(rehearsal);
  const survived = faults.filter((fault) => !isUnsurvivedFault(fault)).length;
  const passed = steps.filter((step) => markOf(step, rehearsal) === STATUS_MARKS.pass).length;
  const failedOver = failovers.filter(({ problem }) => !problem).length;
  const scores = [
    { label: 'steps pass', value: passed, total: steps.length },
    { label: 'failures in between are survived', value: survived, total: faults.length },
    { label: 'roles fail over', value: failedOver, total: failovers.length },
  ];

  return {
    command: 'rehearse',
    path: rehearsal.old,
    name: `Cluster ${clusterName(old)}`,
    status: rehearsal.status,
    verdict: verdictWithReleases(verdictOf(rehearsal), rehearsal),
    scope: scopeOf(rehearsal),
    scores: scores.filter(({ total }) => total > 0),
    sections: [
      ...failureSections,
      ...shared.changes,
      ...stepSections,
      ...risks,
      ...failoverSections,
      ...shared.warnings,
      ...shared.preparations,
      ...shared.runbook,
      ...rollback.full,
      ...shared.assumptions,
      ...section('All injected failures', faultTable(rehearsal), 'appendix'),
    ],
    brief: {
      details: [
        ...section('Assumed', list(rehearsal.assumptions)),
        ...shared.changes,
        ...stepSections,
        ...failoverSections,
      ],
      summary: [...shared.warnings, ...risks, ...failureSections, ...rollback.brief],
    },
    checks: checksOf(rehearsal),
    json: { schema: 'quorate-rehearsal/2', data: rehearsal, keepsUndefined: true },
    replays: async () => collectReplayFiles(variant.files, cluster, variant.context.root),
  };
}

/** Returns one page for whoever approves the change, and then what an operator needs during it, all expanded. */
export function runbookDocument(
  rehearsal: Rehearsal,
  subject: RolloutClusters,
  report: ReportDocument,
): ReportDocument {
  const shared = sharedSections(rehearsal, subject);
  const { otherHarms = [] } = rehearsal;
  const otherHarm = otherHarmsSection(otherHarms);
  const isHarmFatal = otherHarms.some(({ fails }) => fails);
  const sections = [
    ...shared.failure,
    ...(isHarmFatal ? otherHarm : []),
    ...shared.unknowns,
    ...shared.changes,
    ...section('The steps', stepOverview(rehearsal)),
    ...section('If you must roll back', rollbackOverview(rehearsal)),
    ...shared.warnings,
    ...section('The checks', checkOverview(rehearsal)),
    ...(isHarmFatal
      ? []
      : otherHarm.map((part) => ({
          ...part,
          title: `${part.title}, which does not count against the plan`,
        }))),
    ...shared.assumptions,
    ...shared.preparations,
    ...shared.runbook,
    ...rollbackSections(rehearsal).full,
  ];

  const scope =
    rehearsal.status === 'fail' ? `Do not follow this runbook. ${report.scope}` : report.scope;
  return { ...report, scope, sections: sections.map((part) => ({ ...part, kind: 'main' })) };
}

/** The sections that both the report and the runbook have. */
function sharedSections(rehearsal: Rehearsal, { cluster }: RolloutClusters) {
  const { warnings, assumptions, unknowns, changes, doubts = [] } = rehearsal;
  const waived = doubts.filter(({ because }) => because !== undefined).map(describeDoubt);
  const changed = [...changeTexts(changes), ...adviceTexts(changes.settings, cluster)];
  return {
    changes: section('What changes', list(changed)),
    failure: section('Why it fails', failureBlocks(rehearsal)),
    unknowns: section('Not known', list([...unknowns, ...waived])),
    warnings: section('Warnings', list(warnings)),
    preparations: section('Before you begin', preparationBlocks(rehearsal), 'details'),
    runbook: section('Runbook', runbookBlocks(rehearsal), 'details'),
    assumptions: section('Assumed', list(assumptions), 'details'),
  };
}

function verdictOf(rehearsal: Rehearsal): string {
  const { status, interrupted, broken, problems, steps, plan } = rehearsal;
  if (broken.length > 0) return brokenClauses(broken, 'even before the first step').join('; ');

  const subject = plan ?? (rehearsal.new ? 'the change' : 'a rolling restart');
  if (problems[0] && status === 'fail')
    return `${subject} ${describeFailure(problems[0], rehearsal)}`;

  const harm = rehearsal.otherHarms?.find(({ fails }) => fails);
  if (harm) return `${subject} fails: ${describeOtherHarm(harm)}`;
  if (interrupted) return 'the rehearsal was interrupted';
  if (status === 'unknown')
    return [`whether ${subject} works is not known`, ...doubtClauses(rehearsal.doubts)].join('; ');

  return [
    `${subject} works in ${pluralize(steps.length, 'step')}`,
    describeLongestWait(steps),
    ...caveatsOfPass(rehearsal),
    ...doubtClauses(rehearsal.doubts),
  ].join('; ');
}

function describeFailure({ step, reason }: RehearsalProblem, { culprit }: Rehearsal): string {
  const when = step ? `at step ${step}` : 'after its last step';
  const cause = culprit ? ` because of \`${culprit.key ?? culprit.file}\`` : '';
  return `fails ${when}${cause}: ${reason}`;
}

function describeLongestWait(steps: readonly StepReport[]): string {
  const outages = longestOutagePerService(steps.flatMap((step) => step.outages));
  const [longest] = outages.toSorted((a, b) => b.ms - a.ms);
  if (!longest) return 'no client waits for a second';
  return `clients of ${longest.service} wait up to ${humanDuration(longest.ms)}`;
}

function caveatsOfPass({ faults = [], failovers, rollbacks }: Rehearsal): string[] {
  const exposedSteps = new Set(faults.filter(isUnsurvivedFault).map(({ step }) => step));
  const failingRoles = failovers.filter(({ failsBefore }) => failsBefore).map(({ role }) => role);
  const irreversibleSteps =
    rollbacks?.from.flatMap(({ blocked }, at) => (blocked ? at + 1 : [])) ?? [];

  return compact([
    exposedSteps.size > 0 &&
      `in ${pluralize(exposedSteps.size, 'step')}, one more failure stops a service`,
    failingRoles.length > 0 && `the failover of ${joinNames(failingRoles)} fails, as in OLD`,
    irreversibleSteps.length > 0 && `a rollback is missing from ${stepsText(irreversibleSteps)}`,
  ]);
}

function scopeOf(rehearsal: Rehearsal): string {
  const { services, seeds, limitMs, faults, failovers, changes, interrupted, scenario } = rehearsal;
  if (interrupted && scenario === undefined) return 'The runs of the plan have not ended.';

  const accepted = listJudgements(changes).flatMap(({ name, judgement }) =>
    judgement.accepted ? `\`${name}\`` : [],
  );
  const tried = [
    `${pluralize(seeds.length, 'run')} with clients of ${joinNames(services) || 'no service'}`,
    ...(failovers.length > 0 ? [`failovers of ${pluralize(failovers.length, 'role')}`] : []),
    faults ? `${pluralize(faults.length, 'injected failure')}` : 'no injected failures',
  ];

  const acceptedNote =
    accepted.length > 0 ? ` Accepted without a simulation: ${joinNames(accepted)}.` : '';
  return `${capitalized(joinNames(tried))}. A plan passes if no daemon aborts, no data is lost, and no outage of its own is longer than ${roundDuration(limitMs)}.${acceptedNote}`;
}

function failureBlocks({ problems, culprit, steps }: Rehearsal): Block[] {
  const panels = problems.map((problem) => problemPanel(problem, steps));
  if (!culprit) return panels;
  const text = `The cause is ${settingText(culprit)}. Without this change, the plan works with the same seeds.`;
  return [{ text }, ...panels];
}

function problemPanel(
  { step, reason, log }: RehearsalProblem,
  steps: readonly StepReport[],
): Block {
  const title = steps.find(({ number }) => number === step)?.title;
  const blocks = [{ text: `${capitalized(reason)}.` }, ...(log.length > 0 ? [{ quote: log }] : [])];
  return { heading: title ? `Step ${step}, ${title}` : 'After the last step', blocks };
}

function markOf({ number, durationMs }: StepReport, { problems }: Rehearsal): string {
  if (problems.some(({ step }) => step === number)) return STATUS_MARKS.fail;
  return durationMs === undefined ? '–' : STATUS_MARKS.pass;
}

function stepTable(steps: readonly StepReport[], rehearsal: Rehearsal): Table {
  const { problems, services, scenario } = rehearsal;
  const rows = steps.map((step) => {
    const { number, title, durationMs, outages } = step;
    const mark = markOf(step, rehearsal);
    const plainTitle = title.replaceAll('`', '');
    const shortTitle =
      plainTitle.length > MAX_TITLE_COLUMNS
        ? `${plainTitle.slice(0, MAX_TITLE_COLUMNS - 1)}…`
        : plainTitle;
    const isLoss = problems.some((problem) => problem.step === number && problem.kind === 'loss');
    const name: Field = {
      text: `${mark} ${number}. ${shortTitle}`,
      tone: mark === STATUS_MARKS.fail ? 'bad' : undefined,
      note: isLoss ? 'data is lost' : undefined,
    };

    if (durationMs === undefined)
      return [name, { text: 'not run' }, ...services.map(() => ({ text: '' }))];

    const duration: Field = { text: humanDuration(durationMs), tone: 'quiet' };
    return [name, duration, ...outageFields(outages, rehearsal, scenario)];
  });
  return { head: ['', 'takes', ...services], rows };
}

function outageFields(
  outages: readonly ServiceOutage[],
  { services, limitMs }: Rehearsal,
  scenario: string | undefined,
): Field[] {
  return services.map((name) => {
    const outage = outages.find(({ service }) => service === name);
    if (!outage) return { text: '–', tone: 'quiet' };
    const timesLimit = outage.ms / limitMs;
    const tone = outageTone(timesLimit);
    const text = `${outage.isOpen ? '> ' : ''}${humanDuration(outage.ms)}`;
    return { text, tone, timesLimit, scenario };
  });
}

function outageTone(timesLimit: number): Field['tone'] {
  if (timesLimit > 1) return 'bad';
  return timesLimit > NEAR_LIMIT ? 'near' : 'good';
}

function riskBlocks({ faults }: Rehearsal): Block[] {
  if (!faults?.length) return [];
  const survived = faults.filter((fault) => !isUnsurvivedFault(fault)).length;
  const fragileHosts = new Set(
    faults.flatMap(({ isWholeHost, lost }) => (isWholeHost ? [] : lost.host)),
  );
  const texts = compact([
    ...describeRisks(faults),
    `${survived} of ${pluralize(faults.length, 'failure')} in between ${survived === 1 ? 'is' : 'are'} survived.`,
    fragileHosts.size > 0 &&
      `Even without a change, the loss of ${joinNames([...fragileHosts], MAX_NAMED_HOSTS)} is not survived, so only one daemon was killed there. \`quorate assess\` says why, and tries the other hosts too.`,
  ]);
  return list(texts);
}

function faultTable(rehearsal: Rehearsal): Table[] {
  const rows = (rehearsal.faults ?? []).map((fault): Field[] => {
    const mark = STATUS_MARKS[isUnsurvivedFault(fault) ? 'fail' : 'pass'];
    const text = `${mark} ${describeFaultTiming(fault)}, losing ${describeLostHostOrDaemon(fault)}`;
    const name: Field = isUnsurvivedFault(fault)
      ? { text, tone: 'bad', note: describeFaultEffect(fault) }
      : { text };
    return [name, ...outageFields(fault.outages, rehearsal, fault.scenario)];
  });
  return rows.length > 0 ? [{ head: ['', ...rehearsal.services], rows }] : [];
}

function failoverName({ role, hosts }: FailoverResult): string {
  return `each ${role} is killed once (${joinNames(hosts, MAX_NAMED_HOSTS)})`;
}

function failoverTable(rehearsal: Rehearsal): Table[] {
  const rows = rehearsal.failovers.map((failover): Field[] => {
    const { problem, failsBefore, outages, scenario } = failover;
    const text = `${STATUS_MARKS[problem ? 'fail' : 'pass']} ${failoverName(failover)}`;
    const note =
      problem && `${problem.reason}${failsBefore ? '; this fails without the change, too' : ''}`;
    return [
      { text, note, tone: problem && (failsBefore ? 'near' : 'bad') },
      ...outageFields(outages, rehearsal, scenario),
    ];
  });
  return rows.length > 0 ? [{ head: ['', ...rehearsal.services], rows }] : [];
}

/** Shows the rollbacks from all steps if they were run, or else the one from the failure. */
function rollbackSections(rehearsal: Rehearsal): Record<'full' | 'brief', Section[]> {
  const { simulatedRollback, rollbacks } = rehearsal;
  if (rollbacks) {
    const summary = describeRollbacks(rollbacks, simulatedRollback);
    const panels = rollbackBlocks(rehearsal, rollbacks);
    return {
      full: section('The rollback', [...summary, ...panels], 'details'),
      brief: section('The rollback', summary),
    };
  }
  if (!simulatedRollback) return { full: [], brief: [] };

  const { steps, problems, outages, scenario } = simulatedRollback;
  const waits = outages.map(({ service, ms }) => `${humanDuration(ms)} for ${service}`);
  const text =
    problems.length === 0
      ? `It works. With the failed steps, the longest outage is ${joinNames(waits) || 'below a second'}.`
      : 'It does not work.';

  const blocks = [
    { text },
    stepTable(steps, { ...rehearsal, problems, scenario }),
    ...problems.map((problem) => problemPanel(problem, steps)),
  ];
  const commands = stepPanels(steps);

  return {
    full: section('The rollback', [...blocks, ...commands]),
    brief: section('The rollback', blocks),
  };
}

function checksOf(rehearsal: Rehearsal): DocumentCheck[] {
  const { steps, problems, failovers, broken, interrupted, unknowns } = rehearsal;
  const finalProblems = problems.filter(({ step, kind }) => !step && kind !== 'failover');
  const uncertainties = interrupted ? [...unknowns, 'The run was interrupted.'] : unknowns;

  return [
    ...broken.map((service) => ({
      name: `${service.service} works in OLD`,
      failure: { message: service.why, blocks: describeBrokenService(service) },
    })),
    ...steps.map((step) => stepCheck(step, rehearsal)),
    { name: 'the cluster works after the last step', failure: checkFailure(finalProblems, steps) },
    ...failovers.map((failover) => failoverCheck(failover, steps)),
    ...otherHarmChecks(rehearsal.otherHarms),
    ...uncertainties.map((message) => ({
      name: 'the result is known',
      failure: { message, blocks: [] },
    })),
  ];
}

function stepCheck(
  { number, title, durationMs }: StepReport,
  { problems, steps }: Rehearsal,
): DocumentCheck {
  const stepProblems = problems.filter(({ step }) => step === number);
  return {
    name: `step ${number}: ${title}`,
    failure: checkFailure(stepProblems, steps),
    skipped: durationMs === undefined ? 'not run' : undefined,
  };
}

function failoverCheck(failover: FailoverResult, steps: readonly StepReport[]): DocumentCheck {
  const { problem, failsBefore } = failover;
  return {
    name: failoverName(failover),
    failure: problem && !failsBefore ? checkFailure([problem], steps) : undefined,
    skipped: failsBefore ? 'it fails without the change, too' : undefined,
  };
}

function checkFailure(
  problems: readonly RehearsalProblem[],
  steps: readonly StepReport[],
): DocumentCheck['failure'] {
  if (!problems[0]) return undefined;

  const blocks = problems.map((problem) => problemPanel(problem, steps));
  return { message: problems[0].reason, blocks };
}
