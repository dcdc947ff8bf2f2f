/** A lab: the growing chart, a terminal for each host, buttons and tasks. */

import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Period, RunChart } from '../../../core/scenario/chart.ts';
import type { CauseLink } from '../../../core/scenario/result.ts';
import type { ScenarioInfo } from '../../engine/protocol.ts';
import type { Address } from '../address.ts';
import { Chart } from '../chart/chart.tsx';
import type { Pick } from '../chart/picking.ts';
import { stepBars } from '../chart/steps.ts';
import { InspectPanel } from '../inspect/inspect-panel.tsx';
import { Tabs } from '../parts/tabs.tsx';
import { Title } from '../parts/title.tsx';
import { CauseList } from '../run/cause-list.tsx';
import { StepList } from '../run/step-list.tsx';
import { beside } from '../scenario-link.ts';
import { canShare, linkTo } from '../sharing.ts';
import { useStore } from '../store.ts';
import { Columns } from '../terminals/columns.tsx';
import { statesAt } from '../terminals/states.ts';
import type { Workspace } from '../workspace.ts';
import type { Target } from './actions.ts';
import { EditDialog } from './edit-dialog.tsx';
import { Ended } from './ended.tsx';
import { keptWork } from './kept-work.ts';
import { LiveTerminal } from './live-terminal.tsx';
import { SaveDialog } from './save-dialog.tsx';
import type { LabSession } from './session.ts';
import { Tasks } from './tasks.tsx';
import { Tools } from './tools.tsx';

interface LabViewProps {
  readonly workspace: Workspace;
  readonly address: Address & { readonly screen: 'lab' };
  readonly info: ScenarioInfo;
  readonly session: LabSession;
  /** The name of the graded answer that was played first. */
  readonly answer: string | undefined;
  onAgain(): void;
}

export function LabView({ workspace, address, info, session, answer, onAgain }: LabViewProps) {
  const chart = useStore(session.chart);
  const steps = useStore(session.steps);
  const timeMs = useStore(session.timeMs);
  const isReady = useStore(session.isReady);
  const problem = useStore(session.problem);
  const result = useStore(session.result);
  const isKept = useStore(session.isKept);
  const editing = useStore(session.editing);
  const bars = useMemo(
    () => stepBars(info.exercise ? steps.filter(({ byHand }) => byHand) : steps),
    [steps],
  );
  const [target, setTarget] = useState<Target>({ host: info.hosts[0]!, role: undefined });
  const [looked, setLooked] = useState<number>();
  const [chain, setChain] = useState<readonly CauseLink[]>();
  const [isSaving, setSaving] = useState(false);

  const momentMs = looked === undefined ? timeMs : Math.min(looked, timeMs);
  useEffect(() => {
    setLooked(undefined);
    setChain(undefined);
  }, [timeMs]);
  const pick = async ({ event }: Pick) => setChain(await (await session.opened()).causes(event));

  const terminals = info.hosts.map((host) => ({
    key: host,
    title: host,
    remark: chart && statesAt(chart, host, chart.endMs),
    content: () => (
      <LiveTerminal
        seat={session.seats.get(host)!}
        host={host}
        isFocused={host === target.host}
        onFocus={() => target.host !== host && setTarget({ host, role: undefined })}
      />
    ),
  }));
  return (
    <main class="run lab">
      <Title
        embedded={workspace.embedded}
        badge={<strong class="badge">LAB</strong>}
        name={answer ?? info.name}
        place={
          address.before === undefined ? info.file : `${info.file}, before step ${address.before}`
        }
      >
        <output>{isReady || result || problem ? '' : 'running …'}</output>
      </Title>
      {chart ? (
        <Chart
          chart={chart}
          steps={bars}
          momentMs={momentMs}
          chain={chain ?? []}
          start={startOf(chart)}
          onMoment={setLooked}
          onPick={pick}
          onRow={({ host, role }) => setTarget({ host, role })}
        />
      ) : (
        <p class="progress" role="status">
          Starting the cluster …
        </p>
      )}
      <div class="below">
        {chart && (
          <Tools
            session={session}
            chart={chart}
            target={target}
            onTarget={setTarget}
            exercise={info.exercise}
            onAgain={onAgain}
            onSave={() => setSaving(true)}
          />
        )}
        <Tabs
          label="Lab"
          tabs={[
            {
              title: 'Terminals',
              content: () => (
                <Columns
                  columns={terminals}
                  wanted={target.host}
                  onWanted={(host) => setTarget({ host, role: undefined })}
                />
              ),
            },
            {
              title: 'Inspect',
              content: () =>
                result ? (
                  <p class="empty">The run has ended. Undo the last step to look around.</p>
                ) : (
                  <InspectPanel lab={session.opened()} hosts={info.hosts} at={timeMs} />
                ),
            },
          ]}
        />
      </div>
      <aside class="why" aria-label="Tasks">
        {problem && <p class="problem">{problem}</p>}
        {!isKept && (
          <p class="problem">This browser does not keep your steps. Save them before you leave.</p>
        )}
        {result && <Ended result={result} />}
        <Tasks session={session} exercise={info.exercise} hints={keptWork(address).hints} />
        {steps.some(({ byHand }) => byHand) && (
          <section>
            <h2>What you did</h2>
            <StepList
              steps={steps.filter(({ byHand }) => byHand)}
              momentMs={momentMs}
              onStep={({ endMs }) => setLooked(endMs)}
            />
          </section>
        )}
        {chain && (
          <section>
            <h2>
              Why?{' '}
              <button type="button" aria-label="Close" onClick={() => setChain(undefined)}>
                ×
              </button>
            </h2>
            <CauseList links={chain} onMoment={setLooked} />
          </section>
        )}
      </aside>
      {editing && <EditDialog file={editing} onClose={(text) => session.edited(text)} />}
      {isSaving && (
        <SaveDialog
          session={session}
          isAnswer={info.exercise !== undefined}
          linkTo={
            canShare(workspace.embedded) && !info.exercise
              ? (name, text) => {
                  const file = beside(address.file, name);
                  return linkTo(file, { ...workspace.files.value, [file]: text });
                }
              : undefined
          }
          onClose={() => setSaving(false)}
        />
      )}
    </main>
  );
}

/** The end of a long start: from here on, the reader acts. */
function startOf({ endMs }: RunChart): Period | undefined {
  if (endMs < LONG_START_MS) return undefined;
  return { fromMs: endMs - LONG_START_MS / 2, toMs: Number.POSITIVE_INFINITY };
}

const LONG_START_MS = 10_000;
