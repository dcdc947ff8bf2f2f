/**
 * A session and its operations, like `org.apache.zookeeper.ZooKeeper`. Operations return promises
 * that reject with a {@link KeeperException}. Paths are validated before sending.
 */

import { msg } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';
import { Code } from '../protocol/codes.ts';
import { encodeUtf8, JuteError, type JuteReader, type JuteWriter } from '../protocol/jute.ts';
import { MultiRequest, MultiResponse } from '../protocol/multi.ts';
import { KeeperState, Op, WatcherType } from '../protocol/opcodes.ts';
import { type Acl, type Id, Stat } from '../protocol/records.ts';
import {
  Create2Response,
  GetAclResponse,
  GetAllChildrenNumberResponse,
  GetChildren2Response,
  GetChildrenResponse,
  GetDataResponse,
  PathRecord,
  PathTypeRequest,
  PathVersionRequest,
  PathWatchRequest,
  ReconfigRequest,
  SetAclRequest,
  SetDataRequest,
  WhoAmIResponse,
} from '../protocol/requests.ts';
import type { SessionTicket } from './client-session.ts';
import { ClientCnxn } from './cnxn.ts';
import type { ClientState, Watcher } from './events.ts';
import { is, KeeperException } from './keeper-exception.ts';
import {
  type CreateOptions,
  createOp,
  type Data,
  dataToBytes,
  type MultiOp,
  type MultiOpResult,
  multiOperation,
  multiResults,
  type NodeData,
  type ReadOp,
  type ReadOpResult,
  readOperation,
  readResults,
  type ServerChange,
  validateAcl,
  withText,
  writeCreate,
} from './operations.ts';
import {
  checkChoice,
  checkCreateOptions,
  checkOptions,
  checkRead,
  checkWrite,
  OPTIONS_OF,
} from './option-checks.ts';
import type { ClientOptions, RemoveOptions } from './options.ts';
import type { ClientRequest } from './packets.ts';
import { parseConnectString, validatePath, withChroot, withoutChroot } from './paths.ts';
import type { WatchKind } from './watches.ts';

const NOTHING = () => {};
/** The znode that holds the ensemble's configuration. The chroot does not apply to this path. */
const CONFIG_NODE = '/zookeeper/config';
/** The modes of addWatch on the wire. */
const WATCH_MODES = { persistent: 0, recursive: 1 } as const;

export class ZooKeeper {
  /** The servers of the connect string: `m1:2181`. */
  readonly servers: readonly string[];
  protected readonly defaultWatcher: Watcher;
  #cnxn: ClientCnxn;
  #closed = false;
  readonly #open: (options: ClientOptions) => ClientCnxn;
  readonly #options: ClientOptions;
  readonly #identities: (readonly [scheme: string, auth: Uint8Array])[] = [];
  readonly #listeners = new Set<Watcher>();

