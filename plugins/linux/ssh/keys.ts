/**
 * ssh keys and their files. Nothing is encrypted: a private key file has the armour of a real one, but
 * contains only the public key and the passphrase.
 */

import type { FileTree, System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { readTextIfExists } from '../lib/files.ts';

export interface SshKey {
  /** `ssh-rsa` */
  readonly type: string;
  /** The base64 field of the public key, which identifies the key pair. */
  readonly id: string;
  /** The private key file's format. Libraries from before 2018 read only `PEM`. */
  readonly format: 'OpenSSH' | 'PEM';
  /** Empty if the key has no passphrase. */
  readonly passphrase: string;
  readonly comment: string;
}

/** The key that every account has from the start, both as its identity and in `authorized_keys`. */
export const INSTALLED_KEY: SshKey = {
  type: 'ssh-rsa',
  id: 'AAAAB3NzaC1yc2EAAAADAQABAAABgQQuorateInstalledKey',
  format: 'PEM',
  passphrase: '',
  comment: 'installed',
};

const MARK = 'quorate key ';
const ARMOUR = /^-----BEGIN ((?:\w+ )?)PRIVATE KEY-----\r?\n(.*)^-----END \1PRIVATE KEY-----/ms;

export function formatPrivateKey({ type, id, format, passphrase, comment }: SshKey): string {
  const kind = format === 'OpenSSH' ? 'OPENSSH' : type === 'ssh-rsa' ? 'RSA' : 'EC';
  const body = btoa(MARK + encodeURI(JSON.stringify({ type, id, passphrase, comment })));
  return `-----BEGIN ${kind} PRIVATE KEY-----\n${body.replace(/.{64}(?!$)/g, '$&\n')}\n-----END ${kind} PRIVATE KEY-----\n`;
}

export function formatPublicKey({ type, id, comment }: SshKey): string {
  return `${type} ${id} ${comment}\n`;
}

/** The keys in `authorized_keys` or a `.pub` file. Options before a key are skipped. */
export function publicKeysIn(text: string): { readonly type: string; readonly id: string }[] {
  const found = text.matchAll(/^(?![ \t]*#)(?:.*?[ \t])?((?:ssh|ecdsa)-\S+)[ \t]+(AAAA\S+)/gm);
  return [...found].map(([, type = '', id = '']) => ({ type, id }));
}

/**
 * Returns undefined if the file is not a private key. A key generated outside Quorate is identified by its `.pub` file.
 * @throws SystemError
 */
export function readPrivateKey(sys: System, path: string): SshKey | undefined {
  const [, kind, body = ''] = ARMOUR.exec(sys.disk.readText(path)) ?? [];
  if (kind === undefined) return undefined;

  const format = kind === 'OPENSSH ' ? 'OpenSSH' : 'PEM';
  if (body.startsWith(btoa(MARK))) {
    try {
      return { ...JSON.parse(decodeURI(atob(body).slice(MARK.length))), format };
    } catch {
      return undefined;
    }
  }

  const [named] = publicKeysIn(readTextIfExists(sys, `${path}.pub`));
  if (!named) {
    const what = msg`[no-pub-file] ${path} has no .pub file beside it, and counts as the installed key`;
    sys.caveat({ notModelled: msg`[real-ssh-key] a real ssh key`, what });
  }

  const passphrase = `${kind}${body}`.includes('ENCRYPTED') ? 'unknown' : '';
  return { ...INSTALLED_KEY, ...named, format, passphrase };
}

/** `~/.ssh` of an account, as after `ssh-keygen -m PEM` and `ssh-copy-id` to every host. */
export function installedKeys(owner: string, home: string): FileTree {
  const text = formatPublicKey(INSTALLED_KEY);
  return {
    [`${home}/.ssh`]: { directory: true, owner, mode: 0o700 },
    [`${home}/.ssh/id_rsa`]: { text: formatPrivateKey(INSTALLED_KEY), owner, mode: 0o600 },
    [`${home}/.ssh/id_rsa.pub`]: { text, owner },
    [`${home}/.ssh/authorized_keys`]: { text, owner, mode: 0o600 },
  };
}
