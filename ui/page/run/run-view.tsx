/**
 * The layout of a finished run. The chart, steps and tabs follow the run that is `shown`, which may be an extended
 * one, whereas the header and the failure panel always describe the original `run`.
 */

import { useMemo } from 'preact/hooks';
import { hostNames } from '../../../core/base/util/host-names.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import { MAX_UNFOLDED_HOSTS } from '../../../report/chart/host-groups.ts';
import { markedPlace } from '../../../report/failure/interrupted-steps.ts';
import { runningTimeouts } from '../../../report/failure/later.ts';
import { isRealRun } from '../../../report/outcome.ts';
import { humanDuration } from '../../../report/text/units.ts';
import type { TimeMarker } from '../chart/scene.ts';
import { language, t } from '../language/language.ts';
import { Divider } from '../parts/divider.tsx';
import { HostNamesContext } from '../parts/host-names.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { ClusterPanel } from '../picture/cluster-panel.tsx';
import { RecentEvents } from '../picture/recent-events.tsx';
import { RealProcessesContext } from '../real/real-run.ts';
import { SourceViewerContext } from '../source/source-link.tsx';
import type { ChartedRun, Workspace } from '../workspace.ts';
import { SelectedCauses } from './cause-list.tsx';
import type { ExtendedRun } from './extended-run.ts';
import { ExtendedRunNote } from './extended-run-note.tsx';
import { FailurePanel } from './failure-panel.tsx';
import { MomentTabs } from './moment-tabs.tsx';
import { OutageList } from './outage-list.tsx';
import { RunHeader } from './run-header.tsx';
import { type RunState, useRunState } from './run-state.ts';
import { ShellLinks } from './shell-links.tsx';
import { StepList } from './step-list.tsx';
import { SettingNotes, Summary } from './summary.tsx';

interface RunViewProps {
  readonly workspace: Workspace;
  readonly run: ChartedRun;
}

export function RunView(props: RunViewProps) {
  const { chart, result } = props.run;
  const names = useMemo(() => hostNames(chart.hosts.map(({ name }) => name)), [chart]);
  return (
    <HostNamesContext.Provider value={names}>
      <RealProcessesContext.Provider value={result.realProcesses}>
        <RunPanels {...props} />
      </RealProcessesContext.Provider>
    </HostNamesContext.Provider>
  );
}

function RunPanels({ workspace, run }: RunViewProps) {
  const state = useRunState(workspace, run);
  const { shown, time, tabs } = state;
  const { failure } = run.result;

  return (
    <SourceViewerContext.Provider value={tabs.sourceViewer}>
      <main class={layoutClasses(state)}>
        <RunHeader workspace={workspace} run={run} />
        <StepList
          steps={state.drawn.stepResults}
          momentMs={time.momentMs}
          names={language.value === 'zh' ? state.lesson?.steps : undefined}
          onStep={state.showStep}
        />
        {!failure && <Divider name="steps" edge="right" area="steps" />}

        <RunStage state={state} />
        <Divider name="stage" edge="bottom" area="stage" />

        <div class="below" ref={tabs.container}>
          <MomentTabs
            workspace={workspace}
            run={shown}
            longerWait={shown === run ? undefined : state.extension.extended!.longerWait}
            momentMs={time.momentMs}
            sources={tabs.sources}
            loaded={state.calls.loaded}
            onMoment={time.goTo}
            choice={[tabs.tab, tabs.setTab]}
          />
        </div>

        <WhyPanel state={state} />
        {failure ? (
          <Divider name="failure" edge="right" area="why" />
        ) : (
          <Divider name="why" edge="left" area="why" />
        )}
      </main>
    </SourceViewerContext.Provider>
  );
}

function layoutClasses({ run, isAtCalls }: RunState): string {
  const outcome = run.result.failure ? 'broke' : 'held';
  const isLarge = run.chart.hosts.length > MAX_UNFOLDED_HOSTS;
  return compact(['run', outcome, isLarge && 'large', isAtCalls && 'at-calls']).join(' ');
}

function RunStage({ state }: { state: RunState }) {
  const { run, shown, drawn, time, causes } = state;
  const { extended, isLater } = state.extension;
  const { failure } = run.result;

  return (
    <ClusterPanel
      view={state.view}
      story={drawn.story}
      fromMs={state.fromMs}
      setupEndMs={state.setupEndMs}
      chart={drawn.markedChart}
      workloads={shown.result.workloads}
      failure={failure}
      steps={drawn.steps}
      momentMs={time.momentMs}
      chain={causes.links ?? failure?.causes ?? []}
      flags={isLater && failure && extended ? flagsOf(failure.atMs, extended) : []}
      start={initialPeriod(run)}
      scrollTo={time.scrollTo}
      readEvents={drawn.readEvents}
      calls={state.calls}
      onMoment={time.setMoment}
      onPick={(event) => causes.load(shown, event)}
    />
  );
}

function WhyPanel({ state }: { state: RunState }) {
  const { run, problem, causes, time } = state;
  const { failure } = run.result;

  return (
    <aside class="why" aria-label={t('Why')}>
      <Paragraph class="note" text={problem} />
      {causes.links && (
        <SelectedCauses links={causes.links} onMoment={time.goTo} onClose={causes.clear} />
      )}
      {failure ? <FailedRun state={state} failure={failure} /> : <PassedRun state={state} />}
      {failure && <SettingNotes result={run.result} />}
    </aside>
  );
}

function FailedRun({ state, failure }: { state: RunState; failure: Failure }) {
  const { workspace, run } = state;
  const { extended, isExtending, isLater, showLater } = state.extension;
  const timeOuts =
    extended && !failure.later?.timeOuts ? runningTimeouts(failure, extended.run.result) : [];

  return (
    <FailurePanel
      failure={failure}
      run={run.result}
      timeOuts={timeOuts}
      source={workspace.files.value[markedPlace(failure).at.file]}
      onMoment={state.time.goTo}
      onCall={state.showCall}
    >
      {(isExtending || extended) && (
        <ExtendedRunNote
          extended={extended}
          deadlineMs={failure.atMs}
          isShown={isLater}
          onShow={showLater}
        />
      )}
      {!isRealRun(run.result) && <ShellLinks run={run} failure={failure} />}
    </FailurePanel>
  );
}

function PassedRun({ state }: { state: RunState }) {
  const { run, shown, drawn, time, setupEndMs } = state;

  return (
    <>
      {run.result.outages?.map((outage) => (
        <section key={outage.workload}>
          <OutageList outage={outage} />
        </section>
      ))}
      <RecentEvents
        story={drawn.story}
        setupEndMs={setupEndMs}
        momentMs={time.momentMs}
        chart={shown.chart}
        onMoment={time.goTo}
      />
      <Summary result={run.result} />
    </>
  );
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
