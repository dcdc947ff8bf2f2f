/** The main panel: tabs for the cluster diagram, the timeline chart, the calls and the operations, with shared playback controls. */

import { CallsPanel, type CallsPanelProps } from '../calls/calls-panel.tsx';
import { Chart, type ChartProps } from '../chart/chart.tsx';
import { t } from '../language/language.ts';
import { OperationsPanel, type OperationsPanelProps } from '../operations/operations-panel.tsx';
import { type Tab, Tabs } from '../parts/tabs.tsx';
import { useRealProcesses } from '../real/real-run.ts';
import { ClusterDiagram } from './picture.tsx';
import { Player, type PlayerProps } from './player.tsx';

export const VIEWS = { picture: 0, chart: 1, calls: 2, operations: 3 } as const;

interface ClusterPanelProps extends ChartProps, PlayerProps, OperationsPanelProps {
  readonly view: readonly [view: number, setView: (view: number) => void];
  readonly calls: Pick<
    CallsPanelProps,
    'loaded' | 'filter' | 'onFilter' | 'failure' | 'listedStep' | 'wanted' | 'onWantedShown'
  >;
}

export function ClusterPanel(props: ClusterPanelProps) {
  const { chart, steps, momentMs, onMoment, onPick } = props;
  const canReplay = useRealProcesses() === undefined;
  const tabs: Tab[] = [
    { title: t('Hosts'), content: () => <ClusterDiagram {...props} /> },
    { title: t('Timeline'), content: () => <Chart {...props} /> },
    {
      title: t('Calls'),
      isHidden: !canReplay,
      content: () => (
        <CallsPanel {...{ chart, steps, momentMs, onMoment, onPick }} {...props.calls} />
      ),
    },
  ];

  // The selected tab must remain when a lab replaces its chart.
  if (chart.operations || props.view[0] === VIEWS.operations)
    tabs.push({ title: t('Operations'), content: () => <OperationsPanel {...props} /> });

  return (
    <div class="stage">
      <Tabs label={t('Cluster')} tabs={tabs} choice={props.view}>
        <Player {...props} />
      </Tabs>
    </div>
  );
}
