/** Small seeded Compose projects, which run both in Docker and in Quorate. */

import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RandomStream } from '../../../../../core/simulator/kernel/random.ts';
import { IMAGES } from './images.ts';

// biome-ignore lint/suspicious/noExplicitAny: the keys of a Compose service
type Keys = Record<string, any>;

export interface Container {
  readonly service: string;
  readonly replica: number;
}

export interface Stack {
  readonly project: string;
  readonly services: Readonly<Record<string, Keys>>;
  /** Once the stack is up, this one is stopped for good. */
  readonly stopped: Container | undefined;
  /** Then this one is stopped and started, and looks around. */
  readonly restarted: Container;
}

const NAMES = ['db', 'cache', 'api', 'web'];
const LISTENS = 'nc -z 127.0.0.1 7000';
const PATIENT = { interval: '2s', retries: 30 };
/** The values are short, since reports mask longer ones. */
const FILES = {
  '.env': 'SHADE=dark\nQUOTED="a b"\n',
  'common.env': "COLOUR=a b\nSIZE='$X'\nFROM_FILE=${SHADE}\n",
  'single.conf': 'a single file\n',
  'granted.txt': '',
  ...Object.fromEntries(NAMES.map((name) => [`${name}/site.conf`, `bound for ${name}\n`])),
};
const TOP_LEVEL = {
  networks: { front: {}, back: {} },
  volumes: Object.fromEntries([...NAMES, 'shared', 'board'].map((name) => [name, {}])),
  secrets: { granted: { file: './granted.txt' } },
  configs: { inline: { content: 'shade: ${SHADE}\n' }, single: { file: './single.conf' } },
};

export function drawStack(seed: number): Stack {
  const dice = new Dice(seed);
  const names = NAMES.slice(0, dice.int(2, 4));
  const project = `s${seed}`;
  const shared = ['shared:/shared', 'board:/board'].filter(() => dice.oneIn(2));

  const services: Record<string, Keys> = {};
  for (const name of names) {
    const isJob = name !== names.at(-1) && dice.oneIn(7);
    services[name] = drawService(dice, name, isJob);
    services[name].volumes.push(...shared);
  }
  drawDependencies(dice, services);
  if (dice.oneIn(2)) drawNetworks(dice, services);

  const lookedUp = names.flatMap((name) => [
    name,
    `${name}-host`,
    `the-${name}`,
    `${project}-${name}-1`,
  ]);
  for (const { environment } of Object.values(services))
    environment.NAMES = [...lookedUp, 'common', 'linked', 'outside'].join(' ');

  const members = containersOf(services).filter(
    ({ service }) => !services[service]!.environment.IS_JOB,
  );
  const [restarted, other] = dice.shuffle(members);
  return { project, services, restarted: restarted!, stopped: dice.oneIn(3) ? other : undefined };
}

export function containersOf(services: Stack['services']): Container[] {
  return Object.entries(services).flatMap(([service, { deploy }]) =>
    Array.from({ length: deploy?.replicas ?? 1 }, (_, at) => ({ service, replica: at + 1 })),
  );
}

export function writeStack({ project, services }: Stack, directory: string): void {
  const compose = JSON.stringify({ name: project, services, ...TOP_LEVEL }, null, 2);
  for (const [name, text] of Object.entries({ ...FILES, 'compose.yaml': compose })) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    chmodSync(dirname(path), 0o755);
    chmodSync(path, 0o644);
  }
}

class Dice extends RandomStream {
  constructor(seed: number) {
    super(seed, 'compose stack');
  }

  oneIn(count: number): boolean {
    return this.int(1, count) === 1;
  }

  /** One of the choices in one of `count` cases, and otherwise no keys. */
  sometimes(count: number, ...choices: Keys[]): Keys {
    return this.oneIn(count) ? structuredClone(this.pick(choices)) : {};
  }
}

function drawService(dice: Dice, name: string, isJob: boolean): Keys {
  const image = dice.pick(Object.keys(IMAGES));
  const { environment: ofIdentity, ...identity } = drawIdentity(dice, name, isJob);
  const { environment: ofProcess, ...process } = drawProcess(dice, image);
  const { environment: ofRestarts, ...restarts } = drawRestarts(dice, isJob);
  const { environment: ofStops, ...stops } = drawStops(dice);
  const { environment: ofHealth, ...health } = isJob ? ({} as Keys) : drawHealth(dice, image);

  const environment = { NAME: name, ...(isJob && { IS_JOB: 1, DELAY: 0.5 }) };
  Object.assign(environment, ofIdentity, ofProcess, ofRestarts, ofStops, ofHealth);
  const mounts = drawMounts(dice, name, 'deploy' in identity);
  const grants = drawGrants(dice, image !== 'checked' && !process.user);
  return {
    image,
    environment,
    ...identity,
    ...process,
    ...mounts,
    ...grants,
    ...restarts,
    ...stops,
    ...health,
  };
}

