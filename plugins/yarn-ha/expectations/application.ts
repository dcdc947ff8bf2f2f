/** `{ application: word count, is: RUNNING }`: the state or the final status of the newest application of that name. */

import {
  type CheckWorld,
  defineExpectation,
  describeMatcher,
  type Matcher,
  type ProcessView,
  type TraceEvent,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import { doubtOf, msg, render, type Text, term } from '../../../core/plugin/internal.ts';
import { briefList } from '../../hadoop-common/api.ts';
import { APPLICATION_STATES, FINAL_STATUSES, usualStatus } from '../records/application.ts';
import { applicationIdText, parseAttemptId } from '../records/ids.ts';
import { type EventOf, traceIn } from '../trace.ts';

const CHANGED = 'yarn-ha/application';
const ACTIVATED = 'yarn-ha/activated';
const ATTEMPT = 'yarn-ha/attempt';
const REMOVED = 'yarn-ha/application-removed';

type Expected = Readonly<Record<'is' | 'status' | 'attempts', Matcher | undefined>>;

/** An application as the active ResourceManager knows it. */
interface KnownApplication {
  readonly manager: ProcessView;
  readonly id: string;
  readonly state: string;
  readonly finalStatus: string;
  readonly lastChange: TraceEvent;
  readonly previousChange: TraceEvent | undefined;
}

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
    const names = traceIn(world)
      .eventsOfRun(CHANGED)
      .flatMap(({ data }) => [data.name, data.application]);
    return { kind: term('application'), name, known: [...new Set(names.map(String))] };
  },
  check({ application: wanted, is, status, attempts }, world) {
    const manager = servingManager(world);
    if (!manager) {
      const saw = msg`[no-resourcemanager-answers] no active ResourceManager responds, so the result is unknown`;
      return render({ holds: 'unknown' as const, saw, absent: 'no ResourceManager was active' });
    }

    const changes = traceIn(world)
      .eventsOfRun(CHANGED)
      .filter(({ data }) => data.name === wanted || data.application === wanted);
    const newest = newestApplication(manager, knownTo(manager, changes, world));
    if (newest) return checkApplication(newest, { is, status, attempts }, world);

    if (changes.length > 0) {
      const saw = msg`[application-forgotten] the active ResourceManager on ${manager.host} does not know \`${wanted}\``;
      return render({ holds: false, saw, isSetback: true, evidence: [manager.changed] });
    }

    const absent = msg`[no-application] no application \`${wanted}\``;
    const names = new Set(
      traceIn(world)
        .eventsOfRun(CHANGED)
        .map(({ data }) => `\`${data.name}\``),
    );
    const saw =
      names.size > 0 ? msg`[other-applications] ${absent}, only ${briefList([...names])}` : absent;
    return render({ holds: false, saw, absent });
  },
});

function newestApplication(
  manager: ProcessView,
  changes: readonly EventOf<'application'>[],
): KnownApplication | undefined {
  const id = changes
    .map(({ data }) => data.application)
    .toSorted()
    .at(-1);
  const history = changes.filter(({ data }) => data.application === id);
  const lastChange = history.at(-1);
  if (!lastChange || id === undefined) return undefined;

  const state = String(lastChange.data.state);
  const finalStatus = String(lastChange.data.status || usualStatus(state));
  return {
    manager,
    id: String(id),
    state,
    finalStatus,
    lastChange,
    previousChange: history.at(-2),
  };
}

function checkApplication(
  application: KnownApplication,
  { is, status, attempts }: Expected,
  world: CheckWorld,
): Verdict<Truth> {
  const { manager, id, finalStatus, lastChange } = application;
  const state = comparedState(application, is);
  const attempt = attempts && latestAttempt(id, manager, world);
  const count = attempt?.number ?? 0;

  const hasAttempts = !attempts || world.test(attempts, count);
  const holds =
    hasAttempts && (!is || world.test(is, state)) && (!status || world.test(status, finalStatus));

  // Who tests only the state of a job that has failed probably means its status.
  const hidesFailure = is && !status && state === 'FINISHED' && finalStatus !== 'SUCCEEDED';
  const meant = hidesFailure ? hasAttempts && world.test(is, finalStatus) : holds;
  const failedJob = {
    kind: 'finished-unsuccessfully',
    application: id,
    status: finalStatus,
  } as const;

  // A job moves on to its next state, and a newer one may take over its name. A further attempt is no such progress.
  const isRetried =
    attempts !== undefined && ((!hasAttempts && count > 1) || awaitsNextAttempt(application));

  return render({
    holds,
    saw: describeApplication(application, attempts && count),
    doubt: meant === holds ? undefined : doubtOf(meant, failedJob),
    isTransient: holds,
    isSetback: finalStatus === 'FAILED' || finalStatus === 'KILLED' || isRetried,
    evidence: [!hasAttempts && attempt ? attempt.event : lastChange],
  });
}

/** `is: SUCCEEDED` is compared with the final status, once the application has finished. */
function comparedState({ state, finalStatus }: KnownApplication, is: Matcher | undefined): string {
  const meansStatus = is !== undefined && describeMatcher(is).includes('SUCCEEDED');
  return meansStatus && state === 'FINISHED' ? finalStatus : state;
}

function describeApplication(
  { id, state, finalStatus }: KnownApplication,
  attempt: number | undefined,
): Text {
  const description =
    state === 'FINISHED'
      ? msg`[application-status] ${id} is ${state} with the status ${finalStatus}`
      : msg`[application-state] ${id} is ${state}`;

  if (attempt === undefined) return description;
  return msg`[application-attempt] ${description}, in attempt ${attempt}`;
}

/** An application whose attempt has failed goes back from RUNNING to ACCEPTED before the next one begins. */
function awaitsNextAttempt({ state, previousChange }: KnownApplication): boolean {
  return state === 'ACCEPTED' && previousChange?.data.state === 'RUNNING';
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
  changes: readonly EventOf<'application'>[],
  world: CheckWorld,
): EventOf<'application'>[] {
  const activation = lastActivation(manager, world);
  const recovered = (activation?.data.applications ?? []) as readonly unknown[];
  const isRecent = ({ sequence }: TraceEvent) => !activation || sequence > activation.sequence;
  const removed = traceIn(world)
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
  const all = traceIn(world)
    .eventsOfRun(ATTEMPT)
    .flatMap((event) => {
      const id = parseAttemptId(String(event.data.attempt));
      return applicationIdText(id) === applicationId ? { number: id.attempt, event } : [];
    });
  const activeSince = lastActivation(manager, world)?.time ?? 0;
  const own = all.filter(({ event }) => isFrom(manager, event) && event.time >= activeSince);
  return (own.length > 0 ? own : all).toSorted((a, b) => b.number - a.number)[0];
}

function lastActivation(manager: ProcessView, world: CheckWorld): TraceEvent | undefined {
  return traceIn(world)
    .eventsOfRun(ACTIVATED)
    .findLast((event) => isFrom(manager, event));
}

function isFrom({ host, pid, startedAt }: ProcessView, event: TraceEvent): boolean {
  return event.host === host && event.pid === pid && event.time >= startedAt;
}
