/**
 * Cluster files quote assumptions under `settled`, in the wording of the release that wrote them. A sentence that
 * has only been reworded since then must still match.
 */

/** Each former phrase with its replacement. A longer phrase comes before any phrase that it contains. */
const FORMER_PHRASES: readonly (readonly [string, string])[] = [
  [
    'That they can is a guess, and here anybody may change their znodes',
    'The login is assumed to work, and anyone may change their znodes in the simulation',
  ],
  [
    'has the line ends of Windows, with which a real shell fails',
    'has Windows line endings, which a real shell rejects',
  ],
  [
    'Copy the file `workers` too, or write the real hosts into',
    'Add the `workers` file, or list the real hosts in',
  ],
  [
    'Here each has a host, and these hosts also fail together',
    'Each is simulated on its own host, and these hosts also fail together',
  ],
  [
    'runs, but serves nobody, since it is in no quorum now',
    'is running, but is not part of a quorum',
  ],
  [
    'No file names the workers, so they are made up.',
    'No file lists the workers, so placeholder hosts are used.',
  ],
  [
    'or no shell script. This one always succeeds',
    'or is not a shell script. Its substitute always succeeds',
  ],
  [
    'tells racks for the names of hosts. The real cluster passes it addresses, and may learn no racks',
    'maps host names to racks. The real cluster passes it IP addresses, so it may not find any racks',
  ],
  ['tells racks for the names of hosts', 'maps host names to racks'],
  [
    '`disk: { capacity: … }` in the cluster file sets the real size',
    'Set the real size with `disk: { capacity: … }` in the cluster file',
  ],
  ['The daemons take its default', 'The daemons use its default'],
  ['is taken as empty, which is a guess', 'is assumed to be empty'],
  ['It has the keys of the others here', 'It is given the same properties as the others'],
  ['has what the simulated shell lacks', 'uses syntax that the simulated shell does not support'],
  ['The addresses of HDFS follow from', 'HDFS addresses are derived from'],
  [
    'No file `workers`: these are from',
    'There is no `workers` file, so the workers are taken from',
  ],
  ['copy the files of a NameNode', "add a NameNode's files"],
  ['Each gets its own name here', 'Each uses its own host name in the simulation'],
  ['These are files of Hadoop 2', 'These are Hadoop 2 files'],
  ['unless you name the release', 'unless you specify the release'],
  ['Copy the files of HDFS too', 'Add the HDFS configuration files'],
  ['These are files of clients', 'These are client configuration files'],
  ['the first master of HBase', 'the first HBase master'],
  ['No file names the first HBase master', 'The files do not identify the first HBase master'],
  ['is a script from the folder', 'is copied from the imported directory'],
  ['Its templates of scripts', 'Its script templates'],
  ['have their defaults here', 'use their defaults in the simulation'],
  ['the shuffle of MapReduce', 'the MapReduce shuffle service'],
  ['It is not known which', 'It is unknown which'],
  ['servers of ZooKeeper', 'ZooKeeper servers'],
  ['Keys of NodeManagers', 'NodeManager properties'],
  ['server of ZooKeeper', 'ZooKeeper server'],
  ['is no complete list', 'is not a complete list'],
  ['leaves room beside', 'leaves space for blocks after subtracting'],
  ['A daemon that ends', 'A daemon that exits'],
  ['No file says where', 'The files do not say where'],
  ['stands in for them', 'is used instead'],
  ['is no complete XML', 'is not complete XML'],
  ['do not tell which', 'do not say which'],
  [', and is not run', ', but the import does not run it'],
  ['stands in for it', 'is used instead'],
  ['stand in for it', 'are used instead'],
  ['was not asked', 'was not queried'],
  ['are left out', 'are omitted'],
  ['They are put', 'They are placed'],
  ['No key names', 'No property names'],
  ['As a guess,', 'It is assumed that'],
  ['beside the', 'alongside the'],
  ['It is put', 'It is placed'],
  ['taken to', 'assumed to'],
  ['going by', 'according to'],
  ['is typed', 'is run'],
  ['folder', 'directory'],
  ['keys', 'properties'],
  ['Keys', 'Properties'],
];

export function inCurrentWording(text: string): string {
  return FORMER_PHRASES.reduce((result, [former, now]) => result.replaceAll(former, now), text);
}
