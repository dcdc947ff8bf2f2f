/** Keys of `capacity-scheduler.xml`. A `*` in a name stands for a queue's path. */

import {
  ANY_RELEASE,
  bool,
  className,
  float,
  type HadoopFacts,
  hadoopClasses,
  int,
  keysWith,
  list,
  NO_DAEMON,
  rule,
  text,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = {
  readBy: ['ResourceManager'],
  reloadedBy: { ResourceManager: ANY_RELEASE },
};
const UNENFORCED = { inert: true } as const;

export const capacityKeys = keysWith(USUAL_FACTS, 'capacity-scheduler.xml', {
  'yarn.scheduler.capacity.maximum-applications': int(
    10_000,
    'maximum number of concurrent applications',
    {
      inert: true,
      onChange: [rule.allowsMore, rule.unenforced],
    },
  ),
  'yarn.scheduler.capacity.maximum-am-resource-percent': float(
    0.1,
    'fraction of the cluster that ApplicationMasters may use; additional applications wait',
    { onChange: rule.tighterLimit(({ was, is }) => is < was || is > 0.5), safe: [0.1, 0.5] },
  ),
  'yarn.scheduler.capacity.root.queues': list('default', 'child queues of `root`', {
    onChange: rule.tighterLimit(rule.losesItem()),
  }),
  'yarn.scheduler.capacity.node-locality-delay': int(
    40,
    'number of heartbeats that a task waits for a node that holds its data',
  ),
  'yarn.scheduler.capacity.resource-calculator': className(
    'org.apache.hadoop.yarn.util.resource.DefaultResourceCalculator',
    'resource calculator; `DominantResourceCalculator` also counts cores',
    {
      classes: hadoopClasses(
        'yarn.util.resource',
        'DefaultResourceCalculator',
        'DominantResourceCalculator',
      ),
      reloadedBy: NO_DAEMON,
    },
  ),
  'yarn.scheduler.capacity.application.fail-fast': bool(
    false,
    "whether recovery fails if an application's queue no longer exists; otherwise, the application is killed",
    { reloadedBy: NO_DAEMON },
  ),
  'yarn.scheduler.capacity.root.*.queues': list('', 'child queues of this queue', {
    onChange: rule.tighterLimit(rule.losesItem()),
  }),
  'yarn.scheduler.capacity.root.*.state': text(
    'RUNNING',
    'queue state; a `STOPPED` queue accepts no jobs',
    {
      onChange: rule.tighterLimit(rule.becomes('STOPPED')),
    },
  ),
  'yarn.scheduler.capacity.root.*.capacity': float(
    0,
    'guaranteed percentage of the parent queue; validated, but not enforced',
    { onChange: rule.unenforced },
  ),
  'yarn.scheduler.capacity.root.*.maximum-capacity': float(
    100,
    'maximum percentage of the parent queue; validated, but not enforced',
    { onChange: [rule.allowsMore, rule.unenforced] },
  ),
  'yarn.scheduler.capacity.root.*.user-limit-factor': float(
    1,
    "multiple of the queue's capacity that one user may use",
    {
      inert: true,
      onChange: [rule.allowsMore, rule.unenforced],
    },
  ),
});

/** Unmodelled keys in the file that Hadoop ships. They are declared so that a copy of that file causes no warnings. */
const SHIPPED: Readonly<Record<string, string>> = {
  'root.*.acl_submit_applications': 'who may submit applications',
  'root.*.acl_administer_queue': "who may manage other users' applications",
  'root.*.acl_application_max_priority': 'who may set priorities',
  'root.*.maximum-application-lifetime': 'maximum application lifetime in seconds',
  'root.*.default-application-lifetime': 'default application lifetime in seconds',
  'rack-locality-additional-delay': 'number of heartbeats that a task waits for a node in its rack',
  'queue-mappings': 'mappings from users and groups to queues',
  'queue-mappings-override.enable':
    'whether queue mappings override the queue that an application specifies',
  'per-node-heartbeat.maximum-offswitch-assignments':
    'maximum number of off-switch containers assigned per heartbeat',

  'workflow-priority-mappings': 'mappings from workflows to priorities',
  'workflow-priority-mappings-override.enable':
    'whether workflow priorities apply to all applications',
};

export const inertCapacityKeys = keysWith(
  USUAL_FACTS,
  'capacity-scheduler.xml',
  Object.fromEntries(
    Object.entries(SHIPPED).map(([name, about]) => [
      `yarn.scheduler.capacity.${name}`,
      text('', about, {
        ...UNENFORCED,
        onChange: name.includes('.acl_') ? rule.rights : rule.unenforced,
      }),
    ]),
  ),
);
