/** What the timeouts of a quorum member wait for. */

import { msg } from '../../base/errors/message.ts';
import type { TimerOrigin } from '../../simulator/host/system.ts';

export type QuorumWait = Pick<TimerOrigin, 'label' | 'description'>;

export const WAITS = {
  leader: {
    label: 'no packet from the leader',
    description: msg`[awaits-leader] a packet from the leader`,
  },
  learner: {
    label: 'no packet from a learner',
    description: msg`[awaits-learner] a packet from a learner`,
  },
  observer: {
    label: 'no packet from an observer',
    description: msg`[awaits-observer] a packet from an observer`,
  },
  join: { label: 'a quorum to join', description: msg`[awaits-join] a quorum to join` },
  epoch: {
    label: 'a quorum to accept the epoch',
    description: msg`[awaits-epoch] a quorum to accept the epoch`,
  },
  synchronisation: {
    label: 'a quorum to synchronise',
    description: msg`[awaits-synchronisation] a quorum to synchronise`,
  },
  response: {
    label: 'no word from a quorum',
    description: msg`[no-quorum-response] a response from a quorum`,
  },
} satisfies Record<string, QuorumWait>;
