/** The name of a run, whether it passed, and how to look at it in other ways. */

import { useState } from 'preact/hooks';
import { SHORT_HASH } from '../../../core/report/outcome.ts';
import { toFragment } from '../address.ts';
import { Badge } from '../parts/badge.tsx';
import { copy } from '../parts/copy.ts';
import { Title } from '../parts/title.tsx';
import { canShare, linkTo } from '../sharing.ts';
import type { Run, Workspace } from '../workspace.ts';

interface RunHeaderProps {
  readonly workspace: Workspace;
  readonly run: Run;
}

export function RunHeader({ workspace, run }: RunHeaderProps) {
  const { embedded, files } = workspace;
  const { result, file, index, seed } = run;
  const trace = result.traceHash && ` · trace ${result.traceHash.slice(0, SHORT_HASH)}`;
  const [isCopied, setCopied] = useState(false);
  const share = async () => {
    await copy(await linkTo(file, files.value, index));
    setCopied(true);
  };
  return (
    <Title
      embedded={embedded}
      badge={<Badge result={result} />}
      name={result.name}
      place={`${file}:${result.line} · seed ${seed}${trace}`}
    >
      {canShare(embedded) && (
        <button type="button" onClick={share} title="A link that carries the scenario">
          {isCopied ? 'Copied' : 'Copy link'}
        </button>
      )}
      <a class="button" href={toFragment({ screen: 'lab', file, index, seed })}>
        Continue by hand
      </a>
    </Title>
  );
}
