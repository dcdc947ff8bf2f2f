/**
 * Checks the explanation of a scenario in test/fixtures/findings against its header comments. They are
 * model-labelled:
 *
 * - `why`: a pattern for the chain of causes; `names`: one for any part of the explanation;
 * - `not`: a pattern that only the list of other faults may match; `daemons`: the only daemons that may appear;
 * - `screen`: a pattern for the short report, for a cause that the chain does not reach;
 * - `flaw`: what is known to be wrong with the explanation.
 */

import type { Failure } from '../../../../core/result/failure.ts';
import type { CauseLink } from '../../../../core/result/failure-facts.ts';
import { formatCauses } from '../../../../report/failure/causes.ts';
import { styleFor } from '../../../../report/text/style.ts';

/** Commands and workloads have names in lower case. */
const DAEMON = /^[A-Z]/;

export function labelsOf(file: string, name: string): string[] {
  return [...file.matchAll(new RegExp(`^# ${name}: (.*)`, 'gm'))].map(([, text]) => text!);
}

/** What is wrong with the explanation. */
export function flawsOf(file: string, failure: Failure): string[] {
  const labels = (name: string) => labelsOf(file, name);
  const { causes, said = [], faults = [], log, outages = [] } = failure;
  const waits = outages.flatMap(({ spent }) => spent.map(({ what }) => what));
  const chain = textOf(causes);
  const claims = [chain, textOf(said), ...waits, ...(log?.lines ?? [])].join('\n');
  const all = `${claims}\n${textOf(faults)}`;
  const lacking = (name: string, text: string) =>
    labels(name).filter((pattern) => !new RegExp(pattern).test(text));
  const related = labels('daemons').flatMap((line) => line.split(' '));
  const programs = [
    ...causes.map(({ process }) => process),
    ...waits.map((what) => what.split(':')[0]!),
    log?.process ?? '',
  ];
  const unrelated = programs.filter((name) => DAEMON.test(name) && !related.includes(name));
  return [
    ...(causes.length === 0 ? ['there is no chain'] : []),
    ...lacking('why', chain).map((pattern) => `the chain lacks ${pattern}`),
    ...lacking('names', all).map((pattern) => `nothing names ${pattern}`),
    ...labels('not').flatMap((pattern) =>
      new RegExp(pattern).test(claims) ? `names ${pattern}` : [],
    ),
    ...[...new Set(unrelated)].map((name) => `${name} is unrelated`),
  ];
}

function textOf(links: readonly CauseLink[]): string {
  // The name of the file says the cause too, and the labels do not say which links are inferred.
  const placeless = links.map((link) => ({ ...link, place: undefined, isInferred: false }));
  return formatCauses(placeless, 'chain', styleFor(false)).join('\n');
}
