/** Injects random faults, and asks each question both ways: with a check, and with the command that it declares. */

import * as fc from 'fast-check';
import {
  definePlugin,
  type ExpectationDefinition,
  type Truth,
  t,
} from '../../../core/plugin/index.ts';
import { builtInRegistry } from '../../support/built-in.ts';
import { play } from '../../support/play.ts';

/** A check, with its subject first. */
export type Check = Readonly<Record<string, unknown>>;

export interface Question {
  /** The key in `commands` of the check. */
  readonly command: string;
  /** Where the command is typed. Default: c1. */
  readonly host?: string;
  /** Each check, and whether the output of the command says that it holds. All have the same subject. */
  readonly checks: readonly (readonly [Check, (output: string) => boolean])[];
  /** Matches the output if the command has got an answer. Without one, no check may hold. */
  readonly answered: RegExp;
  /** The check knows what a process believes while it is paused or cut off, and answers nobody. */
  readonly readsBelief?: boolean;
  /** The command shows a change only after a time-out. */
  readonly lags?: boolean;
  /** The check is unknown while the command's answer is out of date. */
  readonly mayBeUnknown?: boolean;
  readonly logFile?: string;
  readonly applicationId?: string;
}

export interface Subject {
  readonly cluster: object;
  readonly prepare: readonly object[];
  /** Each entry has the steps of one fault. */
  readonly faults: readonly (readonly object[])[];
  readonly questions: readonly Question[];
  /** How long the cluster needs to notice any fault, and a client to get over it. */
  readonly settlesSeconds: number;
}

const registry = await builtInRegistry();
export const CHECKS = Object.fromEntries(
  [...registry.expectations].map(([name, { definition }]) => [name, definition]),
);

export function checkName({ checks }: Question): string {
  return Object.keys(checks[0]![0])[0]!;
}

/** Has all built-in checks, with one more option: the key under which the verdict is kept. */
function recorder(verdicts: Map<string, Truth>) {
  const expectations = Object.entries(CHECKS).map(([name, definition]) => {
    const recording: ExpectationDefinition = {
      ...definition,
      options: { ...definition.options, key: t.text({ optional: true }) },
      example: recorded(definition.example, 'example'),
      check(options, world, answers, probes) {
        const verdict = definition.check(options, world, answers, probes);
        verdicts.set(String(options.key), verdict.holds);
        return verdict;
      },
    };
    return [name, recording];
  });
  return definePlugin({
    name: 'recorded',
    summary: 'Keeps verdicts',
    expectations: Object.fromEntries(expectations),
  });
}

function recorded(check: Check, key: string): Check {
  const [[name, subject] = [], ...options] = Object.entries(check);
  return { [`recorded/${name}`]: subject, ...Object.fromEntries(options), key };
}

function commandOf(question: Question): string {
  const [check] = question.checks[0]!;
  return CHECKS[checkName(question)]!.commands![question.command]!.replace(
    /<(\w+)>/g,
    (_, option) => String(check[option]),
  )
    .replace('LOGFILE', question.logFile ?? '')
    .replace('APPLICATION_ID', question.applicationId ?? '');
}

/** A command takes time, so its checks are evaluated before and after it. */
function stepsOf(question: Question, name: string, patienceSeconds: number): object[] {
  const alwaysTrue = { count: 'c1', is: 1 };
  const look = (when: string) => {
    const checks = question.checks.map(([check], at) => recorded(check, `${name}/${at}/${when}`));
    return { expect: { any: [...checks, alwaysTrue] } };
  };
  const run = commandOf(question).replace(/^(.*\| )?/, `$1timeout ${patienceSeconds} `);
  return [look('before'), { name, host: question.host ?? 'c1', run, exit: 'any' }, look('after')];
}

/** The seed picks the order of the faults, and how soon the questions follow each. */
async function planOf({ faults, questions, settlesSeconds }: Subject, seed: number) {
  const { length } = faults;
  const draws = fc.tuple(
    fc.shuffledSubarray([...faults], { minLength: length }),
    fc.array(fc.constantFrom(1, 5, settlesSeconds), { minLength: length, maxLength: length }),
  );
  const [shuffled, delays] = (await fc.sample(draws, { seed, numRuns: 1 }))[0]!;
  return [[], ...shuffled].map((fault, round) => {
    const seconds = delays[round - 1] ?? settlesSeconds;
    const asked = questions
      .filter(({ lags }) => !lags || seconds === settlesSeconds)
      .map((question, at) => ({ question, name: `question ${round}.${at}` }));
    return { fault, seconds, asked };
  });
}

function silences(step: object): boolean {
  return 'fault' in step && (step.fault === 'pause' || step.fault === 'partition');
}

/** Returns the disagreements, and the answers on which both sides agreed, as `hdfs: Text: true`. */
export async function compare(subject: Subject, seed: number) {
  const { cluster, prepare, settlesSeconds } = subject;
  const rounds = await planOf(subject, seed);
  const steps = rounds.flatMap(({ fault, seconds, asked }) => [
    ...fault,
    { wait: `${seconds}s` },
    {
      parallel: asked.map(({ question, name }) => ({
        steps: stepsOf(question, name, settlesSeconds),
      })),
    },
    { heal: 'everything' },
    // A daemon that was paused or cut off may end only now.
    { wait: '30s' },
    { heal: 'daemons' },
    { wait: '15s' },
  ]);
  const verdicts = new Map<string, Truth>();
  const run = await play(
    { cluster, timeline: [...prepare, ...steps] },
    { seed, plugins: [recorder(verdicts)] },
  );
  run.expectPassed();

  const disagreements: string[] = [];
  const agreed = new Set<string>();
  const questions = rounds.flatMap((round) => round.asked.map((asked) => ({ ...round, ...asked })));
  for (const { fault, seconds, question, name } of questions) {
    const [command] = run.steps.find((step) => step.name === name)!.commands;
    const output = command!.output
      .flatMap((part) => (part.stream === 'typed' ? [] : part.text))
      .join('');
    const mayBelieve = question.readsBelief && fault.some(silences);
    const isAnswered = question.answered.test(output);
    for (const [at, [check, says]] of question.checks.entries()) {
      const holds = verdicts.get(`${name}/${at}/before`) ?? 'unknown';
      if (holds !== (verdicts.get(`${name}/${at}/after`) ?? 'unknown')) continue;
      if (holds === 'unknown' && question.mayBeUnknown) continue;
      const agrees = isAnswered ? holds === says(output) : holds !== true || mayBelieve;
      const what = `${seconds} s after ${JSON.stringify(fault)}, ${JSON.stringify(check)} is ${holds}`;
      if (!agrees)
        disagreements.push(
          `${what}, but \`${command!.text}\` prints ${JSON.stringify(output.slice(0, 600))}`,
        );
      else if (isAnswered) agreed.add(`${checkName(question)}: ${question.command}: ${holds}`);
    }
  }

  return { disagreements, agreed: [...agreed] };
}
