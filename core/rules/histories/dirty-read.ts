/**
 * Clients have read values that were never acknowledged, and that a final read lacks. No write was lost, so the history
 * is valid for a set or a list. But the service has shown data that it later rolled back.
 *
 * Decided in core/timeline/workloads/histories.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `dirtyValues` says what became of those values, and lists them. */
    'collection-checked': { dirtyValues: Text | undefined };
  }
}

export const dirtyRead: Rule = {
  code: 'check/dirty-read',
  effect: 'refutes',
  message: 'clients read unacknowledged values that were later {values}',
  hint: "Make reads return only committed data. If the service may show writes that it later rolls back, add `dirty-reads` to the workload's `allow`.",
  judge: {
    'collection-checked': ({ dirtyValues }) =>
      dirtyValues !== undefined && { facts: { values: dirtyValues } },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a value was read and then lost',
      observation: { kind: 'collection-checked', dirtyValues: 'gone: 7' },
      gives: { says: 'were later gone: 7' },
    },
    {
      shows: 'every value that was read has stayed',
      observation: { kind: 'collection-checked', dirtyValues: undefined },
      gives: 'nothing',
    },
  ];
}
