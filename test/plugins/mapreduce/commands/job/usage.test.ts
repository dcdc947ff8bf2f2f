/** Calls of `yarn jar` that start no job. Texts and exit codes are those of Hadoop 3.3.6. */

import { expect, test } from 'vitest';
import { play } from '../../../../support/play.ts';

const FOLDER = '/root/hadoop-3.3.6/share/hadoop';
const E = `${FOLDER}/mapreduce/hadoop-mapreduce-examples-3.3.6.jar`;
const T = `${FOLDER}/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar`;
const S = `${FOLDER}/tools/lib/hadoop-streaming-3.3.6.jar`;
const COMMON = `${FOLDER}/common/hadoop-common-3.3.6.jar`;

/** Arguments of `yarn jar` -> exit code and first line. */
const CALLS: readonly (readonly [args: string, exit: number, says: string])[] = [
  ['', 255, 'RunJar jarFile [mainClass] args...'],
  ['none.jar x', 255, 'JAR does not exist or is not a normal file: /root/none.jar'],
  [COMMON, 255, 'RunJar jarFile [mainClass] args...'],
  [`${COMMON} Foo`, 1, 'Exception in thread "main" java.lang.ClassNotFoundException: Foo'],
  [
    '/etc/hosts x',
    1,
    'Exception in thread "main" java.io.IOException: Error opening job jar: /etc/hosts',
  ],
  [E, 255, 'An example program must be given as the first argument.'],
  [`${E} foo`, 255, "Unknown program 'foo' chosen."],
  [
    `${E} terasort a b`,
    2,
    'yarn jar: not modelled: terasort; modelled are fail, grep, pi, sleep, wordcount',
  ],
  [`${E} pi`, 2, 'Usage: org.apache.hadoop.examples.QuasiMonteCarlo <nMaps> <nSamples>'],
  [`${E} pi x 2`, 255, 'java.lang.NumberFormatException: For input string: "x"'],
  [`${E} pi 2 999999999`, 2, 'yarn jar: not modelled: more than 200000000 samples in the pi job'],
  [`${E} wordcount /in`, 2, 'Usage: wordcount <in> [<in>...] <out>'],
  [`${E} grep /in /out`, 2, 'Grep <inDir> <outDir> <regex> [<group>]'],
  [S, 1, 'No Arguments Given!'],
  [`${S} -mapper cat`, 1, 'Required argument: -input <name>'],
  [`${S} -input /in -mapper cat`, 1, 'Required argument: -output <name>'],
  [`${S} -help`, 0, 'Usage: $HADOOP_HOME/bin/hadoop jar hadoop-streaming.jar [options]'],
  [
    `${S} -input /in -output /out -mapper awk '{ print $1 }'`,
    1,
    'Found 1 unexpected arguments on the command line [{ print $1 }]',
  ],
  [
    `${S} -input /in -output /out -mapper cat '('`,
    1,
    'Found 1 unexpected arguments on the command line [(]',
  ],
  [
    `${S} -input /in -output /out -mapper cat -inputformat NLineInputFormat`,
    2,
    'streaming: not modelled: -inputformat NLineInputFormat',
  ],
  [
    `${S} -input /in -output /out -mapper 'python3 map.py'`,
    2,
    'streaming: not modelled: programs in python; use commands of the host, such as `awk`, or a script for bash',
  ],
  [`${T} sleep`, 2, 'ERROR: number of arguments must be > 0'],
  [`${T} sleep -m`, 255, 'java.lang.ArrayIndexOutOfBoundsException: 1'],
  [`${T} sleep -m 99999`, 2, 'yarn jar: not modelled: more than 10000 tasks in a MapReduce job'],
  [
    `${T} fail -failMappers -failReducers`,
    3,
    'Exactly one of -failMappers or -failReducers must be specified.',
  ],
  [
    `${T} sleep -D mapreduce.framework.name=classic -m 1`,
    255,
    'java.io.IOException: Cannot initialize Cluster. Please check your configuration for mapreduce.framework.name and the correspond server addresses.',
  ],
  // Without YARN the client runs the job, but files of this host are not modelled.
  [
    `${T} sleep -m 1`,
    255,
    'java.lang.IllegalArgumentException: FileSystem file:/// is not an HDFS file system. The fs class is: org.apache.hadoop.fs.LocalFileSystem',
  ],
];

test('wrong calls of yarn jar are refused as by the real one, or by name', async () => {
  const played = await play({
    cluster: { hosts: ['m1'], plugins: ['yarn-ha'] },
    start: 'bare',
    timeline: CALLS.map(([args]) => ({
      host: 'm1',
      run: `yarn jar ${args}`.trim(),
      expect: { exit: 'any' },
    })),
  });
  const seen = played.steps
    .flatMap(({ commands }) => commands)
    .map(({ exit, output }) => {
      const printed = output.filter(({ stream }) => stream !== 'typed');
      return [
        exit,
        printed
          .map(({ text }) => text)
          .join('')
          .split('\n')[0],
      ];
    });
  expect(seen).toEqual(CALLS.map(([, exit, says]) => [exit, says]));
});
