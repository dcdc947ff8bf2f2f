/** Decides who may log in, by `sshd_config` (read when sshd starts) and `authorized_keys`. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { type Account, accountOf } from '../lib/accounts.ts';
import { failureOf } from '../lib/errors.ts';
import { readTextIfExists } from '../lib/files.ts';
import { compilePattern, patternChars } from '../lib/glob.ts';
import { resolvePath } from '../lib/paths.ts';
import type { Login } from './frames.ts';
import { INSTALLED_KEY, publicKeysIn } from './keys.ts';

export const SSHD_CONFIG_PATH = '/etc/ssh/sshd_config';

export const SSHD_CONFIG = `# sshd reads this file when it starts. The first line of a keyword counts.
PermitRootLogin yes
# The ssh library of Hadoop signs RSA keys with SHA-1, which is off since OpenSSH 8.8.
PubkeyAcceptedAlgorithms +ssh-rsa
`;

/** Keywords that affect logins, but are not modelled. */
const UNMODELLED_KEYWORDS = [
  'match',
  'include',
  'allowgroups',
  'denygroups',
  'authenticationmethods',
  'listenaddress',
];

const DEFAULT_KEY_FILES = ['.ssh/authorized_keys', '.ssh/authorized_keys2'];

export class LoginPolicy {
  /** The ports of all `Port` lines. */
  readonly ports: number[] = [];
  /** By keyword in lower case. */
  private readonly settings = new Map<string, readonly string[]>();

  constructor(private readonly sys: System) {
    const text = readTextIfExists(sys, SSHD_CONFIG_PATH);
    for (const [, keyword = '', value = ''] of text.matchAll(/^[ \t]*(\w+)[ \t=]+(.*\S)/gm)) {
      const name = keyword.toLowerCase();
      if (UNMODELLED_KEYWORDS.includes(name))
        sys.caveat({
          notModelled: msg`[sshd-config] ${keyword} in sshd_config`,
          what: msg`[no-effect] it has no effect`,
          isProperty: true,
        });
      if (['allowusers', 'denyusers'].includes(name) && value.includes('@'))
        sys.caveat({
          notModelled: `${keyword} USER@HOST`,
          what: msg`[ssh-host-ignored] only the user is compared, not the host`,
        });

      // Lines after `Match` apply only to some connections, so they are ignored.
      if (name === 'match') break;
      if (name === 'port' && /^\d+$/.test(value)) this.ports.push(Number(value));
      if (!this.settings.has(name)) this.settings.set(name, value.split(/\s+/));
    }
  }

  /** The greeting: sshd's version, followed by the authentication methods that are disabled. */
  get greeting(): string {
    const [algorithms = ''] =
      this.settings.get('pubkeyacceptedalgorithms') ??
      this.settings.get('pubkeyacceptedkeytypes') ??
      [];

    const offers = {
      sha1: /^(?!-)(.*[+^,])?ssh-rsa(,|$)/.test(algorithms),
      publickey: this.isOn('pubkeyauthentication'),
      password: this.isOn('passwordauthentication'),
    };
    const lacks = Object.entries(offers).flatMap(([name, isOffered]) =>
      isOffered ? [] : [`no-${name}`],
    );
    return ['SSH-2.0-OpenSSH_9.2p1', ...lacks].join(' ');
  }

  /** Returns the account, or undefined if the login is refused. Any password is accepted. */
  admit({ user, keys = [INSTALLED_KEY.id], hasPassword }: Login): Account | undefined {
    const account = accountOf(this.sys, user);
    const matchesUser = (pattern: string) =>
      compilePattern(patternChars(pattern.replace(/@.*/, ''), false)).test(user);
    const isListed = (keyword: string) => this.settings.get(keyword)?.some(matchesUser);
    const [rootLogin = 'prohibit-password'] =
      user === 'root' ? (this.settings.get('permitrootlogin') ?? []) : ['yes'];
    if (!account || rootLogin === 'no' || isListed('denyusers') || isListed('allowusers') === false)
      return undefined;
    const byPassword = hasPassword && rootLogin === 'yes' && this.isOn('passwordauthentication');
    const byKey = () =>
      this.isOn('pubkeyauthentication') && this.authorized(account).some((id) => keys.includes(id));
    return byPassword || byKey() ? account : undefined;
  }

  private isOn(keyword: string): boolean {
    return this.settings.get(keyword)?.[0]?.toLowerCase() !== 'no';
  }

  private authorized(account: Account): string[] {
    const { disk } = this.sys;
    const names = this.settings.get('authorizedkeysfile') ?? DEFAULT_KEY_FILES;
    return names.flatMap((name) => {
      const expanded = name.replaceAll('%h', account.home).replaceAll('%u', account.name);
      const path = resolvePath(account.home, expanded);
      const isFile = disk.exists(path) && disk.stat(path).kind === 'file';
      if (!isFile || !this.isSafe(path, account)) return [];
      return publicKeysIn(disk.readText(path)).map(({ id }) => id);
    });
  }

  /** `StrictModes`: the file and its parents up to the home must be writable only by the user and root. */
  private isSafe(path: string, account: Account): boolean {
    const { kind, owner, mode } = this.sys.disk.stat(path);
    if (!this.isOn('strictmodes') || path === '/') return true;
    if ((mode & 0o022) === 0 && (owner === account.name || owner === 'root')) {
      return path === account.home || this.isSafe(resolvePath(path, '..'), account);
    }
    const { disk, host, pid } = this.sys;
    const text = `Authentication refused: bad ownership or modes for ${kind} ${path}`;
    // A log that cannot be written is ignored.
    failureOf(() => disk.append('/var/log/auth.log', `${host.name} sshd[${pid}]: ${text}\n`));
    disk.markDisposable?.('/var/log/auth.log');
    return false;
  }
}
