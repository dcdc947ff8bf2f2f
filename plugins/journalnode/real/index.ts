/** The log lines that show the state of a real JournalNode. */

import type { RealDefinition } from '../../../core/plugin/real.ts';

const LISTENS = /IPC Server listener on \d+: starting/;

export default {
  roles: {
    JournalNode: {
      up: LISTENS,
      states: {
        idle: LISTENS,
        // Only the first segment of a writer leaves a line.
        writing: /Updating lastWriterEpoch from/,
      },
      rank: /Updating lastPromisedEpoch from \d+ to (\d+)/,
    },
  },
} satisfies RealDefinition;
