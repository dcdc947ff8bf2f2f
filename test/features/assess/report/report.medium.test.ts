/** What the reports of `quorate assess` say about given results. */

import { join } from 'node:path';
import { parseXml } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import type { TimeSpent } from '../../../../core/result/outage.ts';
import type { LoadedCluster } from '../../../../core/scenario/cluster-loader.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type {
  AdvisedChange,
  Assessment,
  Cell,
  Row,
} from '../../../../features/assess/assessment.ts';
import { describeTestedFix } from '../../../../features/assess/report/changes.ts';
import { assessmentDocument } from '../../../../features/assess/report/document.ts';
import { type ImportedCluster, importCluster } from '../../../../features/import/index.ts';
import type { UserCluster } from '../../../../features/trials/target.ts';
import { listImportantWarnings } from '../../../../features/trials/user-keys.ts';
import type { RenderOptions } from '../../../../report/document/document.ts';
import { RENDERERS } from '../../../../report/document/renderers.ts';
import { Secrets } from '../../../../report/redaction/secrets.ts';
import { lost } from '../../trials/scripted.ts';
import { HA, HA_HDFS, project } from '../project.ts';

const LIMIT_MS = 90_000;

/** As `readUserCluster`, which would load all plugins from their sources here. */
async function targetOf(files: Parameters<typeof project>[0]): Promise<UserCluster> {
  const path = join(project(files).folder, 'etc');
  const imported = (await importCluster(path)) as ImportedCluster;
  const { loaded } = await loadScenarios(['cluster.yaml'], {
    cwd: imported.into,
    texts: imported.files,
  });
  const cluster = { ...(loaded[0] as LoadedCluster), imported };
  return { ...imported, path, cluster, reread: async () => cluster };
}

let known: Promise<UserCluster> | undefined;
const haTarget = () => (known ??= targetOf(HA));

function cell(seconds: number, more: Partial<Cell> = {}, spent: TimeSpent[] = []): Cell {
  const toMs = seconds * 1_000;
  const outage = { workload: 'hdfs', subject: 'a client', fromMs: 0, toMs, isOpen: false };
  return {
    service: 'HDFS',
    holds: toMs <= LIMIT_MS,
    outageMs: toMs,
    needsOperator: false,
    lost: {},
    outage: { ...outage, spent, said: undefined },
    scenario: 'a run.yaml',
    ...more,
  };
}

function row(name: string, only: Cell, more: Partial<Row> = {}): Row {
  const empty = { alike: [], singlePoints: [], problems: [], notes: [], scenarios: [] };
  return { name, holds: only.holds, cells: [only], ...empty, ...more };
}

const changed = (seconds: number, changes = [1]) => ({
  after: { ...row('', cell(seconds)), changes },
});

const change = (key: string): AdvisedChange => ({
  set: [{ file: 'core-site.xml', key, before: '0', value: '60000' }],
  price: 'Slow calls are sent again.',
});

async function render(
  format: string,
  given: Partial<Assessment>,
  options?: Partial<RenderOptions>,
) {
  const target = await haTarget();
  const rows = given.rows ?? [];
  const assessment: Assessment = {
    path: 'etc',
    source: target.source,
    hosts: target.hosts,
    assumptions: [],
    passed: rows.every(({ holds }) => holds) && !given.interrupted && !given.broken,
    interrupted: false,
    seed: 1,
    limitMs: LIMIT_MS,
    waitMs: 1_200_000,
    services: ['HDFS'],
    broken: [],
    withoutFault: row('no fault', cell(0)),
    rows,
    changes: [],
    ignoredKeys: { ofRecovery: [], harmless: 0 },
    warnings: [],
    ...given,
  };
  const document = assessmentDocument({ assessment, files: new Map() }, target, '/');
  return RENDERERS.get(format)!(
    { ...document, replays: async () => undefined },
    { colour: false, columns: 200, verbose: false, version: '1', ...options },
  );
}

