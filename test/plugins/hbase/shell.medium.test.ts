/**
 * `hbase shell` against the servers. The files in `recorded/` are what a real shell of HBase 2.5 printed
 * for the same commands.
 */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const CLUSTER = fileURLToPath(new URL('../../../clusters/hbase/cluster.yaml', import.meta.url));

const piped = (options: string, lines: string): string =>
  `hbase shell ${options} <<'EOF'\n${lines}\nEOF\n`;

const RECORDED = ['shell', 'snapshots', 'tools', 'peers'].map((name) => {
  const text = readFileSync(new URL(`recorded/${name}.txt`, import.meta.url), 'utf8');
  const commands = [...text.matchAll(/^hbase> (.*)$/gm)].map(([, command]) => command);
  return { name, text, typed: piped('', commands.join('\n')) };
});

/** Each is typed into the same cluster after the recorded commands. [name, typed, exit code, output] */
const SESSIONS: readonly (readonly [string, string, number, string])[] = [
  [
    'with -n, the first error ends the shell',
    piped('-n', "put 't2', 'b', 'f1:q', 1\nget 'nosuch', 'r'\nversion"),
    1,
    `hbase> put 't2', 'b', 'f1:q', 1
Took # seconds
hbase> get 'nosuch', 'r'
COLUMN  CELL
Took # secondsRuntimeError: Unknown table nosuch!
`,
  ],
  [
    'a script can end the shell with an exit code; a terminal has columns',
    `printf "get 't2', 'b'\\nexit 3\\nversion\\n" > s.rb; hbase shell s.rb`,
    3,
    `hbase> get 't2', 'b'
COLUMN                          CELL
 f1:q                           timestamp=#, value=1
1 row(s)
Took # seconds
hbase> exit 3
`,
  ],
  [
    'a wrong parent znode is named',
    piped('-Dzookeeper.znode.parent=/wrong -Dhbase.client.retries.number=3', "get 't2', 'b'"),
    0,
    `hbase> get 't2', 'b'
COLUMN  CELL

ERROR: KeeperErrorCode = NoNode for /wrong

For usage try 'help "get"'

Took # seconds
hbase> 
`,
  ],
  [
    'with -n, an exception of Java is named',
    piped('-n -Dzookeeper.znode.parent=/wrong', 'status'),
    1,
    `hbase> status
Took # secondsUnhandled Java exception: org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /wrong/master
org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /wrong/master
`,
  ],
  [
    'what is not modelled is refused by name',
    piped('', "add_rsgroup 'g'\nscan 't2', {BATCH => 5}\norg.apache.x"),
    0,
    `hbase> add_rsgroup 'g'

ERROR: Groups of RegionServers are not modelled in this shell

For usage try 'help "add_rsgroup"'

Took # seconds
hbase> scan 't2', {BATCH => 5}
ROW  COLUMN+CELL

ERROR: The option BATCH is not modelled in this shell

For usage try 'help "scan"'

Took # seconds
hbase> org.apache.x
Traceback (most recent call last):
NotImplementedError (Classes of Java are not modelled in this shell)
hbase> 
`,
  ],
  [
    'several snapshots are deleted after a question',
    piped('', "delete_all_snapshot 's[23]'\ny\ndelete_table_snapshots 'k.*'\nn\nlist_snapshots"),
    0,
    `hbase> delete_all_snapshot 's[23]'
SNAPSHOT  TABLE + CREATION TIME
 s2 k1 (#)
 s3 k1 (#)

Delete the above 2 snapshots (y/n)?
2 snapshots successfully deleted.
Took # seconds
hbase> delete_table_snapshots 'k.*'
SNAPSHOT  TABLE + CREATION TIME
 s1 k1 (#)
 s4 k1 (#)

Delete the above 2 snapshots (y/n)?
Took # seconds
hbase> list_snapshots
SNAPSHOT  TABLE + CREATION TIME
 offline back (#)
 s1 k1 (#)
 s4 k1 (#)
3 row(s)
Took # seconds
=> ["offline", "s1", "s4"]
hbase>${' '}
`,
  ],
  [
    'scans go over all regions, forwards and backwards, with filters',
    piped(
      '',
      `t = get_table 't2'
t.scan FILTER => "PrefixFilter('h') OR ValueFilter(=, 'binary:v-a1')"
t.scan REVERSED => true, LIMIT => 2, COLUMNS => 'f1:q'
t.count STARTROW => 'b',
  STOPROW => 'p2'`,
    ),
    0,
    `hbase> t = get_table 't2'
Took # seconds
=> Hbase::Table - t2
hbase> t.scan FILTER => "PrefixFilter('h') OR ValueFilter(=, 'binary:v-a1')"
ROW  COLUMN+CELL
 a1 column=f1:q, timestamp=#, value=v-a1
 h1 column=f1:q, timestamp=#, value=v-h1
2 row(s)
Took # seconds
hbase> t.scan REVERSED => true, LIMIT => 2, COLUMNS => 'f1:q'
ROW  COLUMN+CELL
 u1 column=f1:q, timestamp=#, value=v-u1
 p1 column=f1:q, timestamp=#, value=v-p1
2 row(s)
Took # seconds
hbase> t.count STARTROW => 'b',
hbase:005:0*   STOPROW => 'p2'
3 row(s)
Took # seconds
=> 3
hbase> 
`,
  ],
];

