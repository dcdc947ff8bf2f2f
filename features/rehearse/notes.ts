/** The notes that accompany a rehearsal's verdict: assumptions, warnings, and reasons for uncertainty. */

import { compact, unique, uniqueBy } from '../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { isHistoryUndecided } from '../../core/result/verdict.ts';
import { capitalized, joinNames } from '../../report/document/wording.ts';
import { humanDuration } from '../../report/text/units.ts';
import { listJudgements } from '../changes/changes.ts';
import { labelsOf } from '../changes/judgement.ts';
import { describeRenamedHosts } from '../changes/renamed-hosts.ts';
import { changesBetween } from '../changes/settings.ts';
import { daemonChanges, hostNamed } from '../changes/subject.ts';
import { describeLowerTolerance, listLowerTolerances } from '../changes/tolerance.ts';
import { BROKEN_WITHOUT_FAULT, describeOpenAssumption, openAssumption } from '../import/index.ts';
import { type Diagnostic, diagnostic, diagnosticOfCaveat } from '../trials/diagnostic.ts';
import { countLosses } from '../trials/measurements.ts';
import { describeStartTimes } from '../trials/start-times.ts';
import { guessedDaemons } from '../trials/target.ts';
import { listImportantWarnings } from '../trials/user-keys.ts';
import { listDisjointMajorities } from './plan/majorities.ts';
import {
  daemonId,
  listDaemons,
  type Plan,
  subtractDaemons,
  type TrialDaemon,
} from './plan/plan.ts';
import { POD_DOWN_MS } from './plan/pods.ts';
import type { Changes, RehearsalProblem } from './rehearsal.ts';
import { daemonsRunningAt, processEvents, stepTimes } from './runs/outcome.ts';
import { listPodUncertainties } from './runs/pod-limits.ts';
import { listReliedKeysWithoutEffect } from './runs/relied-keys.ts';
import type { RehearsalContext, RehearsalTrial } from './runs/trial.ts';

const MAX_NAMES = 6;

export function listRehearsalAssumptions(
  { subject, roles }: RehearsalContext,
  plan: Plan,
): string[] {
  const { old, next, variant, cluster, leftOut, pods } = subject;
  const { secrets, startTimes = {} } = variant.draft;
  const imported = [...old.assumptions, ...(next?.assumptions ?? [])].map((text) =>
    secrets.inMessage(text),
  );

  const guessed = new Set(guessedDaemons([...old.hosts, ...(next?.hosts ?? [])]));
  const addedHosts = cluster.model.hosts
    .map(({ name }) => name)
    .filter((name) => name !== subject.client && !hostNamed(old.cluster.model.hosts, name));

  const rolesWithoutProcedure = [
    ...new Set(listDaemons(cluster.model.hosts).map(({ role }) => role)),
  ].filter((role) => !roles.procedureOf(role));
  const changingHosts = new Set(
    Object.values(daemonChanges(subject)).flatMap((daemons) => daemons.map(({ host }) => host)),
  );
  const isGenerated = plan.path === undefined;
  const renamed = describeRenamedHosts(subject.renamed);

  return compact([
    ...new Set(imported),
    guessed.size > 0 && `Guessed: ${joinNames([...guessed], MAX_NAMES)}.`,
    renamed && `${capitalized(renamed)}.`,
    addedHosts.length > 0 &&
      `Before the first step, the software and NEW's files are installed on ${joinNames(addedHosts, MAX_NAMES)}.`,
    ...leftOut.map(
      ({ like, hosts }) =>
        `${like} stands for ${joinNames(hosts, MAX_NAMES)}, which the loops of the runbook name, but which are not run. \`--all-hosts\` runs all.${changingHosts.has(like) ? ` An edit that lists ${like} must list them too.` : ''}`,
    ),
    isGenerated &&
      pods.size > 0 &&
      `\`kubectl\` and \`docker\` are not simulated. The runs replace a pod or container by one with the new files, which is back after ${humanDuration(POD_DOWN_MS)}.`,
    isGenerated &&
      rolesWithoutProcedure.length > 0 &&
      `${joinNames(rolesWithoutProcedure)} is not restarted: its plugin has no procedure.`,
    plan.steps.some(({ typed = [] }) => typed.some(({ simulatedAs }) => simulatedAs)) &&
      'The checks of `/jmx` were simulated over plain HTTP, at the ports of the simulated daemons. The runbook has the real addresses.',
    describeStartTimes(startTimes),
  ]);
}