function drawIdentity(dice: Dice, name: string, isJob: boolean): Keys {
  if (!isJob && dice.oneIn(6)) return { deploy: { replicas: 2 } };
  return {
    ...dice.sometimes(4, { hostname: `${name}-host`, environment: { IS_NAMED: 1 } }),
    ...dice.sometimes(5, { container_name: `the-${name}` }),
  };
}

function drawProcess(dice: Dice, image: string): Keys {
  const commands: Keys[] = [
    { command: ['probe', 'a b', '', '$$HOME', '${SHADE}'] },
    { command: `probe 'single $$X' "double \\" quote" a\\ b \${QUOTED} #x` },
    { entrypoint: ['probe', 'own'] },
    { entrypoint: 'probe own', command: 'then  these' },
    { entrypoint: '', command: 'probe bare' },
    { entrypoint: [''], command: ['probe'] },
    { entrypoint: [], command: ['probe'] },
    { command: ['sh', '-c', 'exec probe "$$NAME"'], entrypoint: null },
    ...(image === 'server' ? [{ command: '' }, { command: [] }] : []),
  ];
  const limit = dice.sometimes(
    6,
    { ulimits: { nofile: { soft: 500, hard: 900 } } },
    { ulimits: { nofile: 700 } },
  );
  const variables = [
    { COLOUR: 'own' },
    { COLOUR: null, SHADE: null },
    { SIZE: '', 'a.b': 'x=y' },
    { HOME: '/owned', LINES_OF: 'a\nb' },
  ];

  return {
    ...dice.sometimes(2, ...commands),
    ...dice.sometimes(
      2,
      ...['', 'root', 'app', '999', '1234', '1234:55', 'app:staff', '0:999'].map((user) => ({
        user,
      })),
    ),
    ...dice.sometimes(6, { group_add: ['staff'] }, { group_add: [71] }),
    ...dice.sometimes(8, { cap_drop: ['ALL'] }, { cap_drop: ['DAC_OVERRIDE'] }),
    ...dice.sometimes(4, { working_dir: '/tmp' }, { working_dir: '/new/place' }),
    ...dice.sometimes(
      3,
      { env_file: 'common.env' },
      { env_file: [{ path: 'absent.env', required: false }] },
    ),
    ...dice.sometimes(5, { init: true }),
    ...dice.sometimes(5, { stdin_open: true }),
    ...dice.sometimes(6, { shm_size: '8m' }),
    ...dice.sometimes(
      6,
      { extra_hosts: ['outside:10.9.8.7'] },
      { extra_hosts: { outside: '10.9.8.6' } },
    ),
    ...limit,
    environment: { ...dice.sometimes(2, ...variables), ...(limit.ulimits && { HAS_LIMIT: 1 }) },
  };
}

/** Replicas start together, so they get no volume whose listing would depend on who is first. */
function drawMounts(dice: Dice, name: string, hasReplicas: boolean): Keys {
  const unshared = [
    [],
    ['/data'],
    [`./${name}:/conf:ro`],
    ['./single.conf:/conf/default:ro'],
    [{ type: 'tmpfs', target: '/data' }],
  ];
  const own = [
    [`${name}:/data`],
    [`${name}:/data:nocopy`],
    [`${name}:/owned:ro`],
    [`${name}:/data`, '/data/inner'],
    [`./${name}:/data`],
    [`./${name}:/conf`, `${name}:/owned`],
    [`./absent-${name}:/data`],
    [{ type: 'volume', source: name, target: '/data', volume: { nocopy: true } }],
  ];
  return {
    volumes: structuredClone(dice.pick<unknown[]>(hasReplicas ? unshared : [...unshared, ...own])),
    ...dice.sometimes(5, { tmpfs: '/scratch' }, { tmpfs: ['/scratch:mode=755,uid=999'] }),
  };
}

