/**
 * Compares the options, variables and commands with which each daemon starts in OLD and in NEW.
 *
 * A "launch" is how a daemon's scripts start its JVM. A "variant" is one path through the branches of those scripts
 * (see script-variants.ts), and is compared by the variables that it leaves set.
 */

import { isDeepStrictEqual } from 'node:util';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { JavaLaunch } from '../../core/plugin/declarations/procedure.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { type LaunchOptions, launchOptions } from '../../core/stdlib/java/index.ts';
import { type DaemonLaunch, javaVariablesOf, launchOf } from './launches.ts';
import { AS_WRITTEN } from './script-variants.ts';
import { inherited, type ScriptEffect, SOURCED, type Variables } from './scripts.ts';

/** The daemons of a role with the same launch in OLD, and the same in NEW. */
export interface LaunchedDaemons {
  readonly role: string;
  readonly hosts: readonly string[];
  readonly launch: JavaLaunch;
}

export interface LaunchChange {
  /**
   * `options` is the JVM's full option list. An `overridden` variable has options, but another variable takes
   * precedence.
   */
  readonly kind: 'options' | 'variable' | 'overridden' | 'commands';
  /** The variable or the script. For `options`, the variable that gives the heap on both sides, or else empty. */
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly scripts: readonly string[];
  /** Undefined if no daemon gets the change. */
  readonly daemons?: LaunchedDaemons | undefined;
  /** The variant of the scripts in which it shows. */
  readonly variant: Variant;
}

interface Variant {
  readonly old: Variables;
  readonly next: Variables;
  /** True if the simulated shell did not choose this branch. */
  readonly isForced: boolean;
}

interface Pair extends LaunchedDaemons {
  readonly old: ScriptEffect;
  readonly next: ScriptEffect;
}

/** Variables such as `JAVA_HOME` and `CLASSPATH`. They take effect without an `export`, so only their values matter. */
const SYSTEM_VARIABLE = /^JAVA|PATH$/;

/**
 * Lists the changes to all launches. A variable that supplies Java options is normally compared only as part
 * of the JVM's full option list, so moving an option between such variables need not be a change. It is listed by
 * itself if its options reach no daemon (`overridden`), or if NEW drops its inherited value.
 */
export function compareLaunches(
  old: readonly DaemonLaunch[],
  next: readonly DaemonLaunch[],
  cluster: LoadedCluster,
): LaunchChange[] {
  const pairs = next.flatMap((daemons) => pairsOf(daemons, old, cluster));
  const javaVariables = new Set(pairs.flatMap(({ launch }) => javaVariablesOf(launch)));
  const effectiveVariables = new Set(pairs.flatMap(countedVariables));
  const changes: LaunchChange[] = [];

  for (const pair of pairs) {
    changes.push(...optionChanges(pair));
    for (const change of compareEffects(pair.old, pair.next, pair.launch.ownVariables)) {
      const { name, after } = change;
      if (!javaVariables.has(name)) {
        const isForOtherPrograms = pair.launch.otherVariables?.test(name);
        changes.push({ ...change, daemons: isForOtherPrograms ? undefined : pair });
      } else if (after !== undefined && !effectiveVariables.has(name) && hasOwnWords(name, after)) {
        changes.push({ ...change, kind: 'overridden' });
      } else if (dropsInheritedOptions(change, pair.launch)) {
        changes.push({ ...change, before: inherited(name), after: '', daemons: pair });
      }
    }
  }

  return changes;
}

/** The inherited value is not among the compared options, so its loss must be reported separately. */
function dropsInheritedOptions(
  { name, before = '', after }: LaunchChange,
  launch: JavaLaunch,
): boolean {
  if (after === undefined || !javaVariablesOf(launch).includes(name)) return false;
  return before.includes(inherited(name)) && !after.includes(inherited(name));
}

/** @param ownVariables matches variables that have an effect themselves, even if they also feed other variables */
export function compareEffects(
  old: ScriptEffect,
  next: ScriptEffect,
  ownVariables?: RegExp,
): LaunchChange[] {
  const scripts = Object.keys({ ...old.commands, ...next.commands });
  const changes = commandChanges(scripts, old, next);

  for (const variant of variantsOf(old, next)) {
    for (const name of Object.keys({ ...variant.old, ...variant.next })) {
      const before = variant.old[name];
      const after = variant.next[name];
      const change: LaunchChange = { kind: 'variable', name, before, after, scripts, variant };

      const isReadDirectly = SYSTEM_VARIABLE.test(name) || ownVariables?.test(name);
      const differs = isReadDirectly ? before !== after : mayChangeEnvironment(change, old, next);
      if (differs) changes.push(change);
    }
  }

  return changes;
}

function commandChanges(
  scripts: readonly string[],
  old: ScriptEffect,
  next: ScriptEffect,
): LaunchChange[] {
  return scripts.flatMap((name) => {
    const before = old.commands[name] || undefined;
    const after = next.commands[name] || undefined;
    if (before === after) return [];

    const variant = { old: {}, next: {}, isForced: false };
    return { kind: 'commands', name, before, after, scripts, variant };
  });
}

