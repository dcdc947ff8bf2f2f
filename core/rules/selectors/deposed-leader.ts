/**
 * A process that is paused or cut off goes on calling itself the leader. `count: leader Role, is: 1` is then true while
 * nobody leads. The check observes this as a doubt, which counts only if leaving that process out would have changed
 * the verdict.
 *
 * A user's program declares no electorate, so for one of those, Quorate cannot tell a deposed leader. It notes the
 * signs of one instead.
 *
 * Decided in plugins/basics/checks/several-leaders.ts, plugins/basics/leaders.ts and plugins/programs/exclusive.ts.
 */

import { msg } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A check has counted leaders of which none can act. */
    'powerless-leaders': { role: string; hosts: readonly string[] };
    /** `cluster: whole` or `redundant` has held while a user's program had several leaders. */
    'several-leaders': { role: string; state: string; hosts: readonly string[] };
    /** A process printed the `line` of an exclusive state again, after another had, and without having left that state. */
    'acted-after-successor': { role: string; state: string; host: string; line: string };
  }
}

export const deposedLeader: Rule = {
  code: 'check/deposed-leader',
  effect: 'doubts',
  message: 'it counts the {role} on {hosts}, which is paused or cannot reach its quorum',
  hint: 'Write `except: old` to count the others, or `{ cluster: led }` for a working leader.',
  judge: {
    'powerless-leaders': ({ role, hosts }) => ({
      facts: { role, hosts: hosts.join(', ') },
    }),

    'several-leaders'({ role, state, hosts }) {
      const count = `{ count: ${state} ${role}, is: 1 }`;
      return {
        message: msg`[several-program-leaders] it passed while ${role} had several leaders, on ${hosts.join(', ')}`,
        hint: msg`[count-leaders-first] Wait for \`${count}\` first. If several leaders are intended, waive this note with \`without\`.`,
      };
    },

    'acted-after-successor': ({ role, state, host, line }) => ({
      message: `${role} on ${host} acted as ${state} ("${line}") after another process had, and never left that state in between`,
      hint: 'This is a split brain, unless it was elected again. If it was, add the line with which it steps down to `states`.',
    }),
  },
};

export function examples(): Example[] {
  const timeline = (paused: string) => `
    timeline:
      - { fault: pause, process: ${paused} QuorumPeerMain }
      - { expect: { count: leader QuorumPeerMain, is: 1 }, for: 1s }
  `;
  const several = {
    kind: 'several-leaders',
    role: 'Db',
    state: 'primary',
    hosts: ['m1', 'm2'],
  } as const;
  return [
    {
      shows: 'the only leader is paused',
      scenario: timeline('leader'),
      gives: { says: 'which is paused' },
    },
    {
      shows: 'a paused follower leaves the leader its quorum',
      scenario: timeline('any follower'),
      gives: 'nothing',
    },
    {
      shows: 'two leaders cannot act',
      observation: {
        kind: 'powerless-leaders',
        role: 'NameNode',
        hosts: ['m1', 'm2'],
      },
      gives: { says: 'NameNode on m1, m2' },
    },
    {
      shows: 'a program has two leaders',
      observation: several,
      gives: { says: 'Db had several leaders, on m1, m2' },
    },
    {
      shows: 'the hint has the check to wait for',
      observation: several,
      gives: { says: '{ count: primary Db, is: 1 }' },
    },
    {
      shows: 'an old leader acts again',
      observation: {
        kind: 'acted-after-successor',
        role: 'Db',
        state: 'primary',
        host: 'm1',
        line: 'commit',
      },
      gives: { says: 'Db on m1 acted as primary ("commit")' },
    },
  ];
}
