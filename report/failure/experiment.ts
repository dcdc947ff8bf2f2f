/**
 * The result of `run --why` in words, for the terminal and the page.
 *
 * The experiment reruns a failed scenario with a step or property removed, or with a limit raised. A "conclusion" is a
 * change that makes the check pass, and a "doubt" is an inconclusive result. A `LeftOut` is a property if it has a
 * `key`, and a step otherwise.
 */

import { msg, type Text } from '../../core/base/errors/message.ts';
import { compact } from '../../core/base/util/lists.ts';
import type {
  ExperimentResult,
  LeftOut,
  RaisedLimit,
} from '../../core/result/experiment-result.ts';
import type { Failure } from '../../core/result/failure.ts';

export interface ExperimentPart {
  readonly label: Text;
  readonly lines: readonly ExperimentLine[];
  readonly notes: readonly Text[];
}

export interface ExperimentLine {
  readonly text: string;
  /** The source location of the line, or where it would have to be added. */
  readonly place: Text;
}

/**
 * Limits the list of inconclusive removals, which is long because a cluster needs many of its properties just to start.
 * The JSON report lists them all.
 */
const MAX_WITHOUT_EVIDENCE = 5;
const MAX_BRIEF_CONCLUSIONS = 4;
const MAX_BRIEF_DOUBTS = 2;

/** @param isBrief shortens the lists, and leaves out the doubts and counts if something was found */
export function experimentParts(failure: Failure, isBrief = false): ExperimentPart[] {
  const { experiment, passesWithout = [], passesWith = [] } = failure;
  if (!experiment) return [];

  const hasConclusion = passesWithout.length + passesWith.length > 0;
  const maxLines = isBrief ? MAX_BRIEF_CONCLUSIONS : Number.POSITIVE_INFINITY;
  const conclusions = compact([
    listPart(msg`[why-passes-without] passes without`, passesWithout.map(lineOfLeftOut), maxLines),
    listPart(msg`[why-passes-with] passes with`, passesWith.map(lineOfLimit), maxLines),
  ]);
  const doubts = doubtParts(experiment, hasConclusion, isBrief);
  const briefDoubts = hasConclusion ? [] : doubts.slice(0, 1);
  const notes = summary(experiment, hasConclusion, isBrief);

  return [
    ...conclusions,
    ...(isBrief ? briefDoubts : doubts),
    { label: msg`[why-experiment] experiment`, lines: [], notes },
  ];
}

/** Lists the inconclusive results of the experiment, most informative first. */
function doubtParts(experiment: ExperimentResult, hasConclusion: boolean, isBrief: boolean) {
  const { unconfirmed, withoutEvidence, failsDifferently = [] } = experiment;
  const maxLines = isBrief ? MAX_BRIEF_DOUBTS : Number.POSITIVE_INFINITY;
  const hasKey = ({ key }: LeftOut) => key !== undefined;
  const stepsFirst = withoutEvidence.toSorted((a, b) => Number(hasKey(a)) - Number(hasKey(b)));

  return compact([
    listPart(
      msg`[why-unconfirmed] not confirmed`,
      unconfirmed.map(lineOfLeftOut),
      maxLines,
      msg`[why-may-be-timing] it passes with this seed if any one of these is removed, but that may be due to timing alone`,
    ),
    !hasConclusion &&
      listPart(
        msg`[why-check-value] check the value`,
        failsDifferently.filter(hasKey).map(lineOfLeftOut),
        maxLines,
        msg`[why-fails-differently] removing any one of these makes the check fail differently, so it may need a different value`,
      ),
    !hasConclusion &&
      listPart(
        msg`[why-no-evidence] no evidence`,
        stepsFirst.map(lineOfLeftOut),
        Math.min(maxLines, MAX_WITHOUT_EVIDENCE),
        msg`[why-not-reached] removing any one of these makes the run invalid, or makes it fail elsewhere`,
      ),
  ]);
}

function listPart(
  label: Text,
  allLines: readonly ExperimentLine[],
  maxLines: number,
  note?: Text,
): ExperimentPart | undefined {
  if (allLines.length === 0) return undefined;
  // If only one line is over the limit, show it, since "and 1 more" would take the same space.
  const lines = allLines.length === maxLines + 1 ? allLines : allLines.slice(0, maxLines);
  const more = allLines.length - lines.length;
  return { label, lines, notes: compact([more > 0 && msg`[why-more] and ${more} more`, note]) };
}

function lineOfLeftOut({ text, file, line, round, rounds }: LeftOut): ExperimentLine {
  const place = `${file}:${line}`;
  if (round) return { text, place: msg`[why-in-round] ${place}, round ${round}` };
  return { text, place: rounds ? msg`[why-in-rounds] ${place}, ${rounds} rounds` : place };
}

function lineOfLimit({ text, conf, was }: RaisedLimit): ExperimentLine {
  return { text, place: msg`[why-limit-now] ${conf}, now ${was}` };
}

function summary(experiment: ExperimentResult, hasConclusion: boolean, isBrief: boolean): Text[] {
  const { end, runs, candidates, untried, unconfirmed, ranOut = [] } = experiment;
  if (end === 'not-repeated')
    return [msg`[why-not-repeated] the failure did not reproduce, so nothing was removed`];

  const foundNothing = end === 'done' && !hasConclusion && unconfirmed.length === 0;
  const counts = compact([
    untried > 0
      ? msg`[why-counts-untried] runs: ${runs}; steps and properties: ${candidates}; not tested individually: ${untried}`
      : msg`[why-counts] runs: ${runs}; steps and properties: ${candidates}`,
    !isBrief &&
      ranOut.length > 0 &&
      msg`[why-ran-out] limits that were reached: ${ranOut.join(', ')}`,
  ]);

  return compact([
    foundNothing && describeNoConclusion(experiment),
    end === 'interrupted' && msg`[why-interrupted] the search was interrupted`,
    end === 'budget' && msg`[why-budget] the run budget is exhausted; raise it with --why-runs`,
    describeOtherSeeds(experiment, hasConclusion),
    ...(isBrief && hasConclusion ? [] : counts),
  ]);
}

/**
 * Reports that no single change made the check pass. That does not rule out any step as the cause: a check that expects
 * a failover also fails when the fault is removed.
 */
function describeNoConclusion({ failsDifferently = [] }: ExperimentResult): Text {
  const nothing = msg`[why-nothing-single] no single removal or raised limit made the check pass`;
  const step = failsDifferently.findLast(({ key }) => key === undefined);
  if (!step) return nothing;
  return msg`[why-differs-without] ${nothing}; it fails differently without ${lineOfLeftOut(step).place}`;
}

function describeOtherSeeds(
  experiment: ExperimentResult,
  hasConclusion: boolean,
): Text | undefined {
  const { failingSeeds, passingSeeds } = experiment;
  const judged = failingSeeds.length + passingSeeds.length;
  if (passingSeeds.length > 0)
    return msg`[why-depends-on-seed] the failure depends on the seed: the check passes with ${passingSeeds.length} of ${judged} other seeds`;
  if (failingSeeds.length === 0) return undefined;
  const seeds = failingSeeds.join(', ');
  return hasConclusion
    ? msg`[why-confirmed] confirmed with other seeds: ${seeds}`
    : msg`[why-fails-too] it also fails with other seeds: ${seeds}`;
}
