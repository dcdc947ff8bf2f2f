/** The role `JobHistoryServer`: keeps finished MapReduce jobs, and answers clients about them. */

import {
  type DaemonProcess,
  daemon,
  ioException,
  parseAddress,
  plannedPort,
  RpcServer,
  rpcActivity,
} from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { HISTORY_SERVER_FILES, mapredKeys } from '../keys.ts';
import { HS_CLIENT_PROTOCOL, type HSClientProtocol } from '../protocols/mr-client-protocol.ts';
import { HistoryClientService } from './history-client-service.ts';
import { HistoryFileManager } from './history-file-manager.ts';
import { startHistoryWeb } from './history-web.ts';

const LOGGER = 'hs.JobHistoryServer';
const ADDRESS = 'mapreduce.jobhistory.address';

export const jobHistoryServer = daemon({
  name: 'JobHistoryServer',
  command: 'mapred historyserver',
  logger: LOGGER,
  sites: HISTORY_SERVER_FILES,
  logsPauses: true,
  summary: 'stores the history of finished MapReduce jobs, and serves it to clients',
  states: ['waiting', 'serving'],
  standing: { waiting: 'seeks' },
  webPort: (host) =>
    plannedPort(host, mapredKeys['mapreduce.jobhistory.webapp.address'], HISTORY_SERVER_FILES),
  failedCode: 255,
  failed: ({ log }, why) => log.fatal(LOGGER, 'Error starting JobHistoryServer', why),
  login: ({ conf }) => [
    conf.read(mapredKeys['mapreduce.jobhistory.keytab']),
    conf.read(mapredKeys['mapreduce.jobhistory.principal']),
  ],
  start: startHistoryServer,
});

async function startHistoryServer(process: DaemonProcess): Promise<object> {
  const { conf, log, sys } = process;
  sys.state('waiting');

  if (![...conf.written()].some(([name]) => name === ADDRESS)) {
    const hint = `Set ${ADDRESS} in mapred-site.xml on all hosts.`;
    log.warn(
      LOGGER,
      `not modelled: the history of jobs whose ApplicationMaster ran elsewhere. ${hint}`,
    );
  }

  const files = new HistoryFileManager(process, DistributedFileSystem.of(sys, conf));
  await files.start();

  const web = parseAddress(conf.read(mapredKeys['mapreduce.jobhistory.webapp.address']));
  const { host, port } = parseAddress(conf.read(mapredKeys[ADDRESS]));
  const server = new RpcServer(sys, { name: host, port, bind: host });
  const activity = () => rpcActivity('JobHistoryServer', 'MRClientProtocolService', server);
  startHistoryWeb(process, files, web, () => [activity()]);

  const pages = `${web.host === '0.0.0.0' ? sys.host.name : web.host}:${web.port}`;
  const service = new HistoryClientService(files, pages);
  server.serve<HSClientProtocol>(HS_CLIENT_PROTOCOL, service);
  server.start();

  const where = `${sys.host.name}/${sys.host.address}:${port}`;
  log.info('hs.HistoryClientService', `Instantiated HistoryClientService at ${where}`);
  sys.state('serving');
  void moveRegularly(process, files);
  return service;
}

async function moveRegularly({ conf, log, sys }: DaemonProcess, files: HistoryFileManager) {
  const intervalMs = conf.read(mapredKeys['mapreduce.jobhistory.move.interval-ms']);
  for (;;) {
    await sys.sleep(intervalMs);
    try {
      await files.scan();
    } catch (error) {
      const why = ioException(error);
      log.error('hs.JobHistory', 'Error while scanning intermediate done dir ', why);
    }
  }
}
