/** Prepares a result for the text reports: hosts get their display names. */

import { hostNames, type ShortHostNames } from '../core/base/util/host-names.ts';
import type { FailingCall } from '../core/result/call-log.ts';
import { mapCaveatHosts } from '../core/result/caveats.ts';
import type { Failure, NowFields } from '../core/result/failure.ts';
import type { CauseLink, HostCondition, StepRecord } from '../core/result/failure-facts.ts';
import type { StepResult } from '../core/result/step.ts';
import { stepTitle } from '../core/scenario/step-title.ts';
import { quotedError } from './diagnosis/failure-queries.ts';
import type { ScenarioReport } from './reporter.ts';

/** Shortens the host names in a result, except in program output, where an error may be about the full name. */
export function forDisplay(scenario: ScenarioReport, hosts: readonly string[]): ScenarioReport {
  const names = hostNames(hosts);
  const { steps, failure, caveats, workloads, takeovers } = scenario;
  const failed = steps.findLast(({ path, passed }) => path === failure?.step && !passed);
  const isOfCommand = Boolean(failed?.commands.length);

  return {
    ...scenario,
    steps: steps.map((step) => shownStep(step, names)),
    failure: failure && shownFailure(failure, names, isOfCommand),
    caveats:
      caveats?.map((caveat) =>
        mapCaveatHosts(caveat, (caveatHosts) => caveatHosts.map(names.of)),
      ) ?? [],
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
  const { subject, verb, hit, hosts, commands } = step;
  const namesHosts = verb === 'fault' || verb === 'heal';
  return {
    ...step,
    ...(namesHosts && subject && stepTitle(verb, names.inText(subject))),
    ...(hosts && { hosts: hosts.map(names.of) }),
    ...(hit && { hit: hit.map(names.of) }),
    commands: commands.map((command) => ({ ...command, host: names.of(command.host) })),
  };
}

function shownFailure(failure: Failure, names: ShortHostNames, isOfCommand: boolean): Failure {
  const { during, lastChange, log, later } = failure;
  const inLinks = <Link extends CauseLink>(links: readonly Link[] | undefined) =>
    links && shownLinks(links, names);

  return {
    ...failure,
    ...shownCheck(failure, names, isOfCommand),
    ...shownNow(failure, names),
    during: during?.map((step) => ({ ...step, ...shownStep(step, names) })),
    evidence: inLinks(failure.evidence),
    checkEvents: inLinks(failure.checkEvents),
    lossEvents: inLinks(failure.lossEvents),
    lastChange: lastChange && shownLink(lastChange, names),
    failedCommands: failure.failedCommands?.map((command) => withShortNames(command, names)),
    calls: failure.calls?.map((call) => shownCall(call, names)),
    said: inLinks(failure.said),
    daemonErrors: withShortHosts(failure.daemonErrors, names),
    log: log && { ...log, host: names.of(log.host) },
    timeline: failure.timeline?.map((step) => shownRecord(step, names)),
    leaderChanges: inLinks(failure.leaderChanges),
    actions: withShortHosts(failure.actions, names),
    ownEvents: inLinks(failure.ownEvents),
    lastEvents: shownLinks(failure.lastEvents, names),
    causes: shownLinks(failure.causes, names),
    faults: inLinks(failure.faults),
    suspects: inLinks(failure.suspects),
    later: later && { ...later, timeOuts: inLinks(later.timeOuts) },
    addresses: withShortHosts(failure.addresses, names),
  };
}

function shownCheck(
  { message, expected, actual, comparable }: Failure,
  names: ShortHostNames,
  isOfCommand: boolean,
): Pick<Failure, 'message' | 'actual'> {
  // Keep full names if the check compared values, since the domain may be the only difference.
  if (isOfCommand || comparable || expected?.includes(names.domain)) return { message, actual };
  return { message: names.inText(message), actual: actual && names.inText(actual) };
}

function shownNow(now: NowFields, names: ShortHostNames): NowFields {
  const { conditions, daemons, awaits, state } = now;

  return {
    conditions: conditions?.map((condition) => shownCondition(condition, names)),
    addressMismatches: now.addressMismatches?.map((mismatch) => ({
      ...mismatch,
      host: names.of(mismatch.host),
      clients: mismatch.clients.map(names.of),
    })),
    drift: now.drift?.map((drift) => ({
      ...drift,
      variants: drift.variants.map((variant) => ({
        ...variant,
        hosts: variant.hosts.map(names.of),
      })),
    })),
    daemons: daemons && {
      ...daemons,
      broken: withShortHosts(daemons.broken, names),
      unstartedDaemons: withShortHosts(daemons.unstartedDaemons, names),
      ...(daemons.recovery && { recovery: shownLinks(daemons.recovery, names) }),
    },
    awaits: withShortHosts(awaits, names),
    state: state.map(names.inText),
  };
}

function withShortNames<T extends { readonly hosts: readonly string[] }>(
  item: T,
  names: ShortHostNames,
): T {
  return { ...item, hosts: item.hosts.map(names.of) };
}

function shownCondition(condition: HostCondition, names: ShortHostNames): HostCondition {
  const { host, message, waitsFor } = condition;
  return {
    ...condition,
    host: names.of(host),
    message: names.inText(message),
    ...(waitsFor?.host && { waitsFor: { ...waitsFor, host: names.of(waitsFor.host) } }),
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

function shownLinks<Link extends CauseLink>(links: readonly Link[], names: ShortHostNames): Link[] {
  return links.map((link) => shownLink(link, names));
}

function withShortHosts<Item extends { readonly host: string }>(
  items: readonly Item[] | undefined,
  names: ShortHostNames,
): Item[] {
  return (items ?? []).map((item) => ({ ...item, host: names.of(item.host) }));
}
