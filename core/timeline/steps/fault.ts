/**
 * `fault`: injects a fault. The step fails if the fault would have no effect in the current state.
 *
 * A fault's `StepHandle` tracks its life. `beganAt` is set when it takes effect: at once or, if it is armed with a
 * trigger, when that fires. `endedAt` is set when it is healed, at once if it is instantaneous, as `kill` is, or when
 * the processes that it stops have exited. Only a lasting fault needs `heal`. Without `as`, its handle gets a hidden
 * name that starts with NUL, so that `heal: all` finds it.
 */

import { createMessage, msg, type Text } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import { mapValues } from '../../base/util/records.ts';
import { type FaultDefinition, faultLasts } from '../../plugin/declarations/define.ts';
import { withHostsResolved } from '../../plugin/matchers/host-matcher.ts';
import { bindMatchers } from '../../plugin/matchers/verdict.ts';
import { expandOptionPlaceholders } from '../../plugin/values/bound-options.ts';
import { harmsOnlyWhileActive, type SentCommand } from '../../scenario/fault-effects.ts';
import type { Step } from '../../scenario/model.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import type { HostCommand } from '../../simulator/host/control/control.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { encodeEventFilter } from '../actions/event-filter.ts';
import type { FaultInjector, SendControl } from '../actions/fault-injector.ts';
import { FollowingInjector } from '../actions/following-injector.ts';
import { REBOOT_US } from '../actions/shutdowns.ts';
import { untilExited } from '../actions/stopping.ts';
import type { HungStart } from '../actions/supervisor.ts';
import { observeTriggerEnd } from '../assertions/final-checks.ts';
import { observeSelections } from '../assertions/skipped-members.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { affectedHosts } from '../view/affected-hosts.ts';
import type { ActiveFault } from '../view/fault-state.ts';
import { HIDDEN_PREFIX, type StepHandle } from '../view/names.ts';
import { SelectionError } from '../view/selection.ts';
import { INSTANT_US } from '../watch/durations.ts';
import { failOnHungStart } from './hanging.ts';
import { checkMissedEffects } from './missed-effects.ts';
import { planRealCall } from './real-trigger.ts';
import type { RunningStep, StepContext } from './step-context.ts';
import { untilTearableWrite } from './tearable-write.ts';

export async function runFault(running: RunningStep<'fault'>): Promise<StepOutcome> {
  const { context, step, scope } = running;
  try {
    const id = context.nextFaultId(step.as ?? step.fault);
    const hosts = await inject(running, id);
    return { hosts, hit: unique(affectedHosts(id, context.viewSources)) };
  } catch (error) {
    const hasNoEffect = error instanceof StepFailure || error instanceof SelectionError;
    if (!step.orSkip || !hasNoEffect) throw error;
    const { lane } = context.timeline;
    context.missedFaults.add(step);
    lane.emitWorded('timeline/skipped', { fault: step.fault }, { why: error.message });
    const handle = { endedAt: lane.now, wasSkipped: true, heal: () => {} };
    if (step.as !== undefined) scope.names.setHandle(step.as, handle);
    return { skipped: error.message };
  }
}

