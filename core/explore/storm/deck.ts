/** Draws the faults, commands and pauses of storms. It knows kinds of faults, and no bug. */

import { RandomStream } from '../../kernel/random.ts';
import { KIND } from '../../machine/kinds.ts';
import { type FaultDefinition, faultLasts } from '../../plugin/define.ts';
import type { Registry } from '../../plugin/registry.ts';
import { areBuiltIn, STEP_WORDS } from '../../plugin/reserved.ts';
import type { Dice, OperatorCommand } from '../../plugin/storms.ts';
import type { Nemesis } from '../../scenario/nemesis.ts';
import { microsOf } from './budget.ts';
import { type Aim, NoTarget, StormDice, type Targets } from './dice.ts';
import { durationOf, IF_POSSIBLE, type Move, type Plain, RESTART, waitOf } from './storm.ts';

type Range = readonly [minMs: number, maxMs: number];

/** Shorter than any time-out, as long as a session, as long as a call, longer than most. */
const BRIEF: Range = [50, 3_000];
const SESSION: Range = [3_000, 15_000];
const CALL: Range = [15_000, 70_000];
const LONG: Range = [70_000, 150_000];
const LASTS = [BRIEF, SESSION, SESSION, SESSION, CALL, CALL, CALL, LONG];
const GAPS = [BRIEF, BRIEF, BRIEF, SESSION, SESSION, CALL];
const LAST_GAPS = [BRIEF, SESSION, SESSION, CALL, CALL];

/** Faults that are drawn twice as often, as partitions and the user's own are. They can also wait in a host for a call or an event. */
const HARD: readonly string[] = ['kill', 'power-off', 'pause'];
const CALLS = ['fsync', 'fsync', 'rename', 'write', 'send'];

export class Deck {
  /** Those that can strike this cluster. */
  readonly kinds: readonly string[];

  constructor(
    private readonly registry: Registry,
    private readonly targets: Targets,
    private readonly commands: readonly OperatorCommand[],
    { kinds, except }: Pick<Nemesis, 'kinds' | 'except'>,
  ) {
    const all = new Set([...registry.faults.keys(), ...commands.map(({ kind }) => kind)]);
    this.kinds = [...all].filter(
      (kind) =>
        (kinds?.includes(kind) ?? true) &&
        !except?.includes(kind) &&
        this.fault(kind, new RandomStream(0, kind)),
    );
  }

  /** A storm uses few kinds, so that they meet each other often. */
  hand(random: RandomStream): readonly string[] {
    const weighted = this.kinds.flatMap((kind) => {
      const plugin = this.registry.faults.get(kind)?.plugin;
      const isUsers = plugin !== undefined && !areBuiltIn([plugin]);
      return isUsers || HARD.includes(kind) || kind === 'partition' ? [kind, kind] : kind;
    });
    return [...new Set(random.shuffle(weighted))].slice(0, random.int(2, 4));
  }

  /** Undefined if the fault has nothing to strike. */
  fault(kind: string, random: RandomStream, aim: Aim = {}): Move | undefined {
    const piece = this.registry.faults.get(kind);
    if (!piece) return random.pick(this.commands.filter((command) => command.kind === kind));
    const { definition, plugin } = piece;
    const dice = new StormDice(random, this.targets, aim);
    const roles = [...this.registry.roles].flatMap(([role, one]) =>
      one.plugin === plugin ? role : [],
    );
    try {
      const options = definition.draw ? definition.draw(dice) : byExample(definition, dice, roles);
      if (!options) return undefined;
      const lasts = faultLasts(definition) && { for: durationOf(msIn(LASTS, random)) };
      const step = { fault: kind, ...options, ...lasts, [IF_POSSIBLE]: true };
      return { kind, step, victims: dice.victims };
    } catch (error) {
      if (error instanceof NoTarget) return undefined;
      throw error;
    }
  }

