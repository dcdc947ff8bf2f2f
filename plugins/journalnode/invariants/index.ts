/** The journal invariants; list a new invariant here. Reformatting a journal resets their state. */

import type { InvariantDefinition } from '../../../core/plugin/index.ts';
import { durableSurvive } from './durable-survive.ts';
import { epochsGrow } from './epochs-grow.ts';
import { finalizedAgree } from './finalized-agree.ts';
import { oneWriter } from './one-writer.ts';

/** The names are used by scenarios to disable invariants. */
export const invariants: Readonly<Record<string, InvariantDefinition>> = {
  'one-writer': oneWriter,
  'epochs-grow': epochsGrow,
  'finalized-agree': finalizedAgree,
  'durable-survive': durableSurvive,
};
