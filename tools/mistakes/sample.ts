/** Draws mistakes in the passing scenarios of clusters/, and judges the screens of those that fail. */

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isSeq, LineCounter, type Node, parse, parseDocument, stringify } from 'yaml';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import { type PlayedRun, play, WrongScenario } from '../../features/test-api/index.ts';
import { judge, type Verdict } from './judge.ts';
import { type MistakeKind, PLANTERS, type PlainScenario, pick } from './plant.ts';

const DIRECTORIES =
  'ha-hdfs hbase kerberos maintenance recipes topology yarn-ha zk-ensemble zk-reconfig'.split(' ');
/** These have several runs, or are meant to fail. */
const UNSUITABLE = /^(matrix:|fails:|seeds:|over-seeds:|---)/m;
/** Longer scenarios would take most of the time. */
const MAX_EVENTS = 20_000;

export interface JudgedMistake {
  readonly kind: MistakeKind;
  readonly file: string;
  readonly description: string;
  readonly verdict: Verdict;
  readonly run: PlayedRun;
}

/** Never ends. Each attempt draws a kind first, so that the many possible typos do not crowd out the others. */
export async function* judgedMistakes(seed: number): AsyncGenerator<JudgedMistake> {
  const random = new RandomStream(seed, 'mistakes');
  const scenarios = readScenarios();
  const originals = new Map<string, Promise<PlayedRun | undefined>>();
  const tried = new Set<string>();

  for (;;) {
    const kind = pick(Object.keys(PLANTERS) as MistakeKind[], random)!;
    const suitable = scenarios.filter(({ scenario }) => PLANTERS[kind](scenario).length > 0);
    const { file, scenario } = pick(suitable, random)!;
    const mistake = pick(PLANTERS[kind](scenario), random)!;
    const { description } = mistake;

    const original = await originals.getOrInsertComputed(file, () =>
      tryToPlay(textOf(scenario), file),
    );
    if (!original?.passed || original.trace.length > MAX_EVENTS || tried.has(file + description))
      continue;
    tried.add(file + description);

    const text = textOf(mistake.scenario);
    const run = await tryToPlay(text, file);
    if (!run?.failure) continue;

    const verdict = judge({
      mistake,
      result: run.result,
      original: { run: original, timeline: scenario.timeline },
      stepAt: stepFinder(text),
    });
    yield { kind, file, description, verdict, run };
  }
}

function readScenarios(): { file: string; scenario: PlainScenario }[] {
  const files = DIRECTORIES.map((name) => join('clusters', name)).flatMap((directory) =>
    readdirSync(directory)
      .sort()
      .flatMap((name) => (name.endsWith('.yaml') ? join(directory, name) : [])),
  );

  return files.flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    const scenario = UNSUITABLE.test(text) ? undefined : parse(text);
    return Array.isArray(scenario?.timeline) ? { file, scenario } : [];
  });
}

function textOf(scenario: PlainScenario): string {
  return stringify(scenario, { lineWidth: 0, aliasDuplicateObjects: false });
}

/** Undefined if the scenario is invalid, which is reported with its line before anything runs. */
async function tryToPlay(text: string, file: string): Promise<PlayedRun | undefined> {
  try {
    return await play(text, { folder: dirname(file), strict: false });
  } catch (error) {
    if (error instanceof WrongScenario) return undefined;
    throw error;
  }
}

function stepFinder(text: string): (line: number) => number | undefined {
  const lineCounter = new LineCounter();
  const timeline = parseDocument(text, { lineCounter }).get('timeline');
  const ranges = (isSeq<Node>(timeline) ? timeline.items : []).map(({ range }) => range!);
  const lineOf = (offset: number) => lineCounter.linePos(offset).line;

  return (line) => {
    const at = ranges.findIndex(([start, end]) => lineOf(start) <= line && line <= lineOf(end - 1));
    return at < 0 ? undefined : at;
  };
}