describe('the terminal', () => {
  const large = {
    rows: [
      ...Array.from({ length: 30 }, (_, at) => row(`host${at} fails`, cell(200), changed(50))),
      row('a harmless failure', cell(3)),
    ],
    changes: Array.from({ length: 25 }, (_, at) => change(`a.rather.long.key.number-${at}.ms`)),
  };

  test.each([60, 80, 110])('begins with the verdict, and fits %i columns', async (columns) => {
    const lines = (await render('pretty', large, { columns })).trimEnd().split('\n');
    expect(lines[1]).toMatch(/^ FAIL /);
    expect(lines.join('\n')).toMatch(
      /number-24\.ms.*Single failures.*host0 fails.*200 s → ✓ 50 s/s,
    );
    expect(lines.filter((line) => line.length > columns)).toEqual([]);
  });

  test('explains equal outages once, and names all rows only with -v', async () => {
    const brief = await render('pretty', large);
    expect(brief.match(/waited 200 s/g)).toHaveLength(1);
    expect(brief).not.toContain('a harmless failure');
    const whole = await render('pretty', large, { verbose: true });
    for (const text of ['a harmless failure', 'host29 fails', 'number-24.ms'])
      expect(whole).toContain(text);
  });
});

describe('a cause', () => {
  const FORMATS = ['pretty', 'markdown', 'html', 'junit'];
  const mode = { id: 'fence', why: 'Fencing fails.', fix: 'Cut the power.', rows: ['ash dies'] };
  const causes = [{ ...mode, kind: 'blocker', services: ['HDFS'] }] as const;
  const firstTest = { row: 'ash dies', cells: [cell(120)] };
  const fenced = {
    rows: [row('ash dies', cell(500), { ...changed(400), afterAll: changed(50).after })],
    causes,
    structuralChanges: [{ ...mode, testedAs: 'a power switch', firstTest }],
    changes: [change('uncovered')],
    decisions: [{ ...change('risky'), id: mode.id, alternative: mode.fix, rows: [] }],
    warnings: [`a.xml:1: It cannot fence. ${mode.fix}`, 'Another warning.'],
  };
  const cutShort = cell(165.9, { isCutShort: true, lost: undefined, range: { minMs: 9, runs: 2 } });
  const partial = { rows: [row('ash dies', cutShort, { isPartial: true })], causes };

  test('stands once, with its rows, its fixes and their result', async () => {
    const text = await render('pretty', fenced);
    expect(text.split('\n\n')[1]!.split(/\n +/)).toEqual([
      ' Causes and fixes',
      'Fencing fails.',
      'When    ash dies',
      'Fix     Cut the power. Not in the patch; tested with a power switch.',
      'Unsafe  `risky=60000` also helps (not in the patch)',
      'Outage  HDFS 500 s → ✓ 50 s with all fixes',
    ]);
    for (const once of [mode.fix, 'risky', 'uncovered', 'Another warning.'])
      expect(text.split(once), once).toHaveLength(2);
  });

  test('counts the settings that an unsafe change needs, and explains the mark of a lowered limit', async () => {
    const floor = { value: '1', reason: '', source: '' };
    const set = [...change('risky').set, ...change('helper').set].map((key) => ({ ...key, floor }));
    const text = await render('pretty', {
      ...fenced,
      changes: [],
      decisions: [{ ...fenced.decisions[0]!, set }],
    });
    expect(text).toContain('`risky=60000`* also helps, with 1 other setting');
    expect(text).toContain('* Tested only on an empty cluster');
  });

  test.each(['pretty', 'markdown', 'html'])(
    'in %s lists each property that its rows need',
    async (format) => {
      const [keyFile] = change('key-file').set;
      const text = await render(format, {
        rows: ['ash dies', 'elm dies', 'oak dies'].map((name) => row(name, cell(500), changed(50))),
        causes: [
          { ...causes[0], rows: ['ash dies', 'elm dies'] },
          { ...causes[0], id: 'expiry', why: 'Nodes expire late.', rows: ['oak dies'] },
        ],
        changes: [
          {
            ...change('shared-key'),
            why: 'Connecting is slow.',
            neededBy: ['elm dies', 'oak dies'],
          },
          { ...change('main-key'), id: mode.id, neededBy: ['ash dies', 'elm dies'] },
          { set: [{ ...keyFile!, isPlaceholder: true }], price: '', neededBy: ['oak dies'] },
        ],
      });

      const [first, second] = text.slice(text.indexOf(mode.why)).split('with all fixes');
      expect(first).toMatch(/main-key.*shared-key.*Needed when elm dies\..*Connecting is slow/s);
      expect(first).not.toContain('key-file');
      expect(second!.split('Outage')[0]).toMatch(/shared-key.*key-file.*a placeholder/s);
      expect(text).not.toContain('What else');
    },
  );

  test.each(['pretty', 'markdown', 'html'])(
    'in %s keeps what an interrupted search found',
    async (format) => {
      const provisionalChanges = [
        { ...change('a-key'), id: mode.id, neededBy: mode.rows, tests: [firstTest] },
      ];
      const text = await render(format, { ...partial, interrupted: true, provisionalChanges });
      expect(text).toMatch(/a-key.*60000.*provisional.*When ash dies: HDFS ✗ 120 s/s);
      expect(text).not.toMatch(/No run has confirmed|1 change/);
    },
  );

  test('is followed by the hosts whose daemons need a restart', async () => {
    const down = ['elm', 'ash'].map((host) => ({ host, role: 'NameNode' }));
    const text = await render('pretty', { rows: [row('ash dies', cell(500), { down })], causes });
    expect(text).toContain('need a restart: NameNode on ash and elm.');
  });

  test.each(FORMATS)('in %s does not credit the patch with a structural change', async (format) => {
    const text = await render(format, fenced);
    for (const part of [
      mode.why,
      'a power switch',
      '1 structural change and 1 configuration change',
      'The patch alone was shown to fix none',
    ])
      expect(text).toContain(part);
  });

  test('does not attribute an outage to a fix that was not applied', async () => {
    const rows = [row('ash dies', cell(500), changed(400))];
    expect(await render('pretty', { ...fenced, rows, structuralChanges: [] })).toContain(
      '✗ 400 s with only the other fixes',
    );
  });

  test('hides neither lost data nor a row that the patch alone breaks', async () => {
    const rows = [
      row('ash dies', cell(1, { holds: false, lost: { writes: 3 } }), { isPartial: true }),
      row('elm dies', cell(5), { ...changed(100), afterAll: changed(5).after }),
    ];
    expect(await render('pretty', { ...fenced, rows })).toMatch(
      /break 1 other.*with the patch alone: HDFS 5 s → ✗ 100 s.*writes: 3/s,
    );
  });

  test.each(FORMATS)('in %s says once what a short run did not measure', async (format) => {
    for (const how of [{ isQuick: true }, { interrupted: true }]) {
      const text = await render(format, { ...partial, ...how });
      expect(text.match(/Not measured/g)).toHaveLength(1);
      expect(text).toContain('No run has confirmed this.');
      expect(text).not.toContain('No known');
    }
  });

  test('has only a lower bound if its run was cut short', async () => {
    expect(await render('pretty', partial, { verbose: true })).toMatch(
      /ash dies +> 165 s +not measured +not measured/,
    );
    expect(
      describeTestedFix({
        fix: mode.fix,
        set: [],
        row: 'ash dies',
        cells: [cell(81), { ...cutShort, service: 'YARN' }],
      }),
    ).toEqual(['tested: Cut the power. When ash dies: HDFS ✓ 81 s, YARN ✗ > 165 s']);
  });
});

