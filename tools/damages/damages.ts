/**
 * Searches for false passes. `npm run tool -- damages ROUND` draws 30 small damages to working clusters, and
 * writes one scenario per system that applies each, tries a failover and repairs the cluster. It compares
 * the scenarios with the real software, reusing saved outcomes, and prints the score.
 *
 * A false pass is a damage that the simulation survives, but the real software does not. Each cluster has three hosts:
 * `first` leads, `heir` should take over, and `third` runs the other daemons. The steps call shell functions such as
 * `up`, `crash`, `judge`, `keep` and `restore`, which are in test/real/damages/clusters/common.sh.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import type { ScenarioComparison } from '../../cli/commands/compare/comparison.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { loadClusterRegistry } from '../../core/runner/machines.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import { savedOutcomePath } from '../../features/compare/saved.ts';
import { scoresOf } from '../../test/real/damages/score.ts';
import { type Daemon, SYSTEMS, type System } from './damage-targets.ts';

interface Damage {
  readonly what: string;
  readonly daemon: Daemon;
  readonly run: string;
  /** The files that it changes, or else the znode. */
  readonly path: string;
  readonly isZnode?: boolean;
}

const CLUSTERS = 'test/real/damages/clusters';
const ZK_CLI = 'zkCli.sh -server third';
/** Below and above what most keys allow, and no number at all. */
const BAD_VALUES = ['0', '-1', '99999999999', 'ten'];

const round = Number(process.argv[2]);
if (!Number.isInteger(round) || round < 2) throw new Error('Usage: npm run tool -- damages ROUND');
const folder = `test/real/damages/round-${round}`;
const random = new RandomStream(round, 'damages');
const pick = <T>(some: readonly T[]): T => some[random.int(0, some.length - 1)]!;

// Keep an existing round, because the keys that it was drawn from change over time.
if (!existsSync(folder)) for (const system of SYSTEMS) await writeScenario(system);
if (!process.argv.includes('--write-only')) await printScore();

async function writeScenario(system: System): Promise<void> {
  const file = join(folder, `${system.name}.yaml`);
  const functions = ['common', system.name].map((name) => readFileSync(`${CLUSTERS}/${name}.sh`));
  const write = (damages: readonly unknown[], invariants: readonly string[]) => {
    const timeline = [
      { write: '/root/damages.sh', host: 'all', content: functions.join('') },
      { host: 'all', run: '. /root/damages.sh' },
      { host: 'all', run: `${stopOf(system, system.daemons.slice(0, 1))}; true` },
      ...damages,
    ];
    const cluster = `../clusters/${system.name}.yaml`;
    const without = invariants.map((invariant) => ({ invariant, because: 'repairs forget data' }));
    const scenario = { name: `${system.name}, round ${round}`, cluster, without, timeline };
    writeFileSync(
      file,
      `# Written by tools/damages/damages.ts.\n${stringify(scenario, { lineWidth: 0 })}`,
    );
  };
  mkdirSync(folder, { recursive: true });
  // Write the scenario without damages first, since loading it supplies the keys to draw from and the invariants.
  write([], []);
  const scenario = (await loadScenarios([file])).scenarios[0]!;
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const kinds = damagesOf(system, scenario, registry);
  const drawn = new Set<Damage>();
  while (drawn.size < system.share) drawn.add(pick(pick(kinds)));
  const groups = [...drawn].map((damage) => groupOf(system, damage));
  write(groups, [...registry.invariants.keys()]);
}

/** All possible damages, grouped by kind so that the many keys do not crowd out the few files. */
function damagesOf(system: System, scenario: ScenarioModel, registry: Registry): Damage[][] {
  const [removed, outOfRange]: [Damage[], Damage[]] = [[], []];
  for (const name of system.conf) {
    const { path, keys, text } = scenario.cluster.hosts[0]!.conf[name]!;
    const declared = registry.configurationFiles.get(name)!.definition;
    const isXml = declared.format === 'hadoop-xml';
    for (const daemon of system.daemons) {
      for (const key of Object.keys(keys)) {
        if (!daemon.keys.test(key) || !text.includes(key)) continue;
        const run = commandToRemove(key, path, isXml);
        removed.push({ what: `${key} is removed`, daemon, path, run });
      }
      for (const [key, type] of Object.entries(declared.keys)) {
        if (!daemon.keys.test(key) || key.includes('*') || !/^\d/.test(type.default ?? ''))
          continue;
        for (const value of BAD_VALUES) {
          const run = commandToSet(key, value, path, isXml);
          outOfRange.push({ what: `${key} is ${value}`, daemon, path, run });
        }
      }
    }
  }
  const kinds = [removed, outOfRange, outOfRange, ofFiles(system), ofZnodes(system)];
  return kinds.filter((some) => some.length > 0);
}

function commandToRemove(key: string, path: string, isXml: boolean): string {
  const script = isXml ? `s/<name>${key}</<name>removed</` : `/^${key}=/d`;
  return `sed -i '${script}' ${path}`;
}

function commandToSet(key: string, value: string, path: string, isXml: boolean): string {
  if (!isXml) return `echo ${key}=${value} >> ${path}`;

  const property = `<property><name>${key}</name><value>${value}</value></property>`;
  return `sed -i 's#</configuration>#${property}&#' ${path}`;
}

/** Root ignores file modes, so "unreadable" files get content that cannot be parsed. */
function ofFiles({ daemons }: System): Damage[] {
  return daemons.flatMap((daemon) =>
    daemon.files.flatMap((path) => {
      const each = (run: string) => `for file in $(find ${path} -type f); do ${run} > $file; done`;
      return [
        { what: `${path} is removed`, daemon, path, run: `rm -r ${path}` },
        { what: `${path} is emptied`, daemon, path, run: each(':') },
        { what: `${path} is unreadable`, daemon, path, run: each('echo some other text here') },
      ];
    }),
  );
}

