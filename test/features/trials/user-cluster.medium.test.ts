/** The user's cluster: how it is read, copied, patched and described. Nothing runs. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import { type ClusterDraft, clusterFiles } from '../../../features/trials/cluster-files.ts';
import { patchCluster } from '../../../features/trials/patch.ts';
import {
  clusterName,
  collectReplayFiles,
  describeBrokenService,
  otherHarmChecks,
  otherHarmsSection,
} from '../../../features/trials/report.ts';
import {
  guessedDaemons,
  readUserCluster,
  requireDaemons,
} from '../../../features/trials/target.ts';
import {
  configuredValue,
  findKeysInLog,
  ignoredKeys,
  listImportantWarnings,
  warningsInLog,
} from '../../../features/trials/user-keys.ts';
import type { OtherHarm } from '../../../features/trials/verdict.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { project, zooCfg } from '../assess/project.ts';
import { lost } from './scripted.ts';

const PLUGINS = 'plugins: [zookeeper]\n';
const ONE_HOST = `${PLUGINS}hosts: [z1]\n`;

async function read(files: Record<string, string>, path = Object.keys(files)[0]!) {
  const { folder } = project(files);
  const target = await readUserCluster(join(folder, path));
  if ('problems' in target) throw new Error(target.problems[0]!.message);
  const { cluster } = target;
  const draft: ClusterDraft = {
    original: cluster,
    hosts: cluster.model.hosts,
    secrets: new Secrets(),
    edits: [],
  };
  const short = (text: string) => text.replace(/\S*quorate-assess-\w+\//g, '');
  return { ...target, folder, draft, short };
}

describe('a source', () => {
  test('that is a cluster file is taken as written, and can be read again with changes', async () => {
    const files = {
      'lab.YML': `\uFEFF"hosts" : [z1]\n${PLUGINS}conf: { zoo.cfg: ./etc/a.cfg }`,
      'etc/a.cfg': 'tickTime=5\n',
    };
    const target = await read(files);
    expect(target).toMatchObject({
      source: 'a cluster file',
      guesses: [],
      saveCommands: [],
      pods: new Map(),
    });
    expect(target.hosts).toEqual([
      { name: 'z1', isGuessed: false, daemons: [{ role: 'QuorumPeerMain', isGuessed: false }] },
    ]);
    expect([...target.sourceTexts().keys()]).toEqual(Object.keys(files));
    expect(target.assumptions).toEqual(target.assumed.map(({ why }) => why));
    const edited = (text: string) =>
      target.reread(new Map([[join(target.folder, 'etc/a.cfg'), text]]));
    expect(configuredValue('tickTime', (await edited('tickTime=7\n'))!)).toBe('7');
    expect(await edited('tickTime=soon\n')).toBeUndefined();
  });

  test.each([
    ['indented', '    plugins: [zookeeper]\n    hosts: [z1]\n'],
    ['written as JSON', '{"plugins": ["zookeeper"], "hosts": ["z1"]}'],
  ])('is a cluster file also if it is %s', async (_, text) => {
    expect((await read({ 'lab.yaml': text })).isClusterFile).toBe(true);
  });

  test('that is a scenario gives its cluster, and one with mistakes gives these', async () => {
    const files = {
      'a.yaml': 'cluster: { name: shop, plugins: [linux], hosts: [a] }\ntimeline: []',
      'b.yaml': 'hosts: [a]\nhots: 1',
    };
    const target = await read(files);
    expect(clusterName(target)).toBe('shop');
    expect(() => requireDaemons(target)).toThrow(/a\.yaml/);
    await expect(read(files, 'b.yaml')).rejects.toThrow('hots');
  });

  test('that is a folder is imported, and is named after its servers', async () => {
    const target = await read({ 'zoo.cfg': zooCfg(['z1', 'z2']) }, '.');
    expect([target.source, clusterName(target)]).toEqual([
      expect.stringContaining('directory'),
      'on z1 and z2',
    ]);
    expect(target.assumptions).toEqual(
      expect.arrayContaining(target.assumed.map(({ why }) => why)),
    );
    const changed = await target.reread(
      new Map([[join(target.folder, 'zoo.cfg'), zooCfg(['z1'])]]),
    );
    expect(changed?.model.hosts).toMatchObject([{ name: 'z1' }, { name: 'client' }]);
    expect(() => requireDaemons(target)).not.toThrow();
  });

  test('that is a folder with nothing to import may have a cluster file', async () => {
    expect((await read({ 'cluster.yaml': ONE_HOST }, '.')).source).toBe('a cluster file');
    await expect(read({ 'notes.txt': '' }, '.')).rejects.toMatchObject({
      code: 'command-line/no-conf-files',
    });
  });

  test.each([
    ['a.yaml', 'chart:\n  hosts: [a]\n#hosts: [a]\n'],
    ['a.yaml.txt', ONE_HOST],
  ])('such as %s with %j is no cluster file', async (name, text) => {
    await expect(read({ [name]: text })).rejects.toHaveProperty('code');
  });

  test('names the daemons whose hosts are guessed', () => {
    const daemons = [
      { role: 'A', isGuessed: true },
      { role: 'B', isGuessed: false },
    ];
    expect(guessedDaemons([{ name: 'm1', isGuessed: false, daemons }])).toEqual(['A on m1']);
  });
});

describe('the copy of a cluster', () => {
  const CLUSTER = `name: shop
${PLUGINS}hosts:
  z1: { aliases: [first], roles: QuorumPeerMain, conf: { zoo.cfg: { tickTime: 7 }, /etc/a.txt: "a\\n" } }
  z2: { daemons: [QuorumPeerMain] }
  z3: {}
  c1: { daemons: [] }
conf: { zoo.cfg: { site: lemon, server.1: "z1:1:2", server.2: "z2:1:2", server.3: "z3:1:2" } }
network: { latency: 2ms }
stages: { mine: [{ use: ./steps.yaml }, { host: z1, run: login --password lemon }], other: [] }
`;
  const FILES = { 'lab.yaml': CLUSTER, 'steps.yaml': 'steps: []' };

  test('shares the files that most hosts have, and has no secrets', async () => {
    const { draft, folder } = await read(FILES);
    const files = clusterFiles(draft, join(folder, 'out'));
    expect([...files.keys()]).toEqual([
      'conf/zoo.cfg',
      'conf/z1/zoo.cfg',
      'conf/z1/etc/a.txt',
      'cluster.yaml',
    ]);
    expect([...files.values()].join()).not.toContain('lemon');
    expect(files.get('conf/z1/zoo.cfg')).toContain('tickTime=7');
    const ip = expect.any(String);
    const conf = { 'zoo.cfg': './conf/z1/zoo.cfg', '/etc/a.txt': './conf/z1/etc/a.txt' };
    expect(parse(files.get('cluster.yaml')!)).toEqual({
      name: 'shop',
      plugins: expect.arrayContaining(['zookeeper']),
      hosts: {
        z1: { ip, aliases: ['first'], roles: ['QuorumPeerMain'], conf },
        ...{ z2: { ip, daemons: ['QuorumPeerMain'] }, z3: { ip }, c1: { ip, daemons: [] } },
      },
      conf: { 'zoo.cfg': './conf/zoo.cfg' },
      network: { latency: '2ms' },
      stages: {
        mine: [{ use: './../steps.yaml' }, { host: 'z1', run: 'login --password hidden-1' }],
        other: [],
      },
    });
    const replay = collectReplayFiles(files, draft.original, folder);
    expect(replay).toMatchObject({ files, plugins: expect.arrayContaining(['zookeeper']) });

    const edits = [{ file: 'zoo.cfg', key: 'tickTime', value: '9' }];
    const changed = clusterFiles(
      { ...draft, edits, startTimes: { QuorumPeerMain: 2_000 }, stages: { other: ['x'] } },
      folder,
    );
    expect([...changed.values()].map((text) => text.includes('tickTime=9'))).toEqual([
      true,
      true,
      false,
      false,
    ]);
    expect(parse(changed.get('cluster.yaml')!)).toMatchObject({
      'restart-times': { QuorumPeerMain: '2s' },
      stages: { mine: [{}, {}], other: ['x'] },
    });
  });

  test("refers to the user's plugins from its own folder, and gets a file that only an edit has", async () => {
    const { draft, folder } = await read({ 'lab.yaml': ONE_HOST });
    const plugins = [
      'zookeeper',
      'from-npm',
      join(folder, 'mine.ts'),
      pathToFileURL(join(folder, 'other.ts')).href,
    ];
    const original = { ...draft.original, model: { ...draft.original.model, plugins } };
    const bare = { ...draft, original, hosts: draft.hosts.map((host) => ({ ...host, conf: {} })) };
    expect(parse(clusterFiles(bare, folder).get('cluster.yaml')!)).toEqual({
      ...{ name: 'lab', hosts: { z1: { ip: expect.any(String) } } },
      plugins: ['zookeeper', 'from-npm', './mine.ts', './other.ts'],
    });
    const edits = [{ file: 'zoo.cfg', key: 'tickTime', value: '9' }];
    expect(clusterFiles({ ...bare, edits }, folder).get('conf/zoo.cfg')).toBe('tickTime=9\n');
  });
});

describe('a patch of a cluster file', () => {
  const edit = (key: string, value: string) => ({ file: 'zoo.cfg', key, value });
  function patched(text: string, value: string) {
    const cluster = {
      model: { file: 'a.yaml' },
      origins: new Map([['z1', new Map()]]),
      registry: { configurationFiles: new Map([['zoo.cfg', {}]]) },
    } as unknown as LoadedCluster;
    const { files, rejected } = patchCluster(cluster, new Map([['a.yaml', text]]), [
      edit('k', value),
    ]);
    return files[0]?.after ?? rejected[0]!.why;
  }

  test.each([
    ['conf: { zoo.cfg: { k: 1 } } # a', '12', 'conf: { zoo.cfg: { k: 12 } } # a'],
    ['conf: { zoo.cfg: { k: 1 } }', '1s', 'conf: { zoo.cfg: { k: "1s" } }'],
    ['conf: { zoo.cfg: {} }', 'a1', 'conf: { zoo.cfg: { k: "a1" } }'],
    ['conf: { a: b }', '2', 'conf: { zoo.cfg: { k: 2 }, a: b }'],
    ['name: a\r\n', '2', 'name: a\r\nconf: { zoo.cfg: { k: 2 } }\r\n'],
    ['conf:\n  zoo.cfg:\n    a: b\nname: a', '2', 'conf:\n  zoo.cfg:\n    a: b\n    k: 2\nname: a'],
    ['conf:\n  zoo.cfg:\n    a: b', '2', 'conf:\n  zoo.cfg:\n    k: 2\n    a: b'],
    ['conf:\n  zoo.cfg:\n    k: |\n      b\nname: a', '2', 'conf:\n  zoo.cfg:\n    k: 2\nname: a'],
  ])('%j gets the value %s in place', (text, value, after) => {
    expect(patched(text, value)).toBe(after);
  });

  test.each(['cluster: ./b.yaml', 'conf: ./etc', 'conf: { zoo.cfg: "a=b" }', '[a]'])(
    '%j is rejected',
    (text) => {
      expect(patched(text, '2')).toBe(
        'a.yaml does not have `zoo.cfg` as a map of properties under `conf`.',
      );
    },
  );

  test('changes each file that sets the key, and adds a new key to the file of its configuration', async () => {
    const hosts = 'hosts: { z1: { conf: { zoo.cfg: ./b.cfg } }, z2: {} }';
    const files = {
      'lab.yaml': `${PLUGINS}${hosts}\nconf: { zoo.cfg: ./a.cfg }`,
      'a.cfg': 'tickTime=5\n',
      'b.cfg': 'tickTime=7\n',
    };
    const { patch, folder } = await read(files);
    expect(patch([edit('tickTime', '9'), edit('snapCount', '8')])).toEqual({
      files: [
        { path: join(folder, 'b.cfg'), before: files['b.cfg'], after: 'tickTime=9\nsnapCount=8\n' },
        { path: join(folder, 'a.cfg'), before: files['a.cfg'], after: 'tickTime=9\nsnapCount=8\n' },
      ],
      rejected: [],
    });
  });
});

describe("the user's keys", () => {
  const at = (line: number) => ({ file: 'a.cfg', line });
  const warning = (code: string, line: number, more: object = {}) => ({
    code,
    at: at(line),
    message: code,
    ...more,
  });
  const TYPO = { messages: { hint: { code: 'did-you-mean' } }, hint: 'Did you mean `b`?' };
  /** Line 9 is in a file that the import has made up. */
  const draftOf = (warnings: readonly object[], more: object = {}) => {
    const placeInSource = (span: { line: number }) => (span.line === 9 ? undefined : span);
    return {
      original: { warnings, imported: { placeInSource, isComposed: () => false }, ...more },
      secrets: new Secrets(),
    } as unknown as ClusterDraft;
  };

  test('that have no effect are listed if they bear on recovery, and else counted once', () => {
    const { original } = draftOf([
      warning('conf/not-modelled', 1, { recoveryKey: 'a' }),
      ...[
        warning('conf/not-modelled', 2),
        warning('conf/not-modelled', 3),
        warning('conf/unknown-key', 4),
      ],
      ...[warning('conf/deprecated', 5), warning('conf/unknown-key', 9, { recoveryKey: 'b' })],
    ]);
    expect(ignoredKeys(original)).toEqual({
      ofRecovery: [{ key: 'a', file: 'a.cfg', line: 1 }],
      harmless: 2,
    });
  });

  test('get the warnings that matter in production, once, with all their places', () => {
    const old = [
      warning('even', 1),
      warning('even', 2),
      warning('even', 9),
      warning('conf/deprecated', 3),
    ];
    const more = [
      warning('conf/unknown-key', 4),
      warning('conf/unknown-key', 5, TYPO),
      warning('conf/not-modelled', 6, { messages: {} }),
    ];
    const typo = 'a.cfg:5: conf/unknown-key. Did you mean `b`?';
    expect(listImportantWarnings(draftOf([...old, ...more])).map(({ text }) => text)).toEqual([
      'a.cfg:1: even (also a.cfg:2, As simulated)',
      typo,
    ]);
    expect(
      listImportantWarnings(draftOf([...old, ...more]), draftOf(old)).map(({ text }) => text),
    ).toEqual([typo]);
  });

  test('get no warning that an earlier draft had in other words', () => {
    const draft = (message: string, key: string) =>
      draftOf([warning('odd', 1, { message, facts: { key } })]);
    expect(listImportantWarnings(draft('is odd', 'a'), draft('is uneven', 'a'))).toEqual([]);
    expect(listImportantWarnings(draft('is odd', 'b'), draft('is odd', 'a'))).toEqual([
      { code: 'odd', facts: { key: 'b' }, text: 'a.cfg:1: is odd' },
    ]);
  });

  test.each([
    ['it has password=hunter22', 'hunter22'],
    ['it has a declared secret', 'opensesame'],
  ])('keep their secrets out of the facts of the warning "%s"', (message, value) => {
    const draft = draftOf([warning('odd', 1, { message, facts: { key: 'a', value } })]);
    draft.secrets.hide('opensesame');
    expect(listImportantWarnings(draft)[0]!.facts).toEqual({ key: 'a', value: '…' });
  });

  test.each<[object, number]>([
    [{ message: 'it has no quotes', facts: { name: 'z9' } }, 1],
    [{ message: 'it quotes `z9`', facts: { name: 'z8' } }, 0],
    [{ facts: { host: 'z1', count: 3, variant: 'unknown' } }, 0],
    [{ message: 'a plugin without facts quotes `z9`' }, 1],
  ])('with the warning %j have %i that the log confirms', (fields, count) => {
    const registry = {
      plugins: [{ name: 'desk' }],
      advice: new Map([['desk/stops', { definition: { stopsService: true } }]]),
    };
    const draft = draftOf([warning('desk/stops', 1, fields)], { registry });
    const log = ['z1 Desk: z9 is unknown after 3 attempts'];
    expect(warningsInLog(log, draft.original.registry.plugins[0], draft).proven).toHaveLength(
      count,
    );
  });

  test.each<[string, object[], string | undefined]>([
    ['size', [{}, {}], '5'],
    ['size', [{ size: '6' }, { size: '6' }], '6'],
    ['size', [{ size: '6' }, {}], undefined],
    ['aged', [{}, {}], '2'],
    ['other', [{ other: '6' }], undefined],
  ])('%s on hosts with %j has the value %s', (key, written, value) => {
    const hosts = written.map((keys) => ({
      conf: { a: { keys: {} }, b: { keys } },
      release: { defaults: { aged: '2' } },
    }));
    const files = [{}, { size: { default: '5' }, aged: { default: '1' } }].map(
      (keys) => [keys, { definition: { keys } }] as const,
    );
    const cluster = { model: { hosts }, registry: { configurationFiles: new Map(files) } };
    expect(configuredValue(key, cluster as unknown as LoadedCluster)).toBe(value);
  });

  test('are found in a log by their name or a telling value, beside the warnings that explain it', () => {
    const keys = {
      'a.named': '1',
      path: '/data/zk1 ',
      short: '/data/zk',
      word: 'something',
      other: '/data/other',
      assumed: '1',
    };
    const origins = Object.keys(keys).map(
      (key, line) =>
        [key, { kind: key === 'assumed' ? 'default' : 'written', at: at(line + 1) }] as const,
    );
    const plugins = [
      { name: 'desk', service: {}, requires: { tools: '*', store: '*' } },
      { name: 'tools' },
      { name: 'store', service: {} },
      { name: 'far' },
    ];
    const codes = [
      'desk/stops',
      'desk/stops',
      'tools/stops',
      'store/stops',
      'far/stops',
      'desk/slow',
    ];
    const draft = draftOf(
      [...codes.map((code) => warning(code, 7)), warning('conf/unknown-key', 8)],
      {
        model: {
          hosts: [
            { name: 'z1', conf: { a: { name: 'a', keys } } },
            { name: 'added', conf: { a: { name: 'a', keys } } },
          ],
        },
        origins: new Map([['z1', new Map([['a', new Map(origins)]])]]),
        registry: {
          plugins,
          configurationFiles: new Map([
            ['a', { definition: { keys: { 'a.named': 1, 'a.unset': 1, 'a.silent': 1, is: 1 } } }],
          ]),
          advice: new Map(
            codes.map((code) => [code, { definition: { stopsService: code.endsWith('stops') } }]),
          ),
        },
      },
    );
    const log = ['a.named is something, assumed', 'a.unset. No /data/zk1'];
    const found = ['a.cfg:1: `a.named`', 'a.cfg:2: `path`', '`a.unset` is not set in a'];
    expect(findKeysInLog(log, draft)).toEqual(found);
    const { others } = warningsInLog(log, draft.original.registry.plugins[0], draft);
    expect(others).toEqual(['a.cfg:7: desk/stops', 'a.cfg:7: tools/stops']);
    expect(warningsInLog(log, undefined, draft)).toEqual({ proven: [], others: [] });
  });
});

