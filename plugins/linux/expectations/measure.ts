/** `{ measure: writer.p99, is: at most 500ms, outside: cut }`: checks a measured number. */

import { defineExpectation, describeMatcher, t } from '../../../core/plugin/index.ts';
import {
  matcherToMessage,
  measureToMessage,
  messageAt,
  msg,
  render,
} from '../../../core/plugin/internal.ts';

export const measure = defineExpectation({
  summary: 'Checks a measure of a workload or a plugin, for the timeline or a part of it',
  options: {
    measure: t.text({ about: 'its name, such as `writer.p99` or `zookeeper.without-leader`' }),
    is: t.quantity(t.int(), { about: 'the expected value: `at most 500ms`, `0`' }),
    during: t.handle({ about: 'only while this fault was active', optional: true }),
    outside: t.handle({ about: 'only while this fault was not active', optional: true }),
    since: t.handle({ about: 'only after this step ended or this fault began', optional: true }),
  },
  example: { measure: 'writer.p99', is: 'at most 500ms', outside: 'cut' },
  kinds: () => ['workload/ended', 'workload/verified', 'workload/measured'],
  check({ measure, is, during, outside, since }, world) {
    const found = world.measure(measure, { during, outside, since });
    const violations = (value?: number) =>
      [{ kind: 'measure', measure, value, mustBeZero: describeMatcher(is) === '0' }] as const;
    if ('missing' in found) {
      const saw = msg`[no-measure] no ${measure}: ${messageAt(found, 'missing')}`;
      return render({ holds: false, saw, absent: found.missing, violations: violations() });
    }
    const { value, unit, isOpen } = found;
    const said = msg`[value] ${measure} is ${isOpen ? msg`[at-least] at least ` : ''}${measureToMessage(value, unit)}${isOpen ? msg`[saw-not-ended]  and has not ended` : ''}`;
    const holds = world.test(is, value) && (!isOpen || world.test(is, Number.MAX_SAFE_INTEGER));
    if (holds) return render({ holds, saw: said });
    return {
      holds,
      ...render({ saw: msg`[wrong-measure] ${said} (expected ${matcherToMessage(is)})` }),
      violations: violations(value),
      // Computed lazily, because it scans all operations and a wait step needs it only once, when the wait ends.
      get evidence() {
        return found.evidence?.() ?? [];
      },
    };
  },
});
