/** Trace events of service failover. */

import { type EventDefinition, t } from '../../../core/plugin/index.ts';

const target = t.text({ about: 'the service: `NameNode at m1/192.168.0.2:9000`' });
const path = t.text({ about: 'the znode' });
const why = t.text({ about: 'why' });

export const haEvents = {
  'lock-won': t.event(
    {
      path,
      session: t.long({ about: 'the session that holds it' }),
      stale: t.bool({ about: 'set if the elector has another session by then', optional: true }),
    },
    ({ path: znode }) => `won ${znode}`,
    { importance: 'high' },
  ),
  'lock-lost': t.event({ path, why }, (event) => `released ${event.path}: ${event.why}`, {
    importance: 'high',
  }),
  'breadcrumb-found': t.event(
    {
      path,
      data: t.text({ about: 'its bytes in hexadecimal; empty if there is none' }),
      fences: t.bool({
        about: '`false` if the service keeps an old active out by itself',
        optional: true,
      }),
    },
    (event) => (event.data === '' ? `did not find ${event.path}` : `found ${event.path}`),
    { importance: 'low' },
  ),
  'breadcrumb-written': t.event(
    { path, data: t.text({ about: 'its bytes, in hexadecimal' }) },
    (event) => `wrote ${event.path}`,
    { importance: 'low' },
  ),
  fencing: t.event(
    {
      target,
      method: t.text({ about: '`graceful`, or the method with its argument' }),
      outcome: t.oneOf(['fenced', 'failed'], { about: 'whether it is harmless now' }),
    },
    (event) =>
      `${event.method}: ${event.target} ${event.outcome === 'fenced' ? 'is fenced' : 'is not fenced'}`,
    { importance: 'high' },
  ),
  health: t.event(
    { target, state: t.text({ about: 'its health, as the monitor sees it' }) },
    (event) => `${event.target} is ${event.state}`,
    { importance: 'high' },
  ),
  'transition-asked': t.event(
    { target, state: t.text({ about: 'what it is to become' }) },
    (event) => `asked ${event.target} to become ${event.state}`,
    { importance: 'low' },
  ),
  'transition-failed': t.event(
    { target, state: t.text({ about: 'what it was to become' }), why },
    (event) => `${event.target} did not become ${event.state}: ${event.why}`,
  ),
  'became-active': t.event({ target }, (event) => `made ${event.target} active`),
  'became-standby': t.event({ target }, (event) => `left ${event.target} in standby`),
} satisfies Readonly<Record<string, EventDefinition>>;
