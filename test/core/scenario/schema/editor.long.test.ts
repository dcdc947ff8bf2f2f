/** Tests the schemas of this package with the YAML language server that editors use. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Editor, type Mark } from './editor.ts';

let editor: Editor;
beforeAll(async () => {
  editor = await Editor.start();
});
afterAll(() => editor.stop());

const HEAD = 'cluster: ./cluster.yaml\ntimeline:\n';

/** The labels of the completions at `|`, in order. */
async function offered(kind: string, text: string): Promise<string[]> {
  return (await editor.complete(kind, text)).map(({ label }) => label);
}

async function problems(kind: string, text: string): Promise<Pick<Mark, 'marked' | 'message'>[]> {
  const { marks } = await editor.open(kind, text);
  return marks.map(({ marked, message }) => ({ marked, message }));
}

describe('completion', () => {
  test('completion offers the verbs in a step, with their descriptions', async () => {
    const items = await editor.complete('scenario', `${HEAD}  - |`);
    const labels = items.map(({ label }) => label);
    expect(labels.slice(0, 3)).toEqual(['run', 'type', 'transcript']);
    expect(labels).toEqual(expect.arrayContaining(['expect', 'wait', 'fault', 'heal', 'use']));
    const run = items.find(({ label }) => label === 'run');
    expect(run).toMatchObject({ insertText: 'run: ' });
    expect(JSON.stringify(run?.documentation)).toContain('Runs shell commands');
  });

  test("completion offers only the current verb's modifiers, and no second verb", async () => {
    const labels = await offered('scenario', `${HEAD}  - run: jps\n    |`);
    expect(labels).toEqual(expect.arrayContaining(['host', 'expect', 'within', 'exit', 'as']));
    for (const other of ['run', 'wait', 'content', 'for', 'repeat']) {
      expect(labels).not.toContain(other);
    }
  });

  test("completion offers the faults, and the selected fault's options", async () => {
    const faults = await offered('scenario', `${HEAD}  - fault: |`);
    expect(faults).toEqual(expect.arrayContaining(['kill', 'partition', 'disk', 'expire-session']));
    const options = await offered('scenario', `${HEAD}  - fault: disk\n    |`);
    expect(options.slice(0, 5)).toEqual(['host', 'is', 'dir', 'free', 'factor']);
    expect(options).not.toContain('between');
    expect(await offered('scenario', `${HEAD}  - fault: disk\n    is: |`)).toEqual([
      'full',
      'slow',
      'hung',
      'failing',
    ]);
  });

  test("completion offers checks, the selected check's options, and an event's fields", async () => {
    const checks = await offered('scenario', `${HEAD}  - expect:\n      |`);
    expect(checks).toEqual(expect.arrayContaining(['znode', 'count', 'role', 'event', 'not']));
    const znode = await offered('scenario', `${HEAD}  - expect:\n      - znode: /a\n        |`);
    expect(znode).toEqual(expect.arrayContaining(['exists', 'is', 'owner', 'seen-from']));
    const event = `${HEAD}  - expect:\n      - event: zookeeper/elected\n        |`;
    expect(await offered('scenario', event)).toEqual(
      expect.arrayContaining(['leader', 'round', 'host', 'times']),
    );
  });

  test('completion offers roles with their states for a selector, and no booleans', async () => {
    const labels = await offered('scenario', `${HEAD}  - run: jps\n    host: |`);
    expect(labels).toEqual(expect.arrayContaining(['all', 'leader QuorumPeerMain']));
    expect(await offered('scenario', `${HEAD}  - run: jps\n    note: |`)).toEqual([]);
  });

  test('completion offers the zoo.cfg properties with their defaults', async () => {
    const items = await editor.complete('cluster', 'hosts: [m1]\nconf:\n  zoo.cfg:\n    |');
    const inserted = new Map(items.map(({ label, insertText }) => [label, insertText]));
    expect([...inserted.keys()]).toEqual(expect.arrayContaining(['tickTime', 'dataDir']));
    expect(inserted.get('maxClientCnxns')).toBe('maxClientCnxns: ${1:60}');
  });
});

