/**
 * How to use each command that takes a local path. `@` stands for the working directory, with its slash, or for nothing.
 * The directory has the files that `FIXTURE` makes.
 */

export const FIXTURE = `
  mkdir -p /fixture/d /fixture/empty && cd /fixture
  printf 'b 2\\na 1\\n' > f; printf 'a 1\\nc 3\\n' > g; cp f d/inner; ln -s f link
  echo 'echo ran' > run.sh; chmod +x run.sh; echo '{ print $1 }' > first.awk; echo s/a/x/ > swap.sed
  echo '{"a":1}' > a.json; echo .a > a.jq; echo '<a>1</a>' > a.xml; hostname > hosts
  gzip -c f > z.gz; bzip2 -c f > z.bz2; tar -cf d.tar d`;

type Uses = Readonly<Record<string, readonly string[]>>;

const readsFile = (...commands: string[]): Uses =>
  Object.fromEntries(commands.map((command) => [command, [`${command} @f`]]));

export const LINUX_USES: Uses = {
  ...readsFile(
    'cat',
    'head',
    'tail',
    'less',
    'more',
    'base64',
    'tac',
    'rev',
    'wc',
    'sync',
    'paste',
  ),
  ...readsFile('md5sum', 'sha1sum', 'sha256sum', 'file', 'df', 'du', 'rm', 'gzip', 'bzip2'),
  ...readsFile('realpath', 'basename'),
  '[': ['[ -f @f ]'],
  awk: [
    'awk -f @first.awk @f',
    `awk '{ print > "@out" }' @f`,
    `awk 'BEGIN { getline x < "@g"; print x }'`,
  ],
  bash: ['bash @run.sh', 'source @run.sh', 'cat < @f > @out', 'echo @d/*', 'cd @d && ls'],
  bunzip2: ['bunzip2 @z.bz2'],
  bzcat: ['bzcat @z.bz2'],
  chgrp: ['chgrp nogroup @f; stat -c %G f'],
  chmod: ['chmod -R 700 @d; stat -c %a d/inner'],
  chown: ['chown nobody @f; stat -c %U f'],
  column: ['column -t @f'],
  comm: ['comm @g @g'],
  cp: ['cp -r @d @f @empty'],
  curl: ['curl -s -o @out m1:9870/jmx?qry=none', 'curl -s -o @out -d @@f m1:9870/jmx'],
  cut: ['cut -c1 @f'],
  date: ['date -r @f'],
  dd: ['dd if=@f of=@out status=none'],
  diff: ['diff @f @d/inner'],
  egrep: ['egrep a @f'],
  fgrep: ['fgrep a @f'],
  find: ['find @d -type f', 'find @d -newer @f', 'find @d -type f -delete'],
  flock: ['flock @lock true'],
  gawk: ['gawk -f @first.awk @f'],
  grep: ['grep -f @g @f', 'grep -r a @d'],
  gunzip: ['gunzip @z.gz'],
  jq: ['jq -f @a.jq @a.json'],
  ln: ['ln -s ../f @d/other'],
  ls: ['ls @d @f'],
  mkdir: ['mkdir -p @x/y'],
  mktemp: ['rm $(mktemp -p @empty)', 'rm $(mktemp @empty/XXXX)'],
  mountpoint: ['mountpoint @d || true'],
  mv: ['mv @f @d'],
  readlink: ['readlink @link', 'readlink -f @link'],
  rmdir: ['rmdir @empty'],
  rsync: ['rsync -a @d/ @out', 'rsync -a localhost:/fixture/d @empty'],
  scp: ['scp -q @f localhost:$PWD/out', 'scp -q localhost:/fixture/f @out'],
  sed: ['sed -i.old -f @swap.sed @f; cat f'],
  sh: ['sh @run.sh'],
  sort: ['sort -o @out @f'],
  ssh: ['cp ~/.ssh/id_rsa key; ssh -i @key localhost true'],
  'ssh-copy-id': ['cp ~/.ssh/id_rsa* .; ssh-copy-id -f -i @id_rsa.pub localhost'],
  'ssh-keygen': ["ssh-keygen -q -N '' -f @key && ssh-keygen -y -f @key | wc -l"],
  stat: ['stat -c %s @f'],
  tar: ['tar -cf @out.tar -C @d inner', 'tar -xf @d.tar -C @empty'],
  tee: ['echo a | tee @out'],
  test: ['test -d @d'],
  touch: ['touch @out'],
  truncate: ['truncate -s 1 @f; cat f'],
  uniq: ['uniq @f @out'],
  useradd: ['useradd -m -d $PWD/home user$RANDOM'],
  wget: ['wget -q -O @out m1:9870/jmx', 'wget -q -P @empty m1:9870/jmx'],
  xargs: ['xargs -a @f echo'],
  xmllint: ['xmllint --xpath /a @a.xml'],
  zcat: ['zcat @z.gz'],
};

