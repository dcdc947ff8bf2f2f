/** Gives a Hadoop program its logger, and a configuration and RPC client that are created on first use. */

import type { SiteKeys, System } from '../../../core/plugin/index.ts';
import { Configuration } from '../conf/configuration.ts';
import type { HadoopSite } from '../conf/hadoop-site.ts';
import { RpcClient } from '../ipc/rpc-client.ts';
import { type Logger, loggerOf } from '../log/logger.ts';

export class HadoopProcess {
  readonly log: Logger;
  private readonly sites: readonly HadoopSite[];
  private readConf: Configuration | undefined;
  private client: RpcClient | undefined;

  /** @param sites the files to read after `core-site.xml` */
  constructor(
    readonly sys: System,
    ...sites: readonly HadoopSite[]
  ) {
    this.log = loggerOf(sys);
    this.sites = sites;
  }

  /** @throws JavaException for invalid XML */
  get conf(): Configuration {
    this.readConf ??= Configuration.load(this.sys, ...this.sites);
    return this.readConf;
  }

  /** Overrides keys of the files, as `-D` does. */
  with(settings: SiteKeys): this {
    for (const [key, value] of Object.entries(settings)) this.conf.set(key, String(value));
    return this;
  }

  get rpc(): RpcClient {
    this.client ??= new RpcClient(this.sys, this.conf);
    return this.client;
  }
}
