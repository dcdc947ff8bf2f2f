/** The role `ResourceManager`, and the checks of its configuration at the start. */

import { recordRefusal } from '../../../core/plugin/internal.ts';
import {
  hadoopIllegalArgument,
  illegalArgument,
  JAVA,
  JVM_EXIT_DELAY,
} from '../../../core/stdlib/java/index.ts';
import {
  bugHookName,
  type Configuration,
  type DaemonProcess,
  daemon,
  type HistoricalBug,
  JavaException,
  loadClass,
  missingClass,
} from '../../hadoop-common/api.ts';
import { ensembleInReach } from '../../zookeeper/api.ts';
import { type AddressKey, isHaEnabled, localManagerId, PORTS } from '../client/rm-addresses.ts';
import { BUGS } from '../history/bugs.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from '../keys/index.ts';
import { MUTANTS } from '../mutants.ts';
import { yarnRuntimeException } from '../protocols/exceptions.ts';
import { publishManagerConditions } from './conditions.ts';
import { managerPort, plannedManagerOn } from './placement.ts';
import { checkStoreKeys, ZkBackend } from './recovery/zk-backend.ts';
import { ResourceManager } from './resource-manager.ts';

const LOGGER = 'resourcemanager.ResourceManager';
const HOSTNAME = 'yarn.resourcemanager.hostname';
const WEB = 'yarn.resourcemanager.webapp.address';
/** Token kinds, each with the liveness monitor whose expiry interval limits how often its key may be rolled. */
const SECRETS = [
  ['container-tokens', 'nm'],
  ['nm-tokens', 'nm'],
  ['am-rm-tokens', 'am'],
] as const;

export const resourceManager = daemon({
  name: 'ResourceManager',
  command: 'yarn resourcemanager',
  logger: LOGGER,
  sites: RESOURCEMANAGER_FILES,
  numbers: { keys: /^(yarn\.(resourcemanager\.(?!connect)|scheduler|[an]m\.)|hadoop\.zk)/ },
  logsPauses: true,
  // Its shutdown hook is simulated, and takes the rest of the time.
  exitDelay: JVM_EXIT_DELAY,
  summary: 'allocates cluster resources to applications; one ResourceManager is active',
  states: ['initializing', 'standby', 'active'],
  next: { initializing: ['standby'], standby: ['active'], active: ['standby'] },
  standing: { initializing: 'seeks', active: 'leads' },
  quorum: ensembleInReach,
  rankIs: 'epoch',
  hooks: Object.fromEntries([
    ...Object.entries<HistoricalBug>(BUGS).map(([name, { usual }]) => [
      bugHookName(name),
      `behaves as it does ${usual === 'old' ? 'with' : 'without'} the fix for ${name}`,
    ]),
    ...Object.entries(MUTANTS).map(([name, about]) => [`mutant:${name}`, about]),
  ]),
  runsOn: (host) => plannedManagerOn(host) !== undefined,
  decidedBy: '`yarn.resourcemanager.hostname` or `yarn.resourcemanager.address` in `yarn-site.xml`',
  port: (host) => managerPort(host, 'yarn.resourcemanager.address'),
  ports: (host) =>
    (Object.keys(PORTS) as AddressKey[])
      .filter((key) => key !== WEB)
      .map((key) => managerPort(host, key)),
  webPort: (host) => managerPort(host, WEB),
  id: (host) => plannedManagerOn(host)?.id,
  failedCode: 255,
  failed: ({ log }, why) => log.error(LOGGER, 'Error starting ResourceManager', why),
  login: ({ conf }) => [
    conf.read(yarnKeys['yarn.resourcemanager.keytab']),
    conf.read(yarnKeys['yarn.resourcemanager.principal']),
  ],
  loginFailed: (why) => yarnRuntimeException(`Failed to login\nCaused by: ${why.text}`),
  async start(process) {
    const [option] = process.args;
    if (option === '-format-state-store') return formatStateStore(process);
    checkClasses(process);
    checkConfiguration(process);
    if (storesInZooKeeper(process)) checkStoreKeys(process);
    const manager = new ResourceManager(process);
    publishManagerConditions(process.sys, manager);
    await manager.start();
    return manager;
  },
});

/** A standby creates its store and its scheduler too. @throws JavaException */
function checkClasses({ conf, sys }: DaemonProcess): void {
  if (conf.read(yarnKeys['yarn.resourcemanager.recovery.enabled']))
    loadClass(conf, yarnKeys['yarn.resourcemanager.store.class']);
  const missing = missingClass(conf, yarnKeys['yarn.resourcemanager.scheduler.class']);
  if (missing !== undefined) {
    const cause = `java.lang.ClassNotFoundException: ${missing}`;
    throw yarnRuntimeException(`Could not instantiate Scheduler: ${missing}\nCaused by: ${cause}`);
  }
  const scheduler = conf.read(yarnKeys['yarn.resourcemanager.scheduler.class']);
  if (!scheduler.endsWith('.CapacityScheduler')) {
    throw new JavaException(JAVA.unsupported, recordRefusal(sys, 'ResourceManager', scheduler));
  }
}

