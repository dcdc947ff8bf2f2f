/** The wording of what an import assumes about YARN. */

import { defineStatements } from '../../../core/plugin/internal.ts';

export const assume = defineStatements({
  'no-yarn-settings': 'The files contain no YARN settings, so YARN is not simulated',
  'no-resourcemanager': 'No host runs a ResourceManager, so YARN is not simulated',
  'resourcemanager-placement': {
    lead: 'No property names the host of the ResourceManager',
    rest: 'It is placed alongside the NameNode.',
  },
  'yarn-addresses': 'YARN addresses are derived from where its daemons run',
  'empty-host-list': {
    lead: 'The list of hosts {path} is assumed to be empty',
    rest: 'Check that every ResourceManager has the file: one without it does not become active.',
  },
  'other-scheduler': {
    lead: 'The {kind}Scheduler is not modelled',
    rest: 'The CapacityScheduler is used instead, with one queue for all jobs.',
  },
  'missing-queue': {
    lead: 'No `{file}` has the queue `{queue}`',
    rest: 'Jobs use `default` here.',
    names: ['default'],
  },
  'leveldb-state-store': {
    lead: 'The state store in LevelDB is not modelled',
    rest: 'One in HDFS is used instead.',
  },
  'resourcemanager-web-addresses':
    'Each ResourceManager without a web address is given one, since simulated jobs need it',
  'nodemanager-properties': {
    lead: 'NodeManager properties are missing',
    rest: 'It is assumed that they have the MapReduce shuffle service, and room for the largest container.',
  },
  'resourcemanager-election': {
    lead: 'These are client configuration files',
    rest: 'The ResourceManagers are assumed to use ZooKeeper for leader election and state storage.',
  },
  'lost-nodemanagers': 'NodeManagers that are currently down are omitted: {count}',
});
