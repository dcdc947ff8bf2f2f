/**
 * The system properties of ZooKeeper 3.8 and 3.9 that are not modelled, without `zookeeper.`. Each is either
 * noted in the result of a run that sets it, or declared harmless.
 */

import { msg } from '../base/errors/message.ts';
import type { System } from '../simulator/host/system.ts';
import { simulatesFipsMode } from './fips-mode.ts';

/** Maps a property to the value with which the real software behaves like the model, or to null if there is none. */
type Properties = Readonly<Record<string, string | null>>;

const tlsProperties = (prefix: string): Properties => ({
  [`${prefix}.allowReverseDnsLookup`]: null,
  [`${prefix}.ciphersuites`]: null,
  [`${prefix}.clientHostnameVerification`]: null,
  [`${prefix}.context.supplier.class`]: null,
  [`${prefix}.crl`]: 'false',
  [`${prefix}.ocsp`]: 'false',
  [`${prefix}.protocol`]: 'TLSv1.2',
  [`${prefix}.enabledProtocols`]: null,
});

const OF_BOTH: Properties = { ...tlsProperties('ssl'), 'fips-mode': 'false' };

const NOTED = {
  server: {
    ...OF_BOTH,
    ...tlsProperties('ssl.quorum'),
    'ssl.quorum.allowReverseDnsLookup': 'true',
    'admin.forceHttps': 'false',
    'admin.needClientAuth': 'false',
    'admin.portUnification': 'false',
    'audit.impl.class': null,
    'client.certReload': 'false',
    connection_throttle_tokens: '0',
    'digest.enabled': 'true',
    emulate353TTLNodes: 'false',
    enableEagerACLCheck: 'false',
    flushDelay: '0',
    'follower.skipLearnerRequestToNextProcessor': 'false',
    forceSnapshotSync: 'false',
    forward_learner_requests_to_commit_processor_disabled: 'false',
    'IPAuthenticationProvider.usexforwardedfor': 'false',
    largeRequestThreshold: '-1',
    'leader.closeSocketAsync': 'false',
    'leader.maxConcurrentDiffSyncs': '100',
    'leader.maxConcurrentSnapSyncs': '10',
    'leader.maxTimeToWaitForEpoch': '-1',
    leaderConnectDelayDuringRetryMs: '100',
    'learner.asyncSending': 'false',
    'learner.closeSocketAsync': 'false',
    maxWriteQueuePollTime: '0',
    'multiAddress.enabled': 'false',
    'netty.server.earlyDropSecureConnectionHandshakes': 'false',
    'netty.server.outstandingHandshake.limit': '-1',
    'observer.syncEnabled': null,
    request_stale_connection_check: 'true',
    request_stale_latency_check: 'false',
    request_throttle_max_requests: '0',
    requireKerberosConfig: 'false',
    'security.auth_to_local': 'DEFAULT',
    'serializeLastProcessedZxid.enabled': 'true',
    'snapshot.compression.method': '',
    snapshotSizeFactor: '0.33',
    'test.allowDiscontinuousProposals': 'false',
    throttled_op_wait_time: '0',
    clientTcpKeepAlive: 'false',
    tcpKeepAlive: 'false',
  },
  client: {
    ...OF_BOTH,
    disableAutoWatchReset: 'false',
    'kerberos.canonicalizeHostNames': 'false',
    'sasl.client.canonicalize.hostname': 'true',
    'sasl.client.username': 'zookeeper',
    'server.principal': null,
    'server.realm': null,
  },
} satisfies Record<string, Properties>;

/** Properties that change only speed, memory, logs or metrics, or that tune a feature whose switch is noted. */
export const HARMLESS_PROPERTIES: readonly string[] = `
  admin.httpVersion admin.rateLimiterIntervalInMS admin.restore.enabled admin.snapshot.enabled audit.enable
  bitHashCacheSize commitProcessor.* connection_throttle_* intBufferStartingSizeBytes jmx.* kerberos.minReLoginTimeMs
  kinit largeRequestMaxBytes leader.ackLoggingFrequency maxBatchSize maxGetChildrenResponseCacheSize
  maxInProcessingDeadWatchers maxResponseCacheSize messageTracker.* multiAddress.reachability*
  netty.advancedFlowControl.enabled nio.directBufferBytes nio.numWorkerThreads nio.shutdownTimeout pathStats.*
  preAllocSize request_throttle_drop_stale request_throttle_stall_time request_throttler.shutdownTimeout
  *.handshakeDetectionTimeoutMillis watcherClean*`
  .trim()
  .split(/\s+/);

export function isNotedProperty(name: string): boolean {
  return Object.values(NOTED).some((properties) => Object.hasOwn(properties, name));
}

export function noteUnmodelledProperties(
  sys: System,
  side: keyof typeof NOTED,
  properties: ReadonlyMap<string, string>,
): void {
  for (const [name, modelled] of Object.entries(NOTED[side])) {
    const value = properties.get(`zookeeper.${name}`)?.trim();
    if (value === undefined || value.toLowerCase() === modelled?.toLowerCase()) continue;
    if (name === 'fips-mode' && simulatesFipsMode(sys)) continue;
    const what = name.endsWith('.class')
      ? msg`[real-server-does] the real server does not start unless that class is on its class path`
      : msg`[setting-ignored] the simulation ignores this setting, but the real software does not`;
    sys.caveat({ notModelled: name, what, isProperty: true });
  }
}
