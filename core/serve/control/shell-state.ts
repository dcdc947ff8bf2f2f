/** The state that a shell needs when it connects to a served cluster from another process. */

import type { Words } from '../../plugin/words.ts';
import type { Place } from '../../scenario/run/live/visitor.ts';

export interface ShellState {
  readonly cluster: string;
  readonly hosts: readonly string[];
  readonly words: Words;
  readonly place: Place;
}
