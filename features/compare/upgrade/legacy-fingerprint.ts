/** The partial fingerprints in outcomes that earlier releases saved. They are only read, and must never change. */

import { createHash } from 'node:crypto';
import type { ConfPlan } from '../../../core/plugin/cluster-plan.ts';
import { describeSelector } from '../../../core/plugin/matchers/selector.ts';
import type { ScenarioModel, Step } from '../../../core/scenario/model.ts';
import type { Titled } from '../../../core/scenario/step-parts.ts';
import { entryTitle } from '../../../core/scenario/step-title.ts';
import { countedOptions } from '../counted-options.ts';

const DIGITS = 16;

export function isLegacy({ fingerprint }: { readonly fingerprint: string }): boolean {
  return fingerprint.length === DIGITS;
}

export function legacyFingerprints(scenario: ScenarioModel): string[] {
  // Up to release 0.1.1, the same scenario did not get its essential keys.
  return [legacyFingerprint(scenario), legacyFingerprint(scenario, scenario.cluster.essentialKeys)];
}

/** A hash of the hosts, their configuration, the workloads, the steps and the checks. */
function legacyFingerprint(scenario: ScenarioModel, ignoredKeys: readonly string[] = []): string {
  const { cluster, start, workloads, timeline, always, never, whenever, eventually } = scenario;
  const hosts = cluster.hosts.map(({ name, address, roles, conf }) => [
    ...[name, address, roles.toSorted()],
    sortedEntries(conf).flatMap(([file, plan]) =>
      settingsIn(plan, ignoredKeys).map((line) => `${file} ${line}`),
    ),
  ]);

  const clients = workloads.map((workload) => [
    workload.workload,
    describeSelector(workload.hosts),
    sortedEntries(countedOptions(workload.workload, workload)),
  ]);
  const finalSteps = eventually.flatMap(({ steps }) => steps);
  const checks = [always, never, finalSteps, ...(whenever ? [whenever] : [])].map((group) =>
    group.map(entryTitle),
  );

  // The title of such a final step does not say what it checks.
  const detailedFinalSteps = finalSteps.filter(
    (step) => step.verb === 'steps' || (step.verb === 'expect' && step.throughout),
  );
  const hashedParts = [
    hosts,
    start,
    clients,
    [...timeline, ...detailedFinalSteps].map(stepFingerprint),
    checks,
  ];
  return createHash('sha256').update(JSON.stringify(hashedParts)).digest('hex').slice(0, DIGITS);
}

function settingsIn({ keys, text }: ConfPlan, ignoredKeys: readonly string[]): string[] {
  if (Object.keys(keys).length > 0) {
    const counted = sortedEntries(keys).filter(([key]) => !ignoredKeys.includes(key));
    return counted.map(([key, value]) => `${key}=${value}`);
  }
  const lines = text.split('\n').map((line) => line.trim());
  return lines.filter((line) => /^[^#<]/.test(line));
}

function stepFingerprint(step: Step): unknown {
  if (step.skip !== undefined) return null;

  switch (step.verb) {
    case 'steps':
      return [step.over ? step.title : step.verb, step.steps.map(stepFingerprint)];
    case 'parallel':
      return [step.verb, step.steps.map(stepFingerprint)];
    case 'run':
      return [
        step.text,
        describeSelector(step.host),
        step.stdin,
        step.dir,
        sortedEntries(step.env),
      ];
    case 'write':
      return [step.targets, describeSelector(step.host), step.source.content, step.source.append];
    case 'configure':
      return [step.file, describeSelector(step.host), sortedEntries(step.set), step.unset];
    case 'fault':
      return [titleInFile(step), step.lasts];
    case 'expect':
      return [step.checks.map(titleInFile), step.throughout];
    default:
      return titleInFile(step);
  }
}

function titleInFile({ title, writtenTitle = title }: Titled): string {
  return writtenTitle;
}

function sortedEntries<T>(record: Readonly<Record<string, T>>): [string, T][] {
  const entries = Object.entries(record).filter(([, value]) => value !== undefined);
  return entries.sort(([a], [b]) => (a < b ? -1 : 1));
}
