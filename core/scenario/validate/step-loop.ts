/**
 * Parses `repeat` and `each`. Each iteration is parsed separately, in its own name scope.
 *
 * Loops are unrolled before the run; an iteration is called a round. If only the run can tell which hosts a selector
 * matches, there is a round for each possible host, and the selector (`over`) picks among them then.
 */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { msg } from '../../base/errors/message.ts';
import type { Selector } from '../../plugin/matchers/selector.ts';
import { createScalarNode, reportEmpty } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode, Span } from '../../plugin/values/source.ts';
import { inBatches } from '../batches.ts';
import { blankStep } from '../blank.ts';
import { type Axis, combinations } from '../expand/combinations.ts';
import { readAxis } from '../expand/matrix.ts';
import { substituteInMap } from '../expand/substitute.ts';
import { readKeyword } from '../grammar/word.ts';
import type { Step } from '../model.ts';
import { GROUP_MONITOR_KEYWORDS } from '../monitors.ts';
import { stepTitle } from '../step-title.ts';
import type { StepParseInput } from '../verbs/define-verb.ts';
import { steps as group } from '../verbs/steps.ts';
import { hostFields, readLoopHosts, selectorOfLoop } from './loop-hosts.ts';
import type { Scope } from './scope.ts';
import { entryOf, expectMap, formatOneLine } from './shape.ts';

const MAX_INVALID_ROUNDS = 3;
const BODY_KEYS = ['steps', ...GROUP_MONITOR_KEYWORDS, 'choose'];

interface Round {
  readonly title: string;
  /** Only the rounds of `repeat` are numbered. */
  readonly number?: number;
  readonly values: readonly MapEntry[];
  /** In a loop over a selector: this iteration's host. The iteration runs only if the selector matches that host. */
  readonly forHost?: string;
}

interface Loop {
  readonly rounds: readonly Round[];
  readonly over?: Selector | undefined;
  /** An `each` with the remaining names, which is a loop inside each round. */
  readonly nested?: MapEntry;
}

export function isLoop(map: MapNode): boolean {
  const has = (key: string) => entryOf(map, key) !== undefined;
  return has('steps') && group.choice!.of.some(has);
}

export type RawStep = Pick<StepParseInput, 'verb' | 'map' | 'base'>;

/** Unrolls a loop into a group with one nested group per iteration. `readRound` parses one iteration. */
export function readLoop(
  { verb, map, base }: RawStep,
  scope: Scope,
  readRound: (step: RawStep, scope: Scope) => Step | undefined,
): Step | undefined {
  const repeat = entryOf(map, 'repeat');
  const loopEntry = repeat ?? entryOf(map, 'each')!;
  const loop = repeat ? readRepeat(repeat, scope) : readEach(loopEntry, scope);
  if (!loop) return undefined;

  const { rounds, over, nested } = loop;
  const entries = map.entries.filter(({ key }) => BODY_KEYS.includes(key)).concat(nested ?? []);
  const body = { ...map, entries };
  const batch = readKeyword(group.beside, 'batch', map, scope) ?? 1;

  const steps: Step[] = [];
  const scopes: Scope[] = [];
  let invalidRounds = 0;

  for (const { title, number, values, forHost } of rounds) {
    if (invalidRounds >= MAX_INVALID_ROUNDS || !scope.hasStepBudget) break;

    const problemsBefore = scope.problemCount;
    const loopValues = new Map<string, SourceNode>(values.map(({ key, value }) => [key, value]));
    const fields = values.flatMap((value) => hostFields(value, over, scope));
    const filledBody = substituteInMap(body, new Map([...loopValues, ...fields]), scope);
    const round = {
      verb: entryOf(filledBody, 'steps') ?? verb,
      map: filledBody,
      base: { ...blankStep(base.at, title), note: title, ...(number && { round: number }) },
    };

    const inner = scope.inLoop(loopValues);
    scopes.push(inner);
    const parsedRound = nested ? readLoop(round, inner, readRound) : readRound(round, inner);
    // `closed`: the round sees all earlier names, but those that it binds stay local.
    if (parsedRound)
      steps.push({ ...parsedRound, names: 'closed', ...(forHost && { forHost }) } as Step);

    const why = msg`[round-loop-keeps] names bound in a loop iteration are local to that iteration`;
    scope.hideNamesOf(inner, why);
    if (scope.problemCount > problemsBefore) invalidRounds++;
  }

  const isBatched = batch > 1;
  if (isBatched) scope.keepTerminalsApart(scopes.slice(0, 2));
  const subject = `${loopEntry.key}: ${formatOneLine(loopEntry.value)}${isBatched ? `, batch: ${batch}` : ''}`;

  return {
    ...base,
    ...stepTitle('steps', subject),
    verb: 'steps',
    steps: isBatched && !over ? inBatches(steps, batch) : steps,
    always: [],
    never: [],
    names: 'open',
    ...(over && { over }),
    ...(over && isBatched && { batch }),
  };
}

function readRepeat({ value }: MapEntry, scope: Scope): Loop | undefined {
  const count = group.beside.repeat.takes.read(value, scope);
  if (count === undefined) return undefined;
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  return {
    rounds: numbers.map((number) => ({ title: `${number} of ${count}`, number, values: [] })),
  };
}

/**
 * If all variables have plain lists, each combination of values is a round. Otherwise only the first variable is
 * unrolled here, and the others form a nested loop, which is read in each round's scope.
 */
function readEach(entry: MapEntry, scope: Scope): Loop | undefined {
  const wanted = msg`[map-lists] a map of lists, such as \`{ n: [3, 4, 5] }\``;
  const map = expectMap(entry.value, '`each`', scope, wanted);
  if (!map) return undefined;

  const [first, ...others] = map.entries;
  if (!first) return reportEmpty(scope, map.at, '`each`', msg`[a-map-of-lists] a map of lists`);

  const isList = ({ value }: MapEntry) => value.kind === 'list' && !selectorOfLoop(value, scope);
  if (map.entries.every(isList)) return readLists(map.entries, entry.keyAt, scope);

  const selector = selectorOfLoop(first.value, scope);
  const loop = selector
    ? readHostRounds({ ...first, value: selector }, scope)
    : readLists([first], entry.keyAt, scope);
  if (!loop || others.length === 0) return loop;
  return { ...loop, nested: { ...entry, value: { ...map, entries: others } } };
}

function readLists(entries: readonly MapEntry[], at: Span, scope: Scope): Loop | undefined {
  const axes = entries.flatMap((entry): Axis[] => {
    const axis = readAxis(entry, 'each', scope);
    return axis && scope.isFreeForLoop(entry.key, entry.keyAt) ? [axis] : [];
  });
  if (axes.length < entries.length) return undefined;
  const limit = { what: '`each`', things: 'rounds', max: SIZE_LIMITS.rounds.most };
  const rounds = combinations(axes, limit, at, scope)?.map((values) => ({
    title: values.map(({ key, text }) => `${key}: ${text}`).join(', '),
    values,
  }));
  return rounds && { rounds };
}

function readHostRounds({ key, keyAt, value }: MapEntry, scope: Scope): Loop | undefined {
  const loopHosts = readLoopHosts(value, scope);
  if (!scope.isFreeForLoop(key, keyAt) || !loopHosts) return undefined;
  const { hosts, over } = loopHosts;
  const rounds = hosts.map((host) => ({
    title: `${key}: ${host}`,
    values: [{ key, keyAt, value: createScalarNode(host, value.at) }],
    ...(over && { forHost: host }),
  }));
  return { rounds, over };
}
