/** Environment files of real clusters are shell scripts, and name the folders of those clusters. */

import { describe, expect, it } from 'vitest';
import { run } from './directory.ts';

const HADOOP_ENV = `
# As Hadoop 2 shipped it, with what people add.
export JAVA_HOME=\${JAVA_HOME:-/usr/java/default}
export JAVA_HOME=/usr/local/jdk1.8.0_301
export HADOOP_CONF_DIR=\${HADOOP_CONF_DIR:-"/etc/hadoop"}
for f in $HADOOP_HOME/share/hadoop/common/*.jar; do
  if [ "$HADOOP_CLASSPATH" ]; then
    export HADOOP_CLASSPATH=$HADOOP_CLASSPATH:$f
  else
    export HADOOP_CLASSPATH=$f
  fi
done
[ "x$BASH_VERSION" != x ] || exit 8
case "$(uname -s)" in Darwin*) exit 9;; esac
if [[ -z "\${HADOOP_HEAPSIZE_MAX}" && $(nproc) -gt 1 ]]; then
  memory=$(echo "Mem: 8000 120" | awk '/^Mem/ {print int($2 / 4)}')
  export HADOOP_HEAPSIZE_MAX=\${memory}m
fi
function log_dir { local base=$1; echo "$base/$(whoami)" | sed 's#//*#/#g'; }
export HADOOP_LOG_DIR=$(log_dir /var//log/hadoop)
hadoop_add_param HADOOP_OPTS Xmx "-Xmx\${HADOOP_HEAPSIZE_MAX}"
echo "$HADOOP_HEAPSIZE_MAX \${HADOOP_OPTS# } \${HADOOP_CLASSPATH##*/} $HADOOP_LOG_DIR" > /tmp/seen
`;

const JAVA_ENV = `
export JAVA_HOME=/opt/jdk-11
for flag in -Dzookeeper.snapCount=70 -Dzookeeper.admin.enableServer=false; do
  SERVER_JVMFLAGS="$SERVER_JVMFLAGS $flag"
done
[ -d /nowhere ] || ZOO_LOG_DIR=/var/log/zk
`;

describe('environment files', () => {
  it('hadoop-env.sh and java.env run before each command, including their loops, tests and commands', async () => {
    const { code, stdout } = await run({
      'cluster.yaml': `
plugins: [zookeeper, hdfs-ha]
hosts: [m1]
conf:
  hadoop-env.sh: ./hadoop-env.sh
  /root/zookeeper-3.8.4/conf/java.env: ./java.env
`,
      'hadoop-env.sh': HADOOP_ENV,
      'java.env': JAVA_ENV,
      'scenario.yaml': `
name: environment files
cluster: ./cluster.yaml
start: configured
timeline:
  - { host: m1, run: hdfs getconf -confKey dfs.replication, expect: "3" }
  - { host: m1, run: cat /tmp/seen, expect: 2000m -Xmx2000m hadoop-common-3.3.6.jar /var/log/hadoop/root }
  - { host: m1, run: zkServer.sh start }
  - { host: m1, run: 'ls /var/log/zk; zkServer.sh print-cmd 2>/dev/null', expect: { output: { contains: snapCount=70 } } }
`,
    });
    expect(stdout).toContain('✓');
    expect(code, stdout).toBe(0);
  });

  it('the software is installed in the directories that an environment file names', async () => {
    const { code, stdout } = await run({
      'hadoop-env.sh': 'export HADOOP_CONF_DIR=/etc/hadoop/conf\nHDFS_NAMENODE_USER=root\n',
      'profile.sh': 'export HADOOP_HOME="/opt/hadoop"\nZK_HOME=/srv/zk/\n',
      'scenario.yaml': `
name: folders
start: configured
cluster:
  plugins: [zookeeper, hdfs-ha]
  hosts: [m1]
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    hadoop-env.sh: ./hadoop-env.sh
    /etc/profile.d/site.sh: ./profile.sh
timeline:
  - { host: m1, run: "$HADOOP_HOME/bin/hdfs getconf -confKey fs.defaultFS", expect: "hdfs://m1:9000" }
  - { host: m1, run: "/srv/zk/bin/zkServer.sh start && head -n 1 /etc/hadoop/conf/workers", expect: { output: { contains: m1 } } }
`,
    });
    expect(code, stdout).toBe(0);
  });
});