/** [typed, what the shell says] Bad input reaches no server. */
const MISTAKES: readonly (readonly [string, string])[] = [
  ["create 't:', 'f'", 'Table qualifier must not be empty'],
  ["create ':t', 'f'", 'Namespace name must not be empty'],
  [
    "create 't', 'f:g'",
    'Illegal character <58>. Column Family names cannot contain control characters or colons: f:g',
  ],
  [
    "create 't', 'f', SPLITS => ['b', 'a', 'b']",
    'All split keys must be unique, found duplicate: b, b',
  ],
  ["create 't', 'f', SPLITS => ['']", 'Empty split key must not be passed in the split keys.'],
  [
    "create 't', {NAME => 'f', COMPRESSION => 'X'}",
    'Compression X is not supported. Use one of LZO GZ NONE SNAPPY LZ4 BZIP2 ZSTD LZMA BROTLI',
  ],
  ["scan 't2', TIMERANGE => [5, 1]", 'maxStamp is smaller than minStamp'],
  ["scan 't2', FILTER => 'foo'", 'Incorrect filter string foo'],
  ["incr 't2', 'c', 'f1:n', 2 * 9223372036854775807", "bignum too big to convert into `long'"],
];

/** Some of the rows are on the server that was killed. */
const AFTER_A_DEATH = piped(
  '-Dhbase.client.retries.number=15',
  "for row in %w[a1 h1 p1 u1] do put 't2', row, 'f1:q', 'new' end\nscan 't2', VERSIONS => 1",
);

const EXPORT = 'snapshot export -snapshot s1 -copy-to hdfs://m1:9000/backup';

/** [typed after `hbase`, exit code, parts of the output] */
const TOOLS: readonly (readonly [string, number, readonly string[]])[] = [
  [
    'rowcounter t2 --range=b,q --expectedCount=1',
    1,
    ['\t\tROWS=3\n', "count of '3' does not match"],
  ],
  ['rowcounter --range=b t2', 1, ['Wrong range specification: b']],
  ['canary t2', 0, ['Read from t2,g,', 'f1 in 0ms']],
  ['canary nosuch', 4, ['org.apache.hadoop.hbase.TableNotFoundException: nosuch']],
  [EXPORT, 0, ['BYTES_EXPECTED=', 'MISSING_FILES=0', 'Export Completed: s1']],
  [EXPORT, 1, ["The snapshot 's1' already exists in the destination: hdfs://m1:9000/backup/"]],
  [
    'snapshot info -remote-dir hdfs://m1:9000//backup -snapshot s1 -stats',
    0,
    ['  Table: k1\n Format: 2\n', '3 HFiles (3 in archive, 0 in mob storage), total size '],
  ],
  ['snapshot create -n x', 1, ['Missing required option: t']],
  ['hbck -details k1', 0, ["Table 'k1': region split map\n:\t[ { meta => k1,,", 'Status: OK']],
  ['hbck -fixMeta', 254, ["option '-fixMeta' is not supported!"]],
  ['copytable t2', 2, ['hbase: not modelled: copytable']],
];

