/** The tabs that show a run at the selected time: terminals, inspector, web pages, source, console and real commands. */

import type { KeepWaiting } from '../../../core/runner/replay/replay.ts';
import { setupEndOf } from '../../../report/chart/chart-bars.ts';
import { withInterruptedSteps } from '../../../report/failure/interrupted-steps.ts';
import { isRealRun } from '../../../report/outcome.ts';
import { ConsolePanel } from '../calls/console-panel.tsx';
import type { LoadedCalls } from '../calls/use-calls.ts';
import { InspectPanel } from '../inspect/inspect-panel.tsx';
import { ReplayProvider } from '../inspect/replay-provider.tsx';
import { t } from '../language/language.ts';
import { useLoaded } from '../parts/hooks.ts';
import { type Tab, Tabs } from '../parts/tabs.tsx';
import { CommandsPanel } from '../real/commands-panel.tsx';
import { Source } from '../source/source.tsx';
import { RecordedTerminals } from '../terminals/recorded-terminals.tsx';
import { WebPanel } from '../web/web-panel.tsx';
import type { ChartedRun, Workspace } from '../workspace.ts';
import { stepAt } from './step-list.tsx';

interface MomentTabsProps {
  readonly workspace: Workspace;
  readonly run: ChartedRun;
  /** Set if this run gave a failed step more time. */
  readonly longerWait: KeepWaiting | undefined;
  readonly momentMs: number;
  /** The files of the Source tab. */
  readonly sources: Readonly<Record<string, string>>;
  readonly loaded: LoadedCalls;
  onMoment(timeMs: number): void;
  readonly choice: readonly [chosen: number, choose: (at: number) => void];
}

/** Indexes into `tabs` below. Update them if the order of the tabs changes. */
export const MOMENT_TABS = { terminals: 0, source: 3, console: 4 } as const;

export function MomentTabs(props: MomentTabsProps) {
  const { run, momentMs, sources, choice } = props;
  const { chart, result } = run;
  const hosts = chart.hosts.map(({ name }) => name);
  const canReplay = !isRealRun(result);
  const commands = result.realProcesses?.commands ?? [];

  const tabs: Tab[] = [
    {
      title: t('Terminals'),
      content: () => (
        <RecordedTerminals {...{ chart, momentMs }} setupEndMs={setupEndOf(result.steps)} />
      ),
    },
    {
      title: t('Inspect'),
      isHidden: !canReplay,
      content: () => (
        <ReplayProvider {...replayPropsOf(props)}>
          {(replay) => <InspectPanel source={replay} hosts={hosts} at={momentMs} />}
        </ReplayProvider>
      ),
    },
    { title: t('Web pages'), isHidden: !canReplay, content: () => <RunPages {...props} /> },
    {
      title: t('Source'),
      content: () => (
        <Source files={sources} step={stepAt(withInterruptedSteps(result), momentMs)} />
      ),
    },
    {
      title: t('Console'),
      isHidden: !canReplay || !props.workspace.hasUserPlugins,
      content: () => <ConsolePanel {...props} />,
    },
    {
      title: t('Commands'),
      isHidden: commands.length === 0,
      content: () => <CommandsPanel commands={commands} />,
    },
  ];

  return <Tabs label={t('At this moment')} tabs={tabs} choice={choice} />;
}

function RunPages(props: MomentTabsProps) {
  const { workspace, run, momentMs } = props;
  const [info, error] = useLoaded(() => workspace.infoOf(run), []);
  const sites = error ? [] : info?.sites;
  return (
    <ReplayProvider {...replayPropsOf(props)}>
      {(replay) => sites && <WebPanel {...{ replay, sites, momentMs }} chart={run.chart} />}
    </ReplayProvider>
  );
}

function replayPropsOf({ workspace, run, longerWait, momentMs }: MomentTabsProps) {
  return { workspace, place: run, request: { seed: run.seed, longerWait, timeMs: momentMs } };
}
