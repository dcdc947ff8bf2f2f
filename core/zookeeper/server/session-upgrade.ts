/** Makes a local session global before its first ephemeral node is created. */

import { Code } from '../protocol/codes.ts';
import { JuteError, JuteReader } from '../protocol/jute.ts';
import { MultiRequest } from '../protocol/multi.ts';
import { CreateMode, Op } from '../protocol/opcodes.ts';
import { CreateRequest } from '../protocol/requests.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { Request } from './request.ts';
import type { Sessions } from './sessions.ts';

/**
 * Returns the createSession request that must run before `request`, if the session needs an upgrade.
 * If upgrading is disabled, sets `request.upgradeError` instead.
 */
export function sessionUpgradeFor(
  request: Request,
  sessions: Sessions,
  config: QuorumConfig,
): Request | undefined {
  if (sessions.scopeOf(request.session) !== 'local' || !makesEphemeral(request)) return undefined;
  if (!config.localSessionsUpgradingEnabled) {
    request.upgradeError = Code.ephemeralOnLocalSession;
    return undefined;
  }
  return Request.ofNewSession(request.session, sessions.beginUpgrade(request.session));
}

/** Whether the request creates an ephemeral node. False for a malformed request, which is rejected later. */
function makesEphemeral(request: Request): boolean {
  try {
    return flagsOf(request).some(
      (flags) => flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential,
    );
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    return false;
  }
}

function flagsOf({ type, body }: Request): number[] {
  const input = new JuteReader(body);
  if (type === Op.create || type === Op.create2) return [CreateRequest.read(input).flags];
  if (type !== Op.multi) return [];
  return MultiRequest.read(input).flatMap((operation) =>
    operation.type === Op.create || operation.type === Op.create2 ? [operation.request.flags] : [],
  );
}
