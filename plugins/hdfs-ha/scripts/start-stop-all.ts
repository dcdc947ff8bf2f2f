/** `start-all.sh` and `stop-all.sh`: the scripts of HDFS, and those of YARN if it is installed. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { runChild, type StartMode, sbinScript } from '../../hadoop-common/api.ts';

export const startAll = scriptOfAll('start', 'Starts all HDFS and YARN daemons');
export const stopAll = scriptOfAll('stop', 'Stops all HDFS and YARN daemons');

/** Users other than root get these warnings, and ten seconds to abort. */
const WARNINGS = {
  start: [
    'Attempting to start all Apache Hadoop daemons as USER in 10 seconds.',
    'This is not a recommended production deployment configuration.',
    'Use CTRL-C to abort.',
  ],
  stop: ['Stopping all Apache Hadoop daemons as USER in 10 seconds.', 'Use CTRL-C to abort.'],
};

function scriptOfAll(mode: StartMode, summary: string): CommandDefinition {
  return sbinScript({
    summary,
    usage: `${mode}-all.sh`,
    program: 'hadoop',
    async run(script, sys) {
      if (sys.user !== 'root') {
        for (const text of WARNINGS[mode]) {
          sys.stderr.write(`WARNING: ${text.replace('USER', sys.user)}\n`);
        }
        await sys.sleep(10_000);
      }

      let code = 0;
      for (const system of ['dfs', 'yarn']) {
        const path = `${script.home}/sbin/${mode}-${system}.sh`;
        if (sys.disk.exists(path))
          code = await runChild(script, [path, '--config', script.confDir]);
      }
      return code;
    },
  });
}
