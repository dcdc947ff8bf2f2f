/**
 * `npm run blind -- SYSTEM [--runs N] [--unguided] [--together]`: how many storms `quorate explore` needs to
 * find each historical bug and deliberate error of a system. It writes bench/blind.json for docs/explore.md.
 *
 * `--together` switches on all that have not been found yet, which takes the storms of one exploration in
 * place of one for each. An error still counts as found only if the storm fails with it alone.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { AHEAD } from '../core/explore/explore.ts';
import { diagnose } from '../core/explore/finding/causes.ts';
import { isSame } from '../core/explore/finding/symptom.ts';
import { openSubject } from '../core/explore/open-subject.ts';
import { layered, Player } from '../core/explore/player.ts';
import { Guide } from '../core/explore/storm/guide.ts';
import { SURVIVES } from '../core/explore/storm/script.ts';
import type { Move, Storm } from '../core/explore/storm/storm.ts';
import type { Subject } from '../core/explore/subject.ts';
import { type Trial, Trials } from '../core/explore/trial.ts';
import { RandomStream } from '../core/kernel/random.ts';
import { openPool } from '../core/pool/open-pool.ts';
import { loadScenarios } from '../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../core/scenario/scenario-loader.ts';
import { BLIND_FIGURES, type BlindFigures, errorsOf, SYSTEMS } from './explore-page.ts';

/** Quorate has it unless its hook is open. */
const USUAL = 'yarn-11870';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '1000' },
    unguided: { type: 'boolean', default: false },
    together: { type: 'boolean', default: false },
  },
});
const [system = ''] = positionals;
if (!Object.hasOwn(SYSTEMS, system))
  throw new Error(`name one of ${Object.keys(SYSTEMS).join(', ')}`);

const pool = openPool(1, 'inline');
const player = new Player(pool, 'findings');
const { loaded } = await loadScenarios([`clusters/explored/${system}.yaml`]);
const own = await openSubject(loaded[0] as LoadedScenario, 0, player, true);
const plugins = resolve('test/fixtures/plugins/mutants.js');
const SWITCH: Move = { step: {}, isOwn: true };
const subject: Subject = {
  ...own,
  written: layered(own.written, [{ plugins }]),
  calm(random) {
    const storm = own.calm(random);
    return { ...storm, moves: storm.moves.toSpliced(-1, 0, SWITCH) };
  },
};
const trials = new Trials(player, [subject]);

function play(storm: Storm, errors: readonly string[]): Promise<Trial> {
  const names = errors.includes(USUAL) ? errors.filter((one) => one !== USUAL) : [...errors, USUAL];
  const step = { fault: 'mutants/on', names: [...names, 'none'] };
  const moves = storm.moves.map((move) => (move === SWITCH ? { ...SWITCH, step } : move));
  return trials.play({ ...storm, moves });
}

/** The one of these errors with which alone the storm fails, as it does not without any. */
async function culpritOf(
  storm: Storm,
  failed: Trial,
  errors: readonly string[],
  control: Trial,
): Promise<string | undefined> {
  if (!failed.symptom || isSame(control.symptom, failed.symptom)) return undefined;
  const [only, more] = errors;
  if (more === undefined) {
    // Other timing may bring out a cause that the cluster has anyway.
    const isOwn = only === USUAL || (await diagnose(failed, trials)).some(({ cause }) => !cause);
    return isOwn ? only : undefined;
  }
  const half = Math.ceil(errors.length / 2);
  for (const some of [errors.slice(0, half), errors.slice(half)]) {
    const culprit = await culpritOf(storm, await play(storm, some), some, control);
    if (culprit) return culprit;
  }
  return undefined;
}

/** Draws and judges storms as core/explore/explore.ts does, without shrinking. */
async function hunt(errors: readonly string[]): Promise<void> {
  const guide = new Guide(subject);
  const draw = (number: number) =>
    guide.next(new RandomStream(1, `storm/${number}`), !flags.unguided);
  const queue = Array.from({ length: AHEAD }, (_, at) => draw(at + 1));
  let left = errors;
  for (let number = 1; number <= Number(flags.runs) && left.length > 0; number++) {
    const storm = queue.shift()!;
    let trial = await play(storm, left);
    const control = trial.symptom && (await play(storm, []));
    for (;;) {
      const culprit = control && (await culpritOf(storm, trial, left, control));
      if (!culprit) break;
      process.stdout.write(`${culprit}: storm ${number}\n`);
      figures.found[culprit] = number;
      left = left.filter((one) => one !== culprit);
      trial = await play(storm, left);
      if (left.length === 0) break;
    }
    if (trial.result.passed) guide.learn(storm, trial.reach!);
    if (storm.lasting && trial.symptom?.detail === SURVIVES) guide.avoid(storm.lasting);
    queue.push(draw(number + AHEAD));
    figures.storms = Math.max(figures.storms, number);
    save();
  }
}

function save(): void {
  const all = JSON.parse(readFileSync(BLIND_FIGURES, 'utf8')) as BlindFigures;
  const way = flags.unguided ? 'unguided' : 'guided';
  const next = { ...all, [system]: { ...all[system], [way]: figures } };
  writeFileSync(BLIND_FIGURES, `${JSON.stringify(next, undefined, 2)}\n`);
}

const figures = { storms: 0, together: flags.together, found: {} as Record<string, number> };
const all = errorsOf(system);
for (const errors of flags.together ? [all] : all.map((one) => [one])) await hunt(errors);
await pool.close();
