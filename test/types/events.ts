/** The emitters and the readers of an event are checked against the same declaration. */

import { expectTypeOf } from 'vitest';
import type { CheckWorld, System } from '../../core/plugin/index.ts';
import { runtimeTrace } from '../../core/simulator/host/event-writer.ts';
import type { RuntimeEvents } from '../../core/simulator/kernel/events.ts';
import type { Lane } from '../../core/simulator/kernel/lane.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { TimelineHost } from '../../core/timeline/timeline.ts';
import type { LinuxEvents } from '../../plugins/linux/trace.ts';
import { defineInvariant, traceIn, traceOf } from '../../plugins/yarn-ha/trace.ts';
import { traceOf as zooKeeperTraceOf } from '../../plugins/zookeeper/trace.ts';

export function emitsRuntimeEvents(lane: Lane, sys: System): void {
  lane.emit('fault/fired', { id: 'f1' });
  // @ts-expect-error: the id of a fault is a string
  lane.emit('fault/fired', { id: 1 });
  lane.emitWorded('timeline/step', { path: '1' }, { title: 'wait' });
  // @ts-expect-error: neither part has the path
  lane.emitWorded('timeline/step', { round: 1 }, { title: 'wait' });
  // @ts-expect-error: `lost` is missing
  runtimeTrace(sys).observe('workload/verified', { workload: 'w' });
}

export function readsRuntimeEvents({ kind, data }: TraceRecord, timeline: TimelineHost): void {
  if (kind === 'process/started') expectTypeOf(data.argv).toEqualTypeOf<readonly string[]>();
  timeline.on('role/state', (record) => expectTypeOf(record.data.rank).toBeNumber());
  // @ts-expect-error: without a test of the kind, a field may be anything
  data.program satisfies string;
  // @ts-expect-error: there is no such kind
  if (kind === 'process/startet') return;
}

export function emitsPluginEvents(sys: System): void {
  traceOf(sys).observe('application', { application: 'a', name: 'n', state: 'NEW' });
  // @ts-expect-error: there is no such event
  traceOf(sys).observe('write-ended', { epoch: 1 });
  // @ts-expect-error: the data is missing
  traceOf(sys).observe('yarn-ha/write-done');
  // @ts-expect-error: a zxid is a bigint
  zooKeeperTraceOf(sys).observe('zookeeper/logged', { zxid: 1 });
}

export function readsPluginEvents(world: CheckWorld): void {
  const [change] = traceIn(world).events('yarn-ha/application');
  expectTypeOf(change!.data.status).toEqualTypeOf<string | undefined>();

  const invariant = { summary: 'holds', start: () => 0 };
  defineInvariant({
    ...invariant,
    on: {
      activated: (_, { data }) => expectTypeOf(data.epoch).toBeNumber(),
      // @ts-expect-error: this event has no epoch
      node: (_, { data }) => data.epoch,
    },
  });
  // @ts-expect-error: there is no such event
  defineInvariant({ ...invariant, on: { deactivated() {} } });
}

/** Whether both have the same fields, and the type of each is at most narrower on one side. */
type Agree<A, B> = {
  [Field in keyof A | keyof B]: Field extends keyof A & keyof B
    ? A[Field] extends B[Field]
      ? true
      : B[Field] extends A[Field]
        ? true
        : false
    : false;
}[keyof A | keyof B];

/** The kinds that the Linux plugin describes to users otherwise than the runtime emits them. */
type Misdescribed = {
  [Kind in keyof LinuxEvents]: false extends Agree<LinuxEvents[Kind], RuntimeEvents[Kind]>
    ? Kind
    : never;
}[keyof LinuxEvents];

expectTypeOf<Misdescribed>().toBeNever();
