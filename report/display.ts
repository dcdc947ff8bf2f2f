/** Prepares a result for the text reports: hosts get their display names. */

import { hostNames, type ShortHostNames } from '../core/base/util/host-names.ts';
import type { FailingCall } from '../core/result/call-log.ts';
import { mapCaveatHosts } from '../core/result/caveats.ts';
import type { Failure } from '../core/result/failure.ts';
import type { CauseLink, StepRecord } from '../core/result/failure-facts.ts';
import type { StepResult } from '../core/result/step.ts';
import { stepTitle } from '../core/scenario/step-title.ts';
import type { ScenarioReport } from './reporter.ts';

/** Shortens the host names in a result, except in program output, where an error may be about the full name. */
export function forDisplay(scenario: ScenarioReport, hosts: readonly string[]): ScenarioReport {
  const names = hostNames(hosts);
  const { steps, failure, caveats, workloads, takeovers } = scenario;
  const failed = steps.findLast(({ path, passed }) => path === failure?.step && !passed);

  return {
    ...scenario,
    steps: steps.map((step) => shownStep(step, names)),
    failure: failure && shownFailure(failure, names, Boolean(failed?.commands.length)),
    caveats: caveats?.map((caveat) => mapCaveatHosts(caveat, (all) => all.map(names.of))) ?? [],
    workloads: workloads.map((workload) => ({
      ...workload,
      hosts: workload.hosts.map(names.of),
      early: workload.early.map((end) => ({ ...end, host: names.of(end.host) })),
    })),
    takeovers: (takeovers ?? []).map((takeover) => ({
      ...takeover,
      before: names.of(takeover.before),
      after: names.of(takeover.after),
    })),
  };
}

function shownStep(step: StepResult, names: ShortHostNames): StepResult {
  const { subject, verb, hit, commands } = step;
  const namesHosts = verb === 'fault' || verb === 'heal';
  return {
    ...step,
    ...(namesHosts && subject && stepTitle(verb, names.inText(subject))),
    ...(hit && { hit: hit.map(names.of) }),
    commands: commands.map((command) => ({ ...command, host: names.of(command.host) })),
  };
}

function shownFailure(failure: Failure, names: ShortHostNames, isOfCommand: boolean): Failure {
  const { actual, comparable, log, daemons, later, ownEvents, during } = failure;
  const links = (all: readonly CauseLink[] = []) => all.map((link) => shownLink(link, names));
  // Keep full names if the check compared values, since the domain may be the only difference.
  const isAboutDaemons = !isOfCommand && !comparable && !failure.expected?.includes(names.domain);

  return {
    ...failure,
    ...(isAboutDaemons && { message: names.inText(failure.message) }),
    ...(isAboutDaemons && actual !== undefined && { actual: names.inText(actual) }),
    ...(during && { during: during.map((step) => ({ ...step, ...shownStep(step, names) })) }),
    causes: links(failure.causes),
    evidence: links(failure.evidence),
    said: links(failure.said),
    faults: links(failure.faults),
    suspects: links(failure.suspects),
    actions: failure.actions?.map((action) => ({ ...action, host: names.of(action.host) })) ?? [],
    daemonErrors:
      failure.daemonErrors?.map((error) => ({ ...error, host: names.of(error.host) })) ?? [],
    calls: failure.calls?.map((call) => shownCall(call, names)) ?? [],
    awaits: failure.awaits?.map((wait) => ({ ...wait, host: names.of(wait.host) })) ?? [],
    ...(failure.lastChange && { lastChange: shownLink(failure.lastChange, names) }),
    conditions:
      failure.conditions?.map((condition) => ({
        ...condition,
        host: names.of(condition.host),
        message: names.inText(condition.message),
        ...(condition.waitsFor?.host && {
          waitsFor: { ...condition.waitsFor, host: names.of(condition.waitsFor.host) },
        }),
      })) ?? [],
    addresses: failure.addresses?.map((one) => ({ ...one, host: names.of(one.host) })) ?? [],
    timeline: failure.timeline?.map((step) => shownRecord(step, names)) ?? [],
    lastEvents: links(failure.lastEvents),
    ownEvents: ownEvents?.map((event) => shownLink(event, names)) ?? [],
    state: failure.state.map(names.inText),
    log: log && { ...log, host: names.of(log.host) },
    ...(later && { later: { ...later, timeOuts: links(later.timeOuts) } }),
    ...(daemons && {
      daemons: {
        ...daemons,
        broken: daemons.broken.map((daemon) => ({ ...daemon, host: names.of(daemon.host) })),
      },
    }),
  };
}

function shownRecord(step: StepRecord, names: ShortHostNames): StepRecord {
  const effects = step.effects.map((effect) => ({
    ...shownLink(effect, names),
    ...(effect.owner && { owner: { ...effect.owner, host: names.of(effect.owner.host) } }),
  }));
  return { ...shownLink(step, names), effects };
}

function shownCall(call: FailingCall, names: ShortHostNames): FailingCall {
  const { from, to, fromHosts, toHosts } = call;
  return {
    ...call,
    from: { ...from, host: names.of(from.host) },
    to: { ...to, host: names.of(to.host) },
    ...(fromHosts && { fromHosts: fromHosts.map(names.of) }),
    ...(toHosts && { toHosts: toHosts.map(names.of) }),
  };
}

function shownLink<Link extends CauseLink>(link: Link, names: ShortHostNames): Link {
  const { host, sentence } = link;
  const shown = quotedError(link) ? sentence : names.inText(sentence);
  return { ...link, host: names.of(host), sentence: shown };
}

/** The error of a program, if the link quotes one. */
export function quotedError({ messages }: CauseLink): string | undefined {
  const sentence = messages?.sentence;
  return sentence?.code === 'fails-with' ? String(sentence.facts[1]) : undefined;
}
