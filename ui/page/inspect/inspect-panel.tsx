/** A browser for the znodes, HDFS, and the files and logs of each host. */

import { useState } from 'preact/hooks';
import { english, term } from '../../../core/base/errors/message.ts';
import type { InspectRequest, InspectResult, Lab } from '../../engine/protocol.ts';
import { t, translate, translateField, translateTerm } from '../language/language.ts';
import { useLoaded } from '../parts/hooks.ts';
import { useHostNames } from '../parts/host-names.ts';
import { BusyIndicator } from '../parts/progress.tsx';
import { Tree } from './tree.tsx';
import { formatZnodeStat } from './znode-facts.ts';

interface InspectPanelProps {
  /** Undefined while the selected time is still changing. */
  readonly source: Promise<Pick<Lab, 'inspect'>> | undefined;
  readonly hosts: readonly string[];
  /** The contents are reloaded when this time changes. */
  readonly at: number;
}

type InspectKind = InspectRequest['what'];

const PLACES = {
  znode: { title: 'znodes', isPerHost: false },
  hdfs: { title: 'HDFS', isPerHost: false },
  file: { title: 'files', isPerHost: true },
  log: { title: 'logs', isPerHost: true },
} as const;

export function InspectPanel({ source, hosts, at }: InspectPanelProps) {
  const names = useHostNames();
  const [what, setWhat] = useState<InspectKind>('znode');
  const [host, setHost] = useState(hosts[0]!);
  const [path, setPath] = useState('/');

  const inspect = async (path: string) => (await source!).inspect({ what, host, path });
  const [shown, error] = useLoaded(() => source && inspect(path), [source, what, host, path, at]);

  const chooseKind = (kind: InspectKind) => {
    setWhat(kind);
    setPath('/');
  };

  const { isPerHost } = PLACES[what];
  const treeKey = `${what} ${isPerHost ? host : ''}`;
  return (
    <div class="inspect">
      <div class="inspect-choice">
        {(Object.keys(PLACES) as InspectKind[]).map((kind) => (
          <button
            key={kind}
            type="button"
            aria-pressed={kind === what}
            onClick={() => chooseKind(kind)}
          >
            {t(PLACES[kind].title)}
          </button>
        ))}
        {isPerHost && (
          <select
            aria-label={t('Host')}
            value={host}
            onChange={({ currentTarget }) => setHost(currentTarget.value)}
          >
            {hosts.map((name) => (
              <option key={name} value={name}>
                {names.of(name)}
              </option>
            ))}
          </select>
        )}
      </div>
      <Tree key={treeKey} at={source && at} chosen={path} inspect={inspect} onChoose={setPath} />
      <InspectedNode {...{ what, path, shown, error }} />
    </div>
  );
}

interface InspectedNodeProps {
  readonly what: InspectKind;
  readonly path: string;
  readonly shown: InspectResult | undefined;
  readonly error: Error | undefined;
}

function InspectedNode({ what, path, shown, error }: InspectedNodeProps) {
  const facts = shown && (what === 'znode' ? formatZnodeStat(shown.facts) : shown.facts);

  return (
    <section class="inspected" aria-live="polite" aria-label={path}>
      <h3>{path}</h3>
      {error && <p class="empty">{translateField(error, 'message')}</p>}
      {!error && !shown && <BusyIndicator title={t('Replaying the run up to this time …')} />}
      {shown?.text !== undefined && <pre>{shown.text === '' ? t('(empty)') : shown.text}</pre>}
      {facts && (
        <dl class="facts">
          {Object.entries(facts).map(([name, value]) => (
            <>
              <dt>{translateTerm(name)}</dt>
              <dd>{translate(name === 'being written' ? term(english(value)) : value)}</dd>
            </>
          ))}
        </dl>
      )}
    </section>
  );
}
