/** The common options of `ssh`, `scp` and `ssh-copy-id`. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { duration, integer } from '../lib/numbers.ts';
import type { Options } from '../lib/options.ts';

/** Accepted ssh_config keywords. Host keys are not modelled, so the host key options have no effect. */
const KEYWORDS = [
  ...['batchmode', 'connecttimeout', 'stricthostkeychecking', 'userknownhostsfile', 'loglevel'],
  ...['passwordauthentication', 'preferredauthentications', 'identityfile', 'identitiesonly'],
  ...['globalknownhostsfile', 'checkhostip', 'pubkeyauthentication', 'requesttty'],
];

const PORT = 22;

const portOf = integer((text) => new CommandError(`Bad port '${text}'`, 255), 1, 65_535);
/** Combinations such as `1m30s` are not accepted. */
const timeOf = duration(
  () => new CommandError('command-line line 0: invalid time value.', 255),
  'smhdw',
);

export interface SshSettings {
  readonly port: number;
  readonly timeoutMs: number | undefined;
  /** The private key files. If empty, the default files in `~/.ssh` are used. */
  readonly identities: readonly string[];
  readonly triesKeys: boolean;
  readonly triesPassword: boolean;
  /** `BatchMode`: never prompt for a passphrase or a password. */
  readonly isBatch: boolean;
  /** `StrictHostKeyChecking=yes` */
  readonly needsKnownHost?: boolean;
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
    if (name === 'connecttimeout') timeoutMs = timeOf(setting.toLowerCase());
  }

  const tries = (method: string, keyword: string) =>
    given.get(keyword) !== 'no' &&
    (given.get('preferredauthentications') ?? method).split(',').includes(method);

  return {
    port: portOf(options.value(portLetter) ?? `${PORT}`),
    timeoutMs,
    identities,
    triesKeys: tries('publickey', 'pubkeyauthentication'),
    triesPassword: tries('password', 'passwordauthentication'),
    needsKnownHost: given.get('stricthostkeychecking') === 'yes',
    isBatch: given.get('batchmode') === 'yes' || options.has('B'),
  };
}