  /** The next fault after `before`, with what leads up to it. */
  next(hand: readonly string[], before: Move | undefined, random: RandomStream): Move[] {
    const kind = random.pick(hand);
    const chance = (percent: number) => random.chance(percent * 10_000);
    const again = before && chance(40) ? aimOf(before) : {};
    // Faults that overlap are the point, so most begin before the last one ends.
    const lastsMs = microsOf(before?.step.for) / 1_000;
    const gaps = lastsMs > 0 && chance(60) ? [[1, Math.ceil(lastsMs * 0.7)] as const] : GAPS;
    const lead = before && !chance(15) ? [waitOf(msIn(gaps, random))] : [];
    const restart = before && chance(lastsMs > 0 ? 15 : 50) ? [RESTART] : [];
    const target = random.pick(this.targets.roles);
    if (before && target.states.length > 0 && chance(25)) {
      const aim = { role: target.role, state: random.pick(target.states) };
      const fault = this.fault(kind, random, aim);
      const until = { wait: { event: KIND.state, ...aim }, within: '15s', [IF_POSSIBLE]: true };
      return fault ? [...restart.flatMap((one) => [...lead, one]), { step: until }, fault] : [];
    }
    const fault = this.fault(kind, random, again);
    if (!fault) return [];
    const trap = { call: random.pick(CALLS), nth: random.int(1, 6) };
    const armed = chance(20) && asTrap(fault, { [random.pick(['before', 'after'])]: trap });
    const start = restart.flatMap((one) => [one, waitOf(msIn(GAPS, random))]);
    return [...lead, ...start, armed || fault];
  }

  retimed(move: Move, random: RandomStream): Move {
    if (move.isOwn || move.step.for === undefined) return move;
    return { ...move, step: { ...move.step, for: durationOf(msIn(LASTS, random)) } };
  }

  gap(random: RandomStream, isLast = false): Move {
    return waitOf(msIn(isLast ? LAST_GAPS : GAPS, random));
  }
}

/** The fault, waiting for a call or event. Undefined if it cannot wait, or strikes several hosts. */
export function asTrap(fault: Move, trigger: Plain): Move | undefined {
  const { [IF_POSSIBLE]: _, ...step } = fault.step;
  if (!HARD.includes(fault.kind ?? '') || Array.isArray(step.host)) return undefined;
  return { ...fault, step: { ...step, ...trigger, [IF_POSSIBLE]: true } };
}

/** The victim of a fault, by its host or its state. */
function aimOf({ step, victims: [victim] = [] }: Move): Aim {
  if (!victim?.isOne) return { host: victim?.hosts[0], role: victim?.role };
  const selector = Object.values(step)
    .flat()
    .find((value) => / \w/.test(String(value)));
  const [role, state] = String(selector).split(' ').reverse();
  return { role, state };
}

/** With two significant digits. */
function msIn(ranges: readonly Range[], random: RandomStream): number {
  return Number(random.int(...random.pick(ranges)).toPrecision(2));
}

/** For a fault without `draw`: its example, with other targets and choices. `roles`: those of its plugin. */
function byExample({ options, example }: FaultDefinition, dice: Dice, roles: readonly string[]) {
  const drawn = Object.fromEntries(
    Object.entries(example).filter(([key]) => !STEP_WORDS.includes(key)),
  );
  const isSelector = (name: string) => options[name]?.kind === 'selector';
  const target = () => dice.process(...roles);
  for (const [name, type] of Object.entries(options)) {
    const choices = type.schema().enum;
    if (type.kind === 'choice' && Array.isArray(choices)) drawn[name] = dice.pick(choices);
    else if ([drawn[name]].flat().includes('rest') && type.kind === 'list')
      drawn[name] = [dice.host(), 'rest'];
    else if (isSelector(name) && name !== 'process') {
      const { process, host } = target();
      drawn[name] = [host ?? process].flat()[0];
    }
  }
  if (!isSelector('process')) return drawn;
  const { process, host } = target();
  if (isSelector('host')) return { ...drawn, process, host: host ?? process };
  return { ...drawn, process: process.replace(/^each/, 'any') };
}
