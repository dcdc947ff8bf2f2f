/** The common options of `ssh`, `scp` and `ssh-copy-id`. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import type { Options } from '../lib/options.ts';

/** Accepted ssh_config keywords. Host keys are not modelled, so the host key options have no effect. */
const KEYWORDS = [
  ...['batchmode', 'connecttimeout', 'stricthostkeychecking', 'userknownhostsfile', 'loglevel'],
  ...['passwordauthentication', 'preferredauthentications', 'identityfile', 'identitiesonly'],
  ...['globalknownhostsfile', 'checkhostip', 'pubkeyauthentication', 'requesttty'],
];

const PORT = 22;

/** Seconds per time unit of sshd_config(5). Combinations such as `1m30s` are not accepted. */
const SECONDS: Readonly<Record<string, number>> = { m: 60, h: 3_600, d: 86_400, w: 604_800 };

export interface SshSettings {
  readonly port: number;
  readonly timeoutMs: number | undefined;
  /** The private key files. If empty, the default files in `~/.ssh` are used. */
  readonly identities: readonly string[];
  readonly triesKeys: boolean;
  readonly triesPassword: boolean;
  /** `BatchMode`: never prompt for a passphrase or a password. */
  readonly isBatch: boolean;
}

/** @throws NotModelled, UsageError */
export function readSshSettings(options: Options, portLetter: string): SshSettings {
  let timeoutMs: number | undefined;
  const identities: string[] = [];
  const given = new Map<string, string>();
  for (const { letter, value } of options.values) {
    if (letter === 'i') identities.push(value);
    if (letter !== 'o') continue;
    const [keyword = '', setting = ''] = value.split(/\s*[=\s]\s*/, 2);
    const name = keyword.toLowerCase();
    if (!KEYWORDS.includes(name)) throw new NotModelled(`option -o ${keyword}`);
    if (name === 'identityfile') identities.push(setting);
    if (!given.has(name)) given.set(name, setting.toLowerCase());
    if (name !== 'connecttimeout') continue;
    const [, count, unit = 's'] = /^(\d+)([smhdw]?)$/i.exec(setting) ?? [];
    if (count === undefined) {
      throw new CommandError('command-line line 0: invalid time value.', 255);
    }
    timeoutMs = Number(count) * (SECONDS[unit.toLowerCase()] ?? 1) * 1_000;
  }
  const port = options.value(portLetter) ?? String(PORT);
  if (!/^\d+$/.test(port)) throw new CommandError(`Bad port '${port}'`, 255);
  const tries = (method: string, keyword: string) =>
    given.get(keyword) !== 'no' &&
    (given.get('preferredauthentications') ?? method).split(',').includes(method);
  return {
    port: Number(port),
    timeoutMs,
    identities,
    triesKeys: tries('publickey', 'pubkeyauthentication'),
    triesPassword: tries('password', 'passwordauthentication'),
    isBatch: given.get('batchmode') === 'yes' || options.has('B'),
  };
}
