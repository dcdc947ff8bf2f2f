/** Takes from each step of a storm the options, hosts and time that the failure does not need. */

import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import {
  createWaitAction,
  formatStormDuration,
  parseMicrosOrZero,
  type StormAction,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { EACH_SELECTOR, withListedHosts, withoutHost } from './host-sets.ts';
import type { SmallestStorm } from './smallest-storm.ts';
import { isFault, withoutKey } from './step-edits.ts';

/** No duration is halved to less than this, or than half a failover. That would save little, and rarely works. */
const MIN_DURATION_MS = 5_000;
/** How many faults of a kind are drawn to learn which options storms leave out. */
const SAMPLE_SIZE = 40;

export async function simplifySteps(best: SmallestStorm): Promise<void> {
  for (const simplify of [dropOptions, dropTrigger, dropHosts, shorten]) {
    for (let at = best.storm.actions.length - 1; at >= 0; at--) {
      const action = best.storm.actions[at];
      if (action && !action.isOwn) await simplify(best, at);
    }
  }
}

async function dropOptions(best: SmallestStorm, at: number): Promise<void> {
  if (isCheckedDuring(best, at)) return;

  for (const option of removableOptions(best.storm.actions[at]!, best.subject))
    await tryAction(best, at, withoutKey(best.storm.actions[at]!, option));
}

/**
 * A fault can be harsher without an option: it may hit every host, or destroy what no service can do without. So
 * selectors stay, and so does an option that the fault's own `draw` never leaves at its default.
 */
function removableOptions(
  { step }: StormAction,
  { registry, generator }: ScenarioUnderTest,
): string[] {
  if (step.heal) return ['roles'];

  const kind = String(step.fault);
  const definition = registry.faults.get(kind)?.definition;
  if (!definition) return [];
  // The other options say which call it is.
  if (definition.isAtCall) return ['nth'];

  const samples = Array.from({ length: SAMPLE_SIZE }, (_, seed) =>
    generator.fault(kind, new RandomStream(seed, kind)),
  ).flatMap((fault) => (fault ? [fault.step] : []));

  return Object.entries(definition.options).flatMap(([name, type]) => {
    const isOptional = type.optional || type.default !== undefined;
    const isSelector = type.kind === 'selector' || name === 'between';
    const isDrawnWithout = samples.some(
      ({ [name]: value }) => value === undefined || String(value) === (type.default ?? 'false'),
    );
    return isOptional && !isSelector && isDrawnWithout ? name : [];
  });
}

/** Replaces `before` or `after`, and the wait for it, by nothing, or a call by a delay of about the same length. */
async function dropTrigger(best: SmallestStorm, at: number): Promise<void> {
  const { storm, result } = best.trial;
  const fault = storm.actions[at]!;
  if (!isFault(fault) || !(fault.step.before || fault.step.after)) return;

  const plainFault = { ...withoutKey(withoutKey(fault, 'before'), 'after'), link: undefined };
  const isAwaited = fault.link !== undefined && storm.actions[at + 1]?.link === fault.link;
  const actions = storm.actions.toSpliced(at, isAwaited ? 2 : 1, plainFault);
  if ((await best.tryChange({ actions })) || !isAwaited) return;

  // An event tells the reader what has to happen first, and a delay does not.
  if (fault.step.after?.event) return;

  // A delay to the millisecond would still hit the call, but hide that the call matters.
  const wait = result.steps.find(({ path }) => path === `${at + 2}`);
  const delayMs = wait ? Math.ceil((wait.endMs - wait.startMs) / 1_000) * 1_000 : 0;
  if (delayMs > 0)
    await best.tryChange({ actions: actions.toSpliced(at, 0, createWaitAction(delayMs)) });
}

async function dropHosts(best: SmallestStorm, at: number): Promise<void> {
  const current = () => best.storm.actions[at]!;
  if (!current().step.fault || isCheckedDuring(best, at)) return;

  const choices = best.trial.coverage?.choices.filter(({ step }) => step === `${at + 1}`) ?? [];
  const selected = choices.flatMap(({ hosts }) => hosts);
  for (const { name } of best.subject.cluster.hosts) {
    const smaller = withoutHost(withListedHosts(current(), selected), name);
    if (smaller) await tryAction(best, at, smaller);
  }

  const { step } = current();
  if (typeof step.process !== 'string' || Array.isArray(step.host)) return;
  const process = step.process.replace(EACH_SELECTOR, '');
  if (process !== step.process)
    await tryAction(best, at, { ...current(), step: { ...step, process } });
}

async function shorten(best: SmallestStorm, at: number): Promise<void> {
  const action = best.storm.actions[at]!;
  const key = action.step.wait ? 'wait' : 'for';
  // The limit of a check counts from the end of its wait, so a shorter wait would demand a faster recovery.
  if (best.storm.actions[at + 1]?.phase) return;

  const failoverMs = best.subject.own?.pace.failoverMs ?? Infinity;
  const halfMs = parseMicrosOrZero(action.step[key]) / 2_000;
  if (halfMs < Math.min(MIN_DURATION_MS, failoverMs / 2)) return;

  const unitMs = halfMs > 1_000 ? 1_000 : 100;
  const duration = formatStormDuration(Math.ceil(halfMs / unitMs) * unitMs);
  const shorter = { ...action, step: { ...action.step, [key]: duration } };
  if (await tryAction(best, at, shorter)) await shorten(best, at);
}

/** The service must survive such a fault only as it was drawn. A part of a partition can be worse than all of it. */
function isCheckedDuring({ storm }: SmallestStorm, at: number): boolean {
  const next = storm.actions.slice(at).find(({ loss, step }) => loss || step.heal === 'everything');
  return next?.loss !== undefined;
}

function tryAction(best: SmallestStorm, at: number, action: StormAction): Promise<boolean> {
  return best.tryChange({ actions: best.storm.actions.with(at, action) });
}
