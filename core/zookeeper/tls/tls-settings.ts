/**
 * A process's TLS settings: `zookeeper.ssl.*` for client connections, `zookeeper.ssl.quorum.*`
 * between servers. The stores are read once, on the first connection.
 */

import { msg } from '../../base/errors/message.ts';
import { type System, SystemError } from '../../simulator/host/system.ts';
import { javaBoolean } from '../../stdlib/java/index.ts';
import { isFipsMode } from '../fips-mode.ts';
import { BEHAVIOURS } from '../version.ts';
import type { Certificate } from './certificate.ts';
import { type Entry, readKeyStore, readPem, StoreError } from './key-store.ts';

export type ClientAuth = 'none' | 'want' | 'need';

/** The loaded key and trust stores, and how to verify the other side. */
export interface TlsContext {
  /** This side's certificate, followed by its issuers; undefined without a key. */
  readonly chain: readonly Certificate[] | undefined;
  readonly trusted: readonly Certificate[];
  readonly clientAuth: ClientAuth;
  /** Whether a server's certificate must match its host name. */
  readonly verifiesServers: boolean;
  /** Whether a client's certificate must match its host name. Applies only between servers. */
  readonly verifiesClients: boolean;
  /** Called for a certificate that matches the peer only after a DNS lookup of its name or address. */
  onMatchByLookup?(lookup: 'forward' | 'reverse'): void;
}

/** The TLS settings are unusable. `message` is the text of the Java exception and its causes. */
export class TlsSetupError extends Error {}

const X509_EXCEPTION = 'org.apache.zookeeper.common.X509Exception$';
const TYPES: Readonly<Record<string, string>> = {
  jks: 'JKS',
  pem: 'PEM',
  p12: 'PKCS12',
  bcfks: 'BCFKS',
};

export class TlsSettings {
  private context: TlsContext | undefined;

  /** @param warn receives the warnings about missing stores */
  constructor(
    private readonly sys: System,
    private readonly properties: ReadonlyMap<string, string>,
    private readonly prefix: 'zookeeper.ssl.' | 'zookeeper.ssl.quorum.',
    private readonly warn: (text: string) => void = () => {},
  ) {}

  /** @throws TlsSetupError */
  get(): TlsContext {
    this.context ??= this.create();
    return this.context;
  }

  /** Discards the cached context, so that the next connection rereads the key store and trust store. */
  reload(): void {
    this.context = undefined;
  }

  /** The paths of the configured key store and trust store. */
  get files(): readonly string[] {
    const locations = ['keyStore', 'trustStore'].map((store) => this.text(`${store}.location`));
    return locations.filter((path) => path !== '');
  }

  private create(): TlsContext {
    const keys = this.store('keyStore', 'KeyManager');
    const trusted = this.store('trustStore', 'TrustManager');
    const verifies = this.verifiesHostNames();
    return {
      chain: keys.find(({ key }) => key !== undefined)?.chain,
      trusted: trusted.flatMap(({ chain }) => chain.slice(0, 1)),
      clientAuth: this.clientAuth(),
      verifiesServers: verifies,
      verifiesClients: verifies && this.isQuorum,
      onMatchByLookup: (lookup) => this.noteLookup(lookup),
    };
  }

  private get isQuorum(): boolean {
    return this.prefix === 'zookeeper.ssl.quorum.';
  }

  private verifiesHostNames(): boolean {
    const { sys, properties, isQuorum } = this;
    const skipsInFipsMode =
      isQuorum && sys.release.behaviours.includes(BEHAVIOURS.fipsSkipsPeerNames);
    if (skipsInFipsMode && isFipsMode(sys, properties)) return false;
    return javaBoolean(this.text('hostnameVerification') || 'true');
  }

  /** Newer releases omit these lookups. The JVM may still know the name from an earlier one, so the run only notes it. */
  private noteLookup(lookup: 'forward' | 'reverse'): void {
    const { sys, properties, isQuorum } = this;
    const what = msg`[certificate-needs-lookup] a certificate matched its host only after a DNS lookup, so this release may reject it; list both the name and the IP address in it`;
    if (isFipsMode(sys, properties)) return sys.caveat({ notModelled: 'fips-mode=true', what });
    // An explicit value has a note of its own.
    if (lookup === 'forward' || this.text('allowReverseDnsLookup') !== '') return;
    if (isQuorum && sys.release.behaviours.includes(BEHAVIOURS.noQuorumReverseLookup))
      sys.caveat({ notModelled: 'ssl.quorum.allowReverseDnsLookup=false', what });
  }

  private clientAuth(): ClientAuth {
    const text = this.text('clientAuth').toLowerCase() || 'need';
    if (text === 'none' || text === 'want' || text === 'need') return text;
    const constant = `org.apache.zookeeper.common.X509Util.ClientAuth.${text.toUpperCase()}`;
    throw new TlsSetupError(`java.lang.IllegalArgumentException: No enum constant ${constant}`);
  }

  private store(name: 'keyStore' | 'trustStore', manager: string): readonly Entry[] {
    const path = this.text(`${name}.location`);
    if (path === '') {
      this.warn(`${this.prefix}${name}.location not specified`);
      return [];
    }

    try {
      return this.read(path, this.text(`${name}.type`), this.passwordOf(name));
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      const causes = [
        `${X509_EXCEPTION}SSLContextException: Failed to create ${manager}`,
        `${X509_EXCEPTION}${manager}Exception: ${error.message}`,
        error.message,
      ];
      throw new TlsSetupError(causes.join('\nCaused by: '));
    }
  }

  /** Returns a store's password, from the file at `passwordPath` if that is set. @throws StoreError */
  private passwordOf(name: 'keyStore' | 'trustStore'): string {
    const path = this.text(`${name}.passwordPath`);
    if (path === '') return this.text(`${name}.password`);
    return readFile(this.sys, path).replace(/[\r\n]+$/, '');
  }

  /** @throws StoreError */
  private read(path: string, type: string, password: string): readonly Entry[] {
    const kind = type.toUpperCase() || TYPES[/\.(\w+)$/.exec(path)?.[1] ?? ''];
    if (kind === undefined) {
      const text = `Unable to auto-detect store file type from file name: ${path}`;
      throw new StoreError(`java.lang.IllegalArgumentException: ${text}`);
    }
    if (!Object.values(TYPES).includes(kind)) {
      const constant = `org.apache.zookeeper.common.KeyStoreFileType.${kind}`;
      throw new StoreError(`java.lang.IllegalArgumentException: No enum constant ${constant}`);
    }
    const text = readFile(this.sys, path);
    return kind === 'PEM' ? readPem(text) : readKeyStore(text, password);
  }

  private text(key: string): string {
    return this.properties.get(`${this.prefix}${key}`)?.trim() ?? '';
  }
}

function readFile({ disk, cwd }: System, path: string): string {
  try {
    return disk.readText(path.startsWith('/') ? path : `${cwd}/${path}`);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    const why = error.code === 'EISDIR' ? 'Is a directory' : 'No such file or directory';
    throw new StoreError(`java.io.FileNotFoundException: ${path} (${why})`);
  }
}