  /**
   * Starts to connect immediately and never stops trying. `quorum` is a connect string, with or
   * without a chroot. @throws PathError if it is malformed
   */
  constructor(
    /** The process that owns the client. */
    readonly sys: System,
    quorum: string,
    options: ClientOptions = {},
  ) {
    checkOptions(sys, 'new ZooKeeper', options, OPTIONS_OF.ZooKeeper);
    this.defaultWatcher = (event) => {
      options.watcher?.(event);
      if (event.path === null) for (const listener of [...this.#listeners]) listener(event);
    };

    const servers = parseConnectString(quorum);
    this.servers = servers.servers.map(({ host, port }) => `${host}:${port}`);
    this.#options = { ...options, watcher: this.defaultWatcher };

    const { onDemand, watcher } = options;
    this.#open = (cnxnOptions) => {
      // A resumed session may own znodes that this client does not know.
      const isAlwaysNeeded = watcher !== undefined || cnxnOptions.session !== undefined;
      const cnxn = new ClientCnxn(sys, servers, cnxnOptions, {
        isNeeded: onDemand === undefined ? isAlwaysNeeded || undefined : !onDemand,
        hasListeners: () => this.#listeners.size > 0,
      });
      for (const [scheme, auth] of this.#identities) cnxn.addAuth(scheme, auth);
      cnxn.start();
      return cnxn;
    };
    this.#cnxn = this.#open(this.#options);
  }

  /** The state of the connection. */
  get state(): ClientState {
    return this.#cnxn.state;
  }

  /** False once the session has ended, or its authentication has failed. */
  get isAlive(): boolean {
    return this.#cnxn.isAlive;
  }

  /** True once `close` has been called. A closed client never opens another session. */
  get isClosed(): boolean {
    return this.#closed;
  }

  /** The session ID, or 0n before the first connection. */
  get sessionId(): bigint {
    return this.#cnxn.session.id;
  }

  /** The credentials with which another client can resume this session: `new ZooKeeper(…, { session })`. */
  get ticket(): SessionTicket {
    const { id, password } = this.#cnxn.session;
    return { id, password };
  }

  /** The negotiated session timeout, or the requested one before the first connection. */
  get timeoutMs(): number {
    return this.#cnxn.session.timeoutMs;
  }

  /** Calls `listener` for each session event until the returned function is called. */
  onSession(listener: Watcher): () => void {
    this.#listeners.add(listener);
    this.#cnxn.reliance.update();
    return () => {
      this.#listeners.delete(listener);
      this.#cnxn.reliance.update();
    };
  }

  /**
   * Resolves once connected (to a read-only server too, if allowed). Rejects with AuthFailed, with
   * ConnectionLoss after `waitMs`, or with SessionExpired if the session has ended and will not be renewed.
   */
  connected(waitMs?: number): Promise<void> {
    this.#renew();
    return this.sys.promise((resolve, reject) => {
      if (this.state === 'CONNECTED' || this.state === 'CONNECTEDREADONLY') return resolve();

      const settle = (finish: () => void) => {
        unsubscribe();
        timer?.cancel();
        finish();
      };

      const unsubscribe = this.onSession(({ state }) => {
        const readOnly = state === KeeperState.connectedReadOnly;
        if (state === KeeperState.syncConnected || readOnly) settle(resolve);
        else if (!this.#hasOrRenewsSession()) settle(() => reject(this.#sessionError()));
      });

      const giveUp = () => settle(() => reject(new KeeperException(Code.connectionLoss)));
      const origin = {
        label: 'not connected to ZooKeeper',
        description: msg`[awaits-zookeeper] a connection to ZooKeeper`,
        awaits: this.servers,
      };
      const timer = waitMs === undefined ? undefined : this.sys.timer(waitMs, giveUp, origin);
      if (!this.isAlive) settle(() => reject(this.#sessionError()));
    });
  }

  /** Returns true if the session is alive or will be renewed. */
  #hasOrRenewsSession(): boolean {
    this.#renew();
    return this.isAlive;
  }

  #sessionError(): KeeperException {
    const failed = this.state === 'AUTH_FAILED';
    return new KeeperException(failed ? Code.authFailed : Code.sessionExpired);
  }

  /** Adds credentials. If the server rejects them, the session ends with an AuthFailed event. */
  addAuth(scheme: string, auth: Uint8Array | string): void {
    const bytes = typeof auth === 'string' ? encodeUtf8(auth) : auth;
    this.#identities.push([scheme, bytes]);
    this.#cnxn.addAuth(scheme, bytes);
  }

  /** Ends the session and its ephemeral znodes. Resolves after the clean-up. */
  close(): Promise<void> {
    this.#closed = true;
    return this.sys.promise((resolve) => this.#cnxn.close(() => resolve()));
  }

  #renew(): void {
    if (!this.#options.renew || this.#cnxn.state !== 'CLOSED' || this.#closed) return;
    this.#cnxn = this.#open({ ...this.#options, session: undefined });
  }

  /** Creates a znode and returns its path, including the suffix of a sequential mode. */
  async create(path: string, data: Data, options: CreateOptions = {}): Promise<string> {
    const withStat = options.mode?.endsWith('WithTtl') || options.mode === 'container';
    if (withStat) return (await this.create2(path, data, options)).path;
    checkCreateOptions(this.sys, 'create', options);
    const write = writeCreate(this.chroot, path, data, options);
    const read = (body: JuteReader) => this.#created(PathRecord.read(body).path, options);
    return this.call(Op.create, path, write, read, { createsEphemeral: isEphemeral(options) });
  }

  /** Like {@link create}, but returns the Stat of the new znode too. */
  async create2(path: string, data: Data, options: CreateOptions = {}): Promise<Create2Response> {
    checkCreateOptions(this.sys, 'create', options);
    const write = writeCreate(this.chroot, path, data, options);
    const read = (body: JuteReader) => {
      const { path: created, stat } = Create2Response.read(body);
      return { path: this.#created(created, options), stat };
    };
    const extras = { createsEphemeral: isEphemeral(options) };
    return this.call(createOp(options.mode), path, write, read, extras);
  }

  /** Returns the client's path of the new znode. */
  #created(serverPath: string, options: CreateOptions): string {
    const path = this.clientPath(serverPath);
    if (isEphemeral(options)) this.#cnxn.reliance.ephemerals.add(path);
    return path;
  }

  /** Deletes a znode without children. The version -1 matches any. */
  async delete(path: string, version = -1): Promise<void> {
    validatePath(path);
    const record = { path: this.serverPath(path), version };
    const deleted = () => void this.#cnxn.reliance.ephemerals.delete(path);
    return this.call(Op.delete, path, (out) => PathVersionRequest.write(out, record), deleted);
  }

  /** Returns the Stat, or undefined. The watch fires once, on creation, change or deletion. */
  async exists(path: string, watch?: Watcher | boolean): Promise<Stat | undefined> {
    const read = (body: JuteReader): Stat | undefined => Stat.read(body);
    return this.#read(Op.exists, path, 'exists', watch, read).catch((error: unknown) => {
      if (is(error, 'noNode')) return undefined;
      throw error;
    });
  }

  /** Reads a znode. The watch fires once, on change or deletion. @throws KeeperException NoNode */
  async getData(path: string, watch?: Watcher | boolean): Promise<NodeData> {
    return this.#read(Op.getData, path, 'data', watch, nodeData);
  }

  /** Replaces the data. The version -1 matches any. @throws KeeperException NoNode, BadVersion */
  async setData(path: string, data: Data, version = -1): Promise<Stat> {
    validatePath(path);
    const record = { path: this.serverPath(path), data: dataToBytes(data), version };
    return this.call(Op.setData, path, (out) => SetDataRequest.write(out, record), Stat.read);
  }

  /** Returns the names of the children in the server's order, and the Stat of the parent. */
  async getChildren(path: string, watch?: Watcher | boolean): Promise<GetChildren2Response> {
    return this.#read(Op.getChildren2, path, 'children', watch, GetChildren2Response.read);
  }

  /** Returns only the names of the children, using the older request type that has no Stat. */
  async childNames(path: string, watch?: Watcher | boolean): Promise<readonly string[]> {
    const read = (body: JuteReader) => GetChildrenResponse.read(body).children;
    return this.#read(Op.getChildren, path, 'children', watch, read);
  }

  /** Returns the number of descendants. */
  async getAllChildrenNumber(path: string): Promise<number> {
    const read = (body: JuteReader) => GetAllChildrenNumberResponse.read(body).totalNumber;
    return this.#callWithPath(Op.getAllChildrenNumber, path, read);
  }

  /** Returns the session's ephemeral znodes. As in Java, the chroot applies to neither `prefix` nor the results. */
  async getEphemerals(prefix = '/'): Promise<readonly string[]> {
    validatePath(prefix);
    const write = (out: JuteWriter) => PathRecord.write(out, { path: prefix });
    // Reuse GetChildrenResponse: GetEphemeralsResponse is also just a list of strings.
    const read = (body: JuteReader) => GetChildrenResponse.read(body).children;
    return this.call(Op.getEphemerals, undefined, write, read);
  }

  async getACL(path: string): Promise<GetAclResponse> {
    return this.#callWithPath(Op.getACL, path, GetAclResponse.read);
  }

  /** Replaces the ACL. `version` is compared with `aversion`, and -1 matches any. */
  async setACL(path: string, acl: readonly Acl[], version = -1): Promise<Stat> {
    validatePath(path);
    validateAcl(acl);
    const record = { path: this.serverPath(path), acl, version };
    return this.call(Op.setACL, path, (out) => SetAclRequest.write(out, record), Stat.read);
  }

  /** Syncs with the leader, so that this client's later reads see everything committed before the call. */
  async sync(path: string): Promise<void> {
    return this.#callWithPath(Op.sync, path, NOTHING);
  }

  /** Runs the operations atomically. On failure, rejects with the failed operation's code and all `results`. */
  async multi(operations: readonly MultiOp[]): Promise<readonly MultiOpResult[]> {
    for (const operation of operations) checkWrite(this.sys, operation);
    const records = operations.map((operation) => multiOperation(this.chroot, operation));
    if (records.length === 0) return [];

    const write = (out: JuteWriter) => MultiRequest.write(out, records);
    const isOwned = (operation: MultiOp) => 'create' in operation && isEphemeral(operation.options);

    const read = (body: JuteReader) => {
      const results = multiResults(this.chroot, operations, MultiResponse.read(body));
      const { ephemerals } = this.#cnxn.reliance;
      for (const [at, operation] of operations.entries()) {
        if (isOwned(operation)) ephemerals.add(results[at]!.path!);
        else if ('delete' in operation) ephemerals.delete(operation.delete);
      }
      return results;
    };

    const extras = { createsEphemeral: operations.some(isOwned) };
    return this.call(Op.multi, undefined, write, read, extras);
  }

  /** Performs several reads at the same point in time. A failed read does not affect the others. */
  async multiRead(operations: readonly ReadOp[]): Promise<readonly ReadOpResult[]> {
    for (const operation of operations) checkRead(this.sys, operation);
    const records = operations.map((operation) => readOperation(this.chroot, operation));
    if (records.length === 0) return [];
    const write = (out: JuteWriter) => MultiRequest.write(out, records);
    return this.call(Op.multiRead, undefined, write, (body) =>
      readResults(operations, MultiResponse.read(body)),
    );
  }

  /** Returns the scheme and user of each identity that the server has for this client. */
  async whoAmI(): Promise<readonly Id[]> {
    return this.call(Op.whoAmI, undefined, NOTHING, (body) => WhoAmIResponse.read(body).clients);
  }

  /**
   * Watches a path, which need not exist, until {@link removeWatches}. `persistent` reports changes to the znode and
   * its list of children. `recursive` reports changes to the znode and its descendants, but sends no child-list events.
   */
  async addWatch(
    path: string,
    mode: 'persistent' | 'recursive',
    watcher: Watcher = this.defaultWatcher,
  ): Promise<void> {
    validatePath(path);
    checkChoice(this.sys, 'addWatch', mode, WATCH_MODES);
    const record = { path: this.serverPath(path), type: WATCH_MODES[mode] };
    const write = (out: JuteWriter) => PathTypeRequest.write(out, record);
    const watch = { table: mode, path, watcher };
    return this.call(Op.addWatch, path, write, NOTHING, { watch });
  }

  /**
   * Removes one watcher on the client. The server only confirms that the watch exists (checkWatches) and keeps
   * it, so the client ignores its later events. Only the kind `any` removes persistent watches.
   * @throws KeeperException NoWatcher
   */
  async removeWatches(
    path: string,
    watcher: Watcher,
    kind: WatchKind = 'any',
    options: RemoveOptions = {},
  ): Promise<void> {
    return this.#unwatch(Op.checkWatches, path, watcher, kind, options);
  }

  /** Removes all watchers on a path, including on the server. @throws KeeperException NoWatcher */
  async removeAllWatches(
    path: string,
    kind: WatchKind = 'any',
    options: RemoveOptions = {},
  ): Promise<void> {
    return this.#unwatch(Op.removeWatches, path, undefined, kind, options);
  }

  /** Returns the configuration of the ensemble. A reconfiguration triggers the watch. */
  async getConfig(watch?: Watcher | boolean): Promise<NodeData> {
    const watcher = watch === true ? this.defaultWatcher : watch || undefined;
    const record = { path: CONFIG_NODE, watch: watcher !== undefined };
    const write = (out: JuteWriter) => PathWatchRequest.write(out, record);
    const watches = watcher && { watch: { table: 'data' as const, path: CONFIG_NODE, watcher } };
    return this.call(Op.getData, CONFIG_NODE, write, nodeData, watches);
  }

  /**
   * Changes the members of the ensemble (`ZooKeeperAdmin.reconfigure`) and returns the new configuration. Pass
   * `joining` (`server.…` lines) and `leaving` (IDs), or all `members`.
   */
  async reconfig(change: ServerChange): Promise<NodeData> {
    checkOptions(this.sys, 'reconfig', change, OPTIONS_OF.reconfig);
    const record = {
      joiningServers: change.joining?.join(',') ?? null,
      leavingServers: change.leaving?.join(',') ?? null,
      newMembers: change.members?.join(',') ?? null,
      curConfigId: change.fromVersion ?? -1n,
    };
    const write = (out: JuteWriter) => ReconfigRequest.write(out, record);
    return this.call(Op.reconfig, undefined, write, nodeData);
  }

  /** Sends a request. Resolves with the result of `read`, or rejects with a KeeperException. */
  protected call<T>(
    type: number,
    path: string | undefined,
    write: (output: JuteWriter) => void,
    read: (body: JuteReader) => T,
    extras: Pick<ClientRequest, 'watch' | 'unwatch' | 'createsEphemeral'> = {},
  ): Promise<T> {
    this.#renew();
    return this.sys.promise((resolve, reject) => {
      this.#cnxn.request({
        type,
        path,
        write,
        ...extras,
        done: (reply) => {
          if (reply.err !== Code.ok) return reject(new KeeperException(reply.err, path));

          try {
            resolve(read(reply.body));
          } catch (error) {
            const isMalformed = error instanceof JuteError;
            reject(isMalformed ? new KeeperException(Code.connectionLoss, path) : (error as Error));
            if (isMalformed) throw error;
          }
        },
      });
    });
  }

