/** `start-yarn.sh` and `stop-yarn.sh`. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { type StartMode, StartScript, sbinScript } from '../../hadoop-common/api.ts';

export const startYarn = scriptOf('start', 'Starts all ResourceManagers and NodeManagers');
export const stopYarn = scriptOf('stop', 'Stops all ResourceManagers and NodeManagers');

function scriptOf(mode: StartMode, summary: string): CommandDefinition {
  return sbinScript({
    summary,
    usage: `${mode}-yarn.sh`,
    program: 'yarn',
    run: (script) => new YarnScript(script, mode).run(),
  });
}

class YarnScript extends StartScript {
  async run(): Promise<number> {
    if (this.mode === 'start') {
      await this.resourceManagers();
      await this.nodeManagers();
    } else {
      await this.nodeManagers();
      await this.resourceManagers();
    }
    await this.proxyServer();
    return this.mode === 'start' ? this.failures : 0;
  }

  private async resourceManagers(): Promise<void> {
    const hasSeveral = await this.getconf('-confKey', 'yarn.resourcemanager.ha.enabled');
    if (hasSeveral === 'false') {
      this.say('resourcemanager');
      await this.onThisHost('resourcemanager');
      return;
    }

    const ids = await this.getconf('-confKey', 'yarn.resourcemanager.ha.rm-ids');
    let hosts = '';
    for (const id of ids.split(/[\s,]+/).filter((part) => part !== '')) {
      hosts += ` ${await this.getconf('-confKey', `yarn.resourcemanager.hostname.${id}`)}`;
    }

    this.say(`resourcemanagers on [${hosts}]`);
    await this.onHosts('resourcemanager', hosts);
  }

  private async nodeManagers(): Promise<void> {
    this.say('nodemanagers');
    await this.onHosts('nodemanager', undefined);
  }

  private async proxyServer(): Promise<void> {
    const address = await this.getconf('-confKey', 'yarn.web-proxy.address');
    const [host = ''] = address.split(':');
    if (host === '') return;
    if (this.mode === 'stop') this.say(`proxy server [${host}]`);
    await this.onHosts('proxyserver', host);
  }
}