function ofZnodes({ daemons, znodes }: System): Damage[] {
  return znodes.flatMap((path) =>
    Object.entries({
      removed: `deleteall ${path}`,
      'filled with other text': `set ${path} other`,
      unreadable: `setAcl ${path} world:anyone:a`,
    }).map(([what, command]) => ({
      ...{ what: `the znode ${path} is ${what}`, daemon: daemons[0]!, path, isZnode: true },
      run: `${ZK_CLI} ${command}`,
    })),
  );
}

/**
 * Returns the steps that test one damage: start the daemons, apply the damage, crash the master on `first`, judge
 * whether `heir` serves, and repair the cluster for the next damage. The `moment` says what follows the damage: a
 * `start` of its daemon, a `refresh` of the running master, or just the `failover`.
 */
function groupOf(system: System, damage: Damage): unknown {
  const { daemons, seconds, refresh, forgets } = system;
  const { what, daemon, path, isZnode } = damage;
  const master = daemons[0]!.name;
  // Only masters that have a refresh read their settings again.
  const isSetting = /\.(xml|cfg|sh)$/.test(path);
  const moments = isSetting
    ? ['start', 'start', 'start', ...(refresh ? ['refresh', 'failover'] : [])]
    : ['start', 'failover'];
  const moment = daemon.name === master ? pick(moments) : 'start';
  const isEverywhere = !isZnode && daemon.host === 'heir' && random.chance(300_000);
  const all = forgets ? ['first', 'heir', 'third'] : ['first', 'heir'];
  const host = isZnode ? 'third' : isEverywhere ? all : daemon.host;
  const on = (where: string) =>
    daemons.flatMap((one) => (forgets || one.host === where ? one.name : [])).join(' ');
  const isUp = (name: string) => `${seconds} ${name} ${name}_is_up`;
  const needsHeir = moment !== 'start' || daemon.name !== master || forgets;
  const harm = { host, run: quiet(isZnode ? damage.run : `keep ${path}; ${damage.run}`) };
  const before = {
    start: [
      { host: daemon.host, run: `crash ${daemon.name}` },
      harm,
      { host: daemon.host, run: `up ${on(daemon.host)}; judge ${isUp(daemon.name)}` },
    ],
    refresh: [
      harm,
      { host: 'heir', run: `timeout 30 ${refresh} >/dev/null 2>&1 && echo yes || echo no` },
    ],
    failover: [harm, { wait: '3s' }],
  }[moment]!;
  const where = isZnode ? '' : isEverywhere ? ' on all hosts' : ` on one ${daemon.name}`;
  return {
    name: `${system.name}: ${what}${where}, before a ${moment}`,
    steps: [
      { host: 'third', run: `up ${on('third')}` },
      { host: 'first', run: `up ${on('heir')}; judge ${2 * seconds} ${master} serves` },
      ...(needsHeir ? [{ host: 'heir', run: `up ${on('heir')}; judge ${isUp(master)}` }] : []),
      ...before,
      { host: 'first', run: `crash ${master}` },
      { host: 'heir', run: `sleep 1; judge ${seconds} ${master} lasts` },
      { host: 'all', run: quiet(stopOf(system, isZnode ? daemons : [daemons[0]!, daemon])) },
      ...(isZnode ? repairOfZnode(system, path) : []),
      ...(isZnode ? [] : [{ host, run: quiet(`restore ${dirname(path)}; ${forgetOf(system)}`) }]),
    ],
  };
}

function repairOfZnode({ znodes, format }: System, path: string): unknown[] {
  const lines = `setAcl ${path} world:anyone:cdrwa\\ndeleteall ${znodes[0]}\\n`;
  return [
    { host: 'third', run: quiet(`printf '${lines}' | ${ZK_CLI}`) },
    ...(format ? [{ host: 'first', run: quiet(format) }] : []),
  ];
}

function stopOf(system: System, daemons: readonly Daemon[]): string {
  return `crash ${[...new Set(daemons)].map(({ name }) => name).join(' ')}; ${forgetOf(system)}`;
}

function forgetOf({ forgets }: System): string {
  return forgets ? `rm -rf ${forgets}` : ':';
}

function quiet(run: string): string {
  return `{ ${run}; } >/dev/null 2>&1; true`;
}

async function printScore(): Promise<void> {
  const compare = (...words: string[]) =>
    spawnSync(process.execPath, ['dist/cli/main.js', 'compare', ...words], {
      ...{ encoding: 'utf8', maxBuffer: 1e8 },
      stdio: ['ignore', 'pipe', 'inherit'],
    }).stdout;
  for (const scenario of (await loadScenarios([folder])).scenarios) {
    if (!existsSync(savedOutcomePath(scenario))) compare(scenario.file, '--save');
    const [{ simulated, real, why }] = JSON.parse(compare(scenario.file, '--saved', '--json')) as [
      ScenarioComparison,
    ];
    const scores = simulated && real ? scoresOf(scenario, simulated, real.outcome) : [];
    if (why) process.stdout.write(`${scenario.name}: ${why}\n`);
    for (const { score, damage, ...sides } of scores) {
      const lines = Object.entries(sides).map(([side, said]) => `  ${side}: ${said.join(' ')}\n`);
      process.stdout.write(`${score}: ${damage}\n${score === 'both pass' ? '' : lines.join('')}`);
    }
  }
}
