/** Writes JUnit XML for all commands. */

import type { JunitFormat } from '../reporter.ts';
import { element, type XmlElement, xmlDocument } from '../text/xml.ts';

export interface JunitSuite {
  /** Also the name of the suite. */
  readonly file: string;
  readonly seconds?: number;
  readonly cases: readonly JunitCase[];
  readonly output?: string;
}

export interface JunitCase {
  readonly name: string;
  readonly classname: string;
  readonly seconds?: number;
  /** Undefined if the case passed. */
  readonly outcome?: JunitOutcome | undefined;
  readonly output?: string;
}

export type JunitOutcome =
  | { readonly kind: 'skipped'; readonly message: string }
  | {
      readonly kind: 'failure' | 'error';
      readonly message: string;
      readonly type: string;
      readonly details?: string;
    };

export function junitDocument(
  name: string,
  suites: readonly JunitSuite[],
  format: JunitFormat = 'full',
  seconds?: number,
): string {
  const cases = suites.flatMap((suite) => suite.cases);
  const skipped = format === 'full' && { skipped: count(cases, 'skipped') };
  const attributes = { name, ...totals(cases), ...skipped, time: formatTime(seconds) };
  const children = suites.map((suite) => suiteElement(suite, format));
  return xmlDocument(element('testsuites', attributes, ...children));
}

function suiteElement(
  { file, seconds, cases, output }: JunitSuite,
  format: JunitFormat,
): XmlElement {
  const skipped = count(cases, 'skipped');
  const attributes = { name: file, ...totals(cases), skipped, time: formatTime(seconds) };
  const place = format === 'full' ? { file } : {};
  const caseElements = withUniqueNames(cases).map((testCase) => caseElement(testCase, place));
  const children = [...caseElements, ...outputElements(output)];
  // A sweep can have more cases than a call can have arguments.
  return { ...element('testsuite', attributes), children };
}

/** GitLab merges the cases of a suite that have the same name. */
function withUniqueNames(cases: readonly JunitCase[]): JunitCase[] {
  const taken = new Set<string>();
  return cases.map((testCase) => {
    let { name } = testCase;
    for (let copy = 2; taken.has(name); copy++) name = `${testCase.name} (${copy})`;
    taken.add(name);
    return { ...testCase, name };
  });
}

function caseElement(
  { name, classname, seconds, outcome, output }: JunitCase,
  place: { readonly file?: string },
): XmlElement {
  const children = [...(outcome ? [outcomeElement(outcome)] : []), ...outputElements(output)];
  return element('testcase', { name, classname, ...place, time: formatTime(seconds) }, ...children);
}

function outcomeElement(outcome: JunitOutcome): XmlElement {
  if (outcome.kind === 'skipped') return element('skipped', { message: outcome.message });
  const { kind, message, type, details } = outcome;
  // GitLab shows the text of the element, and not its message.
  return element(kind, { message, type }, details?.trim() ? details : message);
}

function outputElements(output: string | undefined): XmlElement[] {
  return output === undefined ? [] : [element('system-out', {}, output)];
}

function totals(cases: readonly JunitCase[]) {
  return { tests: cases.length, failures: count(cases, 'failure'), errors: count(cases, 'error') };
}

function count(cases: readonly JunitCase[], kind: JunitOutcome['kind']): number {
  return cases.filter(({ outcome }) => outcome?.kind === kind).length;
}

/** Some readers show a missing time as NaN, so what was not timed gets 0. */
function formatTime(seconds = 0): string {
  return seconds.toFixed(3);
}