describe('hover', () => {
  test("hover shows a keyword's description and an example", async () => {
    const shown = await editor.hover(
      'scenario',
      `${HEAD}  - host: m1\n    wi|thin: 5s\n    run: jps`,
    );
    expect(shown).toContain('#### within');
    expect(shown).toContain('How long to wait for the expected result');
    expect(shown).toContain('```yaml\nwithin: 1s..6s\n```');
  });

  test("hover shows a configuration property's unit and default", async () => {
    const shown = await editor.hover(
      'cluster',
      'hosts: [m1]\nconf:\n  zoo.cfg:\n    tick|Time: 2000',
    );
    expect(shown).toContain('#### tickTime');
    expect(shown).toMatch(/Length of a tick, the unit for the other timeouts/);
    expect(shown).toContain('In milliseconds. Default: `3000`.');
  });

  test('hover shows what a fault does, and what an option is for', async () => {
    const fault = await editor.hover('scenario', `${HEAD}  - fault: k|ill\n    process: x`);
    expect(fault).toContain('* `kill`: Kills a process with SIGKILL.');
    const option = `${HEAD}  - { fault: delay, b|y: 5ms, between: [m1, rest] }`;
    expect(await editor.hover('scenario', option)).toContain(
      'The one-way delay added to each packet.',
    );
  });

  test('hover shows how an event is worded in reports', async () => {
    const event = `${HEAD}  - expect: { event: zookeeper/el|ected, leader: 1 }`;
    expect(await editor.hover('scenario', event)).toContain('elected server <leader>');
  });
});

describe('problems', () => {
  test('the editor reports no problems in a valid file', async () => {
    const text = `${HEAD}  - { host: m1, run: jps, expect: 0 }\n  - { wait: "\${{ params.x }}" }\n`;
    expect(await problems('scenario', text)).toEqual([]);
    const cluster = 'hosts: { m1: , m2: {} }\nconf: { zoo.cfg: { tickTime: 2000 } }\n';
    expect(await problems('cluster', cluster)).toEqual([]);
  });

  test('the editor marks a misspelt modifier, and lists the allowed ones', async () => {
    expect(await problems('scenario', `${HEAD}  - { host: m1, run: jps, whitin: 5s }`)).toEqual([
      {
        marked: 'whitin',
        message: expect.stringMatching(/^`run` takes `host`, .*`within`/),
      },
    ]);
  });

  test("the editor explains what to use instead of another verb's modifier", async () => {
    const text = `${HEAD}  - { expect: { znode: /a, exists: true }, host: m1 }`;
    expect(await problems('scenario', text)).toEqual([
      {
        marked: 'host',
        message: 'Write the host inside the check: `{ role: …, host: m1, is: … }`.',
      },
    ]);
  });

  test('the editor marks a misspelt verb', async () => {
    expect(await problems('scenario', `${HEAD}  - { host: m1, rnu: jps }`)).toEqual([
      { marked: 'rnu', message: expect.stringContaining('A step has one verb: `run`') },
    ]);
  });

  test('the editor marks the second of two verbs', async () => {
    expect(await problems('scenario', `${HEAD}  - { host: m1, run: jps, wait: 5s }`)).toEqual([
      {
        marked: 'wait',
        message: 'A step has one verb, and this one has `run`. Make two steps of it.',
      },
    ]);
  });

  test('the editor lists the valid values for an invalid choice', async () => {
    expect(await problems('scenario', `${HEAD}  - { fault: disk, host: m1, is: hugn }`)).toEqual([
      { marked: 'hugn', message: expect.stringMatching(/"full", "slow", "hung", "failing"/) },
    ]);
  });

  test('the editor shows the format for a duration without a unit', async () => {
    expect(await problems('cluster', 'hosts: [m1]\nnetwork: { latency: 5 }')).toEqual([
      { marked: '5', message: expect.stringContaining('A duration with its unit: `500us`') },
    ]);
  });

  test('the editor marks an invalid check option', async () => {
    const text = `${HEAD}  - expect: { znode: /a, exist: true }`;
    expect(await problems('scenario', text)).toEqual([
      { marked: 'exist', message: expect.stringContaining('`znode` takes `exists`') },
    ]);
  });

  test('the editor marks an invalid event field', async () => {
    const text = `${HEAD}  - expect: { event: zookeeper/elected, ledaer: 1 }`;
    expect(await problems('scenario', text)).toEqual([
      { marked: 'ledaer', message: expect.stringContaining('takes `leader`, `round`') },
    ]);
  });

  test('the editor marks an invalid property value', async () => {
    expect(await problems('cluster', 'hosts: [m1]\nconf: { zoo.cfg: { tickTime: fast } }')).toEqual(
      [{ marked: 'fast', message: 'An integer.' }],
    );
  });

  test('the editor says where a cluster key belongs if it appears in a scenario', async () => {
    expect(await problems('scenario', `hosts: [m1]\n${HEAD}  - wait: 1s`)).toEqual([
      { marked: 'hosts', message: expect.stringContaining('`cluster: { extends: …, … }`') },
    ]);
  });
});
