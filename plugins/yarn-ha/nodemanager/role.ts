/** The role `NodeManager`: runs the containers of one host. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  type DaemonProcess,
  daemon,
  HADOOP_HOME,
  HANDLER_COUNT,
  isWorker,
  loadClass,
  type NumberChecks,
  parseAddress,
  plannedPort,
  RpcServer,
} from '../../hadoop-common/api.ts';
import { inspectJars } from '../job-needs.ts';
import { YARN_FILES, yarnKeys } from '../keys/index.ts';
import { MUTANTS } from '../mutants.ts';
import {
  CONTAINER_MANAGEMENT_PROTOCOL,
  type ContainerManagementProtocol,
} from '../protocols/container-management-protocol.ts';
import { yarnRuntimeException } from '../protocols/exceptions.ts';
import { ContainerManager } from './container-manager.ts';
import { DiskHealth } from './disk-health.ts';
import { HealthScript } from './health-script.ts';
import { logUploader } from './log-aggregation.ts';
import { LogHandler } from './log-handler.ts';
import { membership } from './membership.ts';
import { type NodeIdentity, NodeStatusUpdater } from './node-status-updater.ts';
import { startShuffleHandler } from './shuffle-handler.ts';
import { NMStateStore } from './state-store.ts';
import { UploadReports } from './upload-reports.ts';
import { nodeManagerBeans } from './web/beans.ts';
import { startNodeWeb } from './web/node-web.ts';

const LOGGER = 'nodemanager.NodeManager';
const DEFAULT_SIZE = { memoryMb: 8_192, vcores: 8 };
const SERVICES = ['mapreduce_shuffle'];

const NUMBERS: NumberChecks = {
  keys: /^yarn\.nodemanager/,
  ranges: {
    'yarn.nodemanager.vmem-pmem-ratio': [
      (ratio) => ratio > 0.99,
      (name) => `${name} should be at least 1.0`,
    ],
    'yarn.nodemanager.container-manager.thread-count': HANDLER_COUNT,
    'yarn.nodemanager.localizer.client.thread-count': HANDLER_COUNT,
    'yarn.nodemanager.local-cache.max-files-per-directory': [
      (files) => files >= 37,
      (name) => `${name} parameter is configured with a value less than 37.`,
      'org.apache.hadoop.yarn.exceptions.YarnRuntimeException',
    ],
  },
};

export const nodeManager = daemon({
  name: 'NodeManager',
  command: 'yarn nodemanager',
  logger: LOGGER,
  sites: YARN_FILES,
  membership,
  joins: { master: 'ResourceManager' },
  numbers: NUMBERS,
  logsPauses: true,
  summary:
    'starts and monitors the containers on its host, and reports them to the ResourceManager',
  states: ['connecting', 'registered', 'stopping'],
  next: { connecting: ['registered', 'stopping'], registered: ['connecting', 'stopping'] },
  standing: { connecting: 'seeks', stopping: 'seeks' },
  startup: { minMs: 900, maxMs: 1_500 },
  hooks: { 'mutant:kill-on-resync': MUTANTS['kill-on-resync'] },
  runsOn: (host) => host.conf['yarn-site.xml'] !== undefined && (isWorker(host) ?? true),
  decidedBy: '`yarn-site.xml` and the `workers` file',
  webPort: (host) => plannedPort(host, yarnKeys['yarn.nodemanager.webapp.address'], YARN_FILES),
  failedCode: 255,
  failed: ({ log }, why) => log.error(LOGGER, 'Error starting NodeManager', why),
  login: ({ conf }) => [
    conf.read(yarnKeys['yarn.nodemanager.keytab']),
    conf.read(yarnKeys['yarn.nodemanager.principal']),
  ],
  loginFailed: (why) => yarnRuntimeException(`Failed NodeManager login\nCaused by: ${why.text}`),
  start: startNodeManager,
});

async function startNodeManager(process: DaemonProcess): Promise<object> {
  const { conf, sys } = process;
  sys.state('connecting');

  const services = servicesOf(process);
  sys.publish({ auxServices: services });
  inspectJars(sys, sys.env.get('HADOOP_HOME') ?? HADOOP_HOME);
  const { host, port } = parseAddress(conf.read(yarnKeys['yarn.nodemanager.address']));
  const server = new RpcServer(sys, { name: host, port, bind: host, handlers: 20 });
  const web = parseAddress(conf.read(yarnKeys['yarn.nodemanager.webapp.address']));

  const store = await NMStateStore.of(process);
  if (store && port === 0) {
    throw illegalArgument(
      'Cannot support recovery with an ephemeral server port. Check the setting of yarn.nodemanager.address',
    );
  }

  server.start();
  const localizer = startLocalizer(process);
  if (services.includes('mapreduce_shuffle')) startShuffleHandler(process);

  const nodeId = `${sys.host.name}:${server.port}`;
  const folders = foldersOf(process);
  const logs = folders.log;
  const disks = new DiskHealth(process, folders);
  const script = HealthScript.of(process);

  const environment = {
    NM_HOST: sys.host.name,
    NM_PORT: String(server.port),
    NM_HTTP_PORT: String(web.port),
  };
  const places = { disks, store, environment };
  const uploadReports = new UploadReports(process);
  const uploader = logUploader(process, nodeId, logs, uploadReports);
  const logHandler = new LogHandler(process, logs, uploader);
  const containers = new ContainerManager(process, places, logHandler);
  server.serve<ContainerManagementProtocol>(CONTAINER_MANAGEMENT_PROTOCOL, containers);

  const node: NodeIdentity = { nodeId, httpPort: web.port, resource: sizeOf(process) };
  const { resource } = node;
  const hostName = sys.host.name;
  const beans = nodeManagerBeans({ hostName, resource, containers, server, localizer });
  const webServer = startNodeWeb(process, { ...node, logs, beans, disks, script });
  const updater = new NodeStatusUpdater(process, node, containers, disks, script, uploadReports);
  const isSupervised = conf.read(yarnKeys['yarn.nodemanager.recovery.supervised']);
  process.beforeExit(async () => {
    const isRecoverable = store !== undefined && isSupervised && !updater.isDecommissioned;
    // Without applications, the process is gone before anyone could see this state.
    if (containers.unfinishedApplications.length > 0) updater.enter('stopping');
    if (isRecoverable) updater.stop();
    else await updater.unregister();
    webServer.stop();
    if (!isRecoverable) await containers.endApplications();
    server.stop();
    // After a restart, the next process takes over the uploads, but this one still waits for its deletions.
    if (!isRecoverable || !logHandler.aggregates) await logHandler.stop();
  });

  containers.recover();
  process.log.info('nodemanager.NodeStatusUpdaterImpl', `Node ID assigned is : ${nodeId}`);
  await script?.start();
  await updater.register();
  void updater.run();
  return updater;
}

/** @throws JavaException YarnRuntimeException for a service without a class */
function servicesOf({ conf }: DaemonProcess): readonly string[] {
  const services = conf.read(yarnKeys['yarn.nodemanager.aux-services']);
  const invalid = services.find((name) => !/^[A-Za-z_]\w*$/.test(name));
  if (invalid !== undefined) {
    const text = `The auxiliary service name: ${invalid} is invalid. The valid service name should only contain a-zA-Z0-9_ and cannot start with numbers.`;
    throw illegalArgument(text);
  }

  // Accepts third-party services, such as Spark's shuffle, if their class is configured. They are not simulated.
  const unknown = services.find(
    (name) => !SERVICES.includes(name) && !conf.get(`yarn.nodemanager.aux-services.${name}.class`),
  );
  if (unknown !== undefined) throw yarnRuntimeException(`No class defined for ${unknown}`);

  if (services.includes('mapreduce_shuffle'))
    loadClass(conf, yarnKeys['yarn.nodemanager.aux-services.mapreduce_shuffle.class']);
  return services;
}

