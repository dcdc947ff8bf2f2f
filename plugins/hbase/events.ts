/** Trace events of masters and RegionServers. */

import { t } from '../../core/plugin/index.ts';
import { serverAddress } from './protocols/names.ts';

const server = t.text({ about: 'the server: `host,port,start code`' });
const master = t.text({ about: 'the master: `host,port,start code`' });
const region = t.text({ about: 'the encoded name of the region' });
const table = t.text({ about: 'the table' });
const snapshot = t.text({ about: 'the snapshot' });
const seq = t.int({ about: 'the sequence ID of the last edit' });
const state = t.text({ about: 'the new state' });

export const events = {
  'listener-called': t.event(
    {
      listener: t.text({ about: 'the class of the listener' }),
      method: t.text({ about: 'the method, after the kind of the event' }),
      path: t.text({ about: 'the znode' }),
    },
    (data) => `notifies ${data.listener} of ${data.method} for ${data.path}`,
    { importance: 'low' },
  ),
  aborted: t.event(
    { server, why: t.text({ about: 'the reason' }) },
    (data) => `aborts: ${data.why}`,
    { importance: 'high', isDamage: true },
  ),
  'master-elected': t.event({ master }, () => 'is elected active master'),
  'master-active': t.event({ master }, () => 'has taken over as the active master', {
    importance: 'high',
  }),
  'store-opened': t.event(
    { master, procedures: t.int({ about: 'how many procedures are stored' }) },
    (data) => `takes over the master store, with ${data.procedures} procedures`,
  ),
  'store-taken-over': t.event(
    {
      from: t.text({ about: 'the master that wrote it' }),
      entries: t.int({ about: 'how many entries its log has' }),
    },
    (data) => `reads the state stored by ${data.from}`,
  ),
  'procedures-stored': t.event(
    { master, entry: t.int({ about: 'the place in the log of this master' }) },
    () => 'stores procedures',
    { importance: 'low' },
  ),
  'znode-written': t.event(
    {
      path: t.text({ about: 'the znode' }),
      parent: t.text({ about: 'the znode above all others of the cluster' }),
    },
    (data) => `writes ${data.path}`,
    { importance: 'low' },
  ),
  'procedure-finished': t.event(
    {
      procedure: t.text({ about: 'the class of the procedure' }),
      id: t.int({ about: 'its ID' }),
      status: t.text({ about: '`SUCCESS` or `ROLLEDBACK`' }),
    },
    (data) => `finishes ${data.procedure} ${data.id}: ${data.status}`,
    { importance: 'low' },
  ),
  'cluster-joined': t.event(
    {
      cluster: t.text({ about: 'the cluster ID' }),
      port: t.int({ about: "the RegionServer's port" }),
    },
    (data) => `joins cluster ${data.cluster}`,
    { importance: 'low' },
  ),
  'server-registered': t.event({ server }, (data) => `registers RegionServer ${data.server}`),
  'report-accepted': t.event({ server }, (data) => `accepts a report from ${data.server}`, {
    importance: 'low',
  }),
  'server-decommissioned': t.event({ server }, (data) => `decommissions ${data.server}`),
  'server-recommissioned': t.event({ server }, (data) => `recommissions ${data.server}`),
  'server-expired': t.event(
    { server },
    (data) => `declares the RegionServer on ${serverAddress(data.server).host} dead`,
    {
      importance: 'high',
      isDamage: true,
    },
  ),
  'server-fenced': t.event({ server }, (data) => `takes over the logs of ${data.server}`, {
    importance: 'high',
  }),
  'server-recovered': t.event({ server }, (data) => `has recovered the regions of ${data.server}`),
  'region-state': t.event(
    { region, table, state, server },
    (data) => `sets region ${data.region} of ${data.table} to ${data.state}`,
    { importance: 'low' },
  ),
  'regions-replaced': t.event(
    {
      table,
      parents: t.list(t.text(), { about: 'the regions that are gone' }),
      old: t.list(t.text(), { about: 'their start and end keys' }),
      new: t.list(t.text(), { about: 'start and end keys of the new regions' }),
    },
    (data) => `replaces ${data.parents.length} regions of ${data.table}`,
  ),
  'table-state': t.event({ table, state }, (data) => `sets table ${data.table} to ${data.state}`),
  'meta-published': t.event(
    { server, state },
    (data) => `publishes that hbase:meta is on ${data.server} (${data.state})`,
  ),
  'region-opened': t.event(
    {
      region,
      table,
      server,
      seq,
      root: t.text({ about: 'the path of `hbase.rootdir`', optional: true }),
    },
    (data) => `opens region ${data.region} of ${data.table}`,
    { importance: 'high' },
  ),
  'region-closed': t.event(
    {
      region,
      server,
      moved: t.bool({ about: 'set if another server is to open it', optional: true }),
    },
    (data) => `closes region ${data.region}`,
  ),
  'edit-acknowledged': t.event(
    { region, seq, log: t.text({ about: 'the name of the log that has the edit' }) },
    (data) => `acknowledges edit ${data.seq} of region ${data.region}`,
    { importance: 'low' },
  ),
  flushed: t.event(
    { region, seq },
    (data) => `flushes region ${data.region} up to edit ${data.seq}`,
    { importance: 'low' },
  ),
  'snapshot-joined': t.event({ snapshot, server }, (data) => `joins the snapshot ${data.snapshot}`),
  'snapshot-taken': t.event(
    { snapshot, table, regions: t.int({ about: 'how many regions it has' }) },
    (data) => `completes the snapshot ${data.snapshot} of ${data.table}`,
    { importance: 'high' },
  ),
  'snapshot-failed': t.event(
    { snapshot, table, why: t.text({ about: 'the reason' }) },
    (data) => `aborts the snapshot ${data.snapshot} of ${data.table}: ${data.why}`,
    { importance: 'high', isDamage: true },
  ),
  'snapshot-restored': t.event(
    { snapshot, table, regions: t.list(t.text(), { about: 'the regions that begin anew' }) },
    (data) => `restores ${data.table} from the snapshot ${data.snapshot}`,
  ),
  'edits-replicated': t.event(
    { peer: t.text({ about: 'the peer' }), edits: t.int({ about: 'how many edits' }) },
    (data) => `has sent ${data.edits} edits to the peer ${data.peer}`,
    { importance: 'low' },
  ),
  'log-skipped': t.event(
    {
      path: t.text({ about: 'the log' }),
      why: t.oneOf(['corrupt', 'unavailable'], {
        about: 'whether its contents or HDFS are at fault',
      }),
    },
    (data) => `skips the unreadable part of ${data.path}`,
    { importance: 'high', isDamage: true },
  ),
  'replay-gap': t.event(
    {
      region,
      first: t.int({ about: 'the first sequence ID without an edit' }),
      last: t.int({ about: 'the last one' }),
    },
    (data) => `replays no edit from ${data.first} to ${data.last} of region ${data.region}`,
    { importance: 'low' },
  ),
  'log-split': t.event(
    {
      path: t.text({ about: 'the log' }),
      edits: t.int({ about: 'how many edits were not in store files' }),
      regions: t.int({ about: 'how many regions they belong to' }),
    },
    (data) => `splits the log of a dead server: ${data.edits} edits of ${data.regions} regions`,
  ),
};
