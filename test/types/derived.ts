/** All that a declaration has compiles inside `definePlugin` too, with the types of the plugin. */

import {
  type CheckWorld,
  type ClusterPlan,
  defineInvariant,
  definePlugin,
  type System,
  type TraceEvent,
  t,
} from 'quorate/plugin';

const events = { voted: t.event({ term: t.int() }, ({ term }) => `votes in ${term}`) };

export const votes = definePlugin({
  name: 'votes',
  summary: 'Counts votes',
  events,
  invariants: {
    few: {
      summary: 'There are no more votes than hosts',
      start: (cluster) => ({ left: cluster?.hosts.length ?? 0 }),
      background: {
        'process/exited': (state) => void state.left++,
        voted(state, { data }) {
          state.left += data.term;
          // @ts-expect-error the event has no such field
          data.trem;
        },
      },
      on: { voted: (state, _, fail) => void (--state.left < 0 && fail('one too many', 'a hint')) },
      afterLoss: (state, hosts) => void hosts.slice(state.left),
      excused: (state) => (state.left > 0 ? 'some are left' : undefined),
    },
    plain: {
      summary: 'Its state is checked',
      start: (cluster?: ClusterPlan) => ({ hosts: cluster?.hosts }),
      on: {},
      background: {
        // @ts-expect-error the state has no such member
        voted: (state) => state.left,
      },
    },
  },
});

interface Seen {
  count: number;
}

const hasVote = (world: CheckWorld, kind: string) => world.any(kind);

/** Forms that compiled with earlier releases. */
export const released = definePlugin({
  name: 'released',
  summary: 'Annotates its parameters',
  events,
  commands: { vote: { summary: 'Votes', usage: 'vote', main: (sys: System) => sys.print('yes') } },
  expectations: {
    voted: {
      summary: 'Somebody has voted',
      options: { voted: t.text() },
      example: { voted: 'votes/voted' },
      furtherProbes: ({ voted }, world) => (world.any(voted) ? [] : []),
      check: ({ voted }, world: CheckWorld) => ({ holds: hasVote(world, voted), saw: '' }),
    },
  },
  invariants: {
    annotated: {
      summary: 'Counts',
      start: (): Seen => ({ count: 0 }),
      on: { voted: (state: Seen, _: TraceEvent, fail: (why: string) => void) => fail(`${state}`) },
      background: { voted: (state: Seen, event: TraceEvent) => void [state.count, event.pid] },
      excused: (state) => `${(state as Seen).count}`,
    },
    apart: defineInvariant({
      summary: 'Is declared apart',
      start: (cluster) => ({ hosts: cluster?.hosts.length }),
      on: { voted: (state) => void state.hosts },
    }),
  },
});
