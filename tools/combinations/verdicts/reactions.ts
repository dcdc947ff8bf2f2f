/**
 * Draws claims that the cluster reacts to a fault. Each has a `Change`, which only that fault brings about. So the claim
 * is false without the fault, and a run in which it passes has shown that the earlier state ends.
 */

import { hbaseShell } from '../draw/commands.ts';
import { type Dice, when } from '../draw/dice.ts';
import type { Role, YamlMap } from '../draw/model.ts';
import { ZK_CLI } from '../health/clients/shipped.ts';
import {
  CLIENT,
  type Claim,
  drawHead,
  HIT,
  LEADERS,
  LOSSES,
  lossOf,
  type Outcome,
  SILENT_LOSSES,
  type System,
  typed,
  VICTIM,
} from './claim.ts';

/** Two steps without a time limit, which cannot both pass at the same moment. */
export interface Change {
  readonly before: YamlMap;
  readonly after: YamlMap;
  /** The words of `after` that say what it is about. */
  readonly subjects: readonly string[];
}

export interface Reaction extends Claim {
  readonly change: Change;
  /** The same kind of fault, aimed so that it cannot cause the change. */
  readonly misaimed: readonly YamlMap[];
}

type SystemWithWorkers = Exclude<System, 'zookeeper'>;
type Incident = Omit<Reaction, 'outcome'>;

/** Longer than the slowest reaction: a NameNode takes 10.5 minutes to call a DataNode dead. */
const LIMIT = '15m';

export function drawReaction(dice: Dice, system: System): Reaction {
  const draw = dice.pick([
    lostLeader,
    lostLeader,
    lostQuorum,
    system === 'zookeeper' ? lostSession : () => lostWorker(dice, system),
  ]);
  const incident = draw(dice, system);
  return { ...incident, outcome: drawOutcome(dice, incident.change.after) };
}

/** The claim that another daemon takes over from the victim. */
export function drawTakeover(dice: Dice, system: System): Reaction {
  const incident = { ...lostLeader(dice, system), change: takeover(system) };
  const step = { ...incident.change.after, within: LIMIT, ...(dice.chance(50) && { since: HIT }) };
  return { ...incident, outcome: { steps: [step] } };
}

function drawOutcome(dice: Dice, after: YamlMap): Outcome {
  const awaited = { steps: [{ ...after, within: LIMIT, ...('run' in after && { every: '10s' }) }] };
  const sinceFault = { steps: awaited.steps.map((step) => ({ ...step, since: HIT })) };
  if ('run' in after) return dice.pick([awaited, sinceFault]);

  const steps = [{ wait: LIMIT }];
  const isClientUp = { file: '/etc/hosts', host: CLIENT, exists: true };
  // biome-ignore lint/suspicious/noThenProperty: a word of the language
  const rule = { when: after.expect, then: isClientUp, within: '1s' };
  return dice.pick<Outcome>([
    ...[awaited, awaited, awaited, sinceFault, sinceFault],
    { steps: [...steps, after] },
    { steps, eventually: after.expect },
    { steps, sometimes: after.expect },
    { steps, whenever: rule },
  ]);
}

function checked(check: YamlMap, before: YamlMap, after: YamlMap, subjects: string[]): Change {
  return {
    before: { expect: { ...check, ...before } },
    after: { expect: { ...check, ...after } },
    subjects,
  };
}

function ending(check: YamlMap, subjects: string[]): Change {
  return { before: { expect: check }, after: { expect: { not: check } }, subjects };
}

function happening(event: string, fields: YamlMap = {}): Change {
  const subjects = [event, ...Object.values(fields).map(String)];
  return checked({ event, ...fields }, { times: 0 }, { times: 'at least 1' }, subjects);
}

function printed(run: string, before: string, after: string): Change {
  const showing = (contains: string) => typed(run, { expect: { contains } });
  return { before: showing(before), after: showing(after), subjects: [after] };
}

function takeover(system: System): Change {
  const { role, leading } = LEADERS[system];
  const others = { count: `${leading} ${role}`, except: VICTIM };
  return checked(others, { is: 0 }, { is: 1 }, [leading, role]);
}

const TAKEOVER_EVENTS: Readonly<Record<System, string>> = {
  zookeeper: 'zookeeper/established',
  'hdfs-ha': 'hdfs-ha/became-active',
  'yarn-ha': 'yarn-ha/activated',
  hbase: 'hbase/master-active',
};

