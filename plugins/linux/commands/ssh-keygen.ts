/** ssh-keygen: makes a pair of keys, changes the passphrase and format of one, or prints its public half. */

import { createHash } from 'node:crypto';
import { command } from '../lib/command.ts';
import { reasonOf } from '../lib/failure.ts';
import { NotModelled } from '../lib/not-modelled.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { directoryName, resolvePath } from '../lib/paths.ts';
import type { System } from '../lib/system.ts';
import { INSTALLED_KEY, privateText, publicText, type SshKey } from '../ssh/keys.ts';
import { homeOf, loadKey } from '../ssh/log-in.ts';
import { drawing } from '../ssh/randomart.ts';

/** Public keys of one type all begin alike. */
const KINDS = new Map([
  ['rsa', { type: 'ssh-rsa', bits: 3_072, head: 'AAAAB3NzaC1yc2EAAAADAQABAAABgQ', bytes: 384 }],
  [
    'ecdsa',
    { type: 'ecdsa-sha2-nistp256', bits: 256, head: 'AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYA', bytes: 78 },
  ],
  ['ed25519', { type: 'ssh-ed25519', bits: 256, head: 'AAAAC3NzaC1lZDI1NTE5AAAA', bytes: 33 }],
]);
const FAILED = 255;

export const sshKeygen = command({
  name: 'ssh-keygen',
  summary: 'Makes a pair of keys for ssh, or converts a private key',
  usage:
    'ssh-keygen [-q] [-t rsa|ecdsa|ed25519] [-m PEM] [-f FILE] [-N PASSPHRASE] [-b BITS] [-C COMMENT] [-p|-y] [-P OLD]',
  startup: { minMs: 100, maxMs: 400 },
  main(sys, args) {
    const options = parseOptions(args, { flags: 'qpy', values: 'tbfmNPC' });
    const format = options.value('m')?.toUpperCase() ?? 'RFC4716';
    if (format === 'PKCS8') throw new NotModelled('option -m PKCS8');
    if (format !== 'PEM' && format !== 'RFC4716')
      return sys.fail(FAILED, `Unsupported conversion format "${options.value('m')}"`);
    return options.has('p') || options.has('y') ? useKey(sys, options) : makeKey(sys, options);
  },
});

async function makeKey(sys: System, options: Options): Promise<number> {
  const name = options.value('t') ?? 'rsa';
  const kind = KINDS.get(name);
  if (name === 'dsa') throw new NotModelled('keys of type dsa');
  if (!kind) return sys.fail(FAILED, `unknown key type ${name}`);
  const say = (text: string) => {
    if (!options.has('q')) sys.stdout.write(text);
  };
  say(`Generating public/private ${name} key pair.\n`);
  const file = await fileOf(sys, options, `Enter file in which to save the key`, name);
  const path = resolvePath(sys.cwd, file);
  // Instructions assume a new host, so the installed key gives way without a question.
  const isTaken = sys.disk.exists(path) && sys.disk.readText(path) !== privateText(INSTALLED_KEY);
  if (isTaken && !/^y/i.test(await ask(sys, `${file} already exists.\nOverwrite (y/n)? `)))
    return 1;
  const key: SshKey = {
    type: kind.type,
    id: kind.head + base64(sys.random('key').bytes(kind.bytes)),
    format: formatOf(kind.type, options),
    passphrase: options.value('N') ?? options.value('P') ?? (await askTwice(sys, 'passphrase')),
    comment: options.value('C') ?? `${sys.user}@${sys.host.name}`,
  };
  try {
    const folder = directoryName(path);
    if (folder === `${homeOf(sys)}/.ssh` && !sys.disk.exists(folder)) {
      sys.disk.mkdir(folder);
      sys.disk.chmod(folder, 0o700);
    }
    sys.disk.write(path, privateText(key));
    sys.disk.chmod(path, 0o600);
    sys.disk.write(`${path}.pub`, publicText(key));
  } catch (error) {
    return sys.fail(1, `Saving key "${file}" failed: ${reasonOf(error)}`);
  }
  const print = createHash('sha256').update(key.id).digest();
  say(`Your identification has been saved in ${file}\n`);
  say(`Your public key has been saved in ${file}.pub\nThe key fingerprint is:\n`);
  say(`SHA256:${base64(print).replace(/=+$/, '')} ${key.comment}\nThe key's randomart image is:\n`);
  say(
    drawing(print, `${name.toUpperCase()} ${(name === 'rsa' && options.value('b')) || kind.bits}`),
  );
  return 0;
}

/** `-p` and `-y` */
async function useKey(sys: System, options: Options): Promise<number> {
  const file = await fileOf(sys, options, 'Enter file in which the key is', 'rsa');
  const path = resolvePath(sys.cwd, file);
  if (!sys.disk.exists(path)) return sys.fail(FAILED, `${file}: No such file or directory`);
  const refuse = (why: string) =>
    sys.fail(
      FAILED,
      options.has('y') ? `Load key "${file}": ${why}` : `Failed to load key ${file}: ${why}`,
    );
  const key = loadKey(sys, path, file);
  if (typeof key === 'string') return refuse(key);
  if (
    key.passphrase &&
    (options.value('P') ?? (await ask(sys, 'Enter old passphrase: '))) !== key.passphrase
  ) {
    return refuse('incorrect passphrase supplied to decrypt private key');
  }
  if (options.has('y')) {
    sys.stdout.write(publicText(key));
    return 0;
  }
  if (key.format === 'OpenSSH') sys.print(`Key has comment '${key.comment}'`);
  const passphrase = options.value('N') ?? (await askTwice(sys, 'new passphrase'));
  sys.disk.write(path, privateText({ ...key, passphrase, format: formatOf(key.type, options) }));
  sys.print('Your identification has been saved with the new passphrase.');
  return 0;
}

/** Ed25519 has no PEM form. */
function formatOf(type: string, options: Options): SshKey['format'] {
  return options.value('m')?.toUpperCase() === 'PEM' && type !== 'ssh-ed25519' ? 'PEM' : 'OpenSSH';
}

async function fileOf(
  sys: System,
  options: Options,
  question: string,
  kind: string,
): Promise<string> {
  const usual = `${homeOf(sys)}/.ssh/id_${kind}`;
  return (options.value('f') ?? (await ask(sys, `${question} (${usual}): `))) || usual;
}

async function askTwice(sys: System, what: string): Promise<string> {
  for (;;) {
    const first = await ask(sys, `Enter ${what} (empty for no passphrase): `);
    if (first === (await ask(sys, 'Enter same passphrase again: '))) return first;
    sys.print('Passphrases do not match.  Try again.');
  }
}

async function ask(sys: System, question: string): Promise<string> {
  sys.stdout.write(question);
  return (await sys.stdin.readLine())?.trim() ?? '';
}

function base64(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes));
}