function startLocalizer({ conf, sys }: DaemonProcess): RpcServer {
  const { host, port } = parseAddress(conf.read(yarnKeys['yarn.nodemanager.localizer.address']));
  const localizer = new RpcServer(sys, { name: host, port, bind: host });
  localizer.start();
  return localizer;
}

function foldersOf({ conf, sys }: DaemonProcess) {
  const home = sys.env.get('HADOOP_HOME') ?? HADOOP_HOME;
  const logDir = sys.env.get('HADOOP_LOG_DIR') ?? `${home}/logs`;
  const logs = conf
    .read(yarnKeys['yarn.nodemanager.log-dirs'])
    .map((path) => path.replace('${yarn.log.dir}', logDir));
  return { local: conf.read(yarnKeys['yarn.nodemanager.local-dirs']), log: logs };
}

function sizeOf({ conf }: DaemonProcess) {
  const memoryMb = conf.read(yarnKeys['yarn.nodemanager.resource.memory-mb']);
  const vcores = conf.read(yarnKeys['yarn.nodemanager.resource.cpu-vcores']);
  return {
    memoryMb: memoryMb < 0 ? DEFAULT_SIZE.memoryMb : memoryMb,
    vcores: vcores < 0 ? DEFAULT_SIZE.vcores : vcores,
  };
}
