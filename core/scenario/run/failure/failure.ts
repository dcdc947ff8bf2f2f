/** Builds the report of a failure: its causes and the state of the affected processes. */

import type { Coordinator, RunOutcome } from '../../../kernel/coordinator.ts';
import type { EventRef } from '../../../kernel/trace.ts';
import type { LinkRule } from '../../../machine/network/links.ts';
import type { Span } from '../../../plugin/source.ts';
import { cureForNotFound } from '../../misspelt-command.ts';
import type { CauseLink, Failure, LookSummary } from '../../result.ts';
import { singlePoints } from '../../single-points.ts';
import type { Director } from '../director.ts';
import type { FailureDraft } from '../outcome.ts';
import type { Past } from '../past.ts';
import { quoteLog, type Witness } from './log-quote.ts';
import { explainOutage } from './time-spent.ts';
import type { Explainer } from './why.ts';

/** Maximum number of different messages of operations. */
const MOST_SAID = 3;

export async function explain(
  director: Director,
  outcome: RunOutcome,
  past: Past,
  coordinator: Coordinator,
  names: readonly string[],
): Promise<Failure | undefined> {
  const draft = director.failure;
  if (!draft) return undefined;
  const { explainer } = past;
  const all = new Set(names.keys());
  all.delete(0);
  const said = saidOf(draft, explainer);
  const outages = director.workloads.limitedOutages.map(({ model, outage }) =>
    explainOutage(model, outage, past, director.registry),
  );
  const about = subjectOf(draft, all, explainer);
  const concerned = about && about.lane !== 0 ? new Set([about.lane]) : all;
  return {
    kind: draft.kind,
    by: draft.by ?? (draft.kind === 'selector' ? 'expectation' : draft.kind),
    message: draft.message,
    at: draft.at,
    remark: draft.remark,
    step: draft.step,
    expected: draft.expected,
    actual: draft.actual,
    comparable: draft.comparable ?? false,
    attempts: draft.attempts ?? draft.looks?.times ?? 1,
    looks: draft.looks,
    atMs: Math.min(draft.time, outcome.end) / 1_000,
    evidence: evidenceOf(draft, explainer),
    ...(said.length > 0 && { said }),
    ...(outages.length > 0 && { outages }),
    causes: withoutItself(causesOf(about, draft, explainer), placeOf(director, draft)),
    lastEvents: draft.kind === 'sometimes' ? [] : explainer.lastEvents(concerned),
    log:
      (await quoteLog(coordinator, names, troubled(director, draft), outcome.end)) ??
      (await quoteLog(
        coordinator,
        names,
        witnesses(director, draft, about, explainer),
        outcome.end,
      )),
    state: stateOf(director),
    exit: draft.exit,
    cure:
      singlePointOf(director, draft) ??
      draft.cure ??
      cureForNotFound(draft.actual, director.registry),
    detail: draft.detail ?? (draft.about && outcome.details.get(draft.about.lane)),
  };
}

/** If clients wait for a master that has no deputy, the time-outs among the causes are not to blame. */
function singlePointOf(director: Director, { kind }: FailureDraft): string | undefined {
  const { scenario, registry, view, workloads, alterations } = director;
  const waits =
    workloads.troubled.length > 0 || workloads.limitedOutages.some(({ outage }) => !outage.endedBy);
  if (kind !== 'expectation' || !waits || alterations.struck.size === 0) return undefined;
  const works = (host: string, role: string) =>
    view.running(role).some((one) => one.host === host && !one.stopped);
  const struck = [...alterations.struck.values()].flatMap(({ hosts }) => hosts);
  const isLost = (host: string, role: string) => struck.includes(host) && !works(host, role);
  const points = singlePoints(scenario.cluster, registry, isLost);
  return points.map(({ advice }) => advice).join(' ') || undefined;
}

/** What came before an operation is its cause only if it leads to a disturbance. */
function causesOf(
  about: EventRef | undefined,
  { exit }: FailureDraft,
  explainer: Explainer,
): readonly CauseLink[] {
  const causes = explainer.causes(about, exit === 3);
  const isCourse = about && explainer.isOperationEnd(about) && !explainer.isExplained(about);
  return isCourse ? causes.slice(0, 1) : causes;
}

/**
 * Returns the event whose causes explain the failure: the last evidence of the check; or the end of
 * a command, if something broke before it; or the last change of a daemon.
 */
function subjectOf(
  { kind, about, evidence, exit }: FailureDraft,
  all: ReadonlySet<number>,
  explainer: Explainer,
): EventRef | undefined {
  // No event explains why something never happened.
  if (kind === 'sometimes') return undefined;
  if (kind === 'fault') return explainer.lastFault() ?? explainer.lastChange(all);
  // Of several events, a daemon that gave up says more than one that still waits.
  const made = evidence?.findLast((ref) => explainer.endedByItself(ref)) ?? evidence?.at(-1);
  if (made && !explainer.isOperationEnd(made)) return made;
  if (about && (exit !== 1 || !explainer.isCommandEnd(about))) return about;
  const here = about && explainer.lastChange(new Set([about.lane]));
  const changes = [about, here, explainer.lastChange(all)];
  return changes.find((one) => one && explainer.isExplained(one)) ?? made;
}

