/** The znode below which an election takes place. */

import { Code, is, KeeperException } from '../../../../core/plugin/zookeeper.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import type { HAContext } from '../ha-context.ts';
import { ELECTOR_LOG, type ElectorSettings, type Session } from './session.ts';

/** The behaviour of releases whose ZooKeeper client deletes a tree without a transaction. */
export const DELETES_ZNODES_SINGLY = 'deletes-znodes-singly';

export class ParentZnode {
  constructor(
    private readonly context: HAContext,
    private readonly session: Session,
    private readonly settings: ElectorSettings,
  ) {}

  get path(): string {
    return this.settings.parentZnode;
  }

  /** @throws JavaException IOException */
  async exists(): Promise<boolean> {
    const { path } = this;
    return asIoException(`Couldn't determine existence of znode '${path}'`, async () => {
      return (await this.session.client.exists(path)) !== undefined;
    });
  }

  /** Creates missing znodes and sets the ACLs of existing ones. @throws JavaException */
  async ensure(): Promise<void> {
    const { parentZnode, acl } = this.settings;
    const names = parentZnode.split('/').slice(1);
    for (let i = 1; i <= names.length; i++) {
      const path = `/${names.slice(0, i).join('/')}`;
      await asIoException(`Couldn't create ${path}`, async () => {
        try {
          const empty = new Uint8Array(0);
          await this.session.insist((client) => client.create(path, empty, { acl }));
        } catch (error) {
          if (!is(error, 'nodeExists')) throw error;
          await this.ensureAcl(path);
        }
      });
    }
    this.context.log.info(ELECTOR_LOG, `Successfully created ${parentZnode} in ZK.`);
  }

  private ensureAcl(path: string): Promise<void> {
    const { acl } = this.settings;
    return asIoException(`Couldn't set ACLs on parent ZNode: ${path}`, () =>
      this.session.insist(async (client) => {
        const { acl: found, stat } = await client.getACL(path);
        if (JSON.stringify(found) === JSON.stringify(acl)) return;
        await client.setACL(path, acl, stat.aversion);
      }, Code.badVersion),
    );
  }

  /**
   * Deletes the znode and its descendants atomically (`ZKUtil.deleteRecursive`). A failed delete is ignored.
   * Releases other than 3.3.6 delete them one by one, and fail if a running elector takes the lock again in between.
   * @throws JavaException IOException
   */
  async clear(): Promise<void> {
    const { log, sys } = this.context;
    const { path } = this;
    log.info(ELECTOR_LOG, `Recursively deleting ${path} from ZK...`);
    await asIoException(`Couldn't clear parent znode ${path}`, () =>
      this.session.insist(async (client) => {
        const tree = [path];
        for (const node of tree) {
          const { children } = await client.getChildren(node);
          tree.push(...children.map((name) => `${node}/${name}`));
        }

        const leavesFirst = tree.reverse();
        if (sys.release.behaviours.includes(DELETES_ZNODES_SINGLY)) {
          for (const node of leavesFirst) await client.delete(node);
          return;
        }

        await client.multi(leavesFirst.map((node) => ({ delete: node }))).catch((error) => {
          if (!(error instanceof KeeperException)) throw error;
        });
      }),
    );
    log.info(ELECTOR_LOG, `Successfully deleted ${path} from ZK.`);
  }
}

async function asIoException<T>(message: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (!(error instanceof KeeperException)) throw error;
    throw ioError(message);
  }
}