function storesInZooKeeper({ conf }: DaemonProcess): boolean {
  return (
    conf.read(yarnKeys['yarn.resourcemanager.recovery.enabled']) &&
    conf.read(yarnKeys['yarn.resourcemanager.store.class']).endsWith('.ZKRMStateStore')
  );
}

/** Checks the HA keys of a ResourceManager. @throws JavaException */
function checkConfiguration({ conf, sys }: DaemonProcess): void {
  checkLimits(conf);
  if (!isHaEnabled(conf)) return;

  const ids = conf.read(yarnKeys['yarn.resourcemanager.ha.rm-ids']);
  if (ids.length < 2) {
    const current = ids[0] ?? 'null';
    throw yarnRuntimeException(
      `Invalid configuration! Invalid value of yarn.resourcemanager.ha.rm-ids. Current value is ${current}\nHA mode requires atleast two RMs`,
    );
  }

  for (const id of ids) checkAddress(conf, id);
  const own = localManagerId(sys, conf);
  if (own === undefined) {
    throw yarnRuntimeException(
      `Invalid configuration! Can not find valid RM_HA_ID. None of yarn.resourcemanager.address.${ids.join(' yarn.resourcemanager.address.')} are matching the local address OR yarn.resourcemanager.ha.id is not specified in HA Configuration`,
    );
  }
  if (ids.includes(own)) return;

  throw yarnRuntimeException(
    `Invalid configuration! yarn.resourcemanager.ha.rm-ids([${ids.join(', ')}]) need to contain yarn.resourcemanager.ha.id(${own}) in HA configuration.`,
  );
}

function checkLimits(conf: Configuration): void {
  const attempts = {
    'rm am': yarnKeys['yarn.resourcemanager.am.max-attempts'],
    global: yarnKeys['yarn.resourcemanager.am.global.max-attempts'],
  };

  for (const [what, key] of Object.entries(attempts)) {
    const count = conf.read<number | undefined>(key) ?? 1;
    if (count <= 0)
      throw yarnRuntimeException(
        `Invalid ${what} max attempts configuration, ${key.name}=${count}, it should be a positive integer.`,
      );
  }

  for (const [secret, who] of SECRETS) {
    const rolling = `yarn.resourcemanager.${secret}.master-key-rolling-interval-secs`;
    const expiry = yarnKeys[`yarn.${who}.liveness-monitor.expiry-interval-ms`];
    if (Number(conf.get(rolling)) * 1_000 <= 3 * conf.read(expiry)) {
      throw illegalArgument(`${rolling} should be more than 3 X ${expiry.name}`);
    }
  }

  const expiry = yarnKeys['yarn.nm.liveness-monitor.expiry-interval-ms'];
  const heartbeat = yarnKeys['yarn.resourcemanager.nodemanagers.heartbeat-interval-ms'];
  if (conf.read(expiry) >= conf.read(heartbeat)) return;

  const values = [expiry, heartbeat].map((key) => `${key.name}=${conf.read(key)}`).join(', ');
  throw yarnRuntimeException(
    `Nodemanager expiry interval should be no less than heartbeat interval, ${values}`,
  );
}

function checkAddress(conf: Configuration, id: string): void {
  if (conf.get(`${HOSTNAME}.${id}`) || conf.get(`yarn.resourcemanager.address.${id}`)) return;
  throw yarnRuntimeException(
    `Invalid configuration! ${HOSTNAME}.${id} or yarn.resourcemanager.address.${id} needs to be set in an HA configuration.`,
  );
}

/** Deletes the state store, even while a ResourceManager is active. */
async function formatStateStore(process: DaemonProcess): Promise<number> {
  const name = process.conf.read(yarnKeys['yarn.resourcemanager.store.class']);
  if (!name.endsWith('.ZKRMStateStore')) {
    const feature = `-format-state-store for ${name}`;
    throw hadoopIllegalArgument(recordRefusal(process.sys, 'ResourceManager', feature));
  }

  const store = new ZkBackend(process, process.sys.host.name);
  // Opening the store fences the active ResourceManager, and gives this process the permission to delete.
  await store.open();
  process.log.info(LOGGER, 'Deleting ResourceManager state store...');
  for (const path of await store.format()) process.sys.reportDeletion('zookeeper', path);
  await store.close();
  process.log.info(LOGGER, 'State store deleted');
  return 0;
}