export function listRehearsalWarnings(
  context: RehearsalContext,
  plan: Plan,
  trial: RehearsalTrial,
): Diagnostic[] {
  const { old, next = old, nextDraft, variant } = context.subject;
  const lowerTolerances = listLowerTolerances(
    old.cluster.model,
    next.cluster.model,
    context.roles.registry,
  );
  const caveats = (trial.result.caveats ?? []).filter(
    ({ kind, isCertain }) => kind === 'known-bug' && !isCertain,
  );

  return [
    ...listImportantWarnings(nextDraft, variant.draft),
    ...lowerTolerances.map((tolerance) =>
      diagnostic(
        'rehearse/lower-tolerance',
        { ...tolerance },
        `${capitalized(describeLowerTolerance(tolerance))}.`,
      ),
    ),
    // A user's plan may change the votes in several rounds, so it only gets a warning.
    ...(plan.path === undefined ? [] : disjointMajorities(context)),
    ...lostWork(plan),
    ...earlyProbes(plan, trial),
    ...leftOutdated(context, plan, trial),
    ...caveats.map((caveat) => diagnosticOfCaveat(caveat)),
  ];
}

function disjointMajorities({ subject }: RehearsalContext): Diagnostic[] {
  return listDisjointMajorities(subject).map(({ role, hosts }) =>
    diagnostic(
      'rehearse/disjoint-majorities',
      { role, hosts: hosts.join() },
      `If the votes of ${joinNames(hosts)} change together, a failure can give ${role} two leaders, and lose writes. Change one vote at a time.`,
    ),
  );
}

function lostWork({ steps }: Plan): Diagnostic[] {
  const warnings = steps.flatMap(({ role = '', losses = [] }) =>
    losses.map((text) => diagnostic('rehearse/lost-work', { role }, text)),
  );
  return uniqueBy(warnings, ({ text }) => text);
}

function daemonFacts(daemons: readonly TrialDaemon[]): Diagnostic['facts'] {
  return { daemons: daemons.map(daemonId).join() };
}

/** Warns if the step that replaces a pod ends while one of the pod's daemons is not ready yet (`seeks`). */
function earlyProbes({ steps }: Plan, trial: RehearsalTrial): Diagnostic[] {
  const early = stepTimes(trial).flatMap(({ number, toMs }) =>
    daemonsRunningAt(trial, toMs).filter(
      ({ host, standing }) => host === steps[number - 1]!.pod && standing === 'seeks',
    ),
  );
  if (early.length === 0) return [];

  const names = early.map(({ role, host, state }) => `${role} on ${host} is ${state}`);
  return [
    diagnostic(
      'rehearse/early-probe',
      daemonFacts(early),
      `A pod counts as ready while ${joinNames(names, 3)}, so the next pod stops too early. Use a readiness probe that passes only when the daemon serves.`,
    ),
  ];
}

/** Warns about daemons that read a changed key, but that the user's plan never restarts. */
function leftOutdated(
  { subject, roles }: RehearsalContext,
  plan: Plan,
  trial: RehearsalTrial,
): Diagnostic[] {
  const [firstStep] = stepTimes(trial);
  if (plan.path === undefined || !firstStep || !trial.result.passed) return [];

  const restarted = processEvents(trial).filter(
    ({ isStart, atMs }) => isStart && atMs >= firstStep.fromMs,
  );
  const outdated = subtractDaemons(listDaemons(subject.target.hosts), restarted).filter(
    ({ host, role }) => {
      const oldHost = hostNamed(subject.cluster.model.hosts, host)!;
      const newHost = hostNamed(subject.target.hosts, host)!;
      return changesBetween(oldHost.conf, newHost.conf, roles.registry).some(
        (change) =>
          roles.reads(role, change, newHost) &&
          !roles.procedureOf(role)?.refreshedWith?.(change, newHost, subject.target),
      );
    },
  );
  const names = outdated.map(({ host, role }) => `${role} on ${host}`);
  const warning = `The plan does not restart ${joinNames(names, MAX_NAMES)}, which still run with values of OLD.`;

  return names.length > 0
    ? [diagnostic('rehearse/not-restarted', daemonFacts(outdated), warning)]
    : [];
}

