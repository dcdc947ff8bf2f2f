/** A browser for the znodes, HDFS, and the files and logs of each host. */

import { useState } from 'preact/hooks';
import { english, term } from '../../../core/base/errors/message.ts';
import type { InspectRequest, Lab } from '../../engine/protocol.ts';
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
  znode: { title: 'znodes', ofHost: false },
  hdfs: { title: 'HDFS', ofHost: false },
  file: { title: 'files', ofHost: true },
  log: { title: 'logs', ofHost: true },
} as const;

export function InspectPanel({ source, hosts, at }: InspectPanelProps) {
  const names = useHostNames();
  const [what, setWhat] = useState<InspectKind>('znode');
  const [host, setHost] = useState(hosts[0]!);
  const [path, setPath] = useState('/');
  const inspect = async (path: string) => (await source!).inspect({ what, host, path });

  const [shown, error] = useLoaded(() => source && inspect(path), [source, what, host, path, at]);
  const facts = shown && (what === 'znode' ? formatZnodeStat(shown.facts) : shown.facts);

  const { ofHost } = PLACES[what];
  const key = `${what} ${ofHost ? host : ''}`;
  return (
    <div class="inspect">
      <div class="inspect-choice">
        {(Object.keys(PLACES) as InspectKind[]).map((kind) => (
          <button
            key={kind}
            type="button"
            aria-pressed={kind === what}
            onClick={() => {
              setWhat(kind);
              setPath('/');
            }}
          >
            {t(PLACES[kind].title)}
          </button>
        ))}
        {ofHost && (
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
      <Tree key={key} at={source && at} chosen={path} inspect={inspect} onChoose={setPath} />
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
    </div>
  );
}
