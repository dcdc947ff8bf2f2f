/** Guesses from its name whether a key affects how a real cluster detects or survives a failure. */

const OF_RECOVERY =
  /timeout|time-out|retry|retries|failover|recover|heartbeat|expir|liveness|fenc|stale|\.ha\.|speculati|attempt|session|lease|sync\b|sync\.|durab|replication|replica\.|hedged|tolerat|blacklist|abort|health|keepalive|safemode|deadnode|observer/i;

/** Keys of programs and stores that are not simulated, and that simulated programs do not wait for. */
const ELSEWHERE =
  /^(fs\.(s3|azure|adl|abfs|swift|gs|oss|ftp)|s3|ftp|file\.|kfs|nfs|httpfs|hive|oozie|spark|tez|phoenix|ranger)|kms|timeline|router|federation|sharedcache|thrift|\.rest\.|ldap|groups?\.|webhdfs|http|webapp|registry|jobtracker|tasktracker|jobhistory|mob\.|\.cache|balancer|log-aggregation|shell\.|docker|cgroups/i;

export function affectsRecovery(key: string): boolean {
  return OF_RECOVERY.test(key) && !ELSEWHERE.test(key);
}
