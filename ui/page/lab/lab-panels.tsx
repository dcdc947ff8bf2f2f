/** The panels of a lab that a wide page shows side by side, and a narrow page in tabs. */

import type { ChartPeriod, RunChart } from '../../../core/result/chart.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { setupEndOf } from '../../../report/chart/chart-bars.ts';
import type { LessonLine } from '../../engine/protocol.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { BusyIndicator } from '../parts/progress.tsx';
import { ClusterPanel } from '../picture/cluster-panel.tsx';
import { RecentEvents } from '../picture/recent-events.tsx';
import { SelectedCauses } from '../run/cause-list.tsx';
import { StepList } from '../run/step-list.tsx';
import { TerminalColumns } from '../terminals/columns.tsx';
import { describeHostState } from '../terminals/states.ts';
import type { LabState } from './lab-state.ts';
import { LessonPanel } from './lesson-panel.tsx';
import { LiveTerminal } from './live-terminal.tsx';
import { Notices } from './notices.tsx';
import { Tasks } from './tasks.tsx';

interface PanelProps {
  readonly lab: LabState;
}

export function LabStage({ lab }: PanelProps) {
  const { session, chart, story, momentMs, view, calls, steps, bars, own: userSteps, chain } = lab;
  if (!chart)
    return (
      <div class="stage">
        <Starting lab={lab} />
      </div>
    );

  return (
    <ClusterPanel
      {...{ chart, story, momentMs, view, calls }}
      steps={bars}
      setupEndMs={setupEndOf(steps)}
      chain={chain ?? []}
      start={initialPeriod(chart)}
      fromMs={lastAction(userSteps)?.startMs ?? 0}
      onMoment={lab.setSelectedMs}
      onPick={async ({ event }) => lab.setChain(await (await session.lab).causes(event))}
      onRow={lab.setTarget}
    />
  );
}

export function LabCauses({ lab: { chain, setChain, setSelectedMs } }: PanelProps) {
  if (!chain) return null;
  return (
    <SelectedCauses links={chain} onMoment={setSelectedMs} onClose={() => setChain(undefined)} />
  );
}

export function LabSidebar({ lab }: PanelProps) {
  const { session, isNarrow, own: userSteps, chart, story, momentMs, isPast, setSelectedMs } = lab;
  const { info } = session.options;

  return (
    <aside class="why" aria-label={t('Tasks')}>
      {!isNarrow && <Notices session={session} />}
      {!isNarrow && session.isLesson && <LabLesson lab={lab} />}
      <Tasks session={session} />
      {!isNarrow && <LabCauses lab={lab} />}
      {userSteps.length > 0 && (
        <section>
          <h2>{t('What you did')}</h2>
          <StepList steps={userSteps} momentMs={momentMs} onStep={lab.selectStep} />
        </section>
      )}
      {chart && (isPast || !info.exercise) && (
        <RecentEvents {...{ chart, story, momentMs }} onMoment={setSelectedMs} />
      )}
    </aside>
  );
}

export function LabTerminals({ lab }: PanelProps) {
  const { session, chart, target, atHost: selectHost, isNarrow } = lab;
  const { info } = session.options;
  const names = useHostNames();
  const terminals = info.hosts.map((host) => ({
    key: host,
    title: names.of(host),
    remark: chart && describeHostState(chart, host, chart.endMs),
    content: () => (
      <LiveTerminal
        state={session.terminals.get(host)!}
        host={host}
        isFocused={host === target.host}
        onFocus={() => selectHost(host)}
      />
    ),
  }));
  const columns = (
    <TerminalColumns columns={terminals} wanted={target.host} onWanted={selectHost} />
  );

  if (!isNarrow) return columns;
  if (!chart) return <Starting lab={lab} />;
  if (!session.isLesson) return columns;

  return (
    <div class="lesson-above">
      <div class="why">
        <LabLesson lab={lab} />
      </div>
      {columns}
    </div>
  );
}

function LabLesson({ lab: { session, target, atHost: selectHost, showCalls } }: PanelProps) {
  const typeLine = (line: LessonLine) => {
    const terminal = line.host ?? target.host;
    selectHost(terminal);
    session.typeLine(line, terminal);
  };
  return <LessonPanel session={session} onLine={typeLine} onCalls={showCalls} />;
}

function Starting({ lab }: PanelProps) {
  const lastStep = lab.steps.at(-1);
  return (
    <BusyIndicator
      title={t('Starting the cluster …')}
      timeMs={lastStep?.endMs}
      step={lastStep?.setup ? lastStep.title : undefined}
    />
  );
}

/** The user's last step that is not a wait. */
function lastAction(steps: readonly StepResult[]): StepResult | undefined {
  return steps.findLast(({ verb }) => verb !== 'wait') ?? steps[0];
}

/** If the cluster took long to start, the chart initially shows only the end of the start-up. */
function initialPeriod({ endMs }: RunChart): ChartPeriod | undefined {
  if (endMs < LONG_START_MS) return undefined;
  return { fromMs: endMs - LONG_START_MS / 2, toMs: Number.POSITIVE_INFINITY };
}

const LONG_START_MS = 10_000;
