/**
 * Commands of the region normalizer. It never acts in the simulation, because it merges only regions that
 * are three days old, and splits only regions of many megabytes.
 */

import { isTrue } from '../arguments.ts';
import type { CommandGroup } from '../command.ts';
import { printAnswer } from '../results.ts';

export const normalizer: CommandGroup = {
  normalize: {
    takes: [0, 1],
    about: 'Let the normalizer run now. Returns whether it did: not while it is switched off.',
    examples: ['normalize'],
    run: (shell) => printAnswer(shell, (master) => master.isNormalizerEnabled({})),
  },
  normalizer_switch: {
    takes: [1, 1],
    about: 'Switch the normalizer on or off. Returns what it was.',
    examples: ['normalizer_switch true'],
    run: (shell, value) =>
      printAnswer(shell, (master) => master.setNormalizerRunning({ on: isTrue(value) })),
  },
  normalizer_enabled: {
    about: 'Tell whether the normalizer is switched on.',
    examples: ['normalizer_enabled'],
    run: (shell) => printAnswer(shell, (master) => master.isNormalizerEnabled({})),
  },
};
