/** Says so if the torn writes of a whole search have tested nothing. In a single storm, that is usual. */

import { english } from '../../../core/base/errors/message.ts';
import { maxBy } from '../../../core/base/util/lists.ts';
import { TEAR_OBSTACLES } from '../../../core/rules/faults/nothing-torn.ts';
import type { Coverage } from '../exploration.ts';

export function describeUntornWrites({ tears = {} }: Coverage): string[] {
  const obstacles = Object.entries(TEAR_OBSTACLES).filter(([name]) => tears[name]);
  if (tears.torn || obstacles.length === 0) return [];

  const [, describe] = maxBy(obstacles, ([name]) => tears[name]!)!;
  const reason = english(describe('a file'));
  return [
    `No power failure with \`torn\` tore a write, although there was unsynced data. The commonest reason: ${reason}.`,
  ];
}
