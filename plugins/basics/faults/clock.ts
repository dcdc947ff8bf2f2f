/**
 * Clock skew and drift. An offset shifts only wall-clock time; a rate (in parts per million) also affects timers.
 * Healing resets the rate and removes the offset.
 */

import { defineFault, t } from '../../../core/plugin/index.ts';
import { measureToMessage, msg, type Text } from '../../../core/plugin/internal.ts';

export const clock = defineFault({
  summary: "Steps a host's wall clock, or makes its clocks run fast or slow",
  options: {
    host: t.selector({ about: 'the host' }),
    offset: t.duration({ about: 'how far to set the wall clock ahead', optional: true }),
    behind: t.duration({ about: 'how far to set the wall clock back', optional: true }),
    rate: t.int({
      about: 'clock drift in parts per million; negative values make the clocks run slow',
      optional: true,
    }),
  },
  example: { fault: 'clock', host: 'm1', rate: '50000', for: '1m' },
  draw: (random) => ({
    host: random.host(),
    ...random.pick([
      { offset: random.pick(['5s', '1m', '1h']) },
      { behind: random.pick(['5s', '1m', '1h']) },
      { rate: random.pick([-100_000, 100_000]) },
    ]),
  }),
  noEffect(_world, { offset = 0, behind = 0, rate = 0 }) {
    if (rate <= -1_000_000)
      return msg`[clock-runs-forward] a clock cannot stand still or run backwards`;
    return offset === behind && rate === 0
      ? msg`[changes-neither-offset] it changes neither offset nor rate`
      : undefined;
  },
  begin(world, { host, offset = 0, behind = 0, rate }) {
    const offsetMs = (offset - behind) / 1_000;
    for (const name of world.hosts(host)) {
      world.clock(name, { offsetMs, ...(rate !== undefined && { ratePpm: rate }) });
    }
  },
  end(world, { host, offset = 0, behind = 0, rate }) {
    const offsetMs = (behind - offset) / 1_000;
    for (const name of world.hosts(host)) {
      world.clock(name, { offsetMs, ...(rate !== undefined && { ratePpm: 0 }) });
    }
  },
  describe: (world, { host, offset = 0, behind = 0, rate = 0 }) =>
    world
      .hosts(host)
      .flatMap((name) => [
        ...(offset === behind ? [] : [describeOffset(name, offset - behind)]),
        ...(rate === 0 ? [] : [describeDrift(name, rate)]),
      ]),
});

function describeOffset(host: string, offsetUs: number): Text {
  const amount = measureToMessage(Math.abs(offsetUs), 'duration');
  return offsetUs > 0
    ? msg`[clock-has-been-ahead] the clock of ${host} has been set ${amount} ahead`
    : msg`[clock-has-been-behind] the clock of ${host} has been set ${amount} back`;
}

function describeDrift(host: string, ratePpm: number): Text {
  return ratePpm > 0
    ? msg`[clock-has-been-fast] the clock of ${host} has been running ${ratePpm} ppm fast`
    : msg`[clock-has-been-slow] the clock of ${host} has been running ${-ratePpm} ppm slow`;
}
