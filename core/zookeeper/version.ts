/** The version of the modelled release. */
export const VERSION = '3.8.4';
export const BUILD_DATE = '2024-02-12 22:16 UTC';

/** The version as `srvr` and `mntr` print it. */
export const FULL_VERSION = `${VERSION}-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on ${BUILD_DATE}`;

/** Behaviour that differs between releases, by its id in `sys.release.behaviours`. */
export const BEHAVIOURS = {
  existsWithoutPermission: 'ZOOKEEPER-2590',
  clientExpiresSession: 'ZOOKEEPER-4508',
  limitsMultiRead: 'multi-read-limit',
  adminServerOnRequest: 'ZOOKEEPER-5050',
  purgeIntervalWithUnit: 'ZOOKEEPER-4829',
  fipsClientRefusesDigest: 'ZOOKEEPER-4889',
  fipsServerRefusesDigest: 'ZOOKEEPER-5043',
  fipsSkipsPeerNames: 'fips-skips-peer-names',
  noQuorumReverseLookup: 'no-quorum-reverse-lookup',
  zxidInWatchEvents: 'zxid-in-watch-events',
  uncheckedDirectories: 'unchecked-directories',
  staticConfiguration: 'static-configuration',
  positionalCli: 'positional-cli',
  simpleServerScript: 'simple-server-script',
  shortReports: 'short-reports',
  slowLeaderRetries: 'slow-leader-retries',
  smallFieldMargin: 'small-field-margin',
  noHashWord: 'no-hash-word',
  lenientSwitches: 'lenient-switches',
  snapshotAtEverySync: 'snapshot-at-every-sync',
  noSyncFromLog: 'no-sync-from-log',
  exitsOnLogError: 'exits-on-log-error',
} as const;
