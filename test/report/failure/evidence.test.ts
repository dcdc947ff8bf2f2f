/** The default screen has the evidence of the failed check, and advice that can help. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../core/plugin/index.ts';
import { drawShortEnd, drawShortFailure } from '../../../report/failure/short-failure.ts';
import { styleFor } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';

const LOG_LINE = `${'a long prefix '.repeat(12)}evicted tenant 42`;

const evictor = () =>
  definePlugin({
    name: 'evictor',
    summary: 'Evicts a tenant',
    events: {
      evicted: t.event(
        { reason: t.text(), token: t.text(), url: t.text(), peers: t.list(t.text()) },
        () => 'evicts a tenant',
      ),
    },
    roles: {
      Evictor: {
        summary: 'Evicts once',
        states: ['serving'],
        jvm: false,
        async main(sys) {
          sys.state('serving');
          await sys.sleep(5_000);
          sys.observe('evicted', {
            reason: 'quota',
            token: 'MadeUp4711',
            url: 'db://ann:MadeUp4712@s1',
            peers: ['s1', 's2'],
          });
          for (const line of [LOG_LINE, 'one', 'two', 'three']) sys.print(line);
          return sys.forever();
        },
      },
    },
  });

const WAIT = { wait: '9s' };

async function screenOf(scenario: object): Promise<string> {
  const cluster = { hosts: { 's[1:2]': { roles: 'Evictor' } } };
  const { result } = await play({ cluster, timeline: [WAIT], ...scenario }, { plugins: [evictor] });

  const style = styleFor(false);
  const start = drawShortFailure(result, { style, columns: 80, readFile: () => undefined });
  return [...start, ...drawShortEnd(result.failure!, style)].join('\n');
}

const forbidding = (check: object) => [
  { never: check },
  { always: { not: check } },
  { eventually: { not: check } },
  { eventually: [{ count: 'Evictor', is: 3 }, { not: check }] },
  { timeline: [{ expect: { not: check }, for: '9s' }] },
];

test.each(forbidding({ event: 'evictor/evicted' }))(
  '%j shows the fields of the event, but no secret',
  async (scenario) => {
    expect(await screenOf(scenario)).toContain(
      '{ reason: quota, token: …, url: …, peers: [s1, s2] }',
    );
  },
);

const LOG = { log: 'each Evictor', contains: 'evicted' };

test.each(forbidding(LOG))('%j shows the whole line', async (scenario) => {
  expect(await screenOf(scenario)).toContain(LOG_LINE);
});

test.each([
  [{ for: '1s' }, true],
  [{}, false],
])(
  'after a power failure with %j, the advice is to start the daemon: %s',
  async (duration, isAdvised) => {
    const fault = { fault: 'power-off', host: 's2', ...duration };
    const screen = await screenOf({
      timeline: [fault, WAIT, { expect: { count: 'Evictor', is: 2 } }],
    });
    expect(screen.includes('`heal: daemons`')).toBe(isAdvised);
  },
);