describe('the verdict', () => {
  const fine = row('ash is cut off', cell(5));
  const guessed = cell(200, { unknown: 'supply the file that lists the masters' });
  const broken = [{ service: 'YARN', why: 'it hangs', log: [], keys: [], scenario: '' }];

  test.each<[string, Partial<Assessment>]>([
    ['PASS  Cluster prod: survived both single failures', { rows: [fine, fine] }],
    [
      'PASS  Cluster prod: survived the selected failure; `--only cut` skipped 16 failures',
      { rows: [fine], only: { text: 'cut', skipped: 16 } },
    ],
    [
      'UNKNOWN  Cluster prod: the files leave the result unknown for 1 of 2 single failures',
      { rows: [row('elm is cut off', guessed), fine] },
    ],
    ['UNKNOWN  Cluster prod: the run was interrupted;', { rows: [fine], interrupted: true }],
    [
      'FAIL  Cluster prod: YARN does not work even without a fault; HDFS survived both single failures',
      { rows: [fine, fine], broken, notRun: ['YARN'] },
    ],
    [
      'FAIL  Cluster prod: did not survive 1 of 2 single failures; 1 change fixes it, and breaks 1 other (HDFS 200 s → ✗ 100 s)',
      {
        rows: [row('slow', cell(200), changed(50)), row('quick', cell(5), changed(100, []))],
        changes: [change('key')],
      },
    ],
  ])('%s', async (verdict, given) => {
    expect(await render('pretty', given)).toContain(verdict);
  });
});

