/** Unpacks the scenario in a shared link, and opens it. */

import { useEffect, useState } from 'preact/hooks';
import { toFragment } from './address.ts';
import { t } from './language/language.ts';
import { ErrorScreen } from './parts/error-screen.tsx';
import { BusyIndicator } from './parts/progress.tsx';
import { unpackScenario } from './scenario-link.ts';
import type { Workspace } from './workspace.ts';

export function SharedLinkScreen({ workspace, packed }: { workspace: Workspace; packed: string }) {
  const [error, setError] = useState<Error>();
  useEffect(() => {
    const open = async () => {
      const { files, open } = await unpackScenario(packed);
      workspace.replace({ ...workspace.files.value, ...files });
      location.replace(toFragment({ screen: 'run', ...open }));
    };
    open().catch(setError);
  }, [packed]);
  if (error) return <ErrorScreen workspace={workspace} error={error} />;
  return <BusyIndicator title={t('Opening the scenario …')} />;
}
