/** The main panel: tabs for the cluster diagram, the timeline chart and the calls, with shared playback controls. */

import { CallsPanel, type CallsPanelProps } from '../calls/calls-panel.tsx';
import { Chart, type ChartProps } from '../chart/chart.tsx';
import { t } from '../language/language.ts';
import { Tabs } from '../parts/tabs.tsx';
import { ClusterDiagram } from './picture.tsx';
import { Player, type PlayerProps } from './player.tsx';

export const VIEWS = { picture: 0, chart: 1, calls: 2 } as const;

interface ClusterPanelProps extends ChartProps, PlayerProps {
  readonly view: readonly [view: number, setView: (view: number) => void];
  readonly calls: Pick<
    CallsPanelProps,
    'loaded' | 'filter' | 'onFilter' | 'failure' | 'listedStep' | 'wanted' | 'onWantedShown'
  >;
}

export function ClusterPanel(props: ClusterPanelProps) {
  const { chart, steps, momentMs, onMoment, onPick } = props;
  const tabs = [
    { title: t('Hosts'), content: () => <ClusterDiagram {...props} /> },
    { title: t('Timeline'), content: () => <Chart {...props} /> },
    {
      title: t('Calls'),
      content: () => (
        <CallsPanel {...{ chart, steps, momentMs, onMoment, onPick }} {...props.calls} />
      ),
    },
  ];
  return (
    <div class="stage">
      <Tabs label={t('Cluster')} tabs={tabs} choice={props.view}>
        <Player {...props} />
      </Tabs>
    </div>
  );
}
