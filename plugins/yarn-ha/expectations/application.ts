/** `{ application: word count, is: RUNNING }`: the state or the final status of the newest application of that name. */

import {
  type CheckWorld,
  defineExpectation,
  describeMatcher,
  type ProcessView,
  type TraceEvent,
  t,
} from '../../../core/plugin/index.ts';
import { msg, render, term } from '../../../core/plugin/internal.ts';
import { APPLICATION_STATES, FINAL_STATUSES, usualStatus } from '../records/application.ts';
import { applicationIdText, parseAttemptId } from '../records/ids.ts';

const CHANGED = 'yarn-ha/application';
const ACTIVATED = 'yarn-ha/activated';
const ATTEMPT = 'yarn-ha/attempt';
const REMOVED = 'yarn-ha/application-removed';

export const application = defineExpectation({
  summary:
    "Checks an application's state, final status or attempts, as reported by the active ResourceManager",
  options: {
    application: t.text({
      about: "the application's name or ID; if several have the same name, the newest is used",
    }),
    is: t.matcher(t.oneOf(...APPLICATION_STATES, 'SUCCEEDED'), {
      about:
        'its state, such as `ACCEPTED`, `RUNNING` or `FINISHED`; a failed job is also `FINISHED`. `SUCCEEDED` is shorthand for that `status`',
      optional: true,
    }),
    status: t.matcher(t.oneOf(...FINAL_STATUSES), {
      about: 'its final status: `SUCCEEDED`, `FAILED`, `KILLED`, or `UNDEFINED` until it finishes',
      optional: true,
    }),
    attempts: t.quantity(t.int(), {
      about:
        'how many attempts it has had so far; 1 means that its ApplicationMaster was never restarted',
      optional: true,
    }),
  },
  example: { application: 'word count', status: 'SUCCEEDED' },
  commands: {
    'State and status': 'yarn application -list -appStates ALL',
    Attempts: 'yarn applicationattempt -list APPLICATION_ID',
  },
  kinds: ({ attempts }) => [CHANGED, ACTIVATED, REMOVED, ...(attempts ? [ATTEMPT] : [])],
  conflict: ({ is, status, attempts }) =>
    is || status || attempts
      ? undefined
      : msg`[needs-is-or-status] it needs \`is\`, \`status\` or \`attempts\``,
  namedSubject({ application: name }, world) {
    const names = world.eventsOfRun(CHANGED).flatMap(({ data }) => [data.name, data.application]);
    return { kind: term('application'), name, known: [...new Set(names.map(String))] };
  },
  check({ application: wanted, is, status, attempts }, world) {
    const manager = servingManager(world);
    if (!manager) {
      const saw = msg`[no-resourcemanager-answers] no active ResourceManager responds, so the result is unknown`;
      return render({ holds: 'unknown' as const, saw, absent: 'no ResourceManager was active' });
    }

    const all = world
      .eventsOfRun(CHANGED)
      .filter(({ data }) => data.name === wanted || data.application === wanted);
    const known = knownTo(manager, all, world);
    const newest = known
      .map(({ data }) => data.application)
      .toSorted()
      .at(-1);

    const last = known.findLast(({ data }) => data.application === newest);
    if (!last && all.length > 0) {
      const saw = msg`[application-forgotten] the active ResourceManager on ${manager.host} does not know \`${wanted}\``;
      return render({ holds: false, saw, isSetback: true, evidence: [manager.changed] });
    }
    if (!last || newest === undefined) {
      const saw = msg`[no-application] no application \`${wanted}\``;
      return render({ holds: false, saw, absent: saw });
    }

    const state = String(last.data.state);
    const final = String(last.data.status || usualStatus(state));
    const meansStatus = is !== undefined && describeMatcher(is).includes('SUCCEEDED');
    const shown = meansStatus && state === 'FINISHED' ? final : state;
    const attempt = attempts && latestAttempt(String(newest), manager, world);
    const count = attempt?.number ?? 0;
    const hasAttempts = !attempts || world.test(attempts, count);
    const holds =
      hasAttempts && (!is || world.test(is, shown)) && (!status || world.test(status, final));

    // Who tests only the state of a job that has failed probably means its status.
    const hidesFailure = is && !status && shown === 'FINISHED' && final !== 'SUCCEEDED';
    const meant = hidesFailure ? hasAttempts && world.test(is, final) : holds;
    const sawState =
      state === 'FINISHED'
        ? msg`[application-status] ${newest} is ${state} with the status ${final}`
        : msg`[application-state] ${newest} is ${state}`;
    const saw = attempts ? msg`[application-attempt] ${sawState}, in attempt ${count}` : sawState;
    const facts = { application: String(newest), status: final };
    const doubt =
      meant === holds ? undefined : ({ meant, code: 'check/job-failed', facts } as const);

    // A job moves on to its next state, and a newer one may take over its name. A further attempt is no such progress.
    const isRetried =
      attempts !== undefined &&
      ((!hasAttempts && count > 1) || awaitsNextAttempt(last, known, manager));
    const isSetback = final === 'FAILED' || final === 'KILLED' || isRetried;
    const course = { isTransient: holds, isSetback };
    const evidence = [!hasAttempts && attempt ? attempt.event : last];
    return render({ holds, saw, doubt, ...course, evidence });
  },
});

