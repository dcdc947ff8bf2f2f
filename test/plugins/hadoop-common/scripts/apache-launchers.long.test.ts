/** The launchers of real runs do what Apache's scripts did, or reject the command. */

import { readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { HADOOP_HOME } from '../../../../plugins/hadoop-common/conf/places.ts';
import { type LauncherHost, NO_SANDBOX, runLaunchers } from '../../../support/launchers.ts';
import { CASES, DAEMON, HOST_FILES, type Jvm, outcomeOf, PRELUDE } from './apache-cases.ts';

const LAUNCHERS = ['hadoop-common', 'hdfs-ha', 'yarn-ha'].flatMap((plugin) =>
  readdirSync(`plugins/${plugin}/real/bin`).map((name) => [
    `${HADOOP_HOME}/${name.endsWith('.sh') ? 'sbin' : 'bin'}/${name}`,
    plugin,
  ]),
);

const LIBEXEC = ['hadoop', 'hdfs', 'yarn', 'mapred'].map((name) => [
  `${HADOOP_HOME}/libexec/${name}-config.sh`,
  '',
]);

const HOST: LauncherHost = {
  launchers: Object.fromEntries(LAUNCHERS),
  files: { ...HOST_FILES, ...Object.fromEntries(LIBEXEC) },
  env: { HADOOP_HOME },
  daemons: DAEMON,
  answers: {
    java: `[[ $* != *GetConf* ]] || exec cat "/getconf/\${!#}" 2>/dev/null`,
    ssh: '[[ $* != *" down "* ]] || { echo No route to host >&2; exit 255; }',
  },
};

function jvmOf(args: readonly string[]): Jvm {
  const [, confDir = ''] = args[args.lastIndexOf('-cp') + 1]!.split(':');
  const argv = args.slice(args.findIndex((word) => word.startsWith('org.apache.')));
  return { argv, confDir: posix.resolve('/root', confDir) };
}

for (const { run, apache, launcher } of CASES.filter(({ user }) => !user)) {
  test.skipIf(NO_SANDBOX)(run, () => {
    const result = runLaunchers(HOST, `${PRELUDE}; ${run}`);
    const outcome = outcomeOf({ ...result, java: result.java.map(jvmOf) });
    if (launcher === 'unsupported') expect(outcome.exit).toBe(127);
    else if (launcher) expect(outcome, launcher).not.toEqual(apache);
    else expect(outcome).toEqual(apache);
  });
}

test.skipIf(NO_SANDBOX)('Hadoop 2 does not warn about its own variables', () => {
  const files = { ...HOST.files, '/quorate/software/hadoop/hadoop-common-2.10.2.jar': '' };
  const result = runLaunchers({ ...HOST, files }, 'HADOOP_PREFIX=$HADOOP_HOME hdfs dfs -ls');
  expect(result).toMatchObject({ exit: 0, stderr: '' });
});

test.skipIf(NO_SANDBOX)('start-dfs.sh finds JournalNodes without `getconf -journalNodes`', () => {
  const java = `case \${!#} in
    -namenodes) echo m1 m2 ;;
    dfs.namenode.shared.edits.dir) echo 'qjournal://j1:8485;j2/ns' ;;
    *) exit 255 ;;
  esac`;
  const { ssh } = runLaunchers(
    { ...HOST, answers: { java } },
    'HDFS_JOURNALNODE_USER=root start-dfs.sh',
  );

  const hosts = ssh.filter((args) => args.includes('journalnode')).map((args) => args[3]);
  expect(hosts.sort()).toEqual(['j1', 'j2']);
});
