/** The API of `hadoop-common` for other plugins: RPC, configuration, HA services. */

export { isJava, JAVA, JavaException } from '../../core/stdlib/java/index.ts';
export * from './archive.ts';
export * from './async-helpers.ts';
export * from './bytes-text.ts';
export { KeyChanges, lowerLimits } from './changes.ts';
export {
  briefDuration,
  briefList,
  briefReason,
  briefSize,
  withTimeoutText,
} from './condition-texts.ts';
export { cappedKeys } from './conf/capped-keys.ts';
export * from './conf/check-numbers.ts';
export * from './conf/configuration.ts';
export { expandVariables } from './conf/expand.ts';
export * from './conf/hadoop-key.ts';
export { CORE_SITE, type HadoopSite, hadoopSite, type RoleFiles } from './conf/hadoop-site.ts';
export { keyDifferences } from './conf/key-differences.ts';
export * from './conf/key-rules.ts';
export { noteKeysWithoutEffect } from './conf/keys-without-effect.ts';
export { loadClass, missingClass } from './conf/load-class.ts';
export * from './conf/named-hosts.ts';
export * from './conf/places.ts';
export * from './conf/planned.ts';
export { canReload } from './conf/reloading.ts';
export * from './conf/site-file.ts';
export { isHarmless } from './conf/undeclared-keys.ts';
export { readDuration, readInt, readList, readLong, readSize } from './conf/values.ts';
export { writtenKeys } from './conf/written-keys.ts';
export { daemon } from './daemon/daemon.ts';
export { DaemonLoop } from './daemon/daemon-loop.ts';
export { DaemonProcess, SHUTDOWN_TIMEOUT_MS, SIGNALS } from './daemon/daemon-process.ts';
export * from './daemon/disk-checker.ts';
export { HadoopProcess } from './daemon/hadoop-process.ts';
export * from './daemon/version.ts';
export * from './daemon-users.ts';
export * from './facts.ts';
export * from './glob-pattern.ts';
export { ActiveStandbyElector } from './ha/elector/active-standby-elector.ts';
export { isUncertain, toJavaException } from './ha/elector/keeper-errors.ts';
export type { ElectorSettings } from './ha/elector/session.ts';
export * from './ha/fencing/fence-method.ts';
export { fencerFor } from './ha/fencing/node-fencer.ts';
export { HAAdmin } from './ha/ha-admin.ts';
export { HA_ADMIN_USAGE, type UsageInfo, type UsageTable } from './ha/ha-admin-usage.ts';
export type { HAContext } from './ha/ha-context.ts';
export * from './ha/ha-service-protocol.ts';
export * from './ha/ha-service-target.ts';
export type { Health } from './ha/health-monitor.ts';
export { HA_MUTANTS, type HAMutant } from './ha/mutants.ts';
export { type ControlledService, runtimeException } from './ha/zkfc/controlled-service.ts';
export { runController, ZKFC_USAGE } from './ha/zkfc/zk-failover-controller.ts';
export { parseAcls, parseAuths } from './ha/zkfc/zk-settings.ts';
export * from './historical-bugs.ts';
export { type HostEntry, type HostList, isNormal } from './host-lists/entry.ts';
export * from './host-lists/host-list.ts';
export { type AbsentRoutes, COMMON_ABSENT_ROUTES } from './http/absent-routes.ts';
export { confPage } from './http/conf-page.ts';
export { htmlDocument, htmlTable } from './http/html-document.ts';
export * from './http/http-client.ts';
export * from './http/http-server.ts';
export { HttpUpload } from './http/http-upload.ts';
export { jmxPage } from './http/jmx.ts';
export * from './http/metrics.ts';
export { refusalOfRequestor } from './http/requestor.ts';
export { TLS_SETTINGS, type TlsSettings } from './http/tls-ports.ts';
export { addDefaultPages, addHomePage, addMonitoringPages } from './http/web-app.ts';
export * from './http/web-keytab.ts';
export {
  errorPage,
  escapeMarkup,
  FRAMES,
  hasIsActivePage,
  isActivePage,
  tableRows,
  webPage,
} from './http/web-page.ts';
export * from './import/folders.ts';
export * from './import/host-lists.ts';
export { ownValues } from './import/own-properties.ts';
export * from './import/published.ts';
export { isClouderaClientConf, releaseOf } from './import/release.ts';
export * from './import/shared.ts';
export * from './import/standalone-hbase.ts';
export { defaultConfFiles, hostsOf, runOnEach, type Steps } from './install.ts';
export type * from './ipc/alignment.ts';
export * from './ipc/io-exception.ts';
export * from './ipc/net-utils.ts';
export { rpcActivity } from './ipc/rpc-activity.ts';
export { ConnectionPool, RpcClient, remoteOf, userOf } from './ipc/rpc-client.ts';
export { RpcServer } from './ipc/rpc-server.ts';
export type { ProxyOptions } from './ipc/rpc-settings.ts';
export { SASL_EXCEPTION } from './ipc/sasl.ts';
export type * from './ipc/types.ts';
export { commonKeys } from './keys.ts';
export * from './log/logger.ts';
export * from './master-ids.ts';
export { DEFAULT_RACK, parseRackTable, RackMapping, TABLE_MAPPING } from './net/rack-mapping.ts';
export { reverseLookUp } from './net/reverse-lookup.ts';
export * from './procedures/commands.ts';
export * from './procedures/edits.ts';
export * from './procedures/judgements.ts';
export { launchOf } from './procedures/launch.ts';
export { addRacks, isRackTable } from './procedures/racks.ts';
export * from './procedures/readers.ts';
export { hadoopLauncher } from './real/launchers.ts';
export { isRefusal } from './refusals.ts';
export { HADOOP, WITHOUT_BACKPORTS } from './releases.ts';
export * from './retry/failover-proxy-provider.ts';
export * from './retry/retry-policy.ts';
export { retryProxy } from './retry/retry-proxy.ts';
export {
  type AbsentScripts,
  absentScriptCommands,
  absentScriptFiles,
} from './scripts/absent-scripts.ts';
export { runEnvFile } from './scripts/env-files.ts';
export { deprecatedScript } from './scripts/former-script.ts';
export { isHadoop2, nestedOptions } from './scripts/hadoop-2.ts';
export { type HadoopScript, runChild } from './scripts/hadoop-config.ts';
export { hadoopScript } from './scripts/hadoop-script.ts';
export { javaVariables } from './scripts/java-variables.ts';
export { type PathVariable, substitutesPath } from './scripts/original-paths.ts';
export { isSubcommandAmong } from './scripts/queries.ts';
export { ScriptVariables } from './scripts/script-variables.ts';
export * from './scripts/start-script.ts';
export * from './scripts/subcommands.ts';
export * from './scripts/timing.ts';
export { runOnHost, runOnWorkers } from './scripts/workers.ts';
export { principalOnHost, userOfPrincipal } from './security/auth-to-local.ts';
export { type KerberosUser, kerberosUserOf, logInFromKeytab } from './security/kerberos-user.ts';
export { principalOfPeer } from './security/protocol-principals.ts';
export { noteProxyUser } from './security/proxy-user.ts';
export * from './security/token.ts';
export { EMPTY_SITE_XML } from './shipped-conf.ts';
export {
  RECENT_FAILURE_MS,
  SLOW_STALL_MS,
  STALL_MS,
  type TimedFailure,
} from './stalls.ts';
export { decommissionCommands } from './storms.ts';
export { confirmPrompt } from './tool/confirm-prompt.ts';
export {
  applyGenericOptions,
  configureTool,
  FAILED,
  GENERIC_USAGE,
} from './tool/generic-options.ts';
export * from './tool/help-table.ts';
export { isHadoopSince, linesSince, printsLaterValue } from './tool/release-output.ts';
export { HADOOP_DIFFERENCES } from './unmodelled-differences.ts';
export * from './wiring.ts';
