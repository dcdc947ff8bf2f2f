/**
 * Decides when a check of a user's plugin can keep its verdict. Its reads of the view are tracked like those of any
 * check, but it may also keep state in a closure, or read what `CheckWorld` does not declare. In doubt it is evaluated.
 */

import type {
  CheckWorld,
  ExpectationDefinition,
  PluginDefinition,
  Verdict,
} from '../../../plugin/declarations/define.ts';
import { isShareable } from '../../../plugin/loading/fresh-plugin.ts';
import { BUILT_IN_PLUGINS, eventKind } from '../../../plugin/loading/reserved.ts';
import type { Truth } from '../../../util/truth.ts';
import type { TimelineHost } from '../timeline.ts';
import type { Reads, ReadTracker } from '../view/reads.ts';
import { PROCESS_KINDS } from '../view/world-view.ts';
import { mayHaveSideEffects } from './side-effects.ts';

/** `fixed` never changes in a run. `tracked` reports its reads, or else says that it is untracked. */
const MEMBERS: Readonly<Record<keyof CheckWorld, 'fixed' | 'tracked'>> = {
  cluster: 'fixed',
  roles: 'fixed',
  saw: 'fixed',
  both: 'fixed',
  test: 'fixed',
  testAll: 'fixed',
  systems: 'fixed',
  hosts: 'fixed',
  groups: 'fixed',
  now: 'tracked',
  windowStart: 'tracked',
  processes: 'tracked',
  processesOn: 'tracked',
  groupsOf: 'tracked',
  lastChange: 'tracked',
  daemonsOn: 'tracked',
  isPowered: 'tracked',
  addressOf: 'tracked',
  linkRules: 'tracked',
  reaches: 'tracked',
  leads: 'tracked',
  clockOf: 'tracked',
  isAmong: 'tracked',
  targets: 'tracked',
  count: 'tracked',
  measure: 'tracked',
  endOf: 'tracked',
  diskFault: 'tracked',
  diskFaults: 'tracked',
  events: 'tracked',
  eventsOfRun: 'tracked',
  last: 'tracked',
  any: 'tracked',
  all: 'tracked',
};

/** The state in the closures of the user's plugins. It can change whenever their code runs on the timeline. */
export class UserState {
  revision = 0;

  /** Create it before any check is watched, so that it learns of each event first. */
  constructor(timeline: TimelineHost, plugins: readonly PluginDefinition[]) {
    const own = plugins.filter(({ name }) => !BUILT_IN_PLUGINS.includes(name));
    // Faults and heals notify every watcher.
    if (own.length > 0) timeline.watch(new Set(own.flatMap(handledKinds)), () => this.changed());
  }

  changed(): void {
    this.revision += 1;
  }
}

function handledKinds({ name, invariants = {}, measures = {}, roles = {} }: PluginDefinition) {
  const handlers = [
    ...Object.values(invariants).flatMap(({ on, background = {} }) => [on, background]),
    ...Object.values(measures).map(({ on }) => on),
    ...Object.values(roles).map(({ membership }) => membership?.on ?? {}),
  ];
  const kinds = handlers.flatMap(Object.keys).map((key) => eventKind(name, key));
  const hasOnChange = Object.values(measures).some(({ onChange }) => onChange);
  return hasOnChange ? [...kinds, ...PROCESS_KINDS] : kinds;
}

export class UserCheck {
  private isDoubted: boolean;
  private readsView = false;
  private stateRevision = -1;
  /** How often it was asked for its verdict since anything changed. */
  private repeats = 0;
  private lastVerdict = '';

  constructor(
    plugin: PluginDefinition,
    { check, furtherProbes, probes }: ExpectationDefinition,
    private readonly state: UserState,
  ) {
    // A plugin that is not loaded anew for each process shares its closures with the programs on the hosts.
    this.isDoubted =
      !isShareable(plugin) ||
      !!furtherProbes ||
      mayHaveSideEffects(String(check), Object.keys(MEMBERS));
    this.readsView = probes !== undefined;
  }

  /** Returns the world to give to the check. Whatever else it takes from there than a member of `CheckWorld` is untracked. */
  guard<W extends CheckWorld>(world: W, tracker: ReadTracker): W {
    const guarded: W = new Proxy(world, {
      get: (_, key, receiver) => {
        const isKnown = receiver === guarded && Object.hasOwn(MEMBERS, key);
        if (!isKnown) {
          tracker.untracked();
          return Reflect.get(world, key, receiver);
        }
        this.readsView ||= MEMBERS[key as keyof CheckWorld] === 'tracked';
        const value = Reflect.get(world, key);
        return typeof value === 'function' ? value.bind(world) : value;
      },
    });
    return guarded;
  }

  /** Calls `evaluate` unless the last verdict still stands. */
  refresh(reads: Reads, evaluate: () => Verdict<Truth>): void {
    const { state } = this;
    // A check that reads nothing that changes must get its answer from elsewhere.
    const isDue = this.isDoubted || !this.readsView || !reads.areCurrent;
    const isRepeat = !isDue && this.stateRevision === state.revision;
    this.repeats = isRepeat ? this.repeats + 1 : 0;
    // A getter could still hide state, so some repeats are evaluated too: the first, the second, the fourth and so on.
    if (isRepeat && !Number.isInteger(Math.log2(this.repeats))) return;
    const verdict = evaluate();
    const text = this.isDoubted ? '' : reads.include(() => comparable(verdict));
    const hasChanged = text !== this.lastVerdict;
    this.lastVerdict = text;
    this.isDoubted ||= isRepeat && hasChanged;
    if (isDue || hasChanged) state.changed();
    this.stateRevision = state.revision;
  }
}

/** Also reads the fields that may be getters, so that their reads are tracked. */
function comparable({
  holds,
  saw,
  absent,
  holdsOn,
  isFinal,
  doubt,
  evidence,
}: Verdict<Truth>): string {
  return [holds, saw, absent, holdsOn, isFinal, doubt?.meant, evidence?.length]
    .map(String)
    .join('\n');
}
