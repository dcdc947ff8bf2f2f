/** How a KDC answers requests for tickets. */

import {
  type KdcReply,
  type KdcRequest,
  MAX_SKEW_MS,
  realmOf,
} from '../../core/plugin/kerberos.ts';
import type { Database, Limits, Principal } from './database.ts';

export function answerTicketRequest(
  request: KdcRequest,
  database: Database,
  limits: Limits,
  nowMs: number,
): KdcReply {
  const { ticket: granting, server: name } = request;
  const client = granting ? granting.client : (request.client ?? '');
  const user = database.get(client);

  if (!granting) {
    if (!user) return { error: 'CLIENT_NOT_FOUND' };
    if (user.expiresMs !== undefined && user.expiresMs <= nowMs) return { error: 'CLIENT_EXPIRED' };
    if (user.isLocked) return { error: 'CLIENT_REVOKED' };
  } else {
    const krbtgt = database.get(`krbtgt/${realmOf(client)}@${realmOf(client)}`);
    if (granting.key !== krbtgt?.key) return { error: 'WRONG_KEY' };
    if (granting.endsMs + MAX_SKEW_MS < nowMs) return { error: 'TICKET_EXPIRED' };
  }

  const server = database.get(name);
  if (!server) return { error: 'SERVER_NOT_FOUND' };
  if (Math.abs((request.nowMs ?? nowMs) - nowMs) > MAX_SKEW_MS) return { error: 'CLOCK_SKEW' };

  if (request.renews) {
    if (granting?.renewUntilMs === undefined) return { error: 'CANNOT_RENEW' };
    if (granting.renewUntilMs <= nowMs) return { error: 'TICKET_EXPIRED' };
  }

  const times = timesOf(request, [user, server], limits, nowMs);
  const { kvno, key } = server;
  const ticket = { client, server: name, startsMs: nowMs, ...times, kvno, key };
  return { ticket, sealedWith: user?.key ?? '' };
}

/** Computes a ticket's expiry and renewal deadline, each capped by the strictest applicable limit. */
function timesOf(
  { ticket: old, renews, lifetimeMs, renewableMs }: KdcRequest,
  principals: readonly (Principal | undefined)[],
  limits: Limits,
  nowMs: number,
): { readonly endsMs: number; readonly renewUntilMs?: number } {
  const all = [limits, ...principals];
  const minLimit = (key: keyof Limits) =>
    Math.min(...all.map((limits) => limits?.[key] ?? Infinity));
  const maxLifeMs = minLimit('maxLifeMs');

  if (old && renews) {
    const renewUntilMs = old.renewUntilMs ?? nowMs;
    const endsMs = Math.min(nowMs + Math.min(old.endsMs - old.startsMs, maxLifeMs), renewUntilMs);
    return { endsMs, renewUntilMs };
  }

  const endsMs = Math.min(
    nowMs + Math.min(lifetimeMs ?? maxLifeMs, maxLifeMs),
    old?.endsMs ?? Infinity,
  );
  if (old) return { endsMs, ...(old.renewUntilMs && { renewUntilMs: old.renewUntilMs }) };

  // A request for a longer life than allowed gets a ticket that can be renewed for that long.
  const wanted = renewableMs ?? (nowMs + (lifetimeMs ?? 0) > endsMs ? lifetimeMs : undefined);
  const renewable = Math.min(wanted ?? 0, minLimit('maxRenewableMs'));
  return { endsMs, ...(renewable > 0 && { renewUntilMs: nowMs + renewable }) };
}
