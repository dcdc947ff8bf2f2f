/** Implements `quorate practise`: the user repairs a cluster that does not work. */

import { QuorateError } from '../../../errors/quorate-error.ts';
import { openPool } from '../../../pool/open-pool.ts';
import { duration } from '../../../report/units.ts';
import { CURE, helpOf, type Lesson } from '../../../scenario/exercise.ts';
import { loadScenarios } from '../../../scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../scenario/model.ts';
import { fileReader } from '../../output/outputs.ts';
import { Page } from '../../output/page.ts';
import { FileSteps } from '../../shell/file-steps.ts';
import { LiveSession } from '../../shell/live-session.ts';
import { openDesk } from '../../shell/terminal-desk.ts';
import type { SharedFlags } from '../command.ts';
import { exerciseFile } from './find-exercises.ts';
import { GoalVisitor } from './goal-visitor.ts';
import { type Language, languageOf, TEXTS } from './texts.ts';

export interface PractiseFlags extends SharedFlags {
  readonly lang?: Language;
  readonly seed?: number;
}

const USAGE_EXIT = 2;

/** Returns 0 if the exercise was solved, otherwise 1. @throws QuorateError */
export async function practiseCommand(name: string, flags: PractiseFlags): Promise<number> {
  const page = new Page(flags.color);
  const file = exerciseFile(name);
  const loaded = await loadScenarios([file]);
  if (loaded.problems.length > 0) {
    await page.problems(loaded.problems, fileReader(loaded.sources));
    return USAGE_EXIT;
  }
  const scenario = loaded.scenarios.find(({ exercise }) => exercise !== undefined);
  if (!scenario) throw new QuorateError('exercise/none', { file });
  const pool = openPool(1);
  const { style } = page;
  const language = flags.lang ?? languageOf(process.env);
  const texts = TEXTS[language];
  const lesson = lessonOf(scenario, language);
  const help = helpOf(lesson);
  let hints = 0;
  let begun = 0;
  const solved = new AbortController();
  const desk = openDesk(() => live);
  const steps = new FileSteps(scenario, loaded.sources.get(scenario.file) ?? '');
  const first = scenario.timeline.find(({ as }) => as === CURE)!;
  const live: LiveSession = new LiveSession({
    desk,
    style,
    scenario,
    registry: loaded.registries.get(scenario.cluster)!,
    stops: { at: steps.stopAt(first.at.line) },
    greeting: () => {
      begun = performance.now();
      return ['', style.bold(lesson.task), style.dim(texts.how)];
    },
    describe: () => [],
    save: () => {
      throw new QuorateError('shell/not-now', { word: 'save', why: 'this is an exercise' });
    },
    hint: () => {
      const next = help[hints++];
      return [next ?? texts.noMoreHints(file, first.at.line)];
    },
  });
  try {
    await live.play((visitor, signal) =>
      pool.run({
        scenario,
        options: {
          seed: flags.seed ?? scenario.seed,
          executor: 'inline',
          perThread: 1,
          windows: 'reach',
          keepTrace: false,
          ofSweep: true,
        },
        visitor: new GoalVisitor(visitor, () => {
          const took = duration(performance.now() - begun);
          const used = Math.min(hints, help.length);
          const told = texts.solved(took, live.steps.length, used);
          desk.say('', `${style.green('✓')} ${style.bold(told)}`);
          solved.abort();
          live.leave();
        }),
        signal: AbortSignal.any([signal, solved.signal]),
      }),
    );
  } finally {
    desk.close();
    await pool.close();
  }
  return solved.signal.aborted ? 0 : 1;
}

function lessonOf({ exercise }: ScenarioModel, language: Language): Lesson {
  return (language === 'zh' ? exercise!.zh : undefined) ?? exercise!;
}
