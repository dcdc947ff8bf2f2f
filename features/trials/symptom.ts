/** Classifies a failure, omitting the hosts, times and numbers that vary between failures with the same cause. */

import type { Violation } from '../../core/plugin/matchers/world.ts';
import { isMonitorKeyword } from '../../core/scenario/monitors.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';
import { messageSignature } from '../../core/timeline/workloads/error-messages.ts';
import { findOnlyDataViolation, type Phase, violationsOfKind } from './facts.ts';

export interface FailureSignature {
  /** A kebab-case identifier for the kind of failure, or the name of the violated invariant. */
  readonly name: string;
  /** What broke, as a sentence without a full stop. */
  readonly title: string;
  /** Two failures count as the same if both `name` and `detail` are equal. */
  readonly detail: string;
  /** True if this alone identifies the cause, as a broken invariant does. If false, compare the faults as well. */
  readonly isExact: boolean;
}

const WHEN: Readonly<Record<Phase, string>> = {
  'before-faults': 'without a fault',
  'after-healing': 'after healing',
  'during-fault': 'during a fault',
};

export function isSameSymptom(a: FailureSignature | undefined, b: FailureSignature): boolean {
  return a?.name === b.name && a.detail === b.detail;
}

/** `phase` is that of the step that failed, if that step checks the service. */
export function classifyFailure(
  { failure, steps, interrupted }: ScenarioResult,
  phase?: Phase,
): FailureSignature | undefined {
  if (!failure || interrupted) return undefined;
  const { kind, by, message, expected = '', actual = '', violations = [] } = failure;
  if (kind === 'invariant')
    return { name: by, title: `the rule "${expected}" is broken`, detail: '', isExact: true };
  if (failure.exit !== 1) {
    // Leave the host out of the signature, since the same bug can occur on any host.
    const { process, error } = failure.messages?.message?.facts ?? {};
    const thrown = error ? `${process} threw ${error}` : message;
    const detail = kind === 'machine/program-threw' ? messageSignature(thrown) : '';
    return { name: slugify(kind), title: message, detail, isExact: true };
  }
  if (isMonitorKeyword(kind))
    return { name: slugify(expected), title: message, detail: '', isExact: true };
  const step = steps.find(({ path, passed }) => path === failure.step && !passed);
  if (step && phase) return ofService(violations, phase);
  const harm = findOnlyDataViolation(violations);
  if (harm)
    return inexact(slugify(harm.measure), `\`${harm.measure}\` is ${harm.value} at the end`);
  const [{ workload } = {}] = violationsOfKind(violations, 'stuck-workload');
  if (workload)
    return inexact(`${workload}-not-verified`, `\`${workload}\` cannot verify its data`);
  const title = step?.name ?? step?.title ?? message;
  const detail = messageSignature(actual).replace(/\b[a-z]+#/g, '#');
  return inexact(slugify(title), `\`${title}\` fails`, detail);
}

/** Classifies a failed availability check. A daemon's or leader's violation takes precedence over a client's. */
function ofService(violations: readonly Violation[], phase: Phase): FailureSignature {
  const [first = violations[0]] = violationsOfKind(
    violations,
    'daemon',
    'two-leaders',
    'no-leader',
  );
  return inexact(nameOf(first), `${describe(first)} ${WHEN[phase]}`, phase);
}

/** Users list these names under `accept`, so they must not change with the wording of a title. */
function nameOf(violation: Violation | undefined): string {
  switch (violation?.kind) {
    case 'daemon':
      return slugify(`${violation.role}-stays-${violation.state}`);
    case 'no-leader':
      return slugify(`no-${violation.role}-is-${violation.state}`);
    case 'two-leaders':
      return slugify(`${violation.role}-has-two-leaders`);
    case 'measure':
      return slugify(`${violation.measure.split('.')[0]}-is-not-served`);
    default:
      return 'service-does-not-return';
  }
}

function describe(violation: Violation | undefined): string {
  switch (violation?.kind) {
    case 'daemon':
      return `${violation.role} stays ${violation.state}`;
    case 'no-leader':
      return `no ${violation.role} is ${violation.state}`;
    case 'two-leaders':
      return `${violation.role} has two leaders`;
    case 'measure':
      return `workload \`${violation.measure.split('.')[0]}\` stalls`;
    default:
      return 'the service does not recover';
  }
}

function inexact(name: string, title: string, detail = ''): FailureSignature {
  return { name, title, detail, isExact: false };
}

const MAX_NAME_LENGTH = 50;

export function slugify(text: string): string {
  const words = text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  return words.join('-').slice(0, MAX_NAME_LENGTH).replace(/-$/, '');
}
