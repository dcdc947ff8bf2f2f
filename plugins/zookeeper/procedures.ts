/** How an operator restarts, adds and removes ZooKeeper servers. */

import type { HostPlan, Procedure, Rollout, SettingEdit } from '../../core/plugin/index.ts';
import {
  clientPort,
  dataDirOf,
  environmentFiles,
  isStandalone,
  ROLE,
  serverHosts,
  serverId,
  zooCfgKeys,
} from './zoo-cfg.ts';

const FILE = 'zoo.cfg';
const SERVER_KEY = /^server\.\d+$/;

const server: Procedure = {
  stoppedWith: 'zkServer.sh stop',
  reads: ({ file }) => file === FILE || file in environmentFiles,
  isMemberList: ({ file, key = '' }) => file === FILE && SERVER_KEY.test(key),
  refuses({ file, key = '' }) {
    if (file !== FILE) return undefined;
    if (/^(dataDir|dataLogDir)$/.test(key)) return 'the stored data would have to move';
    return /^(group|weight)\./.test(key) ? 'old and new quorums need not overlap' : undefined;
  },
  checks: ({ name }) => [{ host: name, run: 'zkServer.sh status 2>&1 | grep -q Mode:' }],
  add,
  remove,
  move,
};

export const procedures = { [ROLE]: server };

/** Adds one server at a time, so that every old majority overlaps every new majority. */
function add(host: HostPlan, rollout: Rollout): void {
  const peers = peersOf(host, rollout);
  const edits = listing(host, peers);
  const startNew = (why: string) =>
    rollout.step(
      `Start ${ROLE} on ${host.name}`,
      [...launch(host, rollout), ...rollout.checks(host.name, ROLE)],
      why,
    );
  if (isDynamic(peers[0]!)) {
    rollout.edit(`List the ensemble on ${host.name}`, (other, wanted) =>
      other.name === host.name ? edits(other, wanted) : [],
    );
    startNew('It follows without a vote.');
    const [line] = zooCfgKeys(host)[keyOf(host)]!.split(';');
    const option = `-add '${keyOf(host)}=${line};${clientPort(host)}'`;
    reconfig(`Give ${host.name} a vote`, option, peers[0]!, rollout);
    rollout.edited(edits);
    return;
  }
  rollout.edit(`List ${host.name} in ${FILE}`, edits);
  startNew('It must have all data before any old server counts its vote.');
  rollout.update(ROLE);
}

/** Stops the server before editing `zoo.cfg`: if it stayed leader, peers that no longer list it could not follow. */
function remove(host: HostPlan, rollout: Rollout): void {
  const peers = peersOf(host, rollout);
  const edits = (other: HostPlan) =>
    peers.some(({ name }) => name === other.name)
      ? [{ file: FILE, key: keyOf(host), after: undefined }]
      : [];
  if (isDynamic(host)) {
    reconfig(`Take the vote from ${host.name}`, `-remove ${serverId(host)}`, peers[0]!, rollout);
    rollout.edited(edits);
  }
  retire(host, peers, rollout);
  rollout.edit(`Take ${host.name} out of ${FILE}`, edits);
  rollout.update(ROLE);
}

/** Moves a server to another host, and checks it last: a lower id can join only once its peers know its address. */
function move(from: HostPlan, to: HostPlan, rollout: Rollout): void {
  const peers = peersOf(from, rollout);
  if (isDynamic(from))
    rollout.refuse(`with \`reconfigEnabled\`, ${to.name} needs an id of its own`);
  retire(from, peers, rollout);
  rollout.edit(`List ${to.name} in place of ${from.name}`, listing(to, peers));
  rollout.step(`Start ${ROLE} on ${to.name}`, launch(to, rollout));
  rollout.update(ROLE);
  rollout.step(`Check ${ROLE} on ${to.name}`, rollout.checks(to.name, ROLE));
}

function launch(host: HostPlan, rollout: Rollout) {
  const folder = dataDirOf(host);
  const run = `mkdir -p ${folder} && echo ${serverId(host)} > ${folder}/myid`;
  return [{ host: host.name, run }, rollout.start(host.name, ROLE)];
}

function retire({ name }: HostPlan, peers: readonly HostPlan[], rollout: Rollout): void {
  const checks = peers.flatMap((peer) => rollout.checks(peer.name, ROLE));
  rollout.step(`Stop ${ROLE} on ${name}`, [rollout.stop(name, ROLE), ...checks]);
}

function reconfig(title: string, options: string, on: HostPlan, rollout: Rollout): void {
  const run = `zkCli.sh -server localhost:${clientPort(on)} reconfig ${options} > /dev/null`;
  const why = 'The servers write the new list into their own files.';
  rollout.step(title, [{ host: on.name, run }], why);
}

/** Returns the edits that make the new server and its peers list the running servers and the new one. */
function listing(added: HostPlan, peers: readonly HostPlan[]) {
  const members = new Set([...serverKeys(peers[0]!), keyOf(added)]);
  return (host: HostPlan, wanted: HostPlan): SettingEdit[] => {
    if (![added, ...peers].some(({ name }) => name === host.name)) return [];
    return [...new Set([...members, ...serverKeys(host)])].map((key) => {
      // Prefers the host's own version of each line, because a server may list itself as 0.0.0.0.
      const sources = key === keyOf(added) ? [wanted, added] : [host, ...peers];
      const lines = sources.flatMap((source) => zooCfgKeys(source)[key] ?? []);
      return { file: FILE, key, after: members.has(key) ? lines[0] : undefined };
    });
  };
}

/** The other running servers. */
function peersOf(host: HostPlan, rollout: Rollout): HostPlan[] {
  const peers = serverHosts(rollout.cluster).filter(({ name }) => name !== host.name);
  if (peers.some(isStandalone) || isStandalone(host))
    rollout.refuse('a standalone ZooKeeper server cannot join or leave an ensemble while it runs');
  return peers;
}

function isDynamic(host: HostPlan): boolean {
  return zooCfgKeys(host).reconfigEnabled?.trim() === 'true';
}

function serverKeys(host: HostPlan): string[] {
  return Object.keys(zooCfgKeys(host)).filter((key) => SERVER_KEY.test(key));
}

function keyOf(host: HostPlan): string {
  return `server.${serverId(host)}`;
}
