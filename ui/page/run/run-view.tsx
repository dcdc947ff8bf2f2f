/**
 * The layout of a finished run. Holds the selected time and event for the chart and its panels.
 *
 * If a check missed its deadline and may pass later, the scenario runs again with longer limits (`extended`). The user
 * can switch to that run (`isLater`). The chart, steps and tabs follow the run that is `shown`, whereas the header and
 * the failure panel always describe the original `run`.
 */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { hostNames } from '../../../core/base/util/host-names.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import type { ChartPeriod, EventQuery } from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { setupEndOf } from '../../../report/chart/chart-bars.ts';
import { withFailureMarks } from '../../../report/chart/failure-marks.ts';
import { MAX_UNFOLDED_HOSTS } from '../../../report/chart/host-groups.ts';
import { markedPlace, withInterruptedSteps } from '../../../report/failure/interrupted-steps.ts';
import { runningTimeouts } from '../../../report/failure/later.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { NO_FILTER } from '../calls/filter.ts';
import { useCalls } from '../calls/use-calls.ts';
import type { SelectedEvent } from '../chart/picking.ts';
import type { TimeMarker } from '../chart/scene.ts';
import { stepBars } from '../chart/steps.ts';
import { findLessonByFile } from '../course/lessons.ts';
import { language, t, translateField } from '../language/language.ts';
import { Divider } from '../parts/divider.tsx';
import { HostNamesContext } from '../parts/host-names.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { ClusterPanel, VIEWS } from '../picture/cluster-panel.tsx';
import { playbackEvents } from '../picture/playback.ts';
import { RecentEvents } from '../picture/recent-events.tsx';
import { collectReferencedFiles } from '../scenario-link.ts';
import { SourceViewerContext, useSourceViewer } from '../source/source-link.tsx';
import type { ChartedRun, Workspace } from '../workspace.ts';
import { SelectedCauses } from './cause-list.tsx';
import { type ExtendedRun, lastStateChange, mayPassLater, runExtended } from './extended-run.ts';
import { ExtendedRunNote } from './extended-run-note.tsx';
import { FailurePanel } from './failure-panel.tsx';
import { MOMENT_TABS, MomentTabs } from './moment-tabs.tsx';
import { OutageList } from './outage-list.tsx';
import { RunHeader } from './run-header.tsx';
import { ShellLinks } from './shell-links.tsx';
import { StepList } from './step-list.tsx';
import { SettingNotes, Summary } from './summary.tsx';

interface RunViewProps {
  readonly workspace: Workspace;
  readonly run: ChartedRun;
}

export function RunView(props: RunViewProps) {
  const { chart } = props.run;
  const names = useMemo(() => hostNames(chart.hosts.map(({ name }) => name)), [chart]);
  return (
    <HostNamesContext.Provider value={names}>
      <RunPanels {...props} />
    </HostNamesContext.Provider>
  );
}

