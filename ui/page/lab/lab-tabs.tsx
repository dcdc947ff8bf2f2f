/** A lab's tabs, with the toolbar beside them. */

import { ConsolePanel } from '../calls/console-panel.tsx';
import { InspectPanel } from '../inspect/inspect-panel.tsx';
import { ReplayProvider } from '../inspect/replay-provider.tsx';
import { t } from '../language/language.ts';
import { type Tab, Tabs } from '../parts/tabs.tsx';
import { Source } from '../source/source.tsx';
import { WebPanel } from '../web/web-panel.tsx';
import { LabCauses, LabSidebar, LabStage, LabTerminals } from './lab-panels.tsx';
import type { LabState, LabTab } from './lab-state.ts';
import { useScore } from './tasks.tsx';
import { LabToolbar } from './tools.tsx';

export function LabTabs({ lab }: { readonly lab: LabState }) {
  const { session, chart, target, setTarget, tabNames, tab, setTab } = lab;
  const score = useScore(session);
  const tabs = tabsOf(lab, score);
  return (
    <Tabs
      label={t('Lab')}
      tabs={tabNames.map((name) => tabs[name])}
      choice={[Math.min(tab, tabNames.length - 1), setTab]}
    >
      {chart && <LabToolbar {...{ session, chart, target }} onTarget={setTarget} />}
    </Tabs>
  );
}

function tabsOf(lab: LabState, score: string): Record<LabTab, Tab> {
  const { momentMs, setSelectedMs, sources } = lab;
  const { loaded } = lab.calls;

  return {
    terminals: { title: t('Terminals'), content: () => <LabTerminals lab={lab} /> },
    tasks: {
      title: score === '' ? t('Help') : `${t('Tasks')} ${score}`,
      content: () => <LabSidebar lab={lab} />,
    },
    cluster: { title: t('Cluster'), content: () => clusterContent(lab) },
    inspect: { title: t('Inspect'), content: () => inspectContent(lab) },
    web: { title: t('Web pages'), content: () => webContent(lab) },
    source: { title: t('Source'), content: () => <Source files={sources} /> },
    console: {
      title: t('Console'),
      content: () => <ConsolePanel {...{ loaded, momentMs }} onMoment={setSelectedMs} />,
    },
  };
}

function clusterContent(lab: LabState) {
  return (
    <div class="stacked">
      <LabStage lab={lab} />
      <LabCauses lab={lab} />
    </div>
  );
}

function inspectContent(lab: LabState) {
  const { session, result, isPast, momentMs } = lab;
  const inspected = { hosts: session.options.info.hosts, at: momentMs };
  const isLive = !isPast && !result;
  if (isLive) return <InspectPanel source={session.lab} {...inspected} />;

  return (
    <ReplayProvider {...replayProps(lab)}>
      {(replay) => <InspectPanel source={replay} {...inspected} />}
    </ReplayProvider>
  );
}

function webContent(lab: LabState) {
  const { session, chart, momentMs } = lab;
  if (!chart) return undefined;

  return (
    <ReplayProvider {...replayProps(lab)}>
      {(replay) => <WebPanel {...{ replay, chart, momentMs }} sites={session.options.info.sites} />}
    </ReplayProvider>
  );
}

/** Describes a second run, which repeats the lab up to the selected time. */
function replayProps({ session, earlier, isPast, momentMs }: LabState) {
  const { workspace, place, request } = session.options;
  const timeMs = isPast ? momentMs : undefined;
  return { workspace, place, request: { ...request, earlier, timeMs } };
}