/** Begins the fault, or arms it if it has a trigger. Returns the hosts that it targets. */
async function inject(running: RunningStep<'fault'>, id: string): Promise<readonly string[]> {
  const { context, step, scope } = running;
  const { definition } = context.registry.faults.get(step.fault)!;
  const { timeline } = context;

  const sent: SentCommand[] = [];
  const send = (host: string, control: HostCommand) => {
    sent.push({ host, control });
    timeline.send(host, control);
  };

  const injector = createInjector(running, id, send);
  const options = boundOptions(step, definition, injector);
  const tornHosts = step.armed ? [] : (definition.tornHosts?.(injector, options) ?? []);
  if (tornHosts.length > 0) await untilTearableWrite(context, tornHosts);

  const noEffectReason = definition.noEffect?.(injector, options);
  if (noEffectReason !== undefined) {
    const message = msg`[fault-would-no] the fault \`${step.fault}\` would have no effect: ${noEffectReason}`;
    throw new StepFailure(message, { kind: 'fault' });
  }

  observeIgnoredOptions(running, definition.ignoredOptions?.(options));
  const isLasting = faultLasts(definition);
  const handle: StepHandle = { endedAt: undefined, beganAt: undefined };
  const end = () => definition.end?.(injector, options);
  const fault: FaultInstance = { id, handle, injector, end, sent };
  if (isLasting) handle.heal = () => healFault(running, fault);

  if (step.armed) {
    const hosts = arm(running, definition, fault);
    storeHandle(running, fault, isLasting);
    return hosts;
  }

  handle.beganAt = timeline.now;
  timeline.lane.emit('timeline/fault', { id, fault: step.fault, lasts: isLasting });
  definition.begin(injector, options);
  checkMissedEffects(running, sent, handle);
  storeHandle(running, fault, isLasting);
  trackFault(running, injector, handle, () => definition.describe?.(injector, options));

  if (!scope.outside) context.effects.began(id, step, scope.path, options);
  recordFault(running, injector, handle);
  timeline.changed();

  for (const { process } of injector.stopping) context.supervisor.stopUnit(process);
  if (injector.stopping.length > 0 || injector.rebooted.length > 0) openSignalsAhead(running);
  if (injector.rebooted.length > 0) await shutDown(running, injector, handle);
  await untilEffectVisible(context);
  if (injector.stopping.length > 0)
    await failOnHungStart(context, await finishStops(context, injector, handle));
  return injector.targetHosts();
}

/** A fault at a remote call waits by itself, with the pids that its targets have now. */
function createInjector(
  { context, step, scope }: RunningStep<'fault'>,
  id: string,
  send: SendControl,
): FollowingInjector {
  const { plugin } = context.registry.faults.get(step.fault)!;
  const followed =
    step.armed && !step.armed.isAtCall ? commandPrograms(context.scenario.cluster) : [];
  const roles = followed.map(({ name }) => name);
  return new FollowingInjector(roles, context.viewSources, scope.names, id, send).forPlugin(plugin);
}

function healFault(
  { context, step }: RunningStep<'fault'>,
  { id, handle, end, sent }: FaultInstance,
): void {
  const { timeline } = context;
  if (handle.endedAt !== undefined || timeline.endedAt !== undefined) return;

  // A brief `for` is meant, but a `heal` that cuts a longer one short is not.
  const briefUs = Math.min(INSTANT_US, step.lasts ?? INSTANT_US);
  const { beganAt = Number.NEGATIVE_INFINITY } = handle;
  const isUnseen = timeline.now - beganAt < briefUs && context.faultState.lastCheckedUs <= beganAt;
  if (isUnseen && !step.orSkip && harmsOnlyWhileActive(sent))
    context.observe({ kind: 'fault-healed-at-once', fault: step.fault }, step);

  handle.endedAt = timeline.now;
  context.faultState.active.delete(id);
  timeline.lane.emit('timeline/healed', { id, fault: step.fault });
  // A fault that has not fired has nothing to undo, unless it has a trigger at a call, which must be removed.
  if (handle.beganAt !== undefined || step.armed?.isAtCall) end();
  context.effects.ended(id);
  for (const observer of context.observers) observer.onHeal?.();
  timeline.changed();
}

/** Call only after the targets are resolved, so that a failed injection cannot be healed. */
function storeHandle(
  { step, scope }: RunningStep<'fault'>,
  { id, handle }: FaultInstance,
  isLasting: boolean,
): void {
  if (step.as !== undefined) scope.names.setHandle(step.as, handle);
  else if (isLasting) scope.names.setHandle(HIDDEN_PREFIX + id, handle);
}

function observeIgnoredOptions(
  { context, step }: RunningStep<'fault'>,
  ignored: ReturnType<NonNullable<FaultDefinition['ignoredOptions']>> = [],
): void {
  for (const { option, why, isMinor: isHarmless = false } of ignored)
    context.observe({ kind: 'ignored-fault-option', option, why, isHarmless }, step);
}

async function shutDown(
  { context, step }: RunningStep<'fault'>,
  { rebooted }: FaultInjector,
  { heal }: StepHandle,
): Promise<void> {
  const { shutdowns } = context;
  await Promise.all(rebooted.map((host) => shutdowns.shutDown(host)));
  if (heal && step.lasts === undefined) healAfter(context, REBOOT_US, heal);
}

