/** Draws a case of the agreement law: a cluster, and rounds in which something happens and questions are asked. */

import { Dice } from '../../draw/dice.ts';
import type { YamlMap } from '../../draw/model.ts';
import { type Action, drawAction, storeData } from './actions.ts';
import { clusterSection, drawSmallCluster, type SmallCluster } from './cluster.ts';
import { drawQuestions, type Question } from './pairs.ts';

const ROUNDS = 3;

/** `0` asks in the very instant in which the step ends. The longest pause outlasts every timeout of the cluster. */
const PAUSES_MS = [0, 0, 0, 300, 1_500, 4_000, 10_000, 20_000, 45_000];

export interface Round {
  /** Empty if the round only asks again. */
  readonly actions: readonly Action[];
  readonly pauseMs: number;
  readonly questions: readonly Question[];
}

export interface AgreementCase {
  readonly name: string;
  readonly seed: number;
  readonly cluster: SmallCluster;
  readonly setup: readonly YamlMap[];
  readonly rounds: readonly Round[];
}

export function drawAgreementCase(seed: number, index: number): AgreementCase {
  const dice = new Dice(seed, `agreement ${index}`);
  const cluster = drawSmallCluster(dice);
  const rounds = Array.from({ length: ROUNDS }, (_, at) =>
    drawRound(dice.part(`round ${at}`), cluster, at === 0),
  );
  const setup = storeData(dice.part('data'), cluster);
  return { name: `agreement-${seed}-${index}`, seed: index, cluster, setup, rounds };
}

function drawRound(dice: Dice, cluster: SmallCluster, isFirst: boolean): Round {
  const count = dice.pick([!isFirst && 0, 1, 1, 1, 2]);
  const actions = Array.from({ length: count }, () => drawAction(dice, cluster, isFirst));
  const pauseMs = Math.round((dice.pick(PAUSES_MS) * dice.int(70, 130)) / 100);
  return { actions, pauseMs, questions: drawQuestions(dice.part('questions'), cluster) };
}

/** The names of the two steps that end each round. */
export const CHECKS = 'checks';
export const COMMANDS = 'commands';

export function scenarioOf({ seed, cluster, setup, rounds }: AgreementCase) {
  const timeline = [...setup, ...rounds.flatMap((round) => stepsOf(round, cluster.client))];
  return { seed, cluster: clusterSection(cluster), timeline };
}

function stepsOf({ actions, pauseMs, questions }: Round, client: string): YamlMap[] {
  const commands = new Set(questions.flatMap(({ answer }) => answer.commands));
  return [
    ...actions.flatMap(({ steps }) => steps),
    ...(pauseMs > 0 ? [{ wait: `${pauseMs}ms` }] : []),
    { name: CHECKS, expect: questions.map(({ check }) => check), skip: 'they are only recorded' },
    { name: COMMANDS, parallel: [...commands].map((run) => ({ host: client, run, exit: 'any' })) },
  ];
}
