/**
 * Checks at start-up for settings that are valid in `zoo.cfg` but prevent a server from serving, or
 * whose effect is not modelled. The error messages match ZooKeeper 3.8.4.
 */

import { msg } from '../base/errors/message.ts';
import type { System } from '../simulator/host/system.ts';
import { javaInt, notANumber } from '../stdlib/java/index.ts';
import { JaasError } from './sasl/jaas.ts';
import { quorumSection } from './sasl/learner-login.ts';
import { JAAS_KEY, readJaas } from './sasl/login.ts';
import type { Logger } from './server/logger.ts';
import { enabledAuthSchemes } from './tree/acl.ts';
import { noteUnmodelledProperties } from './unmodelled-properties.ts';
import { unmodelledProviders } from './zoo-cfg/auth-providers.ts';
import type { QuorumConfig } from './zoo-cfg/quorum-config.ts';

const PACKAGE_PREFIX = 'org.apache.zookeeper.';
/** The classes shipped with ZooKeeper that these keys can name, without the package prefix. */
const BUILT_IN_CLASSES = {
  'metricsProvider.className':
    /^metrics\.(impl\.(Default|Null)|prometheus\.Prometheus)MetricsProvider$/,
  watchManagerName: /^server\.watch\.WatchManager(Optimized)?$/,
};

/** An ensemble member exits if one of these properties is not a number, instead of using the default. */
const STRICT_NUMBERS = ['cnxTimeout', 'multiAddress.reachabilityCheckTimeoutMs'];

/** Whether `name` is a nonexistent class in ZooKeeper's package. Records a caveat for a third-party class. */
export function isMissingClass(
  sys: System,
  key: keyof typeof BUILT_IN_CLASSES,
  name: string | undefined,
): boolean {
  if (name === undefined) return false;
  if (name.startsWith(PACKAGE_PREFIX))
    return !BUILT_IN_CLASSES[key].test(name.slice(PACKAGE_PREFIX.length));
  sys.caveat({
    notModelled: `${key}=${name}`,
    what: msg`[real-server-does] the real server does not start unless that class is on its class path`,
    isProperty: true,
  });
  return false;
}

/** Returns the exception text if a numeric property is malformed. The server then exits with code 2. */
export function argumentError({ standalone, jvmProperties }: QuorumConfig): string | undefined {
  const texts = STRICT_NUMBERS.flatMap((name) => jvmProperties.get(`zookeeper.${name}`) ?? []);
  const bad = standalone ? undefined : texts.find((text) => javaInt(text) === undefined);
  return bad === undefined ? undefined : `java.lang.NumberFormatException: ${notANumber(bad)}`;
}

/** @returns the exception on which the server exits during start-up, if any */
export function startupError(sys: System, config: QuorumConfig): string | undefined {
  const property = (name: string) => config.jvmProperties.get(`zookeeper.${name}`);
  noteUnmodelledProperties(sys, 'server', config.jvmProperties);

  for (const name of unmodelledProviders(config.jvmProperties))
    sys.caveat({
      notModelled: name,
      what: msg`[setting-ignored] the simulation ignores this setting, but the real software does not`,
      isProperty: true,
    });

  if (config.hasOracle)
    sys.caveat({
      notModelled: 'oraclePath',
      what: msg`[one-two-servers] one of two servers never continues alone`,
      isProperty: true,
    });

  if (!property('serverCnxnFactory')?.includes('Netty')) {
    if (config.sessionlessTimeoutMs === 0) return 'java.lang.ArithmeticException: / by zero';
    if (Number(property('nio.numSelectorThreads')) < 1)
      return 'java.io.IOException: numSelectorThreads must be at least 1';
  }

  const manager = property('watchManagerName');
  if (isMissingClass(sys, 'watchManagerName', manager)) {
    return `java.io.IOException: Couldn't instantiate ${manager}\nCaused by: java.lang.ClassNotFoundException: ${manager}`;
  }
  return config.quorumSasl && !config.standalone ? quorumLoginProblem(sys, config) : undefined;
}

function quorumLoginProblem(sys: System, { jvmProperties }: QuorumConfig): string | undefined {
  const path = jvmProperties.get(JAAS_KEY);
  const sections = [
    quorumSection(jvmProperties, 'Server'),
    quorumSection(jvmProperties, 'Learner'),
  ];

  try {
    const jaas = path === undefined ? undefined : readJaas(sys, path, jvmProperties);
    const missing = jaas && sections.find((section) => !jaas.has(section));
    if (missing) {
      const why = `javax.security.auth.login.LoginException: SASL-authentication failed because the specified JAAS configuration section '${missing}' could not be found.`;
      return `javax.security.sasl.SaslException: Failed to initialize authentication mechanism using SASL [Caused by ${why}]`;
    }
  } catch (error) {
    if (!(error instanceof JaasError)) throw error;
    return `java.lang.SecurityException: java.io.IOException: ${error.message}`;
  }

  const need = msg`[needs-jaas] the real ones need a JAAS file with matching sections ${sections.join(' and ')}`;
  sys.caveat({
    notModelled: 'quorum.auth.enableSasl',
    what: msg`[no-quorum-sasl] servers do not log in to each other; ${need}`,
    isProperty: true,
    isLenient: true,
  });
  return undefined;
}

/**
 * Returns the exception that makes every attempt to serve fail, if any. An ensemble member still runs and votes.
 * @param isPrimary true for a leader or a standalone server
 */
export function servingError(
  config: QuorumConfig,
  isPrimary: boolean,
  logger: Logger,
): string | undefined {
  const { auth, extendedTypesEnabled, myid = 0, standalone } = config;
  const unknown = auth.enforced.find((scheme) => !enabledAuthSchemes(auth).includes(scheme));
  if (unknown !== undefined) {
    const text =
      unknown === ''
        ? 'zookeeper.enforce.auth.enabled is true zookeeper.enforce.auth.schemes must be  configured.'
        : `Authentication scheme ${unknown} is not available.`;
    logger.error('AuthenticationHelper', text);
    return `java.lang.IllegalArgumentException: ${text}`;
  }
  if (isPrimary && config.containerCheckIntervalMs <= 0)
    return `java.lang.IllegalArgumentException: ${config.containerCheckIntervalMs < 0 ? 'Negative delay' : 'Non-positive period'}.`;
  if (!isPrimary || standalone || !extendedTypesEnabled || myid < 255) return undefined;
  return 'java.lang.RuntimeException: extendedTypesEnabled is true but Server ID is too large. Cannot be larger than 254';
}