/** Waits until the processes have exited, and starts each one that is to restart as soon as it has. */
async function finishStops(
  context: StepContext,
  { stopping, restarted }: FaultInjector,
  handle: StepHandle,
): Promise<HungStart> {
  const { timeline, supervisor } = context;
  const starts = await Promise.all(
    stopping.map(async ({ process, timeoutUs }) => {
      await untilExited(context, [process], timeoutUs);
      return restarted.includes(process) ? supervisor.startAgain(process) : undefined;
    }),
  );

  if (!handle.heal) handle.endedAt = timeline.now;
  timeline.changed();
  return starts.find(Boolean);
}

/** Waits for one round trip to the hosts, so that the effects of the last command sent to them become visible. */
export function untilEffectVisible({ timeline }: StepContext): Promise<void> {
  return timeline.sleepUntil(timeline.now + timeline.roundTripUs);
}

/** A check with `since` counts from the fault's beginning, so it cannot wait for the end of a step to be recorded. */
function openSignalsAhead({ context, scope }: RunningStep<'fault'>): void {
  void untilEffectVisible(context).then(() => context.signals.openAhead(scope));
}

function boundOptions(step: Step<'fault'>, definition: FaultDefinition, world: FaultInjector) {
  return bindMatchers(
    definition.options,
    expandOptionPlaceholders(step.options, world.names.text),
    world,
  );
}

/** Ends an instantaneous fault now. Marks a lasting fault as active, and schedules its end if it has `for`. */
function trackFault(
  { context, step }: RunningStep<'fault'>,
  { id, stopping }: FaultInjector,
  handle: StepHandle,
  describe: ActiveFault['describe'],
): void {
  const { timeline, faultState } = context;
  if (!handle.heal) {
    if (stopping.length === 0) handle.endedAt = timeline.now;
    return;
  }
  faultState.active.set(id, { title: faultTitle(step), beganAt: timeline.now, describe });
  if (step.lasts !== undefined) healAfter(context, step.lasts, handle.heal);
}

function healAfter({ timeline, faultState }: StepContext, delayUs: number, heal: () => void): void {
  timeline.lane.at(timeline.now + delayUs, () => {
    if (!faultState.isFrozen) heal();
  });
}

function recordFault(
  { context, step, scope }: RunningStep<'fault'>,
  injector: FaultInjector,
  times: StepHandle,
) {
  // Note skipped members only for a fault that targets hosts. One that targets processes cannot hit a dead daemon
  // anyway.
  if (injector.targetPrograms().length === 0) observeSelections(context.observe, injector, step);
  context.faultState.record(injector.id, {
    name: step.fault,
    title: faultTitle(step),
    path: scope.path,
    hosts: injector.targetHosts(),
    programs: injector.targetPrograms(),
    injectedUs: context.timeline.now,
    times,
  });
}

function faultTitle({ title, subject = title, messages }: Step<'fault'>): Text {
  return messages?.title ? createMessage('timeline/fault', messages.title.facts, subject) : subject;
}

interface FaultInstance {
  readonly id: string;
  readonly handle: StepHandle;
  /** The one that `end` uses. */
  readonly injector: FollowingInjector;
  /** The messages that the fault has sent itself, so none if a trigger has fired it. */
  readonly sent: readonly SentCommand[];
  /** Calls the plugin's `end`, without the bookkeeping of `handle.heal`. */
  end(): void;
}

/** A fault whose targets and control messages are chosen, but that has not taken effect. */
interface PlannedFault extends FaultInstance {
  readonly definition: FaultDefinition;
  readonly planner: FollowingInjector;
  readonly options: ReturnType<typeof boundOptions>;
  /** The messages for the hosts that do not have the trigger. */
  readonly deferredCommands: readonly SentCommand[];
  restoreChanges(): void;
}

/**
 * Installs the trigger on the first affected host. Other hosts get the fault once the timeline sees it fire.
 *
 * The fault's `begin` runs now, against an injector that collects the control messages instead of sending them. So the
 * targets are chosen now, and not when the trigger fires. The first host gets its messages inside the trigger, and
 * applies them at that very moment. A fault at a remote call (`isAtCall`) waits for the call by itself, so its messages
 * are sent directly.
 */