test('a report quotes the log of a broken service only if there is one', () => {
  const broken = { service: 'Desks', why: 'it jams', log: [], keys: [], scenario: '' };
  expect(describeBrokenService(broken)).toEqual([{ text: 'It jams.' }]);
  expect(describeBrokenService({ ...broken, log: ['a'], keys: ['b'] })).toMatchObject([
    {},
    { quote: ['a'] },
    {},
  ]);
});

test('a report lists all other harm, and has a failed check for each that fails', () => {
  const other = (subject: OtherHarm['subject'], runs: number): OtherHarm => ({
    ...lost(2),
    text: 'it is lost',
    run: 'a',
    seed: 7,
    subject,
    runs,
    fails: subject === 'judged',
  });
  const harms = [other('judged', 1), other('old', 2), other('changed', 3)];
  const listed = JSON.stringify(otherHarmsSection(harms)).replaceAll('\\"', '"');
  expect(listed).toContain('Damage in other runs');
  expect(listed).toContain('"It is lost (in the run "a" with seed 7)."');
  expect(listed).toContain('In OLD, it is lost (in the run "a" with seed 7, and 1 other run).');
  expect(listed).toContain(
    'With the changes that were tested, it is lost (in the run "a" with seed 7, and 2 other runs).',
  );
  const failure = { message: 'it is lost (in the run "a" with seed 7)', blocks: [] };
  expect(otherHarmChecks(harms)).toEqual([
    { name: 'no damage in other runs: calls.lost', failure },
  ]);
  expect([otherHarmsSection(), otherHarmChecks()]).toEqual([[], []]);
});