export const ZOOKEEPER_FIXTURE = `
  for i in $(seq 1 20); do echo create /n$i x; done | zkCli.sh > /dev/null
  cp -r $ZOOKEEPER_HOME/data data; cp -r $ZOOKEEPER_HOME/conf zk
  cp data/version-2/log.1 log.1; cp data/version-2/snapshot.0 snapshot.0
  sed 's#^dataDir=.*#dataDir=/here/data#' zk/zoo.cfg > copy.cfg; mkdir own; cp copy.cfg own/zoo.cfg
  keytool -genkeypair -alias a -keyalg RSA -dname CN=a -keystore a.jks -storepass secret
  keytool -exportcert -rfc -alias a -keystore a.jks -storepass secret -file a.pem`;

const JAVA = 'java -cp "$ZOOKEEPER_HOME/lib/*" org.apache.zookeeper.server';
const COMPARED = '-l @snapshot.0 -r @snapshot.0 -b 1 -n 1';
const STORE = '-alias a -keystore @a.jks -storepass secret';

export const ZOOKEEPER_USES: Uses = {
  java: [
    'ln -s $ZOOKEEPER_HOME/lib lib; java -cp "@lib/*" org.apache.zookeeper.version.VersionInfoMain',
  ],
  keytool: [`keytool -exportcert ${STORE} -file @out`, 'keytool -printcert -file @a.pem'],
  openssl: ['openssl x509 -noout -subject -in @a.pem'],
  PurgeTxnLog: [`${JAVA}.PurgeTxnLog @data @data -n 3`, `${JAVA}.PurgeTxnLog @data -n 3`],
  SnapshotComparer: [`${JAVA}.SnapshotComparer ${COMPARED}`],
  SnapshotFormatter: [`${JAVA}.SnapshotFormatter @snapshot.0`],
  TxnLogToolkit: [`${JAVA}.persistence.TxnLogToolkit -r @log.1`],
  'zkCleanup.sh': ['ZOOCFGDIR=@own zkCleanup.sh -n 3', 'ZOOCFGDIR=@empty zkCleanup.sh @data -n 3'],
  'zkCli.sh': ['touch client.cfg; zkCli.sh -client-configuration @client.cfg get /n1 | tail -1'],
  'zkServer.sh': ['zkServer.sh --config @zk status', 'zkServer.sh status @zk/zoo.cfg'],
  'zkServer-initialize.sh': ['zkServer-initialize.sh --configfile=@copy.cfg --force --myid=1'],
  'zkSnapshotComparer.sh': [`zkSnapshotComparer.sh ${COMPARED}`],
  'zkSnapShotToolkit.sh': ['zkSnapShotToolkit.sh @snapshot.0'],
  'zkTxnLogToolkit.sh': ['zkTxnLogToolkit.sh @log.1'],
};

export const HADOOP_FIXTURE = `
  hdfs dfs -put f /f; echo / > roots; cp -r $HADOOP_HOME/etc/hadoop hadoop
  echo '<configuration><property><name>fs.defaultFS</name><value>file:///</value></property></configuration>' > local.xml
  cp f block; hdfs debug computeMeta -block /fixture/block -out /fixture/block.meta
  cp $(find ~ /tmp -name 'fsimage_*0' | head -1) image; cp $(find ~ /tmp -name 'edits_inprogress*' | head -1) edits
  cp $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar examples.jar`;

const NEW = '/$RANDOM$RANDOM';
const QUIET = '> /dev/null 2>&1';