function arm(
  running: RunningStep<'fault'>,
  definition: FaultDefinition,
  fault: FaultInstance,
): readonly string[] {
  const { context, step, scope } = running;
  const { id, handle } = fault;
  const { timeline } = context;
  const { when, subject, nth, fields, isAtCall } = step.armed!;

  const planned: SentCommand[] = [];
  const planner = createInjector(running, id, (host, control) => planned.push({ host, control }));
  const options = boundOptions(step, definition, planner);
  const matchers = fields && mapValues(fields, (matcher) => withHostsResolved(matcher, planner));
  definition.begin(planner, options);
  checkMissedEffects(running, planned, handle);

  // Checks and other faults must not see its changes before the trigger has fired.
  const restoreChanges = context.faultState.suspend(id);
  const [triggerHost] = planner.touched;
  if (triggerHost === undefined)
    throw new StepFailure(msg`[touches-no-host] it touches no host where it could be armed`);

  const actions = planned.filter(({ host }) => host === triggerHost).map(({ control }) => control);
  const target = targetProcess(actions);
  const members = planner.membersOn(triggerHost);
  const program = target.pid === undefined ? undefined : planner.programOf(triggerHost, target.pid);
  const realCall = planRealCall(running, { faultId: id, host: triggerHost, program });
  registerAsArmed(running, fault, triggerHost, realCall !== undefined);
  recordFault(running, planner, handle);

  const trigger = { when, subject: 'call' in subject ? subject.call : subject.event, nth };
  const filter = matchers && { filter: encodeEventFilter(matchers, scope.names.text) };
  if (isAtCall) {
    for (const control of actions) timeline.send(triggerHost, control);
  } else {
    const real = { ...(realCall && { realCall }), ...(members.length > 0 && { members }) };
    const trap = { id, ...target, ...trigger, ...filter, actions, ...real };
    timeline.send(triggerHost, { verb: 'arm', trap });
  }

  const deferredCommands = planned.filter(({ host }) => host !== triggerHost);
  const plan = { ...fault, definition, planner, options, deferredCommands, restoreChanges };
  timeline.on(EVENT_KIND.fired, ({ data, pid }) => {
    if (data.id !== id) return;
    for (const injector of [fault.injector, planner])
      injector.followMembers({ host: triggerHost, pid });
    onTriggerFired(running, plan);
  });
  return planner.targetHosts();
}

/** The first process that the messages address, if any. */
function targetProcess(controls: readonly HostCommand[]): { pid?: number } {
  for (const control of controls) {
    if ('pid' in control) return { pid: control.pid };
  }
  return {};
}

/** Lists the fault as waiting for its trigger, and makes `heal` remove the trigger too. */
function registerAsArmed(
  { context, step, scope }: RunningStep<'fault'>,
  { id, handle }: FaultInstance,
  triggerHost: string,
  isAtRealCall: boolean,
): void {
  const disarm = () => {
    if (context.armed.delete(id)) context.timeline.send(triggerHost, { verb: 'disarm', id });
  };
  context.armed.set(id, { step, path: scope.path, handle, isAtRealCall, disarm });
  context.missedFaults.add(step);

  const { heal } = handle;
  if (!heal) return;
  handle.heal = () => {
    disarm();
    heal();
  };
}

function onTriggerFired(running: RunningStep<'fault'>, fault: PlannedFault): void {
  const { context, step, scope } = running;
  const { timeline } = context;
  const { id, handle, definition, planner, options } = fault;

  context.missedFaults.delete(step);
  observeTriggerEnd(context.observe, step, { hasFired: true });

  // The fault may have been healed while the event was in transit.
  if (handle.endedAt !== undefined) {
    if (!step.armed!.isAtCall) fault.end();
    return;
  }

  context.armed.delete(id);
  handle.beganAt = timeline.now;
  if (!scope.outside) context.effects.began(id, step, scope.path, options);
  for (const command of fault.deferredCommands)
    timeline.send(command.host, planner.readdress(command));
  trackFault(running, planner, handle, () => definition.describe?.(planner, options));
  fault.restoreChanges();

  if (planner.stopping.length > 0) void finishStops(context, planner, handle);
  if (planner.rebooted.length > 0) void shutDown(running, planner, handle);
  timeline.changed();
  openSignalsAhead(running);
}
