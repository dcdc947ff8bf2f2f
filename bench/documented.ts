/** The figures that docs/evidence/performance.md shows: a title, and the names of the cases in its columns. */

export type Row = readonly [title: string, ...names: string[]];

const lab = (title: string, name: string): Row => [
  title,
  `${name}, prompt to last line, inline`,
  `${name}, prompt to last line, threads`,
];
const large = (title: string, name = title): Row => [
  title,
  `${name}, CPU time`,
  `${name}, peak memory`,
];

const command = (title: string, name: string): Row => [
  title,
  `command: ${name}, small, CPU time`,
  `command: ${name}, large, CPU time`,
];
const busy = (cluster: string, workload: string, minutes: number): Row => [
  `\`${cluster}/${workload}\`, ${minutes} min`,
  ...[minutes, 10 * minutes].flatMap((length) =>
    large(`busy: ${cluster}, ${length} min, inline`).slice(1),
  ),
];

export const DOCUMENTED = {
  commands: [
    command('`init`; large: with `--conf`†', 'init'),
    command('`validate`†', 'validate'),
    command(
      '`validate` with a directory for each host†; small: 50 hosts',
      'validate with host directories',
    ),
    command('`list`; large: 100 files', 'list'),
    command('`explain`†', 'explain'),
    command('`schema`†', 'schema'),
    command('`conf export`†', 'conf export'),
    command('`run --no-strict`', 'run, plain'),
    command('`run --no-strict`, with a thread per host', 'run, plain with threads'),
    command('`run`', 'run, strict'),
    command('`run` with a plugin of your own', 'run with a plugin, inline'),
    command('The same with a thread per host', 'run with a plugin, threads'),
    command('`run --no-strict` with the HTML reporter', 'HTML reporter'),
    command('The same with the six other reporters', 'other reporters'),
    command('`run` of a scenario that fails', 'a failure'),
    command('`shell`, until it is ready', 'shell start'),
    command('`serve`, until it is ready', 'serve start'),
    command('`ui`, until it is ready; large: 100 files', 'ui start'),
    command('`explore`, one storm', 'explore one storm'),
    command('`assess --quick`, until the first row', 'assess, first row'),
    command('`troubles`; large: a log instead of one message', 'troubles'),
    command('`merge-reports`; large: 40 runs to HTML', 'merge-reports'),
    command('`play` of `quorate/test`', 'play'),
  ],
  busy: [busy('hdfs-ha', 'append', 4), busy('hbase', 'rows', 10), busy('zookeeper', 'counters', 8)],
  labs: [
    lab('ZooKeeper', 'the lab'),
    lab('HDFS', 'the HDFS lab'),
    lab('YARN', 'the YARN lab'),
    lab('All systems on five hosts', 'the lab of the whole platform'),
  ],
  engine: [
    [
      'HDFS starts, fails over and runs for 60 s',
      'HDFS starts, fails over and goes on for 60 s, inline',
    ],
    ['Three ZooKeeper servers are idle for an hour', 'an idle hour of 3 servers, inline'],
    [
      '50 ZooKeeper servers start and elect a leader',
      'an ensemble of 50 starts and elects, inline',
    ],
  ],
  sweeps: [
    large('`ha-hdfs/failover.yaml`, 200 seeds', 'sweep: failover.yaml, 200 seeds'),
    large('A storm of HDFS, 20 seeds', 'sweep: a storm of HDFS, 20 seeds'),
    large('`full-stack/random-faults.yaml`, 10 seeds', 'sweep: random-faults.yaml, 10 seeds'),
  ],
  files: [
    large('One thread', 'large file: 300 MiB are put, inline'),
    large('A thread per host', 'large file: 300 MiB are put, threads'),
  ],
  large: [
    large('HDFS with 100 DataNodes starts'),
    large('HDFS with 300 DataNodes starts'),
    large('200 DataNodes lose a rack, and HDFS recovers', 'rack lost: 200 DataNodes, inline'),
    large('The same without checks', 'rack lost: 200 DataNodes, unwatched, inline'),
    large('The same with checks and 2,000 DataNodes', 'rack lost: 2000 DataNodes, inline'),
    large('All systems on 60 workers lose a rack under load', 'full stack: 60 workers, inline'),
    large('The same with the default executor', 'full stack: 60 workers, default'),
    large('HDFS runs for an hour, with a write every 10 s', '1 h of HDFS under light load'),
    large(
      'HBase with 100 RegionServers and 10,000 regions starts, and loses five servers',
      'HBase, 100 RegionServers with 10000 regions lose 5',
    ),
  ],
} satisfies Record<string, readonly Row[]>;

export const DOCUMENTED_NAMES = Object.values(DOCUMENTED).flatMap((rows) =>
  rows.flatMap(([, ...names]) => names),
);

const beside = (title: string, name: string): Row => [title, name, `${name}, theirs`];
const mesh = (hosts: number, tick = 'the default tick'): Row =>
  beside(
    `${hosts} hosts, turmoil with ${tick}`,
    `a mesh of ${hosts} hosts elects twice, turmoil with ${tick}`,
  );

const relayed = (title: string, name: string): Row => [
  title,
  ...['', ', Toxiproxy', ', Docker'].map((side) => `relay: ${name}${side}`),
];

/** Our figure and theirs, from `--beside-software` and `--beside-others`. */
export const COMPARISONS = {
  software: [
    beside('The ZooKeeper leader is killed', 'zk-ensemble/leader-killed.yaml'),
    beside('HDFS fails over', 'ha-hdfs/failover.yaml'),
    beside('The active ResourceManager is killed', 'yarn-ha/resourcemanager-killed.yaml'),
    beside('A RegionServer is killed', 'hbase/regionserver-killed.yaml'),
  ],
  docker: [beside('Six containers', 'six containers, up and down')],
  toxiproxy: [
    relayed('Added round trip, µs', 'added round trip'),
    relayed('One connection, MB/s each way', 'one connection'),
    relayed('1,000 connections open and are answered, ms', '1,000 connections'),
    relayed('A cut is in force, ms', 'until a cut is in force'),
  ],
  others: [
    mesh(5),
    mesh(30),
    mesh(100),
    mesh(100, 'a tick of 10 ms'),
    beside(
      'HDFS, `MiniQJMHACluster`',
      'HDFS starts, takes 100 files and fails over, MiniQJMHACluster',
    ),
  ],
} satisfies Record<string, readonly Row[]>;
