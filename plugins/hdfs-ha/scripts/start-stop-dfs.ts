/** `sbin/start-dfs.sh` and `sbin/stop-dfs.sh`. */

import { StartScript, sbinScript } from '../../hadoop-common/api.ts';

const START_USAGE = 'start-dfs.sh [-upgrade|-rollback] [-clusterId]';

export const startDfs = sbinScript({
  summary: 'Starts all HDFS daemons',
  usage: START_USAGE,
  program: 'hdfs',
  async run(script, sys) {
    if (script.args.length === 0) return new DfsScript(script, 'start').run();
    sys.print(`Usage: ${START_USAGE}`);
    return 1;
  },
});

export const stopDfs = sbinScript({
  summary: 'Stops all HDFS daemons',
  usage: 'stop-dfs.sh',
  program: 'hdfs',
  run: (script) => new DfsScript(script, 'stop').run(),
});

class DfsScript extends StartScript {
  async run(): Promise<number> {
    const nameNodes = (await this.getconf('-namenodes')) || this.script.sys.host.name;
    this.say(`namenodes on [${nameNodes}]`);
    await this.onHosts('namenode', nameNodes);
    this.say('datanodes');
    await this.onHosts('datanode', undefined);
    await this.secondaryNameNodes();

    const journalNodes = await this.getconf('-journalNodes');
    if (journalNodes !== '') {
      this.say(`journal nodes [${journalNodes}]`);
      await this.onHosts('journalnode', journalNodes);
    }

    const automatic = await this.getconf('-confKey', 'dfs.ha.automatic-failover.enabled');
    if (automatic.toLowerCase() === 'true') {
      this.say(`ZK Failover Controllers on NN hosts [${nameNodes}]`);
      const code = await this.onHosts('zkfc', nameNodes);
      // This is the only failure that `stop-dfs.sh` reports.
      if (this.mode === 'stop') return code;
    }
    return this.mode === 'start' ? this.failures : 0;
  }

  private async secondaryNameNodes(): Promise<void> {
    const configured = await this.getconf('-secondarynamenodes');
    if (configured === '') return;
    const hosts = configured === '0.0.0.0' ? this.script.sys.host.name : configured;
    this.say(`secondary namenodes [${hosts}]`);
    await this.onHosts('secondarynamenode', hosts);
  }
}