const outputs = new Map<string, { readonly text: string; readonly exit: number | undefined }>();

beforeAll(async () => {
  const mistakes = piped('', MISTAKES.map(([command]) => command).join('\n'));
  const typed = [
    ...RECORDED.map((one) => one.typed),
    ...SESSIONS.map(([, text]) => text),
    mistakes,
  ];
  const timeline = [
    ...typed.map((text) => ({ host: 'm1', run: text, exit: 'any' })),
    { fault: 'kill', process: 'HRegionServer', host: 'm2', as: 'death' },
    { host: 'm1', run: AFTER_A_DEATH },
    { host: 'm1', run: 'hbase hbck' },
    ...TOOLS.map(([tool, exit, contains]) => ({
      host: 'm1',
      run: `hbase ${tool}`,
      exit,
      expect: { output: { contains } },
    })),
  ];
  const run = await play({ cluster: CLUSTER, timeline });
  run.expectPassed();
  const steps = run.steps.filter(({ setup, verb }) => !setup && verb === 'run');
  [...typed, AFTER_A_DEATH, 'hbase hbck'].forEach((text, at) => {
    const command = steps[at]?.commands.at(-1);
    const screen = (command?.output ?? []).map((part) => part.text).join('');
    const shown = screen.slice(screen.search(/hbase:001|Version: /));
    outputs.set(text, { text: comparable(shown), exit: command?.exit });
  });
});

/** Replaces what differs from run to run. */
function comparable(output: string): string {
  return output
    .replaceAll(/^hbase:\d+:0> /gm, 'hbase> ')
    .replaceAll(/Took [\d.]+ seconds/g, 'Took # seconds')
    .replaceAll(/[\d.]+ average load/g, '# average load')
    .replaceAll(/timestamp=[\d:T.-]+/g, 'timestamp=#')
    .replaceAll(/\(2\d{3}-[\d: -]+\+0000\)/g, '(#)')
    .replaceAll(/(seqnumDuringOpen.*value=).*/g, '$1#')
    .replaceAll(/(serverstartcode.*value=).*/g, '$1#')
    .replaceAll(/\bm\d\b/g, 'm#')
    .replaceAll(/\b[\da-f]{32}\b|\b\d{13}\b|0x[\da-f]+/g, '#');
}

test.each(RECORDED)('commands print what the real shell prints: $name', ({ text, typed }) => {
  const output = outputs.get(typed);
  expect(output?.text.split('\n')).toEqual([
    ...comparable(text).split('\n').slice(0, -1),
    'hbase> ',
    '',
  ]);
});

test.each(SESSIONS)('%s', (_name, typed, exit, text) => {
  expect(outputs.get(typed)).toEqual({ text, exit });
});

test('mistakes are named', () => {
  const { text = '' } =
    outputs.get(piped('', MISTAKES.map(([command]) => command).join('\n'))) ?? {};
  const errors = [...text.matchAll(/^ERROR: (.*)$/gm)].map(([, message]) => message);
  expect(errors).toEqual(MISTAKES.map(([, message]) => message));
});

test('calls wait for the regions of a dead server, and succeed', () => {
  const { text = '' } = outputs.get(AFTER_A_DEATH) ?? {};
  expect(text).not.toContain('ERROR');
  expect(text.match(/value=new/g)).toHaveLength(4);
});

test('hbck finds each region open on one server, also after a crash', () => {
  const { text = '', exit } = outputs.get('hbase hbck') ?? {};
  expect(text).toContain(`Number of live region servers: 2
Number of dead region servers: 1`);
  expect(text).toContain('Table t2 is okay.\n    Number of regions: 4\n');
  expect(text).toMatch(/0 inconsistencies detected.\nStatus: OK\n$/);
  expect(exit).toBe(0);
});
