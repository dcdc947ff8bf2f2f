/** The notes that accompany a rehearsal's verdict: assumptions, warnings, and reasons for uncertainty. */

import { compact, uniqueBy } from '../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { capitalized, joinNames } from '../../report/document/wording.ts';
import { humanDuration } from '../../report/text/units.ts';
import { labelsOf } from '../changes/account.ts';
import { listJudgements } from '../changes/changes.ts';
import { describeRenamedHosts } from '../changes/renamed-hosts.ts';
import { changesBetween } from '../changes/settings.ts';
import { daemonChanges, hostNamed } from '../changes/subject.ts';
import { describeLowerTolerance, listLowerTolerances } from '../changes/tolerance.ts';
import { BROKEN_WITHOUT_FAULT, describeOpenAssumption, openAssumption } from '../import/index.ts';
import { type Diagnostic, diagnostic, diagnosticOfCaveat } from '../trials/diagnostic.ts';
import { isUndecided } from '../trials/facts.ts';
import { countLosses } from '../trials/measurements.ts';
import { describeStartTimes } from '../trials/start-times.ts';
import { guessedDaemons } from '../trials/target.ts';
import { listImportantWarnings } from '../trials/user-keys.ts';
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
  const added = cluster.model.hosts
    .map(({ name }) => name)
    .filter((name) => name !== subject.client && !hostNamed(old.cluster.model.hosts, name));

  const unplanned = [...new Set(listDaemons(cluster.model.hosts).map(({ role }) => role))].filter(
    (role) => !roles.procedureOf(role),
  );
  const changing = new Set(
    Object.values(daemonChanges(subject)).flatMap((all) => all.map(({ host }) => host)),
  );
  const isGenerated = plan.path === undefined;
  const renamed = describeRenamedHosts(subject.renamed);

  return compact([
    ...new Set(imported),
    guessed.size > 0 && `Guessed: ${joinNames([...guessed], MAX_NAMES)}.`,
    renamed && `${capitalized(renamed)}.`,
    added.length > 0 &&
      `Before the first step, the software and NEW's files are installed on ${joinNames(added, MAX_NAMES)}.`,
    ...leftOut.map(
      ({ like, hosts }) =>
        `${like} stands for ${joinNames(hosts, MAX_NAMES)}, which the loops of the runbook name, but which are not run. \`--all-hosts\` runs all.${changing.has(like) ? ` An edit that lists ${like} must list them too.` : ''}`,
    ),
    isGenerated &&
      pods.size > 0 &&
      `\`kubectl\` and \`docker\` are not simulated. The runs replace a pod or container by one with the new files, which is back after ${humanDuration(POD_DOWN_MS)}.`,
    isGenerated &&
      unplanned.length > 0 &&
      `${joinNames(unplanned)} is not restarted: its plugin has no procedure.`,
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
  const lower = listLowerTolerances(old.cluster.model, next.cluster.model, context.roles.registry);
  const caveats = (trial.result.caveats ?? []).filter(
    ({ kind, isCertain }) => kind === 'known-bug' && !isCertain,
  );

  return [
    ...listImportantWarnings(nextDraft, variant.draft),
    ...lower.map((one) =>
      diagnostic(
        'rehearse/lower-tolerance',
        { ...one },
        `${capitalized(describeLowerTolerance(one))}.`,
      ),
    ),
    ...lostWork(plan),
    ...earlyProbes(plan, trial),
    ...leftOutdated(context, plan, trial),
    ...caveats.map((caveat) => diagnosticOfCaveat(caveat)),
  ];
}

function lostWork({ steps }: Plan): Diagnostic[] {
  const all = steps.flatMap(({ role = '', losses = [] }) =>
    losses.map((text) => diagnostic('rehearse/lost-work', { role }, text)),
  );
  return uniqueBy(all, ({ text }) => text);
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
  const [first] = stepTimes(trial);
  if (plan.path === undefined || !first || !trial.result.passed) return [];

  const restarted = processEvents(trial).filter(
    ({ isStart, atMs }) => isStart && atMs >= first.fromMs,
  );
  const outdated = subtractDaemons(listDaemons(subject.target.hosts), restarted).filter(
    ({ host, role }) => {
      const was = hostNamed(subject.cluster.model.hosts, host)!;
      const is = hostNamed(subject.target.hosts, host)!;
      return changesBetween(was.conf, is.conf, roles.registry).some(
        (change) =>
          roles.reads(role, change, is) &&
          !roles.procedureOf(role)?.refreshedWith?.(change, is, subject.target),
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
  const open = openAssumption([...old.assumed, ...(next?.assumed ?? [])], {
    ...BROKEN_WITHOUT_FAULT,
    hit,
    holds,
    // The outages are in microseconds.
    shareOfLimit: Math.max(0, ...outages) / 1_000 / limitMs,
  });
  return open && variant.draft.secrets.inMessage(describeOpenAssumption(open));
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
  { trial, problems, hasNewClients }: Evidence,
) {
  const { old, prerequisites } = context.subject;
  const { result, services } = trial;
  const refused = result.steps.flatMap(({ commands }) =>
    commands.flatMap(({ notModelled = [] }) => notModelled),
  );

  // The role of the step with the first problem, or '' if there is none. Step numbers start at 1.
  const role = plan.steps[(problems[0]?.step ?? 0) - 1]?.role ?? '';
  const guess =
    problems[0]?.kind === 'outage' &&
    old.guesses.find(({ kind, roles }) => kind !== 'keys' && roles.includes(role));
  const ofFailure = compact([
    describeAssumedPart(
      context,
      plan.steps.flatMap((step) => step.role ?? []),
      problems.length === 0,
      result,
    ),
    ...refused.map((name) => `The plan uses \`${name}\`, which is not simulated.`),
    guess &&
      `The outage depends on the number of ${role}s, which is a guess. Provide ${guess.supply}.`,
  ]);

  const unsimulated = listJudgements(changes).filter(({ judgement }) =>
    judgement.is === 'unknown'
      ? !judgement.accepted
      : judgement.is === 'must-agree' && problems.length === 0,
  );

  const changesClients = changes.settings.some(({ file }) => file.endsWith('.xml'));
  const reachedEnd = result.failure?.step === 'end' || result.passed || isUndecided(result.failure);
  const unverified = services.filter((service) => reachedEnd && !countLosses(service, result));
  const texts = compact([
    ...ofFailure,
    ...listReliedKeysWithoutEffect(context, plan, changes, result.caveats).map(
      (key) => `The plan relies on \`${key}\`, whose value has no effect here.`,
    ),
    ...listPodUncertainties(context.subject, plan, trial),
    ...unsimulated.map(({ judgement: { is, why }, ...names }) => {
      const { shown, toAccept } = labelsOf(names);
      return is === 'unknown'
        ? `The change of ${shown} is not judged: ${why}. If you have tried it, pass \`--accept '${toAccept}=your reason'\`.`
        : `The plan never mixes the two values of ${shown}, but the effect of the new one is not simulated.`;
    }),
    ...prerequisites.flatMap(({ text, isDoubtful }) => (isDoubtful ? text : [])),
    !hasNewClients &&
      changesClients &&
      "The plan works only after clients have written, so no clients were started with NEW's files.",
    services.length === 0 &&
      'No plugin of this cluster has clients, so no outage or loss can be seen.',
    ...unverified.map(
      ({ name }) => `The clients of ${name} do not check their data, so no loss can be seen.`,
    ),
  ]);
  return { texts: [...new Set(texts)], mayExplainFailure: ofFailure.length > 0 };
}
