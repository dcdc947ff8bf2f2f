/** The scripts `zkTxnLogToolkit.sh`, `zkSnapShotToolkit.sh` and `zkSnapshotComparer.sh`. */

import type { Command } from './java-tool.ts';
import { snapshotComparerMain } from './snapshot-comparer-main.ts';
import { snapshotFormatterMain } from './snapshot-formatter-main.ts';
import { txnLogToolkitMain } from './txn-log-toolkit-main.ts';
import { shellScript } from './zk-env.ts';
import { mainClassOf, toolJava } from './zk-java.ts';

function scriptFor(name: string, tool: Command): Command {
  return shellScript({
    name,
    summary: tool.summary,
    usage: tool.usage.replace(tool.name, name),
    async main(sys, env) {
      const options = { java: toolJava(sys, env), mainClass: mainClassOf(tool.name) };
      return (await sys.spawnProgram(tool.name, [tool.name, ...env.args], options).exited).code;
    },
  });
}

export const zkTxnLogToolkit = scriptFor('zkTxnLogToolkit.sh', txnLogToolkitMain);
export const zkSnapShotToolkit = scriptFor('zkSnapShotToolkit.sh', snapshotFormatterMain);
export const zkSnapshotComparer = scriptFor('zkSnapshotComparer.sh', snapshotComparerMain);
