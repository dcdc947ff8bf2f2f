/** The log lines that show the state of a real JournalNode. */

import type { RealDefinition } from '../../../core/plugin/real.ts';

const LISTENS = /IPC Server listener on \d+: starting/;

export default {
  roles: {
    JournalNode: {
      up: LISTENS,
      states: {
        idle: LISTENS,
        // Logged only when a writer starts its first segment.
        writing: /Updating lastWriterEpoch from/,
      },
      rank: /Updating lastPromisedEpoch from \d+ to (\d+)/,
    },
  },
} satisfies RealDefinition;
