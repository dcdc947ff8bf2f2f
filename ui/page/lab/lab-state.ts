/** The state that a lab's panels share. It is kept above them, since a narrow page unmounts the hidden ones. */

import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { NO_FILTER } from '../calls/filter.ts';
import { useCalls } from '../calls/use-calls.ts';
import { stepBars } from '../chart/steps.ts';
import { useNarrowLayout, useStore } from '../parts/hooks.ts';
import { VIEWS } from '../picture/cluster-panel.tsx';
import { playbackEvents } from '../picture/playback.ts';
import { useSourceViewer } from '../source/source-link.tsx';
import type { FaultTarget } from './actions.ts';
import type { LabSession } from './session.ts';

export type LabTab = 'terminals' | 'tasks' | 'cluster' | 'inspect' | 'web' | 'source' | 'console';

export type LabState = ReturnType<typeof useLabState>;

export function useLabState(session: LabSession) {
  const run = useRun(session);
  const navigation = useNavigation(session);
  const moment = useMoment(session);
  const target = useTarget(session);
  const { chart, result } = run;
  const needsCalls = chart !== undefined && (navigation.isAtCalls || navigation.isAtConsole);
  const loaded = useCalls(async () => (await session.lab).calls(), result ?? chart, needsCalls);

  const [filter, onFilter] = useState(NO_FILTER);
  const calls = {
    loaded,
    filter,
    onFilter,
    listedStep: moment.listedStep,
    failure: result?.failure,
  };
  return { session, calls, ...run, ...navigation, ...moment, ...target };
}

/**
 * What has happened so far. `earlier` has the steps that the user typed, as input for a replay, and `own` has their
 * results. `steps` also includes the scenario's steps, which the chart of an exercise must not reveal.
 */
function useRun(session: LabSession) {
  const { info } = session.options;
  const chart = useStore(session.chart);
  const steps = useStore(session.steps);
  const earlier = useStore(session.typed);
  const result = useStore(session.result);
  const own = useMemo(() => steps.filter(({ byHand }) => byHand), [steps]);
  const bars = useMemo(() => stepBars(info.exercise ? own : steps), [steps]);
  const story = useMemo(() => (chart ? playbackEvents(chart) : []), [chart]);
  return { chart, steps, earlier, result, own, bars, story };
}

/** The open tab, and the view of the cluster. */
function useNavigation(session: LabSession) {
  const { workspace } = session.options;
  const isNarrow = useNarrowLayout();
  const view = useState<number>(VIEWS.picture);
  const [currentView, setView] = view;
  const [tab, setTab] = useState(0);
  const tabNames = tabsOfLab(isNarrow, workspace.hasUserPlugins);
  const showTab = (name: LabTab) => setTab(tabNames.indexOf(name));
  const sources = workspace.embedded.pluginSources ?? {};

  // A narrow page shows one tab, so selecting a call must not leave the diagram.
  const sourceViewer = useSourceViewer(
    sources,
    (isAsked) => (isAsked || !isNarrow) && showTab('source'),
  );
  const isAtCalls = currentView === VIEWS.calls;
  const isAtConsole = tabNames[tab] === 'console';

  const showCalls = () => {
    setView(VIEWS.calls);
    if (isNarrow) showTab('cluster');
  };

  useLayoutEffect(() => setTab(0), [isNarrow]);
  return {
    isNarrow,
    view,
    tab,
    setTab,
    tabNames,
    sources,
    sourceViewer,
    isAtCalls,
    isAtConsole,
    showCalls,
  };
}

/** The selected moment and chain of causes. Both are dropped when time advances. */
function useMoment(session: LabSession) {
  const timeMs = useStore(session.timeMs);
  const [selectedMs, setSelectedMs] = useState<number>();
  const [chain, setChain] = useState<readonly CauseLink[]>();
  const [listedStep, setListedStep] = useState<StepResult>();

  const selectStep = (step: StepResult) => {
    // A copy, so that the Calls view also reacts when the same step is clicked again.
    setListedStep({ ...step });
    setSelectedMs(step.endMs);
  };

  const isPast = selectedMs !== undefined && selectedMs < timeMs;
  const momentMs = isPast ? selectedMs : timeMs;
  useEffect(() => {
    setSelectedMs(undefined);
    setChain(undefined);
  }, [timeMs]);
  return { isPast, momentMs, setSelectedMs, listedStep, selectStep, chain, setChain };
}

/** The host that gets typed lines and faults. */
function useTarget(session: LabSession) {
  const { info } = session.options;
  const [target, setTarget] = useState<FaultTarget>({
    host: info.hosts.find((host) => host === session.desk?.at) ?? info.hosts[0]!,
    role: undefined,
  });
  const atHost = (host: string) => host !== target.host && setTarget({ host, role: undefined });
  return { target, setTarget, atHost };
}

function tabsOfLab(isNarrow: boolean, hasUserPlugins: boolean): LabTab[] {
  const panels: LabTab[] = isNarrow ? ['tasks', 'cluster'] : [];
  const pluginTabs: LabTab[] = hasUserPlugins ? ['source', 'console'] : [];
  return ['terminals', ...panels, 'inspect', 'web', ...pluginTabs];
}
