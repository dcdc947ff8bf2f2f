/**
 * A plugin keeps state on a built-in object, which all simulated hosts share. Its replicas then agree without any
 * message, and survive any partition.
 *
 * Each process has its own module variables, so those are not observed. A test may have made a global on purpose, to
 * count in it, so that note only informs.
 *
 * Decided in core/workers/process-globals.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'shared-property': { name: string; isGlobal: boolean };
  }
}

export const sharedMemory: Rule = {
  code: 'check/shared-memory',
  effect: 'doubts',
  message: "all hosts and processes share `{name}`, so they can read each other's in-memory state",
  hint: 'Keep state in `main` or on `sys.disk`. In a test, load the plugin by path instead of passing it as an object.',
  judge: {
    'shared-property': ({ name, isGlobal }) => ({ facts: { name }, isMinor: isGlobal }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'state on a built-in object',
      observation: { kind: 'shared-property', name: 'Math.store', isGlobal: false },
      gives: { says: 'share `Math.store`' },
    },
    {
      shows: 'a global only informs',
      observation: { kind: 'shared-property', name: 'calls', isGlobal: true },
      gives: { says: 'share `calls`', isMinor: true },
    },
  ];
}
