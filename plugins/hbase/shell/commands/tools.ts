/** Commands that toggle the master's switches, list servers and stop servers. */

import type { ClusterStatus } from '../../protocols/cluster-status.ts';
import type { ServerName } from '../../protocols/regions.ts';
import { argumentError, isTrue } from '../arguments.ts';
import type { CommandGroup, ShellCommand } from '../command.ts';
import { type MasterQuery, printAnswer } from '../results.ts';
import { rubyToString, type Value } from '../ruby/values.ts';
import { zkDump } from './zk-dump.ts';

export const tools: CommandGroup = {
  balancer: {
    takes: [0, 1],
    about: 'Spread the regions evenly now. Returns whether the balancer ran.',
    examples: ['balancer', 'balancer "force"'],
    async run(shell, force?: Value) {
      const isForced = force !== undefined && rubyToString(force) === 'force';
      if (force !== undefined && !isForced)
        throw argumentError(`Invalid argument ${rubyToString(force)}.`);
      const { balancerRan } = await shell.ask((master) => master.balance({ force: isForced }));
      shell.console.row(String(balancerRan));
      return balancerRan;
    },
  },
  balance_switch: {
    takes: [1, 1],
    about: 'Switch the balancer on or off. Returns what it was.',
    examples: ['balance_switch true', 'balance_switch false'],
    async run(shell, value) {
      const was = await shell.ask((master) => master.setBalancerRunning({ on: isTrue(value) }));
      shell.console.row(`Previous balancer state : ${was}`);
      return was;
    },
  },
  balancer_enabled: question('Tell whether the balancer is switched on.', (master) =>
    master.isBalancerEnabled({}),
  ),
  splitormerge_switch: {
    takes: [2, 2],
    about: "Allow or forbid 'SPLIT' or 'MERGE'. Returns what it was.",
    examples: ["splitormerge_switch 'SPLIT', true", "splitormerge_switch 'MERGE', false"],
    async run(shell, type, value) {
      const params = { switchType: switchType(type), enabled: isTrue(value) };
      return printAnswer(shell, (master) => master.setSplitOrMergeEnabled(params));
    },
  },
  splitormerge_enabled: {
    takes: [1, 1],
    about: "Tell whether 'SPLIT' or 'MERGE' is allowed.",
    examples: ["splitormerge_enabled 'SPLIT'"],
    run: (shell, type) =>
      printAnswer(shell, (master) =>
        master.isSplitOrMergeEnabled({ switchType: switchType(type) }),
      ),
  },
  catalogjanitor_run: {
    about: 'Remove the parents of finished splits from hbase:meta now.',
    examples: ['catalogjanitor_run'],
    run: async (shell) => BigInt(await shell.ask((master) => master.runCatalogScan({}))),
  },
  catalogjanitor_switch: {
    takes: [1, 1],
    about: 'Switch the janitor of hbase:meta on or off. Returns what it was.',
    examples: ['catalogjanitor_switch true'],
    run: (shell, value) =>
      printAnswer(shell, (master) => master.enableCatalogJanitor({ enable: isTrue(value) })),
  },
  catalogjanitor_enabled: question('Tell whether the janitor is switched on.', (master) =>
    master.isCatalogJanitorEnabled({}),
  ),
  list_liveservers: servers('List the RegionServers that run.', (status) =>
    status.liveServers.map(({ serverName }) => serverName),
  ),
  list_deadservers: servers(
    'List the RegionServers that the master has lost.',
    (status) => status.deadServers,
  ),
  rit: {
    about: 'List the regions that are being opened or closed.',
    examples: ['rit'],
    async run(shell) {
      const { regionsInTransition } = await shell.clusterStatus();
      for (const { region, state, since, serverName } of regionsInTransition) {
        const forSeconds = Math.round((shell.sys.clock.wall() - since) / 1_000);
        const where = `state=${state}, ts=${new Date(since).toUTCString()} (${forSeconds}s ago)`;
        shell.console.row(`${region.regionName} ${where}, server=${serverName}`);
      }
      shell.console.footer(regionsInTransition.length);
    },
  },
  wal_roll: {
    takes: [1, 1],
    about: 'Let a RegionServer begin a new write-ahead log.',
    examples: ["wal_roll 'm1,16020,1700000000000'"],
    run: (shell, server) => shell.connection.servers.admin(rubyToString(server)).rollWALWriter({}),
  },
  stop_regionserver: {
    takes: [1, 1],
    about: 'End a RegionServer, by its name or by host and port.',
    examples: ["stop_regionserver 'm1,16020'"],
    async run(shell, server) {
      const wanted = rubyToString(server).replace(':', ',');
      const { liveServers } = await shell.clusterStatus();
      const found = liveServers.find(({ serverName }) => `${serverName},`.startsWith(`${wanted},`));
      if (!found) throw argumentError(`There is no live regionserver ${wanted}`);
      const reason = 'Called by admin client';
      return shell.connection.servers.admin(found.serverName).stopServer({ reason });
    },
  },
  stop_master: {
    about: 'End the active master.',
    examples: ['stop_master'],
    run: (shell) => shell.ask((master) => master.stopMaster({})),
  },
  zk_dump: zkDump,
};

function question(about: string, query: MasterQuery): ShellCommand {
  return { about, run: (shell) => printAnswer(shell, query) };
}

function servers(
  about: string,
  choose: (status: ClusterStatus) => readonly ServerName[],
): ShellCommand {
  return {
    about,
    async run(shell) {
      shell.console.header('SERVERNAME');
      shell.console.list(choose(await shell.clusterStatus()));
    },
  };
}

function switchType(value: Value): 'SPLIT' | 'MERGE' {
  const type = rubyToString(value);
  if (type === 'SPLIT' || type === 'MERGE') return type;
  throw argumentError('only SPLIT or MERGE accepted for type!');
}
