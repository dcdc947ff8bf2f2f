/** Handles read requests. Each reads this server's local tree, and may set a watch. */

import { mutant } from '../mutants.ts';
import { Code } from '../protocol/codes.ts';
import { JuteError, JuteReader, type JuteWriter } from '../protocol/jute.ts';
import { propertyInt } from '../protocol/jute-limits.ts';
import {
  isReadOperation,
  type MultiOperation,
  MultiRequest,
  MultiResponse,
  type MultiResult,
} from '../protocol/multi.ts';
import { Op, Perm } from '../protocol/opcodes.ts';
import { Stat } from '../protocol/records.ts';
import {
  GetAclResponse,
  GetDataResponse,
  PathTypeRequest,
  PathWatchRequest,
  SetWatches,
  SetWatches2,
  WhoAmIResponse,
} from '../protocol/requests.ts';
import { isAllowed, userName, visibleAcl } from '../tree/acl.ts';
import type { ZNode } from '../tree/node.ts';
import type { WatchMode } from '../tree/watches.ts';
import { BEHAVIOURS } from '../version.ts';
import type { ConnectedClient } from './connected-client.ts';
import { KeeperError, type Request } from './request.ts';
import type { ResponseCache } from './response-cache.ts';
import type { ServerContext } from './server-context.ts';
import { addWatch, checkWatches, removeWatches, setWatches, setWatches2 } from './watch-reads.ts';

const MAX_MULTI_READS = 1_000;

/** A marshalling error whose reply still has a body. */
export class ErrorWithBody extends JuteError {}

/** Executes one read request and writes the body of its reply. */
export class ReadReply {
  private readonly input: JuteReader;

  constructor(
    private readonly output: JuteWriter,
    private readonly server: ServerContext,
    private readonly caches: { readonly data: ResponseCache; readonly children: ResponseCache },
    private readonly client: ConnectedClient,
    private readonly request: Request,
  ) {
    this.input = new JuteReader(request.body);
  }

  /** @throws KeeperError, JuteError */
  write(): void {
    const { tree, client, input } = this;
    switch (this.request.type) {
      case Op.ping:
        return;
      case Op.exists:
        return this.exists();
      case Op.getData:
        return this.getData();
      case Op.getChildren:
      case Op.getChildren2:
        return this.getChildren();
      case Op.getACL:
        return this.getAcl();
      case Op.sync:
        return this.output.string(this.input.string());
      case Op.multiRead:
        return this.multiRead();
      case Op.getEphemerals:
        return this.getEphemerals();
      case Op.getAllChildrenNumber:
        return this.getAllChildrenNumber();
      case Op.whoAmI:
        return this.whoAmI();
      case Op.setWatches:
        if (mutant(this.server.sys, 'forget-watches')) return;
        return setWatches(tree, client, SetWatches.read(input));
      case Op.setWatches2:
        if (mutant(this.server.sys, 'forget-watches')) return;
        return setWatches2(tree, client, SetWatches2.read(input));
      case Op.addWatch: {
        const { path, type } = PathTypeRequest.read(input);
        addWatch(tree, client, path, this.watchMode(type));
        return this.output.int(Code.ok);
      }
      case Op.checkWatches:
        return checkWatches(tree, PathTypeRequest.read(input));
      case Op.removeWatches:
        return removeWatches(tree, client, PathTypeRequest.read(input));
      default:
        throw new KeeperError(Code.unimplemented);
    }
  }

  /** Decodes the mode of addWatch. */
  private watchMode(type: number): WatchMode {
    const { sys } = this.server;
    if (type !== 0 && type !== 1) throw new KeeperError(Code.marshallingError);
    if (mutant(sys, 'persistent-fires-once')) return 'standard';
    return type === 0 || mutant(sys, 'recursive-is-flat') ? 'persistent' : 'recursive';
  }

  private get tree() {
    return this.server.db.tree;
  }

  private node(path: string): ZNode {
    const node = this.tree.get(path);
    if (node === undefined) throw new KeeperError(Code.noNode, path);
    return node;
  }

  private readableNode(path: string, perms: number = Perm.read): ZNode {
    const node = this.node(path);
    const { skipACL, auth } = this.server.config;
    const isOpen = skipACL || mutant(this.server.sys, 'read-without-permission');
    if (!isOpen && !isAllowed(node.acl, perms, this.request.ids, auth)) {
      throw new KeeperError(Code.noAuth, path);
    }
    return node;
  }

