/** The JVM's cache of name look-ups (`InetAddress`), with the settings that the JDK reads. */

import { javaProperties } from '../process/java-properties.ts';

interface CachePolicy {
  readonly positiveMs: number;
  readonly negativeMs: number;
}

export interface JvmSettings {
  readonly options: readonly string[];
  readonly javaHome: string | undefined;
  readText(path: string): string | undefined;
}

/** The system properties that affect the cache. */
export const DNS_CACHE_PROPERTIES = [
  'java.security.properties',
  'java.security.manager',
  'sun.net.inetaddr.ttl',
  'sun.net.inetaddr.negative.ttl',
];

/** The JDK's default TTL without a security manager. With a security manager, the JDK caches names forever. */
const DEFAULT_TTL_SECONDS = 30;
/** The only cache setting in a JDK's stock `java.security` file. */
const STOCK_SECURITY_FILE = 'networkaddress.cache.negative.ttl=10';
/** Where `java.security` is under `JAVA_HOME` in Java 9 and later, JDK 8, and JRE 8, respectively. */
const SECURITY_DIRECTORIES = ['conf', 'jre/lib', 'lib'];

export class JavaDnsCache {
  private readonly entries = new Map<string, { address: string | undefined; expiresMs: number }>();
  /** Read at the first look-up, as in the JDK. */
  private policy: CachePolicy | undefined;

  constructor(
    private readonly settings: JvmSettings,
    private readonly resolver: (name: string) => string | undefined,
    private readonly nowMs: () => number,
    /** Called if a look-up succeeds only because its entry has not expired yet. */
    private readonly onStaleHit: (name: string) => void,
  ) {}

  lookUp(name: string): string | undefined {
    const nowMs = this.nowMs();
    const cached = this.entries.get(name);
    if (cached && nowMs < cached.expiresMs) {
      const isTemporaryHit = cached.address !== undefined && Number.isFinite(cached.expiresMs);
      if (isTemporaryHit && this.resolver(name) === undefined) this.onStaleHit(name);
      return cached.address;
    }
    this.policy ??= readPolicy(this.settings);
    const address = this.resolver(name);
    const ttlMs = address === undefined ? this.policy.negativeMs : this.policy.positiveMs;
    this.entries.set(name, { address, expiresMs: nowMs + ttlMs });
    return address;
  }
}

/** Reads the TTLs. The `networkaddress.*` security properties, which `-D` cannot set, override `sun.net.*`. */
function readPolicy(settings: JvmSettings): CachePolicy {
  const system = javaProperties(settings.options);
  const security = securityProperties(settings, system.get('java.security.properties'));

  const ttlMs = (suffix: string, defaultSeconds: number) => {
    const values = [
      security.get(`networkaddress.cache.${suffix}`),
      system.get(`sun.net.inetaddr.${suffix}`),
    ];
    const seconds = Number(values.find((text) => /^[+-]?\d+$/.test(text ?? '')) ?? defaultSeconds);
    return seconds < 0 ? Number.POSITIVE_INFINITY : seconds * 1_000;
  };

  const hasSecurityManager = !/^(dis)?allow$/.test(system.get('java.security.manager') ?? 'allow');
  return {
    positiveMs: ttlMs('ttl', hasSecurityManager ? -1 : DEFAULT_TTL_SECONDS),
    negativeMs: ttlMs('negative.ttl', 0),
  };
}

/** @param extraFile a file that extends the JDK's `java.security`, or replaces it if the path is prefixed with `=` */
function securityProperties(
  { javaHome, readText }: JvmSettings,
  extraFile: string | undefined,
): ReadonlyMap<string, string> {
  const installed = (javaHome === undefined ? [] : SECURITY_DIRECTORIES)
    .map((directory) => readText(`${javaHome}/${directory}/security/java.security`))
    .find((text) => text !== undefined);
  const extra = extraFile && readText(extraFile.replace(/^=?(file:)?/, ''));
  const base = extraFile?.startsWith('=') ? '' : (installed ?? STOCK_SECURITY_FILE);
  const lines = `${base}\n${extra ?? ''}`.matchAll(/^\s*(networkaddress\.[\w.]+)[ \t=:]+(\S*)/gm);
  return new Map([...lines].map(([, key, value]) => [key!, value!]));
}
