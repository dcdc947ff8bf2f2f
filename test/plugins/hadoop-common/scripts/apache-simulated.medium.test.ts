/** The simulated scripts do what Apache's did. */

import { expect, test } from 'vitest';
import type { Program } from '../../../../core/simulator/host/system.ts';
import { underHadoopHome } from '../../../../plugins/hadoop-common/archive.ts';
import { confDirOf } from '../../../../plugins/hadoop-common/conf/places.ts';
import { bareImage } from '../../../../plugins/hadoop-common/install.ts';
import { FILES as HDFS_FILES } from '../../../../plugins/hdfs-ha/install.ts';
import { sbinScripts } from '../../../../plugins/hdfs-ha/scripts/sbin-scripts.ts';
import { FILES as MAPRED_FILES } from '../../../../plugins/mapreduce/install.ts';
import { historyDaemon, mapred } from '../../../../plugins/mapreduce/scripts/mapred.ts';
import { FILES as YARN_FILES } from '../../../../plugins/yarn-ha/install.ts';
import { formerScripts } from '../../../../plugins/yarn-ha/scripts/former-scripts.ts';
import { startYarn, stopYarn } from '../../../../plugins/yarn-ha/scripts/start-stop-yarn.ts';
import { yarn } from '../../../../plugins/yarn-ha/scripts/yarn.ts';
import { onLinux } from '../../linux/stage.ts';
import { asProgram, PROGRAMS } from '../stage.ts';
import {
  CASES,
  DAEMON,
  HOST_FILES,
  type Jvm,
  type Outcome,
  outcomeOf,
  PRELUDE,
} from './apache-cases.ts';

const MORE_SCRIPTS = Object.entries({
  ...sbinScripts,
  ...formerScripts,
  yarn,
  mapred,
  'start-yarn.sh': startYarn,
  'stop-yarn.sh': stopYarn,
  'mr-jobhistory-daemon.sh': historyDaemon,
}).map(([name, script]) => asProgram(name, script));

const CLASSES = [
  ...['NameNode', 'DataNode', 'Balancer', 'ResourceManager', 'NodeManager', 'JobHistoryServer'],
  ...['FsShell', 'DFSAdmin', 'VersionInfo', 'ApplicationCLI', 'JobClient'],
];

function standIn(name: string, main: Program['main']): Program {
  return { name, kind: 'command', jvm: false, startup: { minMs: 1, maxMs: 1 }, main };
}

async function simulateCase(run: string): Promise<Outcome | undefined> {
  const java: Jvm[] = [];
  const ssh: string[][] = [];
  const standIns = [
    ...CLASSES.map((name) =>
      standIn(name, (sys) => {
        java.push({ argv: sys.argv, confDir: confDirOf(sys.env) });
        return DAEMON.test(sys.argv.join(' ')) ? sys.forever() : 0;
      }),
    ),
    standIn('GetConf', (sys) => {
      const path = `/getconf/${sys.argv.at(-1)}`;
      if (!sys.disk.exists(path)) return 1;
      sys.stdout.write(sys.disk.readText(path));
      return 0;
    }),
    standIn('ssh', (sys) => {
      ssh.push(sys.argv.slice(1));
      return sys.argv.includes('down') ? sys.fail(255, 'No route to host') : 0;
    }),
  ];
  const kept = PROGRAMS.filter(({ name }) => !standIns.some((other) => other.name === name));
  const installed = underHadoopHome({ ...HDFS_FILES, ...YARN_FILES, ...MAPRED_FILES });
  let outcome: Outcome | undefined;
  await onLinux({
    programs: [...kept, ...MORE_SCRIPTS, ...standIns],
    image: () => ({ ...bareImage(), ...installed, ...HOST_FILES }),
    async script(stage) {
      const { code, stdout, stderr } = await stage.type('m1', `${PRELUDE}; ${run}`);
      outcome = outcomeOf({ exit: code, stdout, stderr, java, ssh });
    },
  });
  return outcome;
}

for (const { run, user, apache, simulated } of CASES) {
  const line = user ? `useradd -m ${user}; su - ${user} -c '${run}'` : run;
  test(line, async () => {
    const outcome = await simulateCase(line);
    if (simulated) expect(outcome, simulated).not.toEqual(apache);
    else expect(outcome).toEqual(apache);
  });
}
