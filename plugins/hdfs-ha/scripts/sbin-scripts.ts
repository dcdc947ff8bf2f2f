/** Short scripts of `sbin`, each a loop around another command. */

import type { CommandDefinition, System } from '../../../core/plugin/index.ts';
import {
  getconf,
  type HadoopScript,
  nestedOptions,
  runChild,
  runOnWorkers,
  type StartMode,
  sbinScript,
} from '../../hadoop-common/api.ts';

const runHdfs = (script: HadoopScript, ...args: string[]) =>
  runChild(script, [`${script.home}/bin/hdfs`, ...nestedOptions(script.sys), ...args]);

function balancerScript(mode: StartMode, summary: string, options = ''): CommandDefinition {
  return sbinScript({
    summary,
    usage: `${mode}-balancer.sh${options}`,
    program: 'hdfs',
    run: (script) =>
      runHdfs(script, '--config', script.confDir, '--daemon', mode, 'balancer', ...script.args),
  });
}

export const sbinScripts = {
  'start-balancer.sh': balancerScript(
    'start',
    'Starts the balancer as a daemon',
    ' [-policy POLICY] [-threshold PERCENT]',
  ),
  'stop-balancer.sh': balancerScript('stop', 'Stops the balancer'),

  'workers.sh': sbinScript({
    summary: 'Runs a command on all workers over ssh',
    usage: 'workers.sh [--config DIR] COMMAND...',
    program: 'hdfs',
    async run(script, sys) {
      if (script.args.length > 0) return runOnWorkers(script, script.args);
      sys.print('Usage: workers.sh [--config confdir] command...');
      return 1;
    },
  }),

  'refresh-namenodes.sh': sbinScript({
    summary: 'Makes all NameNodes reload their host lists',
    usage: 'refresh-namenodes.sh',
    program: 'hdfs',
    async run(script, sys) {
      const addresses = await getconf(script, '-nnRpcAddresses');
      let hasFailed = addresses === '';
      for (const address of addresses.split(/\s+/).filter(Boolean)) {
        sys.print(`Refreshing namenode [${address}]`);
        const args = ['dfsadmin', '-fs', `hdfs://${address}`, '-refreshNodes'];
        if ((await runHdfs(script, ...args)) !== 0) hasFailed = true;
      }

      sys.print(
        hasFailed
          ? 'Error: refresh of namenodes failed, see error messages above.'
          : 'Refresh of namenodes done.',
      );
      return hasFailed ? 1 : 0;
    },
  }),

  'distribute-exclude.sh': sbinScript({
    summary: 'Copies a list of excluded hosts to all NameNodes',
    usage: 'distribute-exclude.sh FILE',
    program: 'hdfs',
    run: distributeExclude,
  }),
};

async function distributeExclude(script: HadoopScript, sys: System): Promise<number> {
  const [file = ''] = script.args;

  const fail = (text: string): number => {
    sys.print(`Error: ${text}`);
    return 1;
  };

  if (file === '') return fail('please specify local exclude file as a first argument');
  if (!sys.disk.exists(file.startsWith('/') ? file : `${sys.cwd}/${file}`)) {
    return fail(`exclude file [${file}] does not exist.`);
  }

  const remote = await getconf(script, '-excludeFile');
  if (remote === '') {
    const hint =
      'please setup dfs.hosts.exclude in hdfs-site.xml in local cluster  configuration and on all namenodes';
    return fail(`hdfs getconf -excludeFile returned empty string,  ${hint}`);
  }

  sys.print(`Copying exclude file [${remote}] to namenodes:`);
  let hasFailed = false;
  for (const host of (await getconf(script, '-namenodes')).split(/\s+/).filter(Boolean)) {
    sys.print(`    [${host}]`);
    if ((await runChild(script, ['scp', file, `${host}:${remote}`])) !== 0) hasFailed = true;
  }
  if (hasFailed) return fail('transfer of exclude file failed, see error messages above.');

  sys.print('Transfer of exclude file to all namenodes succeeded.');
  return 0;
}
