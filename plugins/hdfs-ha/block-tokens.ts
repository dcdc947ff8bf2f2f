/** Block access tokens. Kerberos requires them. None is issued here, so a run in which real ones can fail has a note. */

import type { System } from '../../core/plugin/index.ts';
import { clockErrorMs, msg } from '../../core/plugin/internal.ts';
import { ioError } from '../../core/stdlib/java/index.ts';
import { type Configuration, type DaemonProcess, kerberosUserOf } from '../hadoop-common/api.ts';
import { hdfsKeys } from './keys/index.ts';

/** The default of `dfs.block.access.token.lifetime`. */
const LIFETIME_MS = 600 * 60_000;

/** @throws JavaException */
export function checkBlockTokens({ sys, conf }: DaemonProcess, daemon: string): void {
  if (!kerberosUserOf(sys, conf) || hasBlockTokens(conf)) return;
  const what = `Security is enabled but block access tokens (via dfs.block.access.token.enable) aren't enabled.`;
  const effect = 'This may cause issues when clients attempt to connect to a DataNode.';
  throw ioError(`${what} ${effect} Aborting ${daemon}`);
}

export function hasBlockTokens(conf: Configuration): boolean {
  return conf.read(hdfsKeys['dfs.block.access.token.enable']);
}

/** Two clocks can differ by a token's lifetime only if one of them is wrong by half of it. */
export function noteBlockTokenExpiry(sys: System, isEnabled: boolean): void {
  if (!isEnabled || Math.abs(clockErrorMs(sys)) < LIFETIME_MS / 2) return;

  sys.caveat({
    notModelled: msg`[block-token-expiry] The expiry of block tokens`,
    what: msg`[block-tokens-expire] a real DataNode rejects reads and writes if its clock is 10 hours ahead of the NameNode's`,
    isLenient: true,
  });
}

/** Whether tokens are enabled without Kerberos. Only then can running daemons disagree about them. */
export function hasOptionalBlockTokens(sys: System, isEnabled: boolean): boolean {
  return isEnabled && !kerberosUserOf(sys);
}

/** For a DataNode that must register again (`registerBlockPoolWithSecretManager`). */
export function noteBlockTokenChange(
  sys: System,
  conf: Configuration,
  nameNodeHasTokens: boolean,
): void {
  if (nameNodeHasTokens === hasOptionalBlockTokens(sys, hasBlockTokens(conf))) return;

  sys.caveat({
    notModelled: msg`[block-token-change] A change of block tokens`,
    what: msg`[block-tokens-differ] a real DataNode must be restarted once its NameNode has changed dfs.block.access.token.enable`,
    isLenient: true,
  });
}
