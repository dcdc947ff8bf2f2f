/** Which options Java refuses. The words are those of OpenJDK 17, and any installed Java must agree on whether it starts. */

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { javaStart, javaStartError, recordedJavas } from '../../../../core/stdlib/java/index.ts';
import { play } from '../../../support/play.ts';

test.each([
  ['-XX:+HeapDumpOnOutOfMemoryError', undefined],
  ['-XX:+UseG1GC -XX:-UseG1GC -XX:+UseSerialGC', undefined],
  ['-XX:+UseG1GC -XX:+UseSerialGC', 'Multiple garbage collectors selected'],
  ['-XX:+HeapDumpOnOutOfMemoryError=true', 'Improperly specified'],
  ['-XX:UseG1GC', 'Missing +/- setting'],
  ['-XX:UseStringDeduplication=true', 'Missing +/- setting'],
  ['-XX:+HeapDumpPath=/x', 'Unexpected +/- setting'],
  ['-XX:MaxGCPauseMillis=200ms', 'Improperly specified'],
  ['-XX:InitiatingHeapOccupancyPercent=35%', 'Improperly specified'],
  ['-XX:MaxRAMPercentage=75.0', undefined],
  ['-Xmn1.5g', 'Invalid initial young generation size'],
  ['-Xss256', 'stack size specified is too small'],
  ['-Xss256 -Xss1m', undefined],
  ['-Xss0', undefined],
  ['-Xss1mb', 'Invalid thread stack size'],
  ['-XX:+UseG1Gc', "Unrecognized VM option 'UseG1Gc'"],
  ['-XX:+UseG1GC,', "Unrecognized VM option 'UseG1GC,'"],
  ['-XX:MaxGCPauseMilis=1', "Unrecognized VM option 'MaxGCPauseMilis=1'"],
  ['-XX:+UseG1Gc -XX:+IgnoreUnrecognizedVMOptions', undefined],
  ['-XX+UseG1GC', 'Unrecognized option: -XX+UseG1GC'],
  ['-xmx1g', 'Unrecognized option: -xmx1g'],
  ['-XX:G1NewSizePercent=5 -XX:+UnlockExperimentalVMOptions', 'is experimental'],
  ['-XX:+UnlockExperimentalVMOptions -XX:G1NewSizePercent=5', undefined],
])('starting Java with `%s` gives the error %s', (options, words) => {
  expect(javaStartError(options)).toEqual(words && expect.stringContaining(words));
  const real = spawnSync('java', [...options.split(' '), '-version']);
  if (!real.error) expect(real.status === 0).toBe(words === undefined);
});

test.each([
  '+UseParNewGC',
  'MaxPermSize=1g',
  '-UseSplitVerifier',
  'ParallelCMSThreads=4',
  '+ZGenerational',
])('-XX:%s is accepted, because some Java release supports it', (flag) =>
  expect(javaStartError(`-XX:${flag}`)).toBeUndefined(),
);

test.each<[string, string | undefined, boolean | string]>([
  ['-XX:+UseG1GC -XX:MaxGCPauseMillis=200 -Xss512k -Da=b', undefined, true],
  ['-Xlog:gc', '8', false],
  ['-Xlog:gc', '11.0.22', true],
  ['-Xlog:gc', undefined, 'release'],
  ['-Xlog:gc:file=/logs/gc.log', '17', true],
  ['-Xlog:gc:file=/other/gc.log', '17', 'folder'],
  ['-Xloggc:/other/gc.log', '1.8.0_392', true],
  ['--add-opens=java.base/java.io=ALL-UNNAMED', '8', false],
  ['-XX:+UseConcMarkSweepGC', '17', false],
  ['-XX:+UseConcMarkSweepGC', '14', 'release'],
  ['-XX:+UseParNewGC -XX:+UseConcMarkSweepGC', '8', true],
  ['-XX:+UseParNewGC -XX:+UseG1GC', '8', false],
  ['-XX:InitiatingHeapOccupancyPercent=450', '17', false],
  ['-XX:MaxTenuringThreshold=32', undefined, false],
  ['-XX:-UseG1GC', '17', 'unusual'],
  ['-XX:ConcGCThreads=4', '17', 'unusual'],
  ['-XX:ConcGCThreads=4 -XX:ParallelGCThreads=8', '17', true],
  ['-XX:+UnlockExperimentalVMOptions -XX:+UseEpsilonGC', '17', 'unusual'],
  ['-javaagent:/opt/agent.jar', '17', 'unusual'],
])('whether `%s` starts on Java %s: %s', (options, version, answer) => {
  const start = javaStart(options.split(' '), recordedJavas(version), ['/logs']);
  expect(start.starts === 'unknown' ? start.doubts[0]!.kind : start.starts).toBe(answer);
});

test.each([
  [8, 'gone'],
  [11, 'running'],
])('with Java %s under `software`, a server with `-Xlog` is %s', async (java, is) => {
  const run = await play({
    cluster: {
      software: { java },
      hosts: { z: { roles: ['QuorumPeerMain'] } },
      conf: { 'java.env': 'export JVMFLAGS=-Xlog:gc\n' },
    },
    start: 'configured',
    timeline: [
      { host: 'z', run: 'zkServer.sh start || true' },
      { wait: '5s' },
      { expect: { process: 'QuorumPeerMain', host: 'z', is } },
    ],
  });
  run.expectPassed();
});