/** Docker 20.10 cannot give a config an owner in a container with a `user`. Compose cannot write one to a read-only root. */
function drawGrants(dice: Dice, isRoot: boolean): Keys {
  const owned = { source: 'inline', target: '/settings/own', uid: '999', gid: '50', mode: 0o440 };
  return {
    ...dice.sometimes(
      6,
      { secrets: ['granted'] },
      { secrets: [{ source: 'granted', target: 'other' }] },
    ),
    ...dice.sometimes(
      3,
      { read_only: true },
      { configs: [{ source: 'inline', target: '/settings' }] },
      { configs: [{ source: 'single', target: '/settings' }] },
      isRoot ? { configs: [owned] } : {},
    ),
  };
}

/** Compose does not wait for the restart of a job that it has seen fail, so a job does not crash. */
function drawRestarts(dice: Dice, isJob: boolean): Keys {
  if (isJob) return {};

  const policy = dice.sometimes(
    2,
    ...['always', 'unless-stopped', 'on-failure', 'on-failure:2'].map((restart) => ({ restart })),
  );
  const crashes = { CRASHES: dice.int(1, 3), STATUS: dice.pick([0, 1, 1, 70]) };
  return { ...policy, environment: dice.sometimes(policy.restart ? 3 : 40, crashes) };
}

/** A slow stop takes 4 s, which the default period allows. */
function drawStops(dice: Dice): Keys {
  const onStop = dice.pick(['exit', 'exit', 'exit', 'slow', 'ignore', 'default']);
  const isCutShort = onStop === 'slow' ? dice.oneIn(2) : onStop !== 'exit';
  return {
    environment: { ON_STOP: onStop, ...dice.sometimes(3, { STOP_STATUS: 3 }) },
    ...dice.sometimes(
      3,
      { stop_signal: 'SIGUSR2' },
      { stop_signal: 'TERM' },
      { stop_signal: 'SIGINT' },
    ),
    ...(isCutShort && { stop_grace_period: '2s' }),
  };
}

function drawHealth(dice: Dice, image: string): Keys {
  const slowStart = { environment: { DELAY: 6 } };
  const hasty = { test: LISTENS, interval: '1s', retries: 2 };
  if (dice.oneIn(25))
    return { healthcheck: { ...hasty, test: dice.pick(['exit 1', ['CMD', 'absent']]) } };

  return {
    environment: { DELAY: dice.pick([0, 0, 1]) },
    ...dice.sometimes(2, { expose: [7000] }, { ports: ['7000'] }),
    ...dice.sometimes(
      2,
      { healthcheck: { test: LISTENS, ...PATIENT } },
      { healthcheck: { test: ['CMD', ...LISTENS.split(' ')], ...PATIENT } },
      { healthcheck: { test: ['CMD-SHELL', 'nc -z 127.0.0.1 $$1', 'name', '7000'], ...PATIENT } },
      { healthcheck: { test: `[ -n "$$NAME" ] && ${LISTENS}`, ...PATIENT } },
      { healthcheck: hasty, ...slowStart },
      { healthcheck: { ...hasty, start_period: '1m' }, ...slowStart },
      { healthcheck: image === 'checked' ? { interval: '1s' } : { test: ['NONE'] } },
      { healthcheck: { disable: true } },
    ),
  };
}

/** A service that crashes has no dependent that waits for its health, since Compose then races with the restart. */
function drawDependencies(dice: Dice, services: Record<string, Keys>): void {
  const entries = Object.entries(services);
  for (const [at, [name, { environment, healthcheck, image }]] of entries.slice(0, -1).entries()) {
    const isDisabled = healthcheck?.disable || healthcheck?.test?.[0] === 'NONE';
    const hasCheck = !isDisabled && (healthcheck?.test || image === 'checked');
    const ofMember = hasCheck && !environment.CRASHES ? 'service_healthy' : 'service_started';
    const condition = environment.IS_JOB ? 'service_completed_successfully' : ofMember;

    const [, dependent] = dice.pick(entries.slice(at + 1));
    if (environment.IS_JOB || !dice.oneIn(3))
      dependent.depends_on = { ...dependent.depends_on, [name]: { condition } };
  }
}

function drawNetworks(dice: Dice, services: Record<string, Keys>): void {
  const choices = [
    ['front'],
    ['back'],
    ['front', 'back'],
    ['default'],
    { front: { aliases: ['common'] } },
    { back: { aliases: ['common'] }, default: null },
  ];
  for (const [name, service] of Object.entries(services)) {
    service.networks = dice.pick(choices);
    if (name !== 'db' && !services.db!.deploy && dice.oneIn(5)) service.links = ['db:linked'];
  }
}
