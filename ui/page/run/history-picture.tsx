/** Draws the operations that prove that a history is not linearizable. */

import { h, type VNode } from 'preact';
import type { ShownOperation } from '../../../core/result/failure.ts';
import { drawHistorySvg } from '../../../report/chart/history-svg.ts';
import type { XmlElement } from '../../../report/text/xml.ts';
import { t } from '../language/language.ts';

export function HistoryPicture({ operations }: { operations: readonly ShownOperation[] }) {
  const words = {
    title: t('Operations that cannot be ordered; time is not to scale'),
    state: t('state'),
    impossible: t('impossible'),
    noAnswer: t('no answer'),
  };
  return (
    <>
      <h3>{words.title}</h3>
      {nodeOf(drawHistorySvg(operations, words))}
    </>
  );
}

function nodeOf({ name, attributes, children }: XmlElement): VNode<object> {
  const nodes = children.map((child) => (typeof child === 'string' ? child : nodeOf(child)));
  return h<object>(name, attributes, nodes);
}
