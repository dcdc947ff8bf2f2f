/**
 * What the rules of the watch share. A strict run keeps watching checks after they have passed, and
 * core/timeline/watch/judge decides whether they have lasted.
 */

import { type Facts, msg, type Text } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import { formatPlainSeconds, SECOND } from '../../simulator/kernel/time.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'check-fell': {
      fall: CheckFall;
      /** Whether it fell in the seconds after it had passed, or in a replay that waited for minutes. */
      during: 'short' | 'long';
      /** A command has passed while the check was false. It may assert the new state, which the watch cannot see. */
      hasLaterCommand: boolean;
    };
  }
}

/** A check that has stopped being true. */
export interface CheckFall {
  afterUs: number;
  saw: Text;
  /** A duration that covers the fall. */
  coveringUs: number;
  /** `expect` and `final` have a step, in the timeline or in `eventually`. The others are the monitors of a group or scenario. */
  owner: 'expect' | 'final' | 'group' | 'scenario';
}

export function factsOfFall({ fall, hasLaterCommand }: Observation<'check-fell'>): Facts {
  const edit = editThatShows(fall);
  return {
    time: formatPlainSeconds(fall.afterUs),
    saw: fall.saw,
    edit: hasLaterCommand
      ? msg`[command-expects-nothing] ${edit}. If a later command already asserts the new state, assert that in an \`expect\` step too`
      : edit,
  };
}

/**
 * The edit after which a step fails at this fall, with a full report. It adds a step and changes none: `for` on
 * a step with `within` would wait for the next period in which the check is true, and could pass.
 */
export function editThatShows({ coveringUs, owner }: CheckFall): Text {
  const duration = `${coveringUs / SECOND}s`;
  switch (owner) {
    case 'group':
      return msg`[end-group-with-wait] end the group with \`wait: ${duration}\``;
    case 'scenario':
      return msg`[end-timeline-with-wait] end the timeline with \`wait: ${duration}\``;
    case 'final':
      return msg`[repeat-check-last] repeat the check as the last step of the timeline, with \`for: ${duration}\` and no \`within\``;
    case 'expect':
      return msg`[repeat-check-next] repeat the check in the next step, with \`for: ${duration}\` and no \`within\``;
  }
}
