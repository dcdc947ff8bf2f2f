/** The main panel: tabs for the cluster diagram and the timeline chart, with shared playback controls. */

import { Chart, type ChartProps } from '../chart/chart.tsx';
import { t } from '../language/language.ts';
import { Tabs } from '../parts/tabs.tsx';
import { ClusterDiagram } from './picture.tsx';
import { Player, type PlayerProps } from './player.tsx';

export const VIEWS = { picture: 0, chart: 1 } as const;

interface ClusterPanelProps extends ChartProps, PlayerProps {
  readonly view: readonly [view: number, setView: (view: number) => void];
}

export function ClusterPanel(props: ClusterPanelProps) {
  const tabs = [
    { title: t('Hosts'), content: () => <ClusterDiagram {...props} /> },
    { title: t('Timeline'), content: () => <Chart {...props} /> },
  ];
  return (
    <div class="stage">
      <Tabs label={t('Cluster')} tabs={tabs} choice={props.view}>
        <Player {...props} />
      </Tabs>
    </div>
  );
}