  /** The prefix of every path on the server. Empty if there is none. */
  protected get chroot(): string {
    return this.#cnxn.chroot;
  }

  protected serverPath(path: string): string {
    return withChroot(this.chroot, path);
  }

  protected clientPath(path: string): string {
    return withoutChroot(this.chroot, path);
  }

  #callWithPath<T>(type: number, path: string, read: (body: JuteReader) => T): Promise<T> {
    validatePath(path);
    const record = { path: this.serverPath(path) };
    return this.call(type, path, (out) => PathRecord.write(out, record), read);
  }

  #read<T>(
    type: number,
    path: string,
    table: 'data' | 'exists' | 'children',
    watch: Watcher | boolean | undefined,
    read: (body: JuteReader) => T,
  ): Promise<T> {
    validatePath(path);
    const watcher = watch === true ? this.defaultWatcher : watch || undefined;
    const record = { path: this.serverPath(path), watch: watcher !== undefined };
    const write = (output: JuteWriter) => PathWatchRequest.write(output, record);
    return this.call(type, path, write, read, watcher && { watch: { table, path, watcher } });
  }

  async #unwatch(
    type: number,
    path: string,
    watcher: Watcher | undefined,
    kind: WatchKind,
    options: RemoveOptions,
  ): Promise<void> {
    const call = watcher ? 'removeWatches' : 'removeAllWatches';
    checkChoice(this.sys, call, kind, WatcherType);
    checkOptions(this.sys, call, options, OPTIONS_OF.removeWatches);

    const { local = false } = options;
    validatePath(path);

    const record = { path: this.serverPath(path), type: WatcherType[kind] };
    const write = (out: JuteWriter) => PathTypeRequest.write(out, record);
    return this.call(type, path, write, NOTHING, { unwatch: { path, kind, watcher, local } });
  }
}

function isEphemeral(options: CreateOptions | undefined): boolean {
  return options?.mode === 'ephemeral' || options?.mode === 'ephemeralSequential';
}

function nodeData(body: JuteReader): NodeData {
  return withText(GetDataResponse.read(body));
}
