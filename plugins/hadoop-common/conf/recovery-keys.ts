/** Tells by its name whether a key may change how a real cluster notices or survives a failure. */

const OF_RECOVERY =
  /timeout|time-out|retry|retries|failover|recover|heartbeat|expir|liveness|fenc|stale|\.ha\.|speculati|attempt|session|lease|sync\b|sync\.|durab|replication|replica\.|hedged|tolerat|blacklist|abort|health|keepalive|safemode|deadnode|observer/i;

/** Programs and stores that are not simulated, and that the simulated ones do not wait for. */
const ELSEWHERE =
  /^(fs\.(s3|azure|adl|abfs|swift|gs|oss|ftp)|s3|ftp|file\.|kfs|nfs|httpfs|hive|oozie|spark|tez|phoenix|ranger)|kms|timeline|router|federation|sharedcache|thrift|\.rest\.|ldap|groups?\.|webhdfs|http|webapp|registry|jobtracker|tasktracker|jobhistory|mob\.|\.cache|balancer|log-aggregation|shell\.|docker|cgroups/i;

export function bearsOnRecovery(key: string): boolean {
  return OF_RECOVERY.test(key) && !ELSEWHERE.test(key);
}
