/**
 * The agreement law. Commands take time, and see the cluster at some moment of it. So a comparison is decisive only if
 * the check has had one value from the start of the commands until the last of them has ended.
 */

import type { Truth } from '../../../../core/base/util/truth.ts';
import { play } from '../../../../features/test-api/index.ts';
import { type Difference, excuseFor } from './allowed.ts';
import { type AgreementCase, scenarioOf } from './draw.ts';
import type { Question } from './pairs.ts';
import { type Recorded, type RecordedRound, record, type Tamper } from './record.ts';

export type Comparison = { readonly pair: string } & (
  | { readonly kind: 'agreed'; readonly value: boolean }
  /** The check changed meanwhile, or the commands gave no answer. */
  | { readonly kind: 'changed' | 'unanswered' }
  | { readonly kind: 'allowed'; readonly name: string }
  | { readonly kind: 'disagreed'; readonly text: string; readonly outputs: string }
);

export interface CaseResult {
  readonly comparisons: readonly Comparison[];
  /** Why the run ended before its last round. */
  readonly failure: string | undefined;
}

export async function tryAgreementCase(drawn: AgreementCase, tamper?: Tamper): Promise<CaseResult> {
  return judgeCase(drawn, await record(scenarioOf(drawn), tamper));
}

export async function judgeCase(
  drawn: AgreementCase,
  { rounds, failure }: Recorded,
): Promise<CaseResult> {
  const comparisons: Comparison[] = [];
  for (const [round, recorded] of rounds.entries()) {
    for (const [at, question] of drawn.rounds[round]!.questions.entries())
      comparisons.push(await compare({ drawn, round, recorded }, question, at));
  }
  return { comparisons, failure };
}

/**
 * A recording has only the servers' answer to `cluster: serving`. A real run also asks clients in a replay, so this
 * plays the case up to the round, and expects the check there.
 */
async function isServingConfirmed({ drawn, round }: Place): Promise<boolean> {
  const scenario = scenarioOf({ ...drawn, rounds: drawn.rounds.slice(0, round + 1) });
  const timeline = [...scenario.timeline.slice(0, -1), { expect: { cluster: 'serving' } }];
  const { steps } = await play({ ...scenario, timeline });
  return steps.at(-1)!.passed;
}

interface Place {
  readonly drawn: AgreementCase;
  readonly round: number;
  readonly recorded: RecordedRound;
}

async function compare(place: Place, question: Question, at: number): Promise<Comparison> {
  const { drawn, round, recorded } = place;
  const { pair, answer } = question;
  const outputOf = (command: string) => recorded.outputs.get(command)!;
  const endMs = Math.max(...answer.commands.map((command) => outputOf(command).endMs));
  // A host's first answer to a check may come after the fastest command has ended.
  const samples = recorded.samples[at]!.filter(({ timeMs }, nth) => nth === 0 || timeMs <= endMs);
  const truths = new Set<Truth>(samples.map(({ truth }) => truth));
  const [checkSays] = truths;
  if (checkSays === undefined || truths.size > 1) return { pair, kind: 'changed' };

  const commandsSay = answer.from(outputOf);
  if (commandsSay === undefined) return { pair, kind: 'unanswered' };
  if (commandsSay === checkSays) return { pair, kind: 'agreed', value: commandsSay };

  const isLeftToClients = question.check.cluster === 'serving' && checkSays !== false;
  if (isLeftToClients && (await isServingConfirmed(place)) === commandsSay)
    return { pair, kind: 'agreed', value: commandsSay };

  const difference: Difference = {
    question,
    cluster: drawn.cluster,
    checkSays,
    commandsSay,
    samples,
    complaints: question.complaints?.from(outputOf) ?? [],
    outputOf,
    isPartitioned: recorded.isPartitioned,
    actions: drawn.rounds.slice(0, round + 1).flatMap(({ actions }) => actions),
  };
  const name = excuseFor(difference);
  if (name) return { pair, kind: 'allowed', name };
  const text = `round ${round + 1}: ${describe(difference)}`;
  return { pair, kind: 'disagreed', text, outputs: transcript(difference) };
}

function describe({ question, checkSays, commandsSay, samples, complaints }: Difference): string {
  const seen = [...new Set(samples.map(({ saw }) => saw))].join(' / ').replace(/\n/g, '; ');
  const reasons = complaints.map(({ role, host = '', what }) => ` [${role} ${host} ${what}]`);
  const check = JSON.stringify(question.check);
  return `${check} is ${checkSays} (${seen}); commands say ${commandsSay}${reasons.join('')}`;
}

function transcript({ question, outputOf }: Difference): string {
  const entries = [...new Set(question.answer.commands)].map((command) => {
    const { stdout, stderr, exit } = outputOf(command);
    return `$ ${command}\n${stdout}${stderr}[exit ${exit}]\n`;
  });
  return entries.join('');
}
