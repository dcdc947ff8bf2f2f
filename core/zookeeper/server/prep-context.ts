/** The state of one write while it is validated, and the checks that its operations share. */

import { hasBug, KNOWN_BUGS } from '../known-bugs.ts';
import { mutant } from '../mutants.ts';
import { Code } from '../protocol/codes.ts';
import type { Acl } from '../protocol/records.ts';
import type { TxnHeader } from '../protocol/txn.ts';
import { isAllowed, normalizeAcl } from '../tree/acl.ts';
import { pathProblem } from '../tree/path.ts';
import { isValidQuota, parseQuotaPath } from '../tree/quota.ts';
import type { Draft, PendingNode } from './pending-tree.ts';
import type { QuotaCheck } from './quota-check.ts';
import { KeeperError, type Request } from './request.ts';
import { logInvalidPath } from './request-log.ts';
import type { ServerContext } from './server-context.ts';
import type { Sessions } from './sessions.ts';

/** Each check throws a {@link KeeperError} with the error for the client. */
export class PrepContext {
  constructor(
    readonly parts: ServerContext,
    private readonly sessions: Sessions,
    private readonly quotas: QuotaCheck | undefined,
    private readonly request: Request,
    readonly header: TxnHeader,
    readonly draft: Draft,
  ) {}

  /** Validates the request's session. Set `mustBeGlobal` for an ephemeral create, which a local session may not do. */
  checkSession(mustBeGlobal = false): void {
    const { session, owner, upgradeError } = this.request;
    if (mustBeGlobal && upgradeError !== Code.ok) throw new KeeperError(upgradeError);
    const code = this.sessions.check(session, owner, mustBeGlobal);
    if (code !== Code.ok) throw new KeeperError(code);
  }

  /** Checks that the quota allows the subtree to grow by `bytes` bytes and `count` nodes. */
  checkQuota(path: string, bytes: number, count: number): void {
    if (!mutant(this.parts.sys, 'ignore-quota')) this.quotas?.(path, { bytes, count });
  }

  /** Releases without the bugs of quota nodes refuse the writes that cause them. */
  checkQuotaNode(path: string, data: Uint8Array | null): void {
    const quota = parseQuotaPath(path);
    if (!quota || hasBug(this.parts.sys, KNOWN_BUGS.quotaCounts)) return;
    if (quota.of === '' || !isValidQuota(data)) throw new KeeperError(Code.badArguments, path);
  }

  checkPath(path: string): void {
    const problem = pathProblem(path);
    if (problem !== undefined) this.rejectPath(path, problem);
  }

  rejectPath(path: string, reason?: string): never {
    logInvalidPath(this.parts.logger, this.request, path, reason);
    throw new KeeperError(Code.badArguments, path);
  }

  requireNode(path: string): PendingNode {
    const node = this.draft.find(path);
    if (node === undefined) throw new KeeperError(Code.noNode, path);
    return node;
  }

  resolveAcl(acl: readonly Acl[] | null, path: string): readonly Acl[] {
    const stored = normalizeAcl(this.request.ids, acl, this.parts.config.auth);
    if (stored === undefined) throw new KeeperError(Code.invalidAcl, path);
    return stored;
  }

  requirePermission(acl: readonly Acl[], perm: number, path?: string): void {
    const { sys, config } = this.parts;
    if (config.skipACL || mutant(sys, 'write-without-permission')) return;
    if (!isAllowed(acl, perm, this.request.ids, config.auth))
      throw new KeeperError(Code.noAuth, path);
  }
}

/** Checks the expected version (-1 matches any) and returns the next version, which wraps like a Java int. */
export function nextVersion(current: number, expected: number, path: string): number {
  if (expected !== -1 && expected !== current) throw new KeeperError(Code.badVersion, path);
  return (current + 1) | 0;
}
