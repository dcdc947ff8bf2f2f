/**
 * The `then` of a `whenever` held only because the cluster had not yet noticed the trigger. It became false, and was
 * not true again in time (core/timeline/watch/recorder/answer-watch.ts).
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'answer-lapsed': { saw: Text };
  }
}

export const staleAnswer: Rule = {
  code: 'check/stale-answer',
  effect: 'refutes',
  message:
    '`then` was true before the trigger, became false afterwards, and was still false when `within` expired: {saw}',
  hint: 'Find out why the cluster does not recover in time. If `then` is meant only for the moment of the trigger, shorten `within`.',
  judge: {
    'answer-lapsed': ({ saw }) => ({ facts: { saw } }),
  },
};

export function examples(): Example[] {
  const afterPauseOf = (process: string, ...steps: string[]) => `
    whenever:
      when: { process: QuorumPeerMain, any-host: all, is: paused }
      then: { count: leader QuorumPeerMain, is: at least 1 }
      within: 1m
    timeline: [{ wait: 1s }, { fault: pause, process: ${process} QuorumPeerMain }, ${steps.join(', ')}]
  `;
  return [
    {
      shows: 'the leader loses its quorum after the timeline has ended',
      scenario: afterPauseOf('each follower', '{ wait: 1s }'),
      gives: { says: 'still false when `within` expired' },
    },
    {
      shows: 'a command that only sleeps explains nothing',
      scenario: afterPauseOf('each follower', '{ wait: 1s }', '{ host: c1, run: sleep 20 }'),
      gives: { says: 'still false when `within` expired' },
    },
    {
      shows: 'a later command has ended the answer',
      scenario: afterPauseOf(
        'any follower',
        '{ wait: 5s }',
        '{ host: leader QuorumPeerMain, run: pkill -9 java }',
      ),
      gives: 'nothing',
    },
    {
      shows: 'it keeps its quorum',
      scenario: afterPauseOf('any follower', '{ wait: 1s }'),
      gives: 'nothing',
    },
    {
      shows: 'there is a leader again in time',
      scenario: afterPauseOf('each follower', '{ wait: 20s }', '{ heal: all }'),
      gives: 'nothing',
    },
    {
      shows: 'a later fault has ended the answer',
      scenario: afterPauseOf(
        'any follower',
        '{ wait: 5s }',
        '{ fault: kill, process: leader QuorumPeerMain }',
      ),
      gives: 'nothing',
    },
  ];
}
