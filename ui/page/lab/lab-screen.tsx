/** Opens a lab (an interactive session) for a cluster, an exercise, or a scenario that pauses before a step. */

import { useEffect, useState } from 'preact/hooks';
import type { GradedAnswer } from '../../../report/web/embedded.ts';
import type { Address } from '../address.ts';
import { language } from '../language/language.ts';
import { ErrorScreen } from '../parts/error-screen.tsx';
import { Progress } from '../parts/progress.tsx';
import type { Workspace } from '../workspace.ts';
import { LabView } from './lab-view.tsx';
import type { SavedWork } from './saved-work.ts';
import { EMPTY_SAVED_WORK, loadWork, saveWork } from './saved-work.ts';
import { LabSession } from './session.ts';

interface LabScreenProps {
  readonly workspace: Workspace;
  readonly address: Address & { readonly screen: 'lab' };
}

export function LabScreen(props: LabScreenProps) {
  const { workspace } = props;
  const { session, error, startOver } = useLabSession(props);

  if (error) return <ErrorScreen workspace={workspace} error={error} />;
  if (!session) return <Progress workspace={workspace} />;
  return <LabView session={session} answer={gradedAnswerOf(props)?.name} onAgain={startOver} />;
}

function useLabSession(props: LabScreenProps) {
  const { workspace, address } = props;
  const [session, setSession] = useState<LabSession>();
  const [error, setError] = useState<Error>();
  // Incrementing `round` closes the session, and opens a new one from the saved work.
  const [round, setRound] = useState(0);
  const reopen = () => setRound(round + 1);

  // The terminals of an exercise print its task in the page's language, so switching restarts the session.
  const labLanguage = session?.options.info.exercise && session.options.request.locale;
  const hasLanguageChanged = labLanguage !== undefined && labLanguage !== language.value;
  useEffect(() => {
    if (hasLanguageChanged) reopen();
  }, [hasLanguageChanged]);

  useEffect(() => {
    let opened: LabSession | undefined;
    let isClosed = false;
    const unsaved = unsavedWorkOf(session);

    const open = async () => {
      const info = await workspace.infoOf({ file: address.file, index: address.index });
      if (isClosed) return;

      opened = createSession(props, info, unsaved);
      setSession(opened);
    };

    const catchUp = () => {
      if (opened && isChangedInOtherTab(opened, props)) reopen();
    };

    setSession(undefined);
    open().catch(setError);
    addEventListener('focus', catchUp);

    return () => {
      isClosed = true;
      removeEventListener('focus', catchUp);
      closeQuietly(opened);
    };
  }, [round]);

  const startOver = () => {
    closeQuietly(session);
    saveWork(address, EMPTY_SAVED_WORK);
    setSession(undefined);
    reopen();
  };

  return { session, error, startOver };
}

function createSession(
  props: LabScreenProps,
  info: LabSession['options']['info'],
  unsaved: Partial<SavedWork>,
): LabSession {
  const { workspace, address } = props;
  const { file, index, seed, before } = address;
  const at = before === undefined ? undefined : { stepPath: before };

  const graded = gradedAnswerOf(props);
  const saved = graded ? { ...EMPTY_SAVED_WORK, steps: graded.steps } : loadWork(address);

  return new LabSession({
    workspace,
    place: { file, index },
    info,
    request: { seed, at, locale: language.value },
    work: { ...saved, ...unsaved },
    // Changes to a graded answer are never stored. Report success, since false would mean that storage has failed.
    keep: (change) => graded !== undefined || saveWork(address, change),
  });
}

function gradedAnswerOf({ workspace, address }: LabScreenProps): GradedAnswer | undefined {
  if (address.answer === undefined) return undefined;
  return workspace.embedded.grades?.answers[address.answer];
}

/** Without storage, the steps are carried over from the previous session in memory. */
function unsavedWorkOf(session: LabSession | undefined): Partial<SavedWork> {
  if (!session || session.isSaved.value) return {};
  return { steps: session.typed.value, desk: session.desk };
}

function isChangedInOtherTab(session: LabSession, props: LabScreenProps): boolean {
  if (gradedAnswerOf(props) || !session.isSaved.value) return false;
  return JSON.stringify(loadWork(props.address).steps) !== JSON.stringify(session.typed.value);
}

function closeQuietly(session: LabSession | undefined): void {
  session?.close().catch(() => {});
}