/** An application whose attempt has failed goes back from RUNNING to ACCEPTED before the next one begins. */
function awaitsNextAttempt(
  last: TraceEvent,
  changes: readonly TraceEvent[],
  manager: ProcessView,
): boolean {
  const previous = changes.filter(({ data }) => data.application === last.data.application).at(-2);
  return (
    last.data.state === 'ACCEPTED' &&
    previous?.data.state === 'RUNNING' &&
    isFrom(manager, previous)
  );
}

/** Of two active ResourceManagers, the one that took over later has the nodes. Without recovery, epochs are all 0. */
function servingManager(world: CheckWorld): ProcessView | undefined {
  const activeSince = (manager: ProcessView) => lastActivation(manager, world)?.time ?? 0;
  return world
    .processes()
    .filter(
      ({ program, state, stopped }) =>
        program === 'ResourceManager' && state === 'active' && !stopped,
    )
    .sort((a, b) => b.rank - a.rank || activeSince(b) - activeSince(a))[0];
}

/** Keeps the changes of those applications that this process has recovered or accepted since it last became active. */
function knownTo(
  manager: ProcessView,
  changes: readonly TraceEvent[],
  world: CheckWorld,
): TraceEvent[] {
  const activation = lastActivation(manager, world);
  const recovered = (activation?.data.applications ?? []) as readonly unknown[];
  const isRecent = ({ sequence }: TraceEvent) => !activation || sequence > activation.sequence;
  const removed = world
    .eventsOfRun(REMOVED)
    .filter((event) => isFrom(manager, event) && isRecent(event))
    .map(({ data }) => data.application);

  return changes
    .filter((event) => isFrom(manager, event) && !removed.includes(event.data.application))
    .filter((event) => isRecent(event) || recovered.includes(event.data.application));
}

/** A deposed ResourceManager may start attempts that never count, so others are heard only if `manager` has seen none. */
function latestAttempt(
  applicationId: string,
  manager: ProcessView,
  world: CheckWorld,
): { number: number; event: TraceEvent } | undefined {
  const all = world.eventsOfRun(ATTEMPT).flatMap((event) => {
    const id = parseAttemptId(String(event.data.attempt));
    return applicationIdText(id) === applicationId ? { number: id.attempt, event } : [];
  });
  const activeSince = lastActivation(manager, world)?.time ?? 0;
  const own = all.filter(({ event }) => isFrom(manager, event) && event.time >= activeSince);
  return (own.length > 0 ? own : all).toSorted((a, b) => b.number - a.number)[0];
}

function lastActivation(manager: ProcessView, world: CheckWorld): TraceEvent | undefined {
  return world.eventsOfRun(ACTIVATED).findLast((event) => isFrom(manager, event));
}

function isFrom({ host, pid, startedAt }: ProcessView, event: TraceEvent): boolean {
  return event.host === host && event.pid === pid && event.time >= startedAt;
}
