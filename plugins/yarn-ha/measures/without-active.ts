/** `yarn-ha.without-active`: the longest time without a ResourceManager that considered itself active. */

import { Absence, defineMeasure } from '../../../core/plugin/index.ts';

export const withoutActive = defineMeasure<Absence>({
  about: 'the longest time in which no ResourceManager was active',
  unit: 'duration',
  start: () => new Absence(),
  on: {
    'role/state'(absence, { host, time, data }) {
      if (data.role !== 'ResourceManager') return;
      if (data.state === 'active') absence.came(host, time);
      else absence.went(host, time);
    },
    'process/exited'(absence, { host, time, data }) {
      if (data.program === 'ResourceManager') absence.went(host, time);
    },
  },
  value: (absence, periods, now) => absence.measure(periods, now),
  takeover: { of: 'active ResourceManager', last: ({ takeover }) => takeover },
});
