/** Trace events of YARN. */

import { type EventDefinition, type Type, t } from '../../core/plugin/index.ts';

/** Scenarios match these fields as longs, but they are emitted as numbers. */
const amount: (spec: { about: string }) => Type<number | bigint> = t.long;

const state = t.text({ about: 'the new state' });
const container = t.text({ about: 'the container ID' });
const attempt = t.text({ about: 'the attempt ID' });
const node = t.text({ about: 'the node ID' });
const memory = amount({ about: 'its memory, in MB' });
const epoch = t.int({ about: 'the epoch of the writer' });

export const events = {
  application: t.event(
    {
      application: t.text({ about: 'the application ID' }),
      name: t.text({ about: 'its name' }),
      state,
      status: t.text({
        about: 'the final status, if it is `FINISHED` without success',
        optional: true,
      }),
    },
    (event) => `${event.application} (${event.name}) is ${event.state}`,
    { importance: 'high' },
  ),
  attempt: t.event({ attempt, state }, (event) => `${event.attempt} is ${event.state}`, {
    isDamage: (event) => event.state === 'FAILED',
    importance: 'low',
  }),
  'attempt-begun': t.event(
    {
      attempt,
      failures: t.int({ about: 'attempts that have failed before it' }),
      most: t.int({ about: 'the limit of attempts' }),
    },
    (event) => `begins ${event.attempt}`,
    { importance: 'low' },
  ),
  node: t.event({ node, state }, (event) => `node ${event.node} is ${event.state}`, {
    isDamage: (event) => event.state === 'LOST' || event.state === 'UNHEALTHY',
    importance: 'high',
  }),
  'container-allocated': t.event(
    { container, node, memory, capacity: amount({ about: 'memory of the node, in MB' }) },
    (event) => `assigned ${event.container} to ${event.node}`,
    { importance: 'low' },
  ),
  'container-recovered': t.event(
    { container, node, memory },
    (event) => `learns that ${event.container} is running on ${event.node}`,
    { importance: 'low' },
  ),
  'container-completed': t.event(
    { container, exitStatus: t.int({ about: 'its exit status, or a negative reason' }) },
    (event) => `${event.container} ended with ${event.exitStatus}`,
    { importance: 'low' },
  ),
  'container-stopped': t.event(
    {
      container,
      why: t.oneOf(['asked', 'resync', 'shutdown'], { about: 'why the NodeManager stopped it' }),
    },
    (event) => `stops ${event.container}`,
    { importance: 'low' },
  ),
  'application-removed': t.event(
    { application: t.text({ about: 'the application ID' }) },
    (event) => `forgets ${event.application}, since too many applications have ended`,
    { importance: 'low' },
  ),
  activated: t.event(
    {
      epoch: t.int({ about: 'its number, counted in the state store' }),
      recovers: t.bool({ about: 'whether applications survive a failover' }),
      applications: t.list(t.text(), { about: 'the applications in the state store' }),
    },
    (event) => `knows ${event.applications.length} applications in epoch ${event.epoch}`,
    { importance: 'high' },
  ),
  'lock-held': t.event({}, () => 'holds the election lock', { importance: 'low' }),
  'contact-lost': t.event(
    { limitMs: amount({ about: 'how long it may stay active without ZooKeeper' }) },
    () => 'has lost its connection to ZooKeeper',
    { importance: 'high' },
  ),
  'write-begun': t.event({ epoch }, () => 'writes to the state store', { importance: 'low' }),
  'write-done': t.event({ epoch }, () => 'has written to the state store', { importance: 'low' }),
} satisfies Readonly<Record<string, EventDefinition>>;