export const HADOOP_USES: Uses = {
  Balancer: [`hdfs balancer -include -f @hosts ${QUIET}`],
  DebugAdmin: [
    'hdfs debug verifyMeta -meta @block.meta -block @block',
    'hdfs debug computeMeta -block @block -out @out',
  ],
  DFSAdmin: [`hdfs dfsadmin -fetchImage @empty ${QUIET}`],
  'distribute-exclude.sh': [
    "sed -i 's#<configuration>#&<property><name>dfs.hosts.exclude</name><value>/here/out</value></property>#' hadoop/hdfs-site.xml; HADOOP_CONF_DIR=/here/hadoop distribute-exclude.sh @hosts",
  ],
  FsShell: [
    `hdfs dfs -put @f ${NEW}`,
    `hdfs dfs -copyFromLocal @d ${NEW}`,
    `hdfs dfs -moveFromLocal @f ${NEW}`,
    `hdfs dfs -appendToFile @f ${NEW}`,
    'hdfs dfs -get /f @out',
    'hdfs dfs -getmerge /f @out',
    'hdfs dfs -conf @local.xml -ls /fixture/d',
    'hdfs dfs -fs file:/// -cat @f',
  ],
  hadoop: ['hadoop --config @hadoop fs -cat /f', 'HADOOP_CONF_DIR=@hadoop hadoop fs -cat /f'],
  HadoopStreaming: [
    `mapred streaming -files @run.sh -input /f -output ${NEW} -mapper run.sh ${QUIET}`,
    `mapred streaming -input /f -output ${NEW} -mapper run.sh -file @run.sh ${QUIET}`,
  ],
  hdfs: ['hdfs --config @hadoop getconf -namenodes'],
  mapred: [`mapred --config @hadoop job -list ${QUIET}`],
  Mover: [`hdfs mover -f @roots ${QUIET}`],
  OfflineEditsViewer: ['hdfs oev -i @edits -o @out'],
  OfflineImageViewerPB: ['hdfs oiv -p XML -i @image -o @out'],
  RunJar: [`yarn jar @examples.jar pi 1 1 ${QUIET}`],
  'workers.sh': [
    'workers.sh --config @hadoop --hosts hosts hostname || workers.sh --config @hadoop hostname',
  ],
  yarn: [`yarn --config @hadoop node -list ${QUIET}`],
};

export const HBASE_FIXTURE = `
  cp -r $HBASE_HOME/conf hbase; printf 'list\\nexit\\n' > list.rb; printf 'a\\nb\\n' > splits`;

export const HBASE_USES: Uses = {
  'graceful_stop.sh': [`graceful_stop.sh --config @hbase 2>&1 | grep -c Usage`],
  hbase: [`hbase --config @hbase hbck ${QUIET}`],
  'hbase-daemon.sh': ['hbase-daemon.sh --config @hbase status master'],
  'hbase-daemons.sh': ['hbase-daemons.sh --config @hbase --hosts @hosts status regionserver'],
  HBaseShell: [
    `hbase shell -n @list.rb ${QUIET}`,
    `echo "create 't$RANDOM', 'f', SPLITS_FILE => '@splits'" | hbase shell -n ${QUIET}`,
  ],
  RegionMover: [
    `: > regions; hbase org.apache.hadoop.hbase.util.RegionMover -r $(hostname) -o load -f @regions ${QUIET}`,
  ],
  'rolling-restart.sh': [`rolling-restart.sh --config @hbase --rs-only ${QUIET}`],
};

export const KERBEROS_FIXTURE = `
  kadmin.local -q 'addprinc -randkey ann'; kadmin.local -q 'ktadd -k /fixture/ann.keytab ann'
  kinit -kt /fixture/ann.keytab -c /fixture/cache ann; kinit -kt /fixture/ann.keytab ann`;

export const KERBEROS_USES: Uses = {
  DelegationTokenFetcher: [`hdfs fetchdt @token ${QUIET} && hdfs fetchdt --cancel @token ${QUIET}`],
  'kadmin.local': ["kadmin.local -q 'ktadd -norandkey -k @out ann'"],
  kdestroy: ['kdestroy -c @cache'],
  kinit: ['kinit -kt @ann.keytab -c @out ann'],
  klist: ['klist -k @ann.keytab', 'klist -c @cache', 'KRB5CCNAME=@cache klist -s'],
  kvno: ['kvno -c @cache nn/m1'],
};

/** Their usage lines name paths too, but these are in HDFS, or mere text, or are not accessed. */
export const WITHOUT_LOCAL_PATHS: readonly string[] = [
  'DFSck',
  'dirname',
  'SnapshotDiff',
  'usermod',
  'SnapshotInfo',
  'LsSnapshottableDir',
  'getent',
];
