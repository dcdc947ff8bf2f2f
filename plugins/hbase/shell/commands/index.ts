/** All commands, and refusals of those that are not modelled. */

import { ANY_NUMBER, type CommandGroup, type ShellCommand } from '../command.ts';
import { GROUPS } from '../groups.ts';
import { notModelled } from '../ruby/errors.ts';
import { cleaners } from './cleaners.ts';
import { compaction } from './compaction.ts';
import { ddl } from './ddl.ts';
import { decommission } from './decommission.ts';
import { dml } from './dml.ts';
import { general } from './general.ts';
import { namespace } from './namespace.ts';
import { normalizer } from './normalizer.ts';
import { peers } from './peers.ts';
import { procedures } from './procedures.ts';
import { quotas } from './quotas.ts';
import { regions } from './regions.ts';
import { snapshots } from './snapshots.ts';
import { disabledFeatureCommands } from './switched-off.ts';
import { tableReplication } from './table-replication.ts';
import { tools } from './tools.ts';

export const modelledCommands: CommandGroup = {
  ...general,
  ...ddl,
  desc: ddl.describe as ShellCommand,
  ...namespace,
  ...dml,
  ...regions,
  ...tools,
  hlog_roll: tools.wal_roll as ShellCommand,
  ...procedures,
  ...snapshots,
  ...decommission,
  ...compaction,
  ...cleaners,
  ...disabledFeatureCommands,
  ...quotas,
  ...peers,
  ...tableReplication,
  ...normalizer,
};

/** Command group -> the start of its "… not modelled" message, for groups whose whole feature is missing. */
const NEEDS: Readonly<Record<string, string>> = {
  quotas: 'Quotas for space are',
  rsgroup: 'Groups of RegionServers are',
};

const refusals = Object.entries(GROUPS).flatMap(([group, names]) =>
  names.map((name) => {
    const refusal = notModelled(NEEDS[group] ?? `The command ${name} is`);
    const command: ShellCommand = {
      takes: [0, ANY_NUMBER],
      about: refusal.message,
      run: () => {
        throw refusal;
      },
    };
    return [name, command] as const;
  }),
);

export const allCommands: CommandGroup = { ...Object.fromEntries(refusals), ...modelledCommands };