  private exists(): void {
    const { path, watch } = PathWatchRequest.read(this.input);
    if (path.includes('\0')) throw new KeeperError(Code.badArguments, path);
    const isOpen = this.server.sys.release.behaviours.includes(BEHAVIOURS.existsWithoutPermission);
    // Check the ACL first: a denied request sets no watch, but a request for a missing znode does.
    if (!isOpen && this.tree.get(path)) this.readableNode(path);
    if (watch) this.tree.dataWatches.add(path, this.client);
    const node = this.node(path);
    this.server.db.treeMetrics.read(path, 0);
    Stat.write(this.output, node.clientStat());
  }

  private getData(): void {
    const { path, watch } = PathWatchRequest.read(this.input);
    const node = this.readableNode(path);
    if (watch) this.tree.dataWatches.add(path, this.client);
    const stat = node.clientStat();
    GetDataResponse.write(this.output, { data: this.dataOf(path, node), stat });
    this.caches.data.answered(path, stat);
  }

  private getChildren(): void {
    const { path, watch } = PathWatchRequest.read(this.input);
    const node = this.readableNode(path);
    if (watch) this.tree.childWatches.add(path, this.client);
    this.output.strings(this.childrenOf(path, node));
    if (this.request.type !== Op.getChildren2) return;
    const stat = node.clientStat();
    Stat.write(this.output, stat);
    this.caches.children.answered(path, stat);
  }

  private dataOf(path: string, node: ZNode): Uint8Array | null {
    this.server.db.treeMetrics.read(path, node.data?.length ?? 0);
    return node.data;
  }

  private childrenOf(path: string, node: ZNode): readonly string[] {
    const names = node.children();
    this.server.db.treeMetrics.read(
      path,
      names.reduce((sum, name) => sum + name.length, 0),
    );
    return names;
  }

  private getAcl(): void {
    const node = this.readableNode(this.input.presentText(), Perm.read | Perm.admin);
    const { skipACL, auth } = this.server.config;
    const acl = visibleAcl(node.acl, this.request.ids, auth, skipACL);
    GetAclResponse.write(this.output, { acl, stat: node.clientStat() });
  }

  /** Each failed read returns its own error. A write among the operations fails the request. */
  private multiRead(): void {
    const operations = MultiRequest.read(this.input);
    this.checkMultiReadSize(operations.length);

    if (operations.some((operation) => !isReadOperation(operation))) {
      MultiResponse.write(this.output, []);
      throw new ErrorWithBody('Invalid type of readOp');
    }

    const results = operations.map((operation): MultiResult => {
      try {
        return this.readOne(operation);
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error;
        return { type: Op.error, code: error.code };
      }
    });
    MultiResponse.write(this.output, results);
  }

  private checkMultiReadSize(count: number): void {
    const { sys, config } = this.server;
    if (!sys.release.behaviours.includes(BEHAVIOURS.limitsMultiRead)) return;
    const max =
      propertyInt(config.jvmProperties.get('zookeeper.multiRead.maxOps')) ?? MAX_MULTI_READS;
    if (max > 0 && count > max) throw new KeeperError(Code.badArguments);
  }

  /** Executes one operation of a multiRead, without setting a watch. */
  private readOne(operation: MultiOperation): MultiResult {
    const { path } = operation.request;
    const node = this.readableNode(path);
    if (operation.type === Op.getData)
      return { type: Op.getData, data: this.dataOf(path, node), stat: node.clientStat() };
    return { type: Op.getChildren, children: this.childrenOf(path, node) };
  }

  /** Lists the calling session's ephemeral nodes. The prefix is matched as a string, not by path component. */
  private getEphemerals(): void {
    const prefix = this.input.string() ?? '';
    const ephemerals = this.tree.ephemeralsOf(this.request.session).list();
    const isAll = prefix.trim() === '' || prefix.trim() === '/';
    this.output.strings(isAll ? ephemerals : ephemerals.filter((path) => path.startsWith(prefix)));
  }

  /** Counts descendants. The node count includes the root twice, so ZooKeeper subtracts 2 for "/", but 1 for "". */
  private getAllChildrenNumber(): void {
    const path = this.input.presentText();
    this.readableNode(path);
    if (path === '/') return this.output.int(this.tree.nodeCount - 2);
    if (path === '') return this.output.int(this.tree.nodeCount - 1);
    let count = 0;
    for (const [other] of this.tree.entries()) if (other.startsWith(`${path}/`)) count++;
    this.output.int(count);
  }

  private whoAmI(): void {
    const clients = this.client.ids.map((id) => ({ scheme: id.scheme, id: userName(id) }));
    WhoAmIResponse.write(this.output, { clients });
  }
}
