/** `zookeeper.without-leader`: the longest time without a leader of an established epoch. */

import { Absence, defineMeasure } from '../../../core/plugin/index.ts';

export const withoutLeader = defineMeasure<Absence>({
  about: 'the longest time without a leader',
  unit: 'duration',
  start: () => new Absence(),
  on: {
    established: (absence, { host, time }) => absence.came(host, time),
    'stepped-down': (absence, { host, time }) => absence.went(host, time),
    looking: (absence, { host, time }) => absence.went(host, time),
    'process/exited'(absence, { host, time, data }) {
      if (data.program === 'QuorumPeerMain') absence.went(host, time);
    },
  },
  value: (absence, periods, now) => absence.measure(periods, now),
  takeover: { of: 'leader of ZooKeeper', last: ({ takeover }) => takeover },
});
