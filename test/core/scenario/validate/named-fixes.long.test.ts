/** Usual slips of a first scenario, whose messages must name the fix. */

import { describe, expect, test } from 'vitest';
import { noteToProblem } from '../../../../core/result/stored-notes.ts';
import { readYaml } from '../../../../core/scenario/load/read-yaml.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { play } from '../../../../features/test-api/index.ts';

const load = (text: string) => loadScenarios(['s.yaml'], { texts: new Map([['s.yaml', text]]) });

describe('indentation errors', () => {
  const LINES = `name: a test
cluster:
  extends: quorate/zookeeper
  conf:
    zoo.cfg:
      tickTime: 1000
      initLimit: 5
  hosts:
    m4: { roles: [QuorumPeerMain] }
    m5: {}
timeline:
  - { fault: kill, process: leader QuorumPeerMain }
  # a comment
  - host: m1
    run: |
      jps
      hostname
    within: 5s
  - wait: 1s
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - count: follower QuorumPeerMain
        is: 1
    within: 60s`.split('\n');
  const said = (lines: readonly string[], end = '\n') =>
    readYaml('s.yaml', lines.join(end)).problems.map(({ at, hint }) => `${at.line}: ${hint}`);

  test.each([
    ['one blank too many', (line: string) => ` ${line}`, '\n'],
    ['one blank too few', (line: string) => line.replace(/^ /, ''), '\r\n'],
    ['a tab', (line: string) => line.replace(/^ +/, '\t'), '\n'],
    ['a tab after blanks', (line: string) => line.replace(/ {2}(?=\S)/, '\t'), '\n'],
  ])('%s is reported with its line and the correct indentation', (_, spoil, end) => {
    const found = LINES.map((line, at) => ({
      wanted: [expect.stringMatching(`^${at + 1}: .*by ${line.search(/\S/)} spaces`)],
      got: said(LINES.with(at, spoil(line)), end),
    }));
    // Other changes leave valid YAML.
    const refused = found.filter(({ got }) => got.length > 0);
    expect(refused.length).toBeGreaterThan(14);
    expect(refused.map(({ got }) => got)).toEqual(refused.map(({ wanted }) => wanted));
  });

  test('misaligned items are reported once each, with the line to align them to', () => {
    const lines = LINES.map((line, at) => (at >= 13 && at <= 17 ? `  ${line}` : line));
    expect(said(lines.with(3, '   conf:'))).toEqual([
      '4: indent it by 2 spaces to line up with line 3',
      '14: indent it by 2 spaces to line up with line 12',
    ]);
  });

  test('indentation is not blamed for a different mistake on the line', () => {
    const lines = ['- run: |', '    a: b', '  name: this: that'];
    expect(said(lines)).toEqual(["3: write `name: 'this: that'`"]);
  });

  test('a key that is empty because the next line is not indented gets a matching hint', () => {
    expect(said(['cluster:', 'hosts: [m1]'])).toEqual([expect.stringContaining('indent them')]);
  });
});

test.each([
  ['dfs.replication: 2', '`conf: { hdfs-site.xml: { dfs.replication: … } }`'],
  ['fs.defaultFS: hdfs://m1', '`conf: { core-site.xml: { fs.defaultFS: … } }`'],
  ['tickTime: 1000', '`conf: { zoo.cfg: { tickTime: … } }`'],
  ['my.key: 1', '`conf: { FILE: { my.key: … } }`'],
  ['hdfs-sit.xml: { a: b }', 'did you mean `hdfs-site.xml`?'],
  ['yarn-site.xml: ./yarn-site.xml', /Load the plugin|did you mean/],
])('`%s` directly under `conf` gets the hint %s', async (entry, hint) => {
  const { problems } = await load(`extends: quorate/hdfs-ha-tuned\nconf: { ${entry} }`);
  expect(problems.map((problem) => problem.hint)).toEqual([expect.stringMatching(/./)]);
  expect(problems[0]!.hint).toMatch(hint);
});

test.each(['orders.yaml: ./orders.yaml', 'orders: { limit: 3 }'])(
  '`%s` under `conf` is not mistaken for a property',
  async (entry) => {
    const { problems } = await load(`hosts: [m1]\nconf: { ${entry} }`);
    expect(problems.map(({ hint }) => hint)).toEqual([expect.stringContaining('Load the plugin')]);
  },
);

describe('`{{ x }}` without `$`', () => {
  const withStep = (step: string) => `cluster: quorate/zookeeper
params: { pause: 1s }
let: { old: leader QuorumPeerMain }
timeline:
  - { host: m1, run: hostname, as: asked }
  - ${step}`;

  test.each([
    ['{ host: {{ old }}, run: jps }', 'write `host: old`'],
    ['{ host: "{{ old }}", run: jps }', 'use `old` without braces'],
    ['{ host: "{{ asked.stdout }}", run: jps }', 'write `${{ asked.stdout }}`'],
    ['{ host: m1, run: ssh {{ old.host }} jps }', '`"${{ old.host }}"`'],
    ['host: m1\n    run: jps\n    expect: {{ asked.stdout }}', '`"${{ asked.stdout }}"`'],
    ['wait: "{{ params.pause }}"', 'write `${{ params.pause }}`'],
  ])('`{{ x }}` without `$` is rejected in %j, with the fix', async (step, hint) => {
    const { problems } = await load(withStep(step));
    expect(problems.map((problem) => problem.hint)).toEqual([expect.stringContaining(hint)]);
  });

  test.each([
    ['{ host: m1, run: "ssh {{ old }} jps" }', ['${{ old.host }}']],
    ['{ host: m1, run: jps, expect: "{{ asked.stdout }}" }', ['${{ asked.stdout }}']],
    ['{ host: m1, run: "sleep {{params.pause}}" }', ['${{params.pause}}']],
    ['{ each: { n: [1] }, steps: [{ host: m1, run: "echo {{ n }}" }] }', ['${{ n }}']],
    ['{ host: m1, run: "echo {{ .Name }} {{ user }} {{ old | upper }} ${{ old.host }}" }', []],
    ['{ host: m1, write: /tmp/a.j2, content: "leader={{ old }}" }', []],
  ])('`{{ x }}` without `$` stays literal in %j, with notes for %j', async (step, meant) => {
    const { problems, scenarios } = await load(withStep(step));
    expect(problems).toEqual([]);
    const notes = (scenarios[0]!.notes ?? [])
      .filter(({ code }) => code !== 'check/unused-param')
      .map((note) => noteToProblem(note).hint);
    expect(notes).toEqual(meant.map((text) => expect.stringContaining(`Write \`${text}\``)));
  });

  test.each([
    [{ run: "echo '{{ old }}'", expect: '{{ old }}' }, true],
    [{ run: "echo a | grep '{{ old }}'", exit: 1 }, true],
    [{ run: 'ls {{ old }}', exit: 'nonzero' }, false],
  ])('with `--strict`, missing `$` in %j passes: %s', async (step, passes) => {
    const run = await play(
      {
        cluster: { plugins: [], hosts: ['m1'] },
        let: { old: 'm1' },
        timeline: [{ host: 'm1', ...step }],
      },
      { strict: true },
    );
    expect(run.result.passed).toBe(passes);
  });
});

test("a server that fails to start is reported at the scenario's `cluster` line", async () => {
  const run = await play({
    name: 'no start',
    cluster: { hosts: ['m1'], conf: { 'zoo.cfg': { clientPortAddress: '10.9.9.9' } } },
    timeline: [{ wait: '1s' }],
  });
  const { failure, file } = run.result;
  expect(failure).toMatchObject({ at: { file }, remark: 'this cluster does not start' });
});
