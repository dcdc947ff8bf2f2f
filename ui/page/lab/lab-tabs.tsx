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
  const { session, chart, result, earlier, isPast, momentMs, setSelectedMs, sources } = lab;
  const { workspace, place, info, request } = session.options;
  const { loaded } = lab.calls;
  const replayRequest = { ...request, earlier, timeMs: isPast ? momentMs : undefined };
  const copy = { workspace, place, request: replayRequest };
  const inspected = { hosts: info.hosts, at: momentMs };

  return {
    terminals: { title: t('Terminals'), content: () => <LabTerminals lab={lab} /> },
    tasks: {
      title: score === '' ? t('Help') : `${t('Tasks')} ${score}`,
      content: () => <LabSidebar lab={lab} />,
    },
    cluster: {
      title: t('Cluster'),
      content: () => (
        <div class="stacked">
          <LabStage lab={lab} />
          <LabCauses lab={lab} />
        </div>
      ),
    },
    inspect: {
      title: t('Inspect'),
      content: () =>
        isPast || result ? (
          <ReplayProvider {...copy}>
            {(replay) => <InspectPanel source={replay} {...inspected} />}
          </ReplayProvider>
        ) : (
          <InspectPanel source={session.lab} {...inspected} />
        ),
    },
    web: {
      title: t('Web pages'),
      content: () =>
        chart && (
          <ReplayProvider {...copy}>
            {(replay) => <WebPanel {...{ replay, chart, momentMs }} sites={info.sites} />}
          </ReplayProvider>
        ),
    },
    source: { title: t('Source'), content: () => <Source files={sources} /> },
    console: {
      title: t('Console'),
      content: () => <ConsolePanel {...{ loaded, momentMs }} onMoment={setSelectedMs} />,
    },
  };
}