describe('an explanation', () => {
  test('names the host that failed in its run, and the value that a key has', async () => {
    const { hosts } = (await haTarget()).cluster.model;
    const what = `connect to ${hosts.find(({ name }) => name === 'elm')!.address}:9866`;
    const key = 'dfs.client.socket-timeout';
    const spent = [65_000, 70_000].map((ms) => ({ ms, what, key, limitMs: ms }));
    const worst = cell(135, { fault: 'elm loses power', range: { minMs: 40_000, runs: 5 } }, spent);
    const text = await render('markdown', { rows: [row('ash loses power', worst)] });
    expect(text).toContain('#### HDFS, when elm loses power: 40–135 s');
    expect(text.match(/connect to .*/g)).toEqual(
      Array(2).fill('connect to elm:9866; `dfs.client.socket-timeout` = 60000'),
    );
  });

  test('names no best run for an outage that has not ended', async () => {
    const open = cell(125, { needsOperator: true, range: { minMs: 124_000, runs: 2 } });
    const text = await render('pretty', { rows: [row('slow', open)] });
    expect(text).toContain('was still waiting after 2 min.');
  });

  test("in a terminal quotes the clients' error beside the time-outs", async () => {
    const slow = cell(200, {}, [{ ms: 200_000, what: 'no answer', key: undefined, limitMs: 0 }]);
    const refused = { ...slow, outage: { ...slow.outage!, said: 'No DataNode is left' } };
    expect(await render('pretty', { rows: [row('slow', refused)] })).toContain('│ No DataNode');
  });

  test('has the figure of an unknown cell, and says what a loss is in words', async () => {
    const harms = [{ ...lost(3, 'append.twice'), counts: 'lines that were written twice' }];
    const losing = row('b', cell(1, { holds: false, lost: { twice: 3 } }), { harms });
    const text = await render('pretty', {
      rows: [row('a', cell(200, { unknown: 'A guess.' })), losing],
    });
    expect(text).toMatch(/\? a +\? 200 s.*lines that were written twice: 3/s);
  });

  test("of servers that cannot recover gives their reason in place of the client's wait", async () => {
    const spent = [{ ms: 200_000, what: 'no answer', key: undefined, limitMs: 0 }];
    const stuck = cell(200, { needsOperator: true, stoppedBy: ['Fencing fails.'] }, spent);
    const text = await render('pretty', { rows: [row('slow', stuck)] });
    expect([text.includes('Fencing fails.'), text.includes('no answer')]).toEqual([true, false]);
  });

  test('never rounds an outage down to the limit', async () => {
    const rows = [row('slow', cell(300.2))];
    expect(await render('pretty', { rows, limitMs: 300_000 })).toContain('301 s');
  });

  test.each(['pretty', 'markdown', 'html', 'junit'])(
    'in %s does not say that no key helps if the search was interrupted',
    async (format) => {
      const rows = [row('slow', cell(200))];
      expect(await render(format, { rows })).toContain('No known configuration change');
      expect(await render(format, { rows, isAdviceIncomplete: true })).not.toContain(
        'No known configuration change',
      );
    },
  );
});

