/**
 * A realistic use of each subcommand and reporter. The snapshot tests and `npm run compare:release`
 * both run these. The input files are in `test/fixtures/subcommands`.
 */

export interface Invocation {
  /** The arguments, separated by blanks. */
  readonly command: string;
  readonly stdin?: string;
  /** Commands that write the input of this one. */
  readonly after?: readonly string[];
  /** For a server: it is stopped once it has printed this. */
  readonly readyAt?: RegExp;
  /** True if another test has its snapshot, or if it is too long to review. */
  readonly hasNoSnapshot?: boolean;
}

const ENSEMBLE = 'clusters/zk-ensemble/cluster.yaml';
const PASSES = 'clusters/zk-ensemble/leader-killed.yaml';
const EXERCISE = 'clusters/troubles/zk-myid-missing.yaml';
const LABS = ['ha-hdfs', 'yarn-ha', 'hbase'].map((folder) => `clusters/${folder}/lab.yaml`);

const reporters = (...files: string[]) => files.map((file) => `--reporter ${file}`).join(' ');
const WITH_JSON = reporters('pretty', 'json=report.json');
const OF_RUNS = reporters('junit=report.xml', 'tap=report.tap', 'html=report.html');
const OF_TRIALS = reporters('junit=report.xml', 'markdown=report.md', 'html=report.html');
const shard = (part: number) =>
  `run clusters/zk-sizes/one.yaml --seeds 1..2 -j 1 --shard ${part}/2 --reporter json=shard-${part}.json`;

export const INVOCATIONS: Readonly<Record<string, Invocation>> = {
  run: { command: `run ${PASSES} too-slow.yaml ${WITH_JSON} ${OF_RUNS}` },
  'run-in-ci': {
    command: `run too-slow.yaml ${reporters('github-actions', 'dot=dots.txt')} --trace trace.jsonl`,
    hasNoSnapshot: true,
  },
  'run-sweep': { command: `run ${PASSES} --seeds 1..3 -j 1 ${WITH_JSON}`, hasNoSnapshot: true },
  'run-labs': { command: `run ${LABS.join(' ')} ${WITH_JSON}`, hasNoSnapshot: true },
  compare: { command: `compare ${PASSES} --saved` },
  'compare-json': { command: `compare ${PASSES} --saved --json` },
  assess: {
    command: `assess etc --only pauses --limit 5s -j 1 --out rows ${WITH_JSON} ${OF_TRIALS}`,
  },
  rehearse: {
    command: `rehearse etc slower --no-faults -j 1 --out plan ${WITH_JSON} ${OF_TRIALS}`,
  },
  explore: {
    command: `explore impatient.yaml --no-opening --runs 2 -j 1 ${WITH_JSON} ${OF_TRIALS}`,
  },
  'merge-reports': {
    command: `merge-reports shard-1.json shard-2.json ${WITH_JSON}`,
    after: [shard(1), shard(2)],
  },
  shell: {
    command: `shell ${ENSEMBLE} --executor inline`,
    stdin: 'zkServer.sh status\n:kill leader QuorumPeerMain\n:wait 2s\n:roles\n:save mine.yaml\n',
  },
  practise: {
    command: 'practise zk-myid-missing --lang en',
    stdin:
      ':hint\n:hint\n:hint\necho 1 > /root/zookeeper-3.8.4/data/myid\nzkServer.sh start\n:check\n',
  },
  grade: { command: `grade ${EXERCISE} answers --jobs 1 --csv grades.csv --html grades.html` },
  troubles: { command: 'troubles server.log' },
  'troubles-json': { command: 'troubles server.log --json' },
  'troubles-all-json': { command: 'troubles --json', hasNoSnapshot: true },
  serve: { command: `serve ${ENSEMBLE}`, readyAt: /Ctrl-C/ },
  'serve-json': { command: `serve ${ENSEMBLE} --json`, readyAt: /}\n/ },
  ui: { command: 'ui too-slow.yaml --export site' },
  validate: { command: `validate misspelt.yaml too-slow.yaml ${WITH_JSON}` },
  list: { command: `list ${PASSES} too-slow.yaml` },
  'list-json': { command: `list ${PASSES} too-slow.yaml --json` },
  explain: { command: 'explain too-slow.yaml --host m1' },
  'explain-json': { command: 'explain too-slow.yaml --host m1 --json' },
  plugins: { command: 'plugins kerberos' },
  'plugins-json': { command: 'plugins kerberos --json' },
  'plugins-all-json': {
    command: 'plugins linux zookeeper hdfs-ha yarn-ha hbase node --json',
    hasNoSnapshot: true,
  },
  conf: { command: `conf export ${ENSEMBLE} exported` },
  schema: { command: 'schema scenario too-slow.yaml --out schemas' },
  init: { command: 'init imported --conf etc' },
  'init-plugin': { command: 'init --plugin lease', hasNoSnapshot: true },
  completion: { command: 'completion bash', hasNoSnapshot: true },
};

/** Compares the trace hash of each shipped scenario, which takes minutes. */
export const EVERY_SCENARIO: Invocation = { command: 'run clusters --reporter json' };
