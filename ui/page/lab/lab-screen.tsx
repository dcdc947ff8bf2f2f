/** Opens a lab (an interactive session) for a cluster, an exercise, or a scenario that pauses before a step. */

import { useEffect, useState } from 'preact/hooks';
import type { Address } from '../address.ts';
import { language } from '../language/language.ts';
import { ErrorScreen } from '../parts/error-screen.tsx';
import { Progress } from '../parts/progress.tsx';
import type { Workspace } from '../workspace.ts';
import { LabView } from './lab-view.tsx';
import { EMPTY_SAVED_WORK, loadWork, saveWork } from './saved-work.ts';
import { LabSession } from './session.ts';

interface LabScreenProps {
  readonly workspace: Workspace;
  readonly address: Address & { readonly screen: 'lab' };
}

export function LabScreen({ workspace, address }: LabScreenProps) {
  const { file, index, seed, before, answer } = address;
  const graded = answer === undefined ? undefined : workspace.embedded.grades?.answers[answer];
  // Incrementing `round` closes the session, and opens a new one from the saved work.
  const [round, setRound] = useState(0);
  const [session, setSession] = useState<LabSession>();
  const [error, setError] = useState<Error>();
  const work = () => (graded ? { ...EMPTY_SAVED_WORK, steps: graded.steps } : loadWork(address));

  // The terminals of an exercise print its task in the page's language, so switching restarts the session.
  const labLanguage = session?.options.info.exercise && session.options.request.locale;
  const hasLanguageChanged = labLanguage !== undefined && labLanguage !== language.value;
  useEffect(() => {
    if (hasLanguageChanged) setRound(round + 1);
  }, [hasLanguageChanged]);

  useEffect(() => {
    let opened: LabSession | undefined;
    let isClosed = false;
    // Without storage, carry the steps over from the previous session in memory.
    const unsaved = session &&
      !session.isSaved.value && { steps: session.typed.value, desk: session.desk };

    const open = async () => {
      const place = { file, index };
      const info = await workspace.infoOf(place);
      if (isClosed) return;

      const at = before === undefined ? undefined : { stepPath: before };
      const request = { seed, at, locale: language.value };
      opened = new LabSession({
        workspace,
        place,
        info,
        request,
        work: { ...work(), ...unsaved },
        // Changes to a graded answer are never stored. Report success, since false would mean that storage has failed.
        keep: (change) => graded !== undefined || saveWork(address, change),
      });
      setSession(opened);
    };

    // Pick up steps that the user has typed in another tab.
    const catchUp = () => {
      if (graded || !opened?.isSaved.value) return;
      if (JSON.stringify(work().steps) !== JSON.stringify(opened.typed.value)) setRound(round + 1);
    };

    setSession(undefined);
    open().catch(setError);
    addEventListener('focus', catchUp);

    return () => {
      isClosed = true;
      removeEventListener('focus', catchUp);
      opened?.close().catch(() => {});
    };
  }, [round]);

  const again = () => {
    session?.close().catch(() => {});
    saveWork(address, EMPTY_SAVED_WORK);
    setSession(undefined);
    setRound(round + 1);
  };
  if (error) return <ErrorScreen workspace={workspace} error={error} />;
  if (!session) return <Progress workspace={workspace} />;
  return <LabView session={session} answer={graded?.name} onAgain={again} />;
}
