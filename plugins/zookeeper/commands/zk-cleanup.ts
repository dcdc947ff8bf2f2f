/** `zkCleanup.sh`: deletes the old logs and snapshots of this host's server. */

import { shellScript } from './zk-env.ts';
import { mainClassOf, toolJava } from './zk-java.ts';
import { grepValues } from './zk-server-script.ts';

export const zkCleanup = shellScript({
  name: 'zkCleanup.sh',
  summary: "Removes the local ZooKeeper server's old logs and snapshots",
  usage: 'zkCleanup.sh -n count',
  async main(sys, env) {
    const dataDir = grepValues(sys, env.cfg, /^\s*dataDir=/);
    const dataLogDir = grepValues(sys, env.cfg, /^\s*dataLogDir=/);
    const directories = dataLogDir === '' ? [dataDir] : [dataLogDir, dataDir];
    const argv = ['PurgeTxnLog', ...directories, ...env.args];
    const options = { java: toolJava(sys, env), mainClass: mainClassOf('PurgeTxnLog') };
    return (await sys.spawnProgram('PurgeTxnLog', argv, options).exited).code;
  },
});
