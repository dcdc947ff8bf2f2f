/** The law: loading a plugin from a factory, instead of from a file, changes no verdict. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { type PluginDefinition, play } from '../../../features/test-api/index.ts';
import '../../support/seed.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-law-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Ways to define `next`, which counts from 1. */
const COUNTERS = {
  variable: 'let n = 0; const next = () => ++n;',
  field: 'class Ids { #n = 0; next = () => ++this.#n; } const { next } = new Ids();',
};

interface Case {
  /** The body of a function that returns the plugin. Only one process uses its state, which a file would not share. */
  readonly body: string;
  readonly roles: readonly string[];
  readonly timeline: readonly object[];
}

const FAULTS = [
  { fault: 'delay', between: ['c1', 'm1'], by: '1ms' },
  { fault: 'unresolvable', host: 'm1' },
];

function ticketCase(counter: string, fault: object, claim: string): Case {
  const ticket = "{ summary: 'Opens', usage: 'ticket', main: (sys) => sys.print('T-' + next()) }";
  return {
    body: `${counter} return { name: 'stub', summary: 'A stub', commands: { ticket: ${ticket} } };`,
    roles: [],
    timeline: [{ host: 'c1', run: 'ticket', expect: 'T-1' }, fault, { expect: { cluster: claim } }],
  };
}

function storeCase(isFull: boolean, flushMs: number): Case {
  const main = `async main(sys) { sys.state('up'); do await sys.sleep(${flushMs}); while (!${isFull}); return 1; }`;
  const store = `{ summary: 'Exits once its disk is full', states: ['up'], ${main} }`;
  return {
    body: `return { name: 'stub', summary: 'A stub', roles: { Store: ${store} } };`,
    roles: ['Store'],
    timeline: [
      { fault: 'partition', between: ['c1', 'm1'] },
      { expect: { role: 'Store', host: 'c1', is: 'up' } },
    ],
  };
}

let files = 0;

async function expectSameVerdicts({ body, roles, timeline }: Case, options: object): Promise<void> {
  const filename = join(folder, `stub-${files++}.js`);
  writeFileSync(filename, `function create() { ${body} }\nexport default create();\n`);
  const create = compileFunction(body, [], { filename }) as () => PluginDefinition;
  const verdictOf = async (paths: string[], plugins: (typeof create)[]) => {
    const hosts = { m1: { roles: ['QuorumPeerMain'] }, c1: { roles } };
    const cluster = { plugins: ['zookeeper', ...paths], hosts };
    const { passed, failure } = await play({ cluster, timeline }, { ...options, plugins });
    return { passed, kind: failure?.kind, by: failure?.by };
  };
  const ofFile = await verdictOf([filename], []);
  expect(await verdictOf([], [create])).toEqual(ofFile);
}

const OPTIONS = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  strict: fc.boolean(),
});

/** Each kind of plugin gets one false claim, and then generated cases. */
function assertLaw(cases: fc.Arbitrary<Case>, falseClaim: Case, offset: number): Promise<void> {
  return fc.assert(fc.asyncProperty(cases, OPTIONS, expectSameVerdicts), {
    seed: (fc.readConfigureGlobal().seed ?? 1) + offset,
    numRuns: 4,
    endOnFailure: true,
    examples: [[falseClaim, { seed: 1, strict: true }]],
  });
}

for (const [offset, [name, counter]] of Object.entries(COUNTERS).entries()) {
  test(`a command that counts gets the verdict of its file: ${name}`, () => {
    const cases = fc
      .tuple(fc.constantFrom(...FAULTS), fc.constantFrom('serving', 'led'))
      .map((drawn) => ticketCase(counter, ...drawn));
    return assertLaw(cases, ticketCase(counter, FAULTS[1]!, 'serving'), offset);
  });
}

test('a role that may exit later gets the verdict of its file', () => {
  const cases = fc
    .tuple(fc.boolean(), fc.integer({ min: 5_000, max: 400_000 }))
    .map((drawn) => storeCase(...drawn));
  return assertLaw(cases, storeCase(true, 300_000), 0);
});
