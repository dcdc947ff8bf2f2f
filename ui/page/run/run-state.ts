/**
 * The state that the panels of a finished run share: the selected time, event, call and tabs.
 *
 * If a check missed its deadline and may pass later, the scenario runs again with longer limits (`extended`). The user
 * can switch to that run (`isLater`), which is then the one that is `shown`.
 */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import type { ChartPeriod, EventQuery } from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { setupEndOf } from '../../../report/chart/chart-bars.ts';
import { withFailureMarks } from '../../../report/chart/failure-marks.ts';
import { withInterruptedSteps } from '../../../report/failure/interrupted-steps.ts';
import { isRealRun } from '../../../report/outcome.ts';
import { NO_FILTER } from '../calls/filter.ts';
import { useCalls } from '../calls/use-calls.ts';
import type { SelectedEvent } from '../chart/picking.ts';
import { stepBars } from '../chart/steps.ts';
import { findLessonByFile } from '../course/lessons.ts';
import type { Run } from '../finished-run.ts';
import { t, translateField } from '../language/language.ts';
import { hasFailedLatencyCheck } from '../operations/latency-checks.ts';
import { VIEWS } from '../picture/cluster-panel.tsx';
import { playbackEvents } from '../picture/playback.ts';
import { collectReferencedFiles } from '../scenario-link.ts';
import { useSourceViewer } from '../source/source-link.tsx';
import type { ChartedRun, Workspace } from '../workspace.ts';
import { type ExtendedRun, lastStateChange, runExtended } from './extended-run.ts';
import { MOMENT_TABS } from './moment-tabs.tsx';

export type RunState = ReturnType<typeof useRunState>;

type ErrorHandler = (error: Error) => void;

export function useRunState(workspace: Workspace, run: ChartedRun) {
  const { failure, steps } = run.result;
  const lesson = findLessonByFile(workspace.course.value, run.file);
  const fromMs = steps.find(({ setup }) => !setup)?.startMs ?? 0;

  // A lesson opens at the start, so that the student can watch it. Other runs open at the end.
  const time = useSelectedTime(failure?.atMs ?? (lesson ? fromMs : run.chart.endMs));
  const [problem, showError] = useReplayProblem();
  const causes = useSelectedCauses(workspace, showError);
  const { extended, isExtending } = useExtendedRun(workspace, run, showError);

  const [isLater, setLater] = useState(false);
  const showLater = (isShown: boolean) => {
    setLater(isShown);
    causes.clear();

    const deadlineMs = failure?.atMs ?? 0;
    if (!isShown) return time.goTo(deadlineMs);

    const passedAtMs = extended?.passedAtMs ?? 0;
    time.goTo(passedAtMs, deadlineMs);
    const change = extended?.run.chart && lastStateChange(extended.run.chart, passedAtMs);
    if (change) causes.load(extended.run, change);
  };

  const shown =
    isLater && extended?.run.chart ? { ...extended.run, chart: extended.run.chart } : run;
  const drawn = useDrawnRun(workspace, shown);
  const tabs = useMomentTabs(workspace, run);

  const view = useState<number>(initialView(run));
  const [chosenView, setView] = view;
  const isAtCalls = chosenView === VIEWS.calls;
  const needsCalls = isAtCalls || tabs.tab === MOMENT_TABS.console;
  const { calls, selectCall, selectStep } = useCallSelection(workspace, shown, needsCalls);

  return {
    workspace,
    run,
    shown,
    lesson,
    fromMs,
    setupEndMs: setupEndOf(steps),
    time,
    problem,
    causes,
    extension: { extended, isExtending, isLater, showLater },
    drawn,
    tabs,
    view,
    isAtCalls,
    calls,
    showCall(call: LoggedCall) {
      if (!isRealRun(run.result)) setView(VIEWS.calls);
      selectCall(call);
      time.goTo(call.startMs);
    },
    showStep(step: StepResult) {
      tabs.sourceViewer.mark(undefined);
      selectStep(step);
      time.goTo(step.endMs, step.startMs);
    },
  };
}

function useSelectedTime(initialMs: number) {
  const [momentMs, setMoment] = useState(initialMs);
  const [scrollTo, setScrollTo] = useState<ChartPeriod>();

  /** Unlike `setMoment`, this also scrolls the chart. */
  const goTo = (toMs: number, sinceMs = toMs) => {
    setMoment(toMs);
    setScrollTo({ fromMs: sinceMs, toMs });
  };
  return { momentMs, setMoment, scrollTo, goTo };
}

