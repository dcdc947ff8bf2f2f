/**
 * Checks a write against the quota of its subtree, if `enforceQuota` is set. The node count is checked before
 * the byte count, each only if the write changes it. A hard limit overrides the soft limit and rejects the
 * write. Exceeding a soft limit is only logged. Usage excludes writes that are not applied yet.
 */

import { Code } from '../protocol/codes.ts';
import { JuteError } from '../protocol/jute.ts';
import { topNamespace } from '../tree/path.ts';
import { statsPath } from '../tree/quota.ts';
import { KeeperError } from './request.ts';
import type { ServerContext } from './server-context.ts';

const MEASURES = [
  { key: 'count', hardKey: 'countHardLimit', limitName: 'CountLimit' },
  { key: 'bytes', hardKey: 'byteHardLimit', limitName: 'ByteLimit' },
] as const;

/** @throws KeeperError QuotaExceeded; JuteError if the quota nodes cannot be read */
export type QuotaCheck = (path: string, growth: Record<'count' | 'bytes', number>) => void;

export function quotaCheck({ db, logger, metrics }: ServerContext): QuotaCheck {
  /** Suppresses consecutive identical warnings, as the real server does. */
  let lastWarning = '';
  const warn = (text: string) => {
    if (text !== lastWarning) logger.warn('ZooKeeperServer', `Message:${text} Value:null`);
    lastWarning = text;
  };

  return (path, growth) => {
    const { quotas } = db.tree;
    const root = quotas.above(path);
    if (root === undefined) return;

    const limits = requireParsed(quotas.limitsOf(root));
    if (limits === 'missing') return;

    for (const { key, hardKey, limitName } of MEASURES) {
      const { kind, limit } = effectiveLimit(limits[key], limits[hardKey]);
      if (growth[key] === 0 || limit < 0) continue;

      const usage = requireParsed(quotas.countsOf(root));
      if (usage === 'missing')
        return logger.error('ZooKeeperServer', `Missing node for stat ${statsPath(root)}`);

      const wanted = usage[key] + growth[key];
      if (wanted <= limit) continue;

      const text = `Quota exceeded: ${root} [current ${key}=${wanted}, ${kind}${limitName}=${limit}]`;
      warn(text);
      if (kind === 'soft') continue;

      metrics.quota_exceeded_error_per_namespace.of(topNamespace(root) ?? '').add();
      throw new KeeperError(Code.quotaExceeded, root);
    }
  };
}

/** A negative limit is not set. */
function effectiveLimit(soft: number, hard: number): { kind: 'hard' | 'soft'; limit: number } {
  return hard >= 0 ? { kind: 'hard', limit: hard } : { kind: 'soft', limit: soft };
}

function requireParsed<T>(numbers: T | undefined): T {
  if (numbers === undefined) throw new JuteError('the quota cannot be read');
  return numbers;
}
