/**
 * Compares the whole process's CPU time for an HDFS failover with Hadoop's own test cluster, `MiniQJMHACluster`.
 * Maven fetches the test cluster, and keeps it for the next time.
 */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findJdks } from '../features/apache/install/jdk.ts';
import type { TimesBeside } from './beside-turmoil.ts';
import { CLI, SOURCES } from './places.ts';
import { fileOf } from './play.ts';
import { run } from './processes.ts';
import { miniCluster } from './scenarios.ts';

const THEIRS = join(SOURCES, 'bench/MiniCluster.java');
const VERSION = '3.3.6';
/** On later releases that Hadoop fails, and its threads keep the process alive. */
const MAX_JAVA = 17;
const PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.6.1';

const POM = `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId>
  <artifactId>bench</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-minicluster</artifactId>
      <version>${VERSION}</version>
    </dependency>
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <version>4.13.2</version>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
      <version>2.28.2</version>
    </dependency>
  </dependencies>
</project>
`;

/** @throws Error if there is no Maven or suitable Java, or the test cluster cannot be fetched */
export function besideMiniCluster(report: (row: TimesBeside) => void): void {
  const jdk = findJdks().find(({ version }) => Number.parseInt(version, 10) <= MAX_JAVA);
  if (!jdk) throw new Error(`Hadoop ${VERSION} needs Java ${MAX_JAVA} or earlier`);

  const folder = join(tmpdir(), 'quorate-bench-mini-cluster');
  const path = join(folder, 'class-path');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'pom.xml'), POM);
  if (!existsSync(path)) {
    run('mvn', ['-q', '-B', `${PLUGIN}:build-classpath`, `-Dmdep.outputFile=${path}`], folder);
  }
  const classPath = readFileSync(path, 'utf8').trim();
  report({
    name: 'HDFS starts, takes 100 files and fails over, MiniQJMHACluster',
    oursMs: run(process.execPath, [CLI, 'run', fileOf(miniCluster()), '--executor', 'inline']),
    theirsMs: run(join(jdk.home, 'bin/java'), ['-cp', classPath, THEIRS], folder),
  });
}
