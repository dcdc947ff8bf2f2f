/** The network of a large cluster in words, since arcs between all its hosts would hide each other. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import { t, translateField } from '../language/language.ts';
import { describePlace, listHosts, useHostNames } from '../parts/host-names.ts';
import { type MessageInTransit, networkFaultsAt, wholePlaceOf } from './scene.ts';

export function NetworkFaultList({ chart, momentMs }: { chart: RunChart; momentMs: number }) {
  const names = useHostNames();

  const describeSide = (side: readonly string[], other: readonly string[]) => {
    const place = wholePlaceOf(chart, side);
    if (place) return describePlace(place);
    const isRest = side.length > other.length && side.length + other.length >= chart.hosts.length;
    return isRest ? t('all other hosts') : listHosts(side, names);
  };

  return (
    <ul class="network-faults">
      {networkFaultsAt(chart, momentMs).map(({ from, to, isCut, isMutual, ports }, at) => (
        <li key={at}>
          <b>{t(isCut ? 'cut' : 'slow or lossy')}</b> {describeSide(from, to)}{' '}
          {isMutual ? '↔' : '→'} {describeSide(to, from)}
          {ports.map((port) => ` :${port}`)}
        </li>
      ))}
    </ul>
  );
}

export function MessageList({ flights }: { flights: readonly MessageInTransit[] }) {
  const names = useHostNames();
  const broadcasts = groupBy(flights, ({ from, text, isLost }) => `${from} ${text} ${isLost}`);

  return (
    <ul class="messages">
      {broadcasts.map((broadcast, at) => {
        const flight = broadcast[0]!;
        const receivers = broadcast.map(({ to }) => to);

        return (
          <li key={at} class={flight.isLost ? 'lost' : ''}>
            {names.of(flight.from)} {flight.isLost ? '✕' : '→'} {listHosts(receivers, names)}:{' '}
            {names.inText(translateField(flight, 'text'))}
          </li>
        );
      })}
    </ul>
  );
}