/** Whether a variable's value or its `export` changes. A helper variable counts only through those that it feeds. */
function mayChangeEnvironment(
  { name, before, after }: LaunchChange,
  old: ScriptEffect,
  next: ScriptEffect,
): boolean {
  const isHelper =
    (before === undefined || old.helpers.includes(name)) &&
    (after === undefined || next.helpers.includes(name));
  if (isHelper) return false;

  return before !== after || old.exported.includes(name) !== next.exported.includes(name);
}

/**
 * Pairs NEW's daemons with the launches that their hosts had in OLD. A daemon on a new host is compared with an old one
 * of its role, preferably one with the same variables. A new role gives no pair.
 */
function pairsOf(
  next: DaemonLaunch,
  oldLaunches: readonly DaemonLaunch[],
  cluster: LoadedCluster,
): Pair[] {
  const { role } = next;
  const peers = oldLaunches.filter((old) => old.role === role);
  const nearest =
    peers.find(({ variants }) => isDeepStrictEqual(variants, next.variants)) ?? peers[0];
  const launch = launchOf(next, cluster);
  if (!nearest || !launch) return [];

  const oldLaunchOn = (name = '') => peers.find(({ hosts }) => hosts.includes(name)) ?? nearest;
  return groupBy(next.hosts, (name) => String(peers.indexOf(oldLaunchOn(name)))).map((hosts) => ({
    role,
    hosts,
    launch,
    next,
    old: oldLaunchOn(hosts[0]),
  }));
}

/**
 * Pairs the script variants of OLD and NEW. A branch that only one side has is paired with the other side's unmodified
 * script. Empty if the shell cannot run one side.
 */
function variantsOf({ variants: old }: ScriptEffect, { variants: next }: ScriptEffect): Variant[] {
  const [oldAsWritten, newAsWritten] = [old[AS_WRITTEN], next[AS_WRITTEN]];
  if (!oldAsWritten || !newAsWritten) return [];
  return Object.keys({ ...old, ...next }).map((id) => ({
    old: old[id] ?? oldAsWritten,
    next: next[id] ?? newAsWritten,
    isForced: id !== AS_WRITTEN,
  }));
}

function optionChanges(pair: Pair): LaunchChange[] {
  const { launch } = pair;
  return variantsOf(pair.old, pair.next).flatMap((variant) => {
    const [oldOptions, newOptions] = [
      optionsOf(launch, variant.old),
      optionsOf(launch, variant.next),
    ];
    const [before, after] = [oldOptions.words.join(' '), newOptions.words.join(' ')];
    if (before === after && variant.old.JAVA_HOME === variant.next.JAVA_HOME) return [];

    const hasHeapOption = [oldOptions, newOptions].some(
      ({ heapVariable, words }) => !heapVariable && words.some((word) => word.startsWith('-Xmx')),
    );
    const name = hasHeapOption ? '' : (newOptions.heapVariable ?? oldOptions.heapVariable ?? '');

    return {
      kind: 'options',
      name,
      before,
      after,
      scripts: launch.scripts,
      daemons: pair,
      variant,
    };
  });
}

/** The variables that contribute to the JVM's options in at least one variant of NEW. */
function countedVariables({ launch, next }: Pair): string[] {
  return unique(
    Object.values(next.variants).flatMap((variables) => optionsOf(launch, variables).sources),
  );
}

/**
 * Returns the JVM options, assuming that their variables inherit nothing. Adds one placeholder per option list that a
 * missing script may set.
 */
function optionsOf(launch: JavaLaunch, variables: Variables): LaunchOptions {
  const placeholders = [SOURCED, ...javaVariablesOf(launch).map(inherited)];
  const get = (name: string) => withoutWords(placeholders, variables[name] ?? '');
  const options = launchOptions(launch, { get });
  const sourced = launch.options.filter((names) =>
    names.every((name) => variables[name]?.includes(SOURCED)),
  );
  return { ...options, words: [...options.words, ...sourced.map(() => SOURCED)] };
}

function hasOwnWords(name: string, value: string): boolean {
  return withoutWords([SOURCED, inherited(name)], value) !== '';
}

function withoutWords(words: readonly string[], value: string): string {
  return value
    .split(/[ \t\n]+/)
    .filter((word) => word !== '' && !words.includes(word))
    .join(' ');
}

/** Whether a daemon that reads the script must restart for its change. */
export function needsRestart(
  changes: readonly LaunchChange[],
  script: string,
  { role, hosts: [host = ''], launch }: LaunchedDaemons,
): boolean {
  const scriptChanges = changes.filter(({ scripts }) => scripts.includes(script));
  // A script that the daemon does not run itself can still give it a class path.
  if (!launch.scripts.includes(script))
    return scriptChanges.some(({ kind, daemons }) => daemons && kind !== 'options');
  return scriptChanges.some(
    ({ daemons }) => daemons?.role === role && daemons.hosts.includes(host),
  );
}
