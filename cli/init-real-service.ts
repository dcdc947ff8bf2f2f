/** Builds the project of `quorate init --cluster etcd`, and of the other real services, from the shipped examples. */

import { CLUSTER_FILE } from '../features/import/index.ts';
import { findDiskObstacle } from '../features/machine/disk/requirements.ts';
import { readExample, starterCluster } from '../features/services/starters.ts';
import { type Replacement, templateFiles } from './scaffold.ts';

export interface RealService {
  /** Its directory in `examples/services` and in `templates/real-service`. */
  readonly name: string;
  readonly title: string;
  /** The package names that Debian and Ubuntu share. */
  readonly packages: readonly string[];
  /** The files that its cluster runs, from the template or else from the example. */
  readonly scripts?: readonly string[];
  readonly notes: readonly string[];
}

export const REAL_SERVICES: readonly RealService[] = [
  {
    name: 'etcd',
    title: 'etcd',
    packages: ['etcd-server', 'etcd-client'],
    notes: [
      autostartNote('etcd'),
      'The test needs etcd 3.4 or later, and Ubuntu 22.04 has 3.3. There, put `etcd` and `etcdctl` from https://github.com/etcd-io/etcd/releases on the PATH.',
    ],
  },
  {
    name: 'redis',
    title: 'Redis',
    packages: ['redis-server'],
    notes: [
      autostartNote('redis-server'),
      "The test needs Redis 6.2 or later, and Ubuntu 22.04 has 6.0. There, install `redis` from Redis's own repository, packages.redis.io.",
    ],
  },
  {
    name: 'postgres',
    title: 'PostgreSQL',
    packages: ['postgresql'],
    scripts: ['with-postgres.sh'],
    notes: [
      autostartNote('postgresql'),
      'PostgreSQL refuses to run as root, so run the test as another user.',
    ],
  },
  {
    name: 'mongodb',
    title: 'MongoDB',
    packages: ['python3-venv'],
    scripts: ['adapter.py', 'initiate.py'],
    notes: [
      "Debian and Ubuntu have no MongoDB package. Install `mongodb-org-server` 4.4 or later from MongoDB's repository. .github/workflows/quorate.yml does that for Ubuntu 24.04.",
      'The clients need pymongo: `python3 -m venv .venv && . .venv/bin/activate && pip install pymongo`.',
    ],
  },
];

export const REAL_RUN_COMMAND = 'npx quorate run --allow-commands --keep-logs logs';

const NAMESPACE_NOTE =
  'On Ubuntu 24.04 or later, allow user namespaces first: `sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0`. This lifts a protection for all users until the next boot.';
export const WORKFLOW_FILE = '.github/workflows/quorate.yml';

function autostartNote(unit: string): string {
  return `The package starts a server that the test does not use. If you do not need it either, run \`sudo systemctl disable --now ${unit}\`.`;
}

/** What a user must do before the first run, on Debian or Ubuntu. */
export interface Prerequisites {
  readonly command: string;
  readonly notes: readonly string[];
}

export function prerequisitesOf({
  packages,
  notes,
}: Pick<RealService, 'packages' | 'notes'>): Prerequisites {
  return {
    command: `sudo apt-get install ${['iproute2', 'nftables', ...packages].join(' ')}`,
    notes: [...notes, NAMESPACE_NOTE],
  };
}

/** Says why a scenario with a power failure will not start on this machine, if that is so. */
export function diskNotes(obstacle = findDiskObstacle()): string[] {
  if (!obstacle) return [];
  return [
    `A scenario with a power failure will not start, because ${obstacle.why}. ${obstacle.remedy} Or add \`synced: true\` to the fault, which then loses no data.`,
  ];
}

/** The template is an overlay on that of a simulated project. */
export function realServiceFiles(
  service: RealService,
  replacements: readonly Replacement[],
): Map<string, string> {
  const { command, notes } = prerequisitesOf(service);
  const files = new Map([
    ...templateFiles('project', replacements),
    ...templateFiles('real-service/project', [
      ...replacements,
      [/\bown-title\b/g, service.title],
      [/\bown-install-command\b/g, command],
      [/\bown-notes\b/g, notes.map((note) => `- ${note}`).join('\n')],
    ]),
  ]);

  const parts = templateFiles(`real-service/${service.name}`, []);
  files.set(CLUSTER_FILE, `${files.get(CLUSTER_FILE)}\n${starterCluster(service.name)}`);
  files.set('first.yaml', files.get('first.yaml') + parts.get('first.yaml')!);
  files.set(
    WORKFLOW_FILE,
    withInstallScript(files.get(WORKFLOW_FILE)!, parts.get('ci-install.sh')!),
  );
  for (const script of service.scripts ?? [])
    files.set(script, parts.get(script) ?? readExample(service.name, script));

  return files;
}

export function withInstallScript(workflow: string, script: string): string {
  return workflow.replace(/^( +)own-install-script$/m, (_, indent: string) =>
    script.trimEnd().replace(/^/gm, indent),
  );
}
