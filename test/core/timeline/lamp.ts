/** Tiny scenarios for the tests of steps and checks: two hosts, and a lamp whose check says what a command tells it to. */

import { definePlugin, t } from '../../../core/plugin/index.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { play } from '../../support/play.ts';

/** `dim` is on by the letter of the check, and `dark` is off; both are doubted. */
const VERDICTS: Readonly<Record<string, object>> = {
  on: { holds: true },
  off: { holds: false, violations: [{ kind: 'no-leader', role: 'Lamp', state: 'on' }] },
  hidden: { holds: 'unknown' },
  dim: {
    holds: true,
    doubt: {
      meant: false,
      observation: { kind: 'true-on-some-hosts', hosts: ['m1'], selector: 'all' },
    },
  },
  dark: {
    holds: false,
    doubt: {
      meant: true,
      observation: { kind: 'true-on-some-hosts', hosts: ['m1'], selector: 'all' },
    },
  },
  one: { holds: 1 },
  zero: { holds: 0 },
  listed: { holds: [] },
  vague: { holds: undefined },
};

const lamp = definePlugin({
  name: 'lamp',
  summary: 'A lamp on each host',
  events: { turned: t.event({ to: t.text() }, ({ to }) => `turns the lamp ${to}`) },
  configuration: {
    'lamp.cfg': { format: 'properties', path: '/etc/lamp.cfg', keys: {} },
    'lamp.xml': {
      format: 'hadoop-xml',
      path: '/etc/lamp.xml',
      keys: {},
      renamed: { old: 'new', older: 'new', other: 'unrelated' },
    },
  },
  commands: {
    turn: {
      summary: 'Turns the lamp to each of these states, one each second',
      usage: 'turn STATE…',
      async main(sys) {
        for (const [at, to] of sys.argv.slice(1).entries()) {
          if (at > 0) await sys.sleep(1_000);
          sys.observe('turned', { to });
        }
      },
    },
  },
  expectations: {
    lit: {
      summary: 'Checks the lamp of a host',
      options: { lit: t.selector() },
      example: { 'lamp/lit': 'm1' },
      check({ lit }, world) {
        const hosts = world.hosts(lit);
        const events = world.all('turned').filter(({ host }) => hosts.includes(host));
        const state = String(events.at(-1)?.data.to ?? 'off');
        if (state === 'broken') throw new Error('the check is broken');
        if (state === 'curious') world.any('host/powered-off');
        if (state === 'fading') return { holds: world.now - events.at(-1)!.time < 1e6, saw: state };
        const absent = events.length === 0 ? 'no lamp was turned' : undefined;
        return { holds: false, saw: state, absent, evidence: events, ...VERDICTS[state] };
      },
    },
  },
  faults: {
    draught: {
      summary: 'Has an effect if a lamp is turned while it lasts',
      options: {},
      example: { fault: 'lamp/draught' },
      begin() {},
      end() {},
      tookEffect: (trace) => trace.any('turned'),
    },
    knock: {
      summary: 'Is over at once',
      options: {},
      example: { fault: 'lamp/knock' },
      begin() {},
    },
  },
  invariants: {
    safe: {
      summary: 'no lamp burns',
      start: () => ({}),
      on: {
        turned(_, { host, data }, fail) {
          if (data.to === 'burning') fail(`that of ${host} does`);
        },
      },
    },
  },
});

/** The check of the lamp of m1. */
export const LIT = '{ lamp/lit: m1 }';

/** A step that turns the lamp of m1 in the background: at once, and then each second. */
export function turning(states: string): string {
  return `{ host: m1, run: "turn ${states} &", as: start }`;
}

/** Each step is on a line of its own, from line 2 on. `more` has further keys of the scenario. */
export async function runSteps(steps: readonly string[], more = '', conf: object = {}) {
  const text = `timeline:\n${steps.map((step) => `  - ${step}\n`).join('')}${more}\n`;
  const cluster = { plugins: ['lamp'], hosts: ['m1', 'm2'], conf };
  return play(text, { cluster, plugins: [lamp] });
}

export async function resultOf(...words: Parameters<typeof runSteps>): Promise<ScenarioResult> {
  return (await runSteps(...words)).result;
}

export async function failureOf(...words: Parameters<typeof runSteps>) {
  return (await resultOf(...words)).failure;
}

/** The message of the failure, or else `passed` and the codes of the notes. Times are cut to whole seconds. */
export async function verdictOf(...words: Parameters<typeof runSteps>): Promise<string> {
  const { failure, vacuous } = await resultOf(...words);
  const verdict =
    failure?.message ?? ['passed', ...vacuous.flatMap(({ code }) => code ?? [])].join(' ');
  return verdict.replace(/\d+\.\d{3} s/g, (time) => `${Math.round(Number.parseFloat(time))} s`);
}