/** Says which assumption of the import leaves the verdict open, if one does. @param hit the roles that restart */
export function describeAssumedPart(
  { subject: { old, next, variant }, limitMs }: RehearsalContext,
  hit: readonly string[],
  holds: boolean,
  result?: ScenarioResult,
): string | undefined {
  const outages = (result?.workloads ?? []).map(
    ({ measures }) => measures['longest-outage']?.value ?? 0,
  );
  const assumption = openAssumption([...old.assumed, ...(next?.assumed ?? [])], {
    ...BROKEN_WITHOUT_FAULT,
    hit,
    holds,
    // The outages are in microseconds.
    shareOfLimit: Math.max(0, ...outages) / 1_000 / limitMs,
  });
  return assumption && variant.draft.secrets.inMessage(describeOpenAssumption(assumption));
}

interface Evidence {
  readonly trial: RehearsalTrial;
  readonly problems: readonly RehearsalProblem[];
  readonly hasNewClients: boolean;
}

/** Lists why the result is uncertain. `mayExplainFailure` is true if a reason could also cause a spurious failure. */
export function listUncertainties(
  context: RehearsalContext,
  plan: Plan,
  changes: Changes,
  evidence: Evidence,
) {
  const { subject } = context;
  const { trial, problems } = evidence;
  const possibleCauses = listSpuriousCauses(context, plan, evidence);
  const reliedKeys = listReliedKeysWithoutEffect(context, plan, changes, trial.result.caveats);
  const doubtful = subject.prerequisites.filter(({ isDoubtful }) => isDoubtful);

  const texts = compact([
    ...possibleCauses,
    ...reliedKeys.map((key) => `The plan relies on \`${key}\`, whose value has no effect here.`),
    ...listPodUncertainties(subject, plan, trial),
    ...(plan.path === undefined ? disjointMajorities(context).map(({ text }) => text) : []),
    ...describeUnsimulatedChanges(changes, problems),
    ...doubtful.map(({ text }) => text),
    ...describeClientGaps(changes, evidence),
  ]);
  return { texts: unique(texts), mayExplainFailure: possibleCauses.length > 0 };
}

/** Lists the uncertainties that could make a good plan fail. */
function listSpuriousCauses(
  context: RehearsalContext,
  plan: Plan,
  { trial: { result }, problems }: Evidence,
): string[] {
  const restartedRoles = plan.steps.flatMap((step) => step.role ?? []);
  const refused = result.steps
    .flatMap(({ commands }) => commands)
    .flatMap(({ notModelled = [] }) => notModelled);

  return compact([
    describeAssumedPart(context, restartedRoles, problems.length === 0, result),
    ...refused.map((name) => `The plan uses \`${name}\`, which is not simulated.`),
    problems[0] && describeGuessedCount(context, plan, problems[0]),
  ]);
}

function describeGuessedCount(
  { subject }: RehearsalContext,
  plan: Plan,
  problem: RehearsalProblem,
): string | undefined {
  if (problem.kind !== 'outage' || problem.step === undefined) return undefined;

  const role = plan.steps[problem.step - 1]?.role;
  if (role === undefined) return undefined;

  const guess = subject.old.guesses.find(
    ({ kind, roles }) => kind !== 'keys' && roles.includes(role),
  );
  return (
    guess &&
    `The outage depends on the number of ${role}s, which is a guess. Provide ${guess.supply}.`
  );
}

function describeUnsimulatedChanges(
  changes: Changes,
  problems: readonly RehearsalProblem[],
): string[] {
  return listJudgements(changes).flatMap(({ judgement, ...names }) => {
    const { shown, toAccept } = labelsOf(names);
    if (judgement.is === 'unknown' && !judgement.accepted)
      return `The change of ${shown} is not judged: ${judgement.why}. If you have tried it, pass \`--accept '${toAccept}=your reason'\`.`;
    if (judgement.is === 'must-agree' && problems.length === 0)
      return `The plan never mixes the two values of ${shown}, but the effect of the new one is not simulated.`;
    return [];
  });
}

/** Says what the clients could not observe. */
function describeClientGaps(changes: Changes, { trial, hasNewClients }: Evidence): string[] {
  const { result, services } = trial;
  const changesClients = changes.settings.some(({ file }) => file.endsWith('.xml'));
  const reachedEnd =
    result.failure?.step === 'end' || result.passed || isHistoryUndecided(result.failure);
  const unverified = services.filter((service) => reachedEnd && !countLosses(service, result));

  return compact([
    !hasNewClients &&
      changesClients &&
      "The plan works only after clients have written, so no clients were started with NEW's files.",
    services.length === 0 &&
      'No plugin of this cluster has clients, so no outage or loss can be seen.',
    ...unverified.map(
      ({ name }) => `The clients of ${name} do not check their data, so no loss can be seen.`,
    ),
  ]);
}