test.each(['pretty', 'markdown', 'html'])('%s shows all of the advice', async (format) => {
  const seconds = (value: number) =>
    ({ value: value * 1_000, unit: 'ms', isLowerBound: false }) as const;
  const floor = { value: '30000', reason: 'calls can be slow', source: 'a guide' };
  const [key] = change('ipc.client.rpc-timeout.ms').set;
  const given: Partial<Assessment> = {
    rows: [row('slow', cell(200), { ...changed(95), down: [{ host: 'w1', role: 'DataNode' }] })],
    notRun: ['HBase'],
    changes: [
      {
        set: [{ ...key!, readers: 'both', restart: ['JournalNode'], floor }],
        price: 'Slow calls are sent again.',
        shortens: { service: 'HDFS', fault: 'ash pauses', ms: 180_000 },
        pauses: [{ role: 'NameNode', before: seconds(45), after: seconds(30.9) }],
      },
      {
        ...change('a.fence'),
        shortens: { service: 'YARN', fault: 'ash pauses', ms: 240_000, isWholeOutage: true },
      },
    ],
    decisions: [{ ...change('a.risky.key'), alternative: 'Cut the power.', rows: [] }],
    bestLimitMs: 95_000,
    proposedLimitsMs: { HDFS: 95_000 },
    margins: [{ role: 'ZKFC', pause: { ...seconds(9), isLowerBound: true }, fsync: seconds(0.5) }],
  };
  const text = await render(format, given, { verbose: true });
  const expected = [
    ...[
      'DataNode on w1 needs a restart',
      'not run',
      'HBase was not measured',
      '✗ 95 s',
      'Slow calls are sent',
    ],
    ...[
      'clients and daemons',
      'JournalNode',
      'calls can be slow (a guide)',
      '30 s instead of 45 s',
    ],
    ...[
      'For HDFS, this change shortens a wait of 180 s when ash pauses',
      'This value was tested only on an empty cluster',
    ],
    'For YARN, this change shortens one part of an outage of 240 s',
    ...['a.risky.key', 'Cut the power.', '--limit HDFS=1m35s', '≥ 9 s', '500 ms'],
  ];
  expect(expected.filter((part) => !text.includes(part))).toEqual([]);
});

test.each(['pretty', 'markdown', 'html'])(
  '%s shows the gain of one service beside the long wait of another',
  async (format) => {
    const both = (hdfs: number, yarn: number) => ({
      ...row('slow', cell(hdfs)),
      holds: false,
      cells: [cell(hdfs), cell(yarn, { service: 'YARN' })],
    });
    const rows = [{ ...both(960, 1_140), after: { ...both(75, 476), changes: [1] } }];
    const text = await render(format, {
      rows,
      services: ['HDFS', 'YARN'],
      changes: [change('key')],
    });
    expect(text).toContain('(HDFS 16 min → ✓ 75 s, YARN 19 min → ✗ 476 s)');
    expect(text.match(/16 min → ✓ 75 s/g)!.length).toBeGreaterThanOrEqual(2);
  },
);

test.each(['pretty', 'markdown', 'html', 'junit'])(
  '%s does not keep quiet about an accepted risk that never ends',
  async (format) => {
    const accepted = row('slow', cell(1_200, { needsOperator: true }), { accepted: 'It is rare.' });
    expect(await render(format, { rows: [accepted] })).toContain(
      'accepted: It is rare. (It never recovers',
    );
  },
);

test('names from the files make no markup', async () => {
  const rows = [row('<img src=x> | @all', cell(200, { scenario: 'a"b.yaml' }))];
  for (const format of ['html', 'markdown'])
    expect(await render(format, { rows })).not.toMatch(/[^\\]<img|a"b/);
  expect(parseXml(await render('junit', { rows })).root?.attributes.failures).toBe('1');
});

describe('a warning', () => {
  const warningsOf = ({ cluster }: UserCluster) =>
    listImportantWarnings({ original: cluster, hosts: [], secrets: new Secrets(), edits: [] }).map(
      ({ text }) => text,
    );

  test('about an assumed value names no file', async () => {
    const { 'dfs.ha.fencing.methods': _, 'dfs.namenode.shared.edits.dir': __, ...keys } = HA_HDFS;
    expect(warningsOf(await targetOf({ ...HA, 'etc/hdfs-site.xml': keys }))).toEqual([
      expect.stringMatching(/^As simulated: `shell/),
    ]);
  });

  test('about a key in a blueprint names the blueprint', async () => {
    const zoo = { tickTime: '2000', initLimit: '10', syncLimit: '5', tcpKeepAlive: 'true' };
    const blueprint = {
      Blueprints: { stack_name: 'HDP', stack_version: '3.1' },
      configurations: [{ 'zoo.cfg': { ...zoo, dataDir: '/zk', clientPort: '2181' } }],
      host_groups: [{ name: 'zk', cardinality: '3', components: [{ name: 'ZOOKEEPER_SERVER' }] }],
    };
    const text = JSON.stringify(blueprint, undefined, 1);
    const report = await project({ 'plan.json': text }).assess('plan.json', '--only', 'killed');
    const line = text.split('\n').findIndex((found) => found.includes('tcpKeepAlive')) + 1;
    expect(report.ignoredKeys.ofRecovery).toEqual([
      { key: 'tcpKeepAlive', file: 'plan.json', line },
    ]);
  });
});