/** Workloads that ended by themselves, or do not end, say best what went wrong. */
function troubled({ scenario, workloads }: Director, { kind, exit }: FailureDraft): Witness[] {
  if (exit !== 1 || kind !== 'expectation') return [];
  return workloads.troubled.flatMap(({ host, program }) =>
    scenario.cluster.hosts.flatMap(({ name, index }) =>
      name === host ? [{ lane: index, program, since: 0 }] : [],
    ),
  );
}

/**
 * The processes whose logs may help: a daemon that ended by itself, or all if no event says why, or
 * if all are stuck since before the first look.
 */
function witnesses(
  { scenario, steps, serving }: Director,
  { kind, step, exit, looks }: FailureDraft,
  about: EventRef | undefined,
  explainer: Explainer,
): Witness[] {
  if (exit !== 1 || serving || kind !== 'expectation') return [];
  const ended = about && explainer.endedByItself(about);
  if (ended) return [{ ...ended, since: 0 }];
  if (about && !(looks && isStuck(about, looks, explainer))) return [];
  const since = (steps.find(({ path }) => path === step)?.startMs ?? 0) * 1_000;
  return scenario.cluster.hosts.flatMap(({ index, roles }) =>
    roles.map((program) => ({ lane: index, program, since })),
  );
}

function isStuck(about: EventRef, looks: LookSummary, explainer: Explainer): boolean {
  const [last] = explainer.causes(about);
  if (!last || looks.times < 2 || explainer.isExplained(about)) return false;
  return last.timeMs < looks.firstMs;
}

function placeOf({ played }: Director, { step }: FailureDraft): Span | undefined {
  return step === undefined ? undefined : played.placeOf(step);
}

/** Removes the failed step itself from the causes. */
function withoutItself(causes: readonly CauseLink[], step: Span | undefined): readonly CauseLink[] {
  const [only, more] = causes;
  const isItself = step && only?.place?.file === step.file && only.place.line === step.line;
  return more === undefined && isItself ? [] : causes;
}

/** `cut: m2 | m1, m3` for both directions, or with an arrow for one. */
function cutLinks(rules: readonly LinkRule[]): string[] {
  const ways = rules
    .filter(({ cut }) => cut)
    .map(({ from, to, ports }) => ({ from: from.join(', '), to: to.join(', '), ports }));
  const lines = ways.map(({ from, to, ports }) => {
    const back = ways.some((other) => other.from === to && other.to === from);
    const sides = back ? [from, to].sort().join(' | ') : `${from} -> ${to}`;
    return `cut: ${sides}${ports.length > 0 ? `, port ${ports.join(', ')}` : ''}`;
  });
  return [...new Set(lines)];
}

/** What operations of a workload said, most frequent first. */
function saidOf({ evidence = [] }: FailureDraft, explainer: Explainer): CauseLink[] {
  const said = evidence.toReversed().flatMap((ref) => explainer.saidBy(ref) ?? []);
  return said.slice(0, MOST_SAID);
}

function evidenceOf({ evidence = [] }: FailureDraft, explainer: Explainer): CauseLink[] {
  if (evidence.filter((ref) => !explainer.isOperationEnd(ref)).length < 2) return [];
  return evidence.flatMap((ref) => explainer.linkTo(ref) ?? []);
}

/** The final state: daemons that run or should run, hosts without power, and active faults. */
function stateOf({ registry, view, scenario, alterations }: Director): string[] {
  const living = view.processes().filter(({ program }) => registry.roles.has(program));
  const lines = scenario.cluster.hosts.flatMap(({ name, roles }) => {
    if (!view.isPowered(name)) return [`${name} powered off`];
    const here = living.filter(({ host, jvm, program }) => {
      return host === name && (jvm || roles.includes(program));
    });
    const gone = roles.filter((role) => !here.some(({ program }) => program === role));
    return [
      ...here.map(({ program, state = 'starting', stopped, rank }) => {
        const what = registry.roles.get(program)?.definition.rankIs;
        const ranked = what !== undefined && rank > 0 ? `, ${what} ${rank}` : '';
        return `${name} ${program} ${state}${ranked}${stopped ? ', paused' : ''}`;
      }),
      ...gone.map((role) => `${name} ${role} gone`),
    ];
  });
  const faults = [...alterations.inForce.values()].map(
    ({ title, beganAt }) => `in force since ${(beganAt / 1e6).toFixed(3)} s: ${title}`,
  );
  return [...lines, ...faults, ...cutLinks(alterations.rules)];
}
