/** Reads the KDCs from a host's `krb5.conf`, which often lists KDCs of other realms too. */

import type { HostPlan } from '../../core/plugin/index.ts';
import type { MissingConf, NamedHost } from '../../core/plugin/internal.ts';
import { equivalent } from '../../core/plugin/internal.ts';
import { defaultRealmIn } from '../../core/plugin/kerberos.ts';
import { assume } from './wordings.ts';

interface NamedKdc {
  readonly name: string;
  /** The 1-based line number in `krb5.conf`. */
  readonly line: number;
}

/** The KDCs of the default realm. */
export function namedKdcs({ conf }: HostPlan): readonly NamedKdc[] {
  const lines = (conf['krb5.conf']?.text ?? '').split('\n').map((line) => line.trim());
  const own = defaultRealmIn(conf['krb5.conf']?.text);
  const start = lines.findIndex((line) => line.replace(/\s*=\s*\{$/, '') === own);
  if (start < 0) return [];
  const end = lines.indexOf('}', start);
  return lines.flatMap((text, at) => {
    const name = /^kdc\s*=\s*([^\s:]+)/.exec(text)?.[1];
    return name === undefined || at < start || at > end ? [] : [{ name, line: at + 1 }];
  });
}

/** The KDC hosts to add to an imported cluster. Empty if Hadoop does not use Kerberos. */
export function hostsOfKdcs(host: HostPlan): readonly NamedHost[] {
  const isUsed = Object.values(host.conf).some(({ keys }) => {
    return keys['hadoop.security.authentication']?.trim().toLowerCase() === 'kerberos';
  });
  return isUsed ? namedKdcs(host).map(({ name }) => ({ name, role: 'krb5kdc' })) : [];
}

/** Sends the clients of an imported cluster to the only port on which a simulated KDC listens. */
export function usualKdcPort(host: HostPlan): MissingConf[] {
  const written = host.conf['krb5.conf']?.text ?? '';
  const text = written.replace(/^(\s*kdc\s*=\s*[\w.-]+):(?!88\b)\d+/gm, '$1');
  if (text === written || hostsOfKdcs(host).length === 0) return [];
  const statement = assume('kdc-port');
  return [{ ...equivalent(statement), conf: { 'krb5.conf': text } }];
}
