/**
 * Real processes run on the wall clock. If the machine stalls, a service gets more time than its limit allows, a fault
 * lasts longer, or a deadline is missed. features/services/stalls/judge.ts observes each step whose margin was smaller than the
 * stall, as for a `within: 1m` that was met after 59 s.
 *
 * The note only informs if the whole timeline had less than 200 ms of lag, which is the noise of any machine.
 */

import { joinTexts, msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'step-stalled': {
      effect: StallEffect;
      /** How long, as the note says it. */
      lag: string;
      /** All the lag of the timeline is within the noise of any machine. */
      isNoise: boolean;
      /** The run has shown nothing that a repetition could hide. */
      isRepeatable: boolean;
      /** A CPU quota has caused it. */
      isThrottled: boolean;
      /** A process that has printed enough to explain the stall. */
      noisyProcess: { program: string; host: string } | undefined;
    };
  }
}

/**
 * What a stall may have done:
 * - `extra-time`: let the service meet a limit that it has really missed;
 * - `late-start`: done the same, because the end of the previous step was noticed late;
 * - `hidden`: kept Quorate from seeing a violation, or from seeing that something came too early;
 * - `longer-fault`, `longer-gap`: lengthened a fault, or the wait between an action and a fault;
 * - `late-fault`: made a fault miss the moment at which it aims;
 * - `failure`: caused the run's failure.
 */
export type StallEffect =
  'extra-time' | 'late-start' | 'hidden' | 'longer-fault' | 'longer-gap' | 'late-fault' | 'failure';

const EXTRA_TIME = msg`[stall-gave-time] The service got more time than the limit allows.`;
const LATE_FAULT = msg`[stall-delayed-fault] The fault came later than the timeline says.`;
const EFFECTS: Readonly<Record<StallEffect, Text>> = {
  'extra-time': EXTRA_TIME,
  'late-start': EXTRA_TIME,
  hidden: msg`[stall-hid] Quorate could not observe the service meanwhile.`,
  'longer-fault': msg`[stall-lengthened-fault] The fault lasted longer than the timeline says.`,
  'longer-gap': LATE_FAULT,
  'late-fault': LATE_FAULT,
  failure: msg`[stall-caused-failure] It may be why the run failed.`,
};
const SLOWED = msg`[stall-slowed] The service may have met the lower bound only because it was slowed down.`;
const THROTTLED = msg`[stall-throttled] A CPU quota has throttled the run. Raise the CPU limit of its container.`;

export const machineTooSlow: Rule = {
  code: 'check/machine-too-slow',
  effect: 'doubts',
  message: 'this machine stalled for at least {lag}, which may have changed the verdict',
  hint: 'Repeat the run. `--retry-stalled N` does that up to N times.',
  judge: {
    'step-stalled'({ effect, lag, isNoise, isRepeatable, isThrottled, noisyProcess: noisy }) {
      const remedy = isRepeatable
        ? msg`[stall-retry] Repeat the run. \`--retry-stalled N\` does that up to N times.`
        : msg`[stall-read-failure] Read the failure before you repeat the run, since it may be a rare defect. For that reason, \`--retry-stalled\` does not repeat it.`;
      const cause = isThrottled
        ? THROTTLED
        : noisy &&
          msg`[noisy-process] ${noisy.program} on ${noisy.host} printed a lot, which may be the cause. Lower its log level.`;

      return {
        facts: { lag },
        hint: joinTexts(
          [isThrottled && effect === 'hidden' ? SLOWED : EFFECTS[effect], cause ?? remedy],
          ' ',
        ),
        isMinor: isNoise,
        mayCauseFailure: effect === 'failure' && isRepeatable && !isNoise,
      };
    },
  },
};

export function examples(): Example[] {
  const stall = {
    kind: 'step-stalled',
    effect: 'extra-time',
    lag: '2 s',
    isNoise: false,
    isRepeatable: true,
    isThrottled: false,
    noisyProcess: undefined,
  } as const;
  return [
    {
      shows: 'a stall has stretched a limit',
      observation: stall,
      gives: { says: 'more time than the limit allows. Repeat the run' },
    },
    {
      shows: 'a failure may be a rare defect',
      observation: { ...stall, effect: 'failure', isRepeatable: false },
      gives: { says: 'It may be why the run failed. Read the failure' },
    },
    {
      shows: 'a process floods its log',
      observation: { ...stall, noisyProcess: { program: 'etcd', host: 'm1' } },
      gives: { says: 'etcd on m1 printed a lot' },
    },
    {
      shows: 'a container has a CPU quota',
      observation: { ...stall, effect: 'failure', isThrottled: true },
      gives: { says: 'It may be why the run failed. A CPU quota' },
    },
    {
      shows: 'little lag only informs',
      observation: { ...stall, isNoise: true },
      gives: { says: 'at least 2 s', isMinor: true },
    },
  ];
}
