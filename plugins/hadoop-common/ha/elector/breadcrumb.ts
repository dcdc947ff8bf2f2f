/** The breadcrumb: a persistent znode that names the last active, so that it can be fenced. */

import { JAVA, JavaException } from '../../../../core/java/index.ts';
import type { Acl, NodeData } from '../../../../core/plugin/zookeeper.ts';
import { is } from '../../../../core/plugin/zookeeper.ts';
import { hex } from '../../bytes-text.ts';
import type { HAContext } from '../ha-context.ts';
import type { ElectorConnection } from './elector-connection.ts';
import { isException, javaOf, sameBytes } from './keeper-errors.ts';

const LOGGER = 'ha.ActiveStandbyElector';

export interface FoundBreadcrumb {
  readonly data: Uint8Array;
  readonly version: number;
}

export class Breadcrumb {
  constructor(
    private readonly context: HAContext,
    private readonly connection: ElectorConnection,
    private readonly path: string,
    private readonly acl: readonly Acl[],
  ) {}

  /** @param isFenced whether the node in the breadcrumb is fenced next. @throws KeeperException */
  async read(isFenced: boolean): Promise<FoundBreadcrumb | undefined> {
    const { log } = this.context;
    log.info(LOGGER, 'Checking for any old active which needs to be fenced...');
    let found: NodeData;
    try {
      found = await this.connection.retrying((client) => client.getData(this.path));
    } catch (error) {
      if (!is(error, 'noNode')) throw error;
      log.info(LOGGER, 'No old node to fence');
      this.tellFound('', isFenced);
      return undefined;
    }
    const data = found.data ?? new Uint8Array(0);
    log.info(LOGGER, `Old node exists: ${hex(data)}`);
    this.tellFound(hex(data), isFenced);
    return { data, version: found.stat.version };
  }

  private tellFound(data: string, isFenced: boolean): void {
    const found = { path: this.path, data, ...(isFenced ? {} : { fences: false }) };
    this.context.sys.observe('hadoop-common/breadcrumb-found', found);
  }

  /** Whether the breadcrumb is this node's own; then no fencing is needed. */
  isOwn(found: Uint8Array, own: Uint8Array | undefined): boolean {
    if (!own || !sameBytes(found, own)) return false;
    this.context.log.info(LOGGER, "But old node has our own data, so don't need to fence it.");
    return true;
  }

  /** @param version of the existing breadcrumb. @throws KeeperException, including BadVersion */
  async write(own: Uint8Array | undefined, version: number | undefined): Promise<void> {
    const { acl, path } = this;
    const { log, sys } = this.context;
    const data = own ?? null;
    log.info(
      LOGGER,
      `Writing znode ${path} to indicate that the local node is the most recent active...`,
    );
    await this.connection.retrying<unknown>((client) =>
      version === undefined
        ? client.create(path, data, { acl })
        : client.setData(path, data, version),
    );
    sys.observe('hadoop-common/breadcrumb-written', { path, data: hex(own ?? new Uint8Array(0)) });
  }

  /** Called on a clean step-down, after which no fencing is needed. Failures are only logged. */
  async deleteOwn(own: Uint8Array | undefined): Promise<void> {
    const { log } = this.context;
    log.info(LOGGER, 'Deleting bread-crumb of active node...');
    try {
      const { client } = this.connection;
      if (!client) return;
      const { data, stat } = await client.getData(this.path);
      const found = data ?? new Uint8Array(0);
      if (!own || !sameBytes(found, own)) {
        throw new JavaException(
          JAVA.illegalState,
          `We thought we were active, but in fact the active znode had the wrong data: ${hex(found)} (stat=${stat.mzxid})`,
        );
      }
      await this.connection.retrying((one) => one.delete(this.path, stat.version));
    } catch (error) {
      if (!isException(error)) throw error;
      log.warn(
        LOGGER,
        `Unable to delete our own bread-crumb of being active at ${this.path}.. Expecting to be fenced by the next active.`,
        javaOf(error),
      );
    }
  }
}