function useReplayProblem(): [problem: string | undefined, showError: ErrorHandler] {
  const [problem, setProblem] = useState<string>();
  const showError = (error: Error) => {
    const why = translateField(error, 'message');
    setProblem(t('The run cannot be replayed here: {why}', { why }));
  };
  return [problem, showError];
}

/** The causes of the event that the user has selected. */
function useSelectedCauses(workspace: Workspace, onError: ErrorHandler) {
  const [links, setLinks] = useState<readonly CauseLink[]>();
  return {
    links,
    load(run: Run, { event }: SelectedEvent) {
      // The causes come from a replay.
      if (!isRealRun(run.result)) workspace.causes(run, event).then(setLinks, onError);
    },
    clear: () => setLinks(undefined),
  };
}

function useExtendedRun(workspace: Workspace, run: ChartedRun, onError: ErrorHandler) {
  const [extended, setExtended] = useState<ExtendedRun>();
  const [isExtending, setExtending] = useState(false);

  useEffect(() => {
    runExtended(workspace, run, () => setExtending(true))
      .then(setExtended, onError)
      .finally(() => setExtending(false));
  }, []);

  return { extended, isExtending };
}

/** What the panels draw of a run. It is memoized, since playback renders them in every frame. */
function useDrawnRun(workspace: Workspace, run: ChartedRun) {
  const { result, chart, engineId } = run;
  const stepResults = useMemo(() => withInterruptedSteps(result), [result]);
  const steps = useMemo(() => stepBars(stepResults), [stepResults]);
  const markedChart = useMemo(() => withFailureMarks(chart, result), [chart, result]);
  const story = useMemo(() => playbackEvents(chart), [chart]);

  const readEvents = useMemo(() => {
    if (engineId === undefined) return undefined;
    return (query: EventQuery) => workspace.events(run, query);
  }, [engineId]);

  return { stepResults, steps, markedChart, story, readEvents };
}

/** The tabs below the chart. Opening a source file selects its tab. */
function useMomentTabs(workspace: Workspace, run: ChartedRun) {
  const scenarioFile = run.file;
  const files = workspace.files.value;
  const sources = useMemo(
    () => ({ ...collectReferencedFiles(scenarioFile, files), ...workspace.embedded.pluginSources }),
    [scenarioFile, files],
  );

  const container = useRef<HTMLDivElement>(null);
  const [tab, setTab] = useState(initialTab(run));
  const sourceViewer = useSourceViewer(sources, (isAsked) => {
    setTab(MOMENT_TABS.source);
    if (isAsked) container.current!.scrollIntoView({ block: 'nearest' });
  });

  return { container, tab, setTab, sources, sourceViewer };
}

/** The part of the Calls view's state that outlives the view, or that other panels set. */
function useCallSelection(workspace: Workspace, run: ChartedRun, isNeeded: boolean) {
  const loaded = useCalls(() => workspace.calls(run), run.result, isNeeded);
  const [filter, setFilter] = useState(NO_FILTER);
  const [listedStep, setListedStep] = useState<StepResult>();
  const [wanted, setWanted] = useState<LoggedCall>();

  return {
    calls: {
      loaded,
      filter,
      onFilter: setFilter,
      listedStep,
      wanted,
      onWantedShown: () => setWanted(undefined),
      failure: run.result.failure,
    },
    selectCall(call: LoggedCall) {
      setFilter(NO_FILTER);
      setWanted(call);
    },
    // A copy, so that selecting the same step again returns to its start.
    selectStep: (step: StepResult) => setListedStep({ ...step }),
  };
}

/** A failed run opens where its lost writes or slow operations, or else the causes of its failure, are drawn. */
function initialView({ result: { failure }, chart }: ChartedRun): number {
  if (!failure) return VIEWS.picture;
  if (!chart.operations) return VIEWS.chart;

  const isAboutLatency = chart.operations.some(({ workload }) =>
    hasFailedLatencyCheck(failure, workload),
  );
  return failure.by === LOST_WRITES || isAboutLatency ? VIEWS.operations : VIEWS.chart;
}

/** The terminals of a failed run are blank if only its set-up ran commands, so it opens on its source instead. */
function initialTab({ result, chart }: ChartedRun): number {
  const setupEndMs = setupEndOf(result.steps);
  const hasOutput = chart.screens.some(({ timeMs }) => timeMs > setupEndMs);
  const isPastSetup = result.failure && result.steps.some(({ setup }) => !setup);
  return isPastSetup && !hasOutput ? MOMENT_TABS.source : MOMENT_TABS.terminals;
}
