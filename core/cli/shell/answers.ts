/** Colon commands that the shell answers without the run. */

import { QuorateError } from '../../errors/quorate-error.ts';
import type { Style } from '../../report/style.ts';
import type { Place } from '../../scenario/run/live/visitor.ts';
import type { Meaning } from './colon-command.ts';
import type { Desk } from './desk.ts';
import { drawHelp, drawTime } from './draw.ts';
import type { TypedStep } from './plain-step.ts';

export interface Answering {
  readonly style: Style;
  readonly desk: Pick<Desk, 'history'>;
  /** The next hint of an exercise. */
  readonly hint?: () => readonly string[];
  readonly describe: (place: Place) => readonly string[];
  /** Writes the steps to a file and returns a confirmation. @throws QuorateError */
  readonly save: (path: string, over: boolean, steps: readonly TypedStep[]) => readonly string[];
}

/** Returns the output lines, or undefined if the run must answer. @throws QuorateError */
export function answerTo(
  meaning: Meaning,
  place: Place,
  steps: readonly TypedStep[],
  { style, describe, save, desk, hint }: Answering,
): readonly string[] | undefined {
  switch (meaning.kind) {
    case 'save':
      return save(meaning.path, meaning.over, steps);
    case 'hint':
      if (hint) return hint();
      throw new QuorateError('shell/not-now', { word: 'hint', why: 'this is not an exercise' });
    case 'history':
      return desk.history.map((line, at) => `${String(at + 1).padStart(5)}  ${line}`);
    case 'help':
      return drawHelp(place.why !== 'end', style);
    case 'time':
      return [drawTime(place.timeMs)];
    case 'steps':
      return describe(place);
    default:
      return undefined;
  }
}
