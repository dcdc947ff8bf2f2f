/**
 * Generates the key stores that a host's configuration refers to but that the cluster file does not provide.
 * A single certificate authority signs all their certificates.
 */

import { type FileTree, type HostPlan, namesOf } from '../../core/plugin/index.ts';
import { resolvePath } from '../linux/api.ts';
import { OPTIONS_SCRIPT, optionsScript } from './assumed-options.ts';
import {
  type Certificate,
  type Entry,
  pemOf,
  simulatedCertificate,
  simulatedKeys,
  writeKeyStore,
} from './platform.ts';
import { FOLDER_VARIABLES } from './zoo-cfg.ts';

/** `ssl.keyStore.location=…` in any file, `-D` flag or `<property>`, with the rest of the line. */
const SETTING =
  /ssl\.(?:quorum\.)?(key|trust)Store\.(location|passwordPath|password)(?:\s*[=:]\s*|<\/name>\s*<value>)(?=([^\n<]*))/g;
/** The password written to password files that the cluster file does not provide. */
const PASSWORD = 'changeit';
const VALID = { fromMs: Date.UTC(2000, 0), untilMs: Date.UTC(2049, 11, 31) };
const AUTHORITY = 'CN=Lab CA,O=Quorate';

interface Setting {
  readonly kind: string;
  readonly what: string;
  /** The first word after the key; resolved to a path unless it is a password. */
  readonly value: string;
  /** The rest of the line. */
  readonly line: string;
}

export function keyStores(host: HostPlan): FileTree {
  const script = optionsScript(host);
  const scripts: Record<string, string> = script === undefined ? {} : { [OPTIONS_SCRIPT]: script };
  const files = Object.values(host.conf);
  const texts = [...files.map(({ text }) => text), ...Object.values(scripts)];
  const settings = texts.filter((text) => text.includes('Store.location')).flatMap(settingsIn);
  if (settings.length === 0) return scripts;

  const provided = new Map(files.map(({ path, text }) => [path, text]));
  const isMissing = ({ value }: Setting) => !value.includes('$') && !provided.has(value);
  const secrets = settings.filter(({ what }) => what === 'passwordPath');
  const passwords = [
    ...Object.entries(host.conf['zoo.cfg']?.keys ?? {}).flatMap(([key, value]) =>
      key.endsWith('Store.password') ? [value.trim()] : [],
    ),
    ...settings.flatMap(({ what, value, line }) => (what === 'password' ? [value, line] : [])),
    ...secrets.map(({ value }) => provided.get(value)?.trim() ?? PASSWORD),
  ];

  const missing = settings.filter((setting) => setting.what === 'location' && isMissing(setting));
  const entries = entriesFor(host);
  const made = [...new Set(missing.map(({ value }) => value))].map((path) => {
    const kinds = new Set(missing.flatMap(({ value, kind }) => (value === path ? [kind] : [])));
    const held = [...kinds].flatMap((kind) => entries[kind === 'key' ? 'key' : 'trust']);
    return [path, write(held, path, passwords)] as const;
  });
  const written = secrets.filter(isMissing).map(({ value }) => [value, `${PASSWORD}\n`] as const);
  return { ...Object.fromEntries([...made, ...written]), ...scripts };
}

function settingsIn(text: string): Setting[] {
  return [...text.matchAll(SETTING)].map(([, kind = '', what = '', rest = '']) => {
    const line = rest.trim();
    const word = /^["']?([^\s"']*)/.exec(line)?.[1] ?? '';
    const path = word.replace(/\$\{?(\w+)\}?/g, (all, name) => FOLDER_VARIABLES[name] ?? all);
    return { kind, what, line, value: what === 'password' ? word : resolvePath('/root', path) };
  });
}

function entriesFor(host: HostPlan): { readonly key: Entry[]; readonly trust: Entry[] } {
  const issuer = authority();
  const { publicKey, key } = simulatedKeys(host.name);
  const names = [...new Set([...namesOf(host), 'localhost'])].map((name) => `dns:${name}`);
  const addresses = [host.address, '127.0.0.1'].map((address) => `ip:${address}`);
  const certificate = simulatedCertificate({
    subject: `CN=${host.name}`,
    issuer,
    ...VALID,
    publicKey,
    names: [...names, ...addresses],
    isAuthority: false,
  });
  const madeMs = VALID.fromMs;

  return {
    key: [{ alias: host.name.toLowerCase(), key, chain: [certificate, issuer], madeMs }],
    trust: [{ alias: 'ca', chain: [issuer], madeMs }],
  };
}

function authority(): Certificate {
  const { publicKey } = simulatedKeys(AUTHORITY);
  const draft = { subject: AUTHORITY, names: [], isAuthority: true, publicKey };
  return simulatedCertificate({ ...draft, ...VALID });
}

function write(entries: readonly Entry[], path: string, passwords: readonly string[]): string {
  if (!path.toLowerCase().endsWith('.pem')) return writeKeyStore(entries, ...passwords, '');
  return entries.flatMap(({ key, chain }) => [key ?? '', ...chain.map(pemOf)]).join('');
}