function RunPanels({ workspace, run }: RunViewProps) {
  const { failure } = run.result;
  const lesson = findLessonByFile(workspace.course.value, run.file);
  const fromMs = run.result.steps.find(({ setup }) => !setup)?.startMs ?? 0;
  const isLarge = run.chart.hosts.length > MAX_UNFOLDED_HOSTS;
  const setupEndMs = setupEndOf(run.result.steps);
  // A lesson opens at the start, so that the student can watch it. Other runs open at the end.
  const [momentMs, setMoment] = useState(failure?.atMs ?? (lesson ? fromMs : run.chart.endMs));
  /** The causes of the event that the user has selected. */
  const [chosen, setChosen] = useState<readonly CauseLink[]>();
  const [extended, setExtended] = useState<ExtendedRun>();
  const [isLater, setLater] = useState(false);
  const view = useState<number>(initialView(run));
  const [scrollTo, setScrollTo] = useState<ChartPeriod>();
  const [problem, setProblem] = useState<string>();
  const showError = (error: Error) =>
    setProblem(
      t('The run cannot be replayed here: {why}', { why: translateField(error, 'message') }),
    );

  const [isExtending, setExtending] = useState(() => mayPassLater(run));
  useEffect(() => {
    if (isExtending)
      runExtended(workspace, run)
        .then(setExtended, showError)
        .finally(() => setExtending(false));
  }, []);

  const goTo = (toMs: number, sinceMs = toMs) => {
    setMoment(toMs);
    setScrollTo({ fromMs: sinceMs, toMs });
  };

  const shown =
    isLater && extended?.run.chart ? { ...extended.run, chart: extended.run.chart } : run;
  const stepResults = useMemo(() => withInterruptedSteps(shown.result), [shown.result]);
  const steps = useMemo(() => stepBars(stepResults), [stepResults]);
  const marked = useMemo(
    () => withFailureMarks(shown.chart, shown.result),
    [shown.chart, shown.result],
  );
  const story = useMemo(() => playbackEvents(shown.chart), [shown.chart]);
  const readEvents = useMemo(
    () =>
      shown.engineId === undefined
        ? undefined
        : (query: EventQuery) => workspace.events(shown, query),
    [shown.engineId],
  );
  const pick = (event: SelectedEvent) =>
    workspace.causes(shown, event.event).then(setChosen, showError);
  const showLater = (isShown: boolean) => {
    setLater(isShown);
    setChosen(undefined);

    const passedAtMs = extended?.passedAtMs ?? 0;
    const deadlineMs = failure?.atMs ?? 0;
    if (isShown) goTo(passedAtMs, deadlineMs);
    else goTo(deadlineMs);

    const change =
      isShown && extended?.run.chart && lastStateChange(extended.run.chart, passedAtMs);
    if (change) workspace.causes(extended.run, change.event).then(setChosen, showError);
  };

  const files = workspace.files.value;
  const sources = useMemo(
    () => ({ ...collectReferencedFiles(run.file, files), ...workspace.embedded.pluginSources }),
    [run.file, files],
  );
  const below = useRef<HTMLDivElement>(null);
  const [tab, setTab] = useState(0);
  const sourceViewer = useSourceViewer(sources, (isAsked) => {
    setTab(MOMENT_TABS.source);
    if (isAsked) below.current!.scrollIntoView({ block: 'nearest' });
  });

  const isAtCalls = view[0] === VIEWS.calls;
  const loaded = useCalls(
    () => workspace.calls(shown),
    shown.result,
    isAtCalls || tab === MOMENT_TABS.console,
  );
  const [filter, onFilter] = useState(NO_FILTER);
  const [listedStep, setListedStep] = useState<StepResult>();
  const [wanted, setWanted] = useState<LoggedCall>();
  const showCall = (call: LoggedCall) => {
    view[1](VIEWS.calls);
    onFilter(NO_FILTER);
    setWanted(call);
    goTo(call.startMs);
  };
  const classes = compact([
    'run',
    failure ? 'broke' : 'held',
    isLarge && 'large',
    isAtCalls && 'at-calls',
  ]);

  return (
    <SourceViewerContext.Provider value={sourceViewer}>
      <main class={classes.join(' ')}>
        <RunHeader workspace={workspace} run={run} />
        <StepList
          steps={stepResults}
          momentMs={momentMs}
          names={language.value === 'zh' ? lesson?.steps : undefined}
          onStep={(step) => {
            sourceViewer.mark(undefined);
            // A copy, so that selecting the same step again returns to its start.
            setListedStep({ ...step });
            goTo(step.endMs, step.startMs);
          }}
        />
        {!failure && <Divider name="steps" edge="right" area="steps" />}
        <ClusterPanel
          view={view}
          story={story}
          fromMs={fromMs}
          setupEndMs={setupEndMs}
          chart={marked}
          workloads={shown.result.workloads}
          steps={steps}
          momentMs={momentMs}
          chain={chosen ?? failure?.causes ?? []}
          flags={isLater && failure && extended ? flagsOf(failure.atMs, extended) : []}
          start={initialPeriod(run)}
          scrollTo={scrollTo}
          readEvents={readEvents}
          calls={{
            loaded,
            filter,
            onFilter,
            listedStep,
            wanted,
            onWantedShown: () => setWanted(undefined),
            failure: shown.result.failure,
          }}
          onMoment={setMoment}
          onPick={pick}
        />
        <Divider name="stage" edge="bottom" area="stage" />
        <div class="below" ref={below}>
          <MomentTabs
            workspace={workspace}
            run={shown}
            longerMs={shown === run ? 0 : extended!.longerMs}
            momentMs={momentMs}
            sources={sources}
            loaded={loaded}
            onMoment={goTo}
            choice={[tab, setTab]}
          />
        </div>
        <aside class="why" aria-label={t('Why')}>
          <Paragraph class="note" text={problem} />
          {chosen && (
            <SelectedCauses links={chosen} onMoment={goTo} onClose={() => setChosen(undefined)} />
          )}
          {failure ? (
            <FailurePanel
              failure={failure}
              run={run.result}
              timeOuts={
                extended && !failure.later?.timeOuts
                  ? runningTimeouts(failure, extended.run.result)
                  : []
              }
              source={files[markedPlace(failure).at.file]}
              onMoment={goTo}
              onCall={showCall}
            >
              {(isExtending || extended) && (
                <ExtendedRunNote
                  extended={extended}
                  deadlineMs={failure.atMs}
                  isShown={isLater}
                  onShow={showLater}
                />
              )}
              <ShellLinks run={run} failure={failure} />
            </FailurePanel>
          ) : (
            <>
              {run.result.outages?.map((outage) => (
                <section key={outage.workload}>
                  <OutageList outage={outage} />
                </section>
              ))}
              <RecentEvents
                {...{ story, setupEndMs, momentMs }}
                chart={shown.chart}
                onMoment={goTo}
              />
              <Summary result={run.result} />
            </>
          )}
          {failure && <SettingNotes result={run.result} />}
        </aside>
        {failure ? (
          <Divider name="failure" edge="right" area="why" />
        ) : (
          <Divider name="why" edge="left" area="why" />
        )}
      </main>
    </SourceViewerContext.Provider>
  );
}

/** A failed run opens where its lost writes, or else the causes of its failure, are drawn. */
function initialView({ result: { failure }, chart }: ChartedRun): number {
  if (!failure) return VIEWS.picture;
  return failure.by === LOST_WRITES && chart.operations ? VIEWS.operations : VIEWS.chart;
}

function flagsOf(deadlineMs: number, { passedAtMs }: ExtendedRun): TimeMarker[] {
  const deadline: TimeMarker = { timeMs: deadlineMs, label: t('deadline'), kind: 'bad' };
  if (passedAtMs === undefined) return [deadline];
  const label = t('passes here, {late} too late', { late: humanDuration(passedAtMs - deadlineMs) });
  return [deadline, { timeMs: passedAtMs, label, kind: 'good' }];
}

/** The period that the chart shows initially: the scenario's steps, skipping most of the cluster's setup. */
function initialPeriod({ result, chart }: ChartedRun) {
  const first = result.steps.find(({ setup }) => !setup);
  if (!first || first.startMs === 0) return undefined;
  const fromMs = Math.max(0, first.startMs - (chart.endMs - first.startMs) / 10);
  return { fromMs, toMs: chart.endMs };
}
