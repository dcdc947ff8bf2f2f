/** Opens a lab: a cluster, a scenario that stops before a step, or an exercise. */

import { useEffect, useState } from 'preact/hooks';
import type { ScenarioInfo } from '../../engine/protocol.ts';
import type { Address } from '../address.ts';
import { DeadEnd } from '../parts/dead-end.tsx';
import { Progress } from '../parts/progress.tsx';
import type { Workspace } from '../workspace.ts';
import { keepWork, keptWork } from './kept-work.ts';
import { LabView } from './lab-view.tsx';
import { LabSession } from './session.ts';

interface LabScreenProps {
  readonly workspace: Workspace;
  readonly address: Address & { readonly screen: 'lab' };
}

interface OpenLab {
  readonly info: ScenarioInfo;
  readonly session: LabSession;
}

export function LabScreen({ workspace, address }: LabScreenProps) {
  const { file, index, seed, before, answer } = address;
  const graded = answer === undefined ? undefined : workspace.embedded.grades?.answers[answer];
  const [round, setRound] = useState(0);
  const [lab, setLab] = useState<OpenLab>();
  const [problem, setProblem] = useState<string>();
  useEffect(() => {
    let session: LabSession | undefined;
    let isLeft = false;
    const open = async () => {
      const info = await workspace.infoOf({ file, index });
      if (isLeft) return;
      session = new LabSession(
        workspace,
        { file, index },
        info.hosts,
        info.exercise !== undefined,
        {
          ...(seed !== undefined && { seed }),
          ...(before !== undefined && { at: { stepPath: before } }),
          earlier: graded?.steps ?? keptWork(address).steps,
          locale: navigator.language,
        },
        (change) => graded !== undefined || keepWork(address, change),
      );
      setLab({ info, session });
    };
    setLab(undefined);
    open().catch((error: Error) => setProblem(error.message));
    return () => {
      isLeft = true;
      session?.leave().catch(() => {});
    };
  }, [file, index, seed, before, round]);
  const again = () => {
    keepWork(address);
    setRound(round + 1);
  };
  if (problem !== undefined) return <DeadEnd workspace={workspace} why={problem} />;
  if (!lab) return <Progress workspace={workspace} />;
  return (
    <LabView
      workspace={workspace}
      address={address}
      {...lab}
      answer={graded?.name}
      onAgain={again}
    />
  );
}