function lostLeader(dice: Dice, system: System): Incident {
  const { role, leading, following } = LEADERS[system];
  const loss = dice.pick(LOSSES);
  const stepsDown = loss === 'partition' && (system === 'zookeeper' || system === 'yarn-ha');
  const change = dice.pick([
    takeover(system),
    happening(TAKEOVER_EVENTS[system]),
    happening('role/state', { role, state: leading }),
    ...when(stepsDown, ending({ role, host: VICTIM, is: leading }, [role, leading])),
  ]);
  return {
    head: drawHead(dice, system, `${leading} ${role}`),
    setup: [],
    faults: [lossOf(loss, role)],
    // A fault on the standby's whole host might take ZooKeeper's leader with it.
    misaimed: [
      { fault: dice.pick(['kill', 'pause']), process: `any ${following} ${role}`, as: HIT },
    ],
    change,
  };
}

function lostQuorum(dice: Dice, system: System): Incident {
  const { role, leading } = LEADERS[system];
  const fault = dice.pick(['kill', 'pause']);
  const among = system === 'hdfs-ha' ? 'JournalNode' : 'follower QuorumPeerMain';
  const leads = { role, host: VICTIM, is: leading };
  const changes: Record<System, Change[]> = {
    zookeeper: [ending(leads, [role, leading]), happening('zookeeper/stepped-down')],
    'hdfs-ha': [
      checked({ process: role, host: VICTIM }, { is: 'running' }, { is: 'gone' }, [role]),
      happening('hdfs-ha/aborted'),
      happening('process/exited', { program: role }),
    ],
    'yarn-ha': [ending(leads, [role, leading]), happening('yarn-ha/contact-lost')],
    hbase: [ending({ cluster: 'led' }, ['led']), ending({ cluster: 'serving' }, ['serving'])],
  };
  return {
    head: drawHead(dice, system, `${leading} ${role}`),
    setup: [],
    faults: [{ fault, process: `2 of ${among}`, as: HIT }],
    misaimed: [{ fault, process: `any ${among}`, as: HIT }],
    change: dice.pick(changes[system]),
  };
}

/** Only workers run on m4. */
function lostWorker(dice: Dice, system: SystemWithWorkers): Incident {
  const dataNode = { datanode: VICTIM };
  const [role, ...changes] = (
    {
      'hdfs-ha': [
        'DataNode',
        checked(dataNode, { is: 'live' }, { is: 'dead' }, ['dead']),
        ending({ ...dataNode, is: 'live' }, ['live']),
        printed('hdfs dfsadmin -report', 'Live datanodes (4)', 'Live datanodes (3)'),
      ],
      'yarn-ha': [
        'NodeManager',
        happening('yarn-ha/node', { state: 'LOST' }),
        printed('yarn node -list', 'Total Nodes:4', 'Total Nodes:3'),
      ],
      hbase: [
        'HRegionServer',
        happening('hbase/server-expired'),
        printed(hbaseShell('status'), '4 servers', '3 servers'),
      ],
    } as Record<SystemWithWorkers, [Role, ...Change[]]>
  )[system];
  return {
    head: drawHead(dice, system, 'm4'),
    setup: [],
    faults: [lossOf(dice.pick(['kill', ...SILENT_LOSSES]), role)],
    misaimed: [
      dice.pick<YamlMap>([
        { fault: 'kill', process: 'JournalNode', host: 'm3', as: HIT },
        { fault: 'partition', between: [VICTIM, CLIENT], as: HIT },
      ]),
    ],
    change: dice.pick(changes),
  };
}

/** A client on m3 holds an ephemeral znode, which outlives it by a session timeout. */
function lostSession(dice: Dice, system: System): Incident {
  const name = dice.pick(['lock', 'master', 'worker-7', 'election']);
  const znode = `/${name}`;
  const get = `${ZK_CLI} get ${znode}`;
  const fault = dice.pick(['kill', 'pause']);
  return {
    head: drawHead(dice, system, 'm3'),
    setup: [
      { host: VICTIM, terminal: 'holder', run: ZK_CLI },
      { terminal: 'holder', type: `create -e ${znode} mine` },
    ],
    faults: [{ fault, process: 'holder', as: HIT }],
    misaimed: [{ fault: 'kill', process: 'QuorumPeerMain', host: VICTIM, as: HIT }],
    change: dice.pick<Change>([
      checked({ znode }, { exists: true }, { exists: false }, [name]),
      ending({ znode, is: 'mine' }, [name]),
      happening('zookeeper/session-expired'),
      { before: typed(get), after: typed(get, { exit: 1 }), subjects: [name] },
    ]),
  };
}
