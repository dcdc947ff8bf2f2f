/** Words two facts of the `now` section that compare hosts: listening addresses and configuration drift. */

import { joinTexts, msg, type Text } from '../../../core/base/errors/message.ts';
import { groupBy } from '../../../core/base/util/lists.ts';
import type { AddressMismatch, Drift, DriftVariant } from '../../../core/result/failure-facts.ts';
import { baseName } from '../../diagnosis/causes/changes.ts';
import { formatHosts } from '../../summary/roles.ts';
import type { ReportFact } from './fact.ts';
import { roleOn } from './wording.ts';

const MAX_VALUE_LENGTH = 60;
/** If one step has made more properties or files differ, they are named without their values. */
const MAX_DRIFTS_WITH_VALUES = 3;

export function addressFact(mismatch: AddressMismatch): ReportFact {
  const { role, host, listensOn, refusedAt, clients } = mismatch;
  const [bound, tried] = [listensOn, refusedAt].map(({ address, port }) => `${address}:${port}`);

  return {
    kind: 'address',
    text: msg`[report-listens-elsewhere] ${roleOn(role, [host])} listens on ${bound!}, but connections from ${formatHosts(clients)} went to ${tried!} and were refused`,
  };
}

/** A single run cannot tell which drift matters, so none is ranked or left out. */
export function driftFacts(drifts: readonly Drift[]): ReportFact[] {
  const groups = groupBy(drifts, ({ kind, place, variants }) =>
    JSON.stringify([kind, place, variants.map(({ hosts }) => hosts)]),
  );

  return groups.flatMap((alike) => {
    const { kind, place } = alike[0]!;
    const isFolded = kind === 'differs' && alike.length > MAX_DRIFTS_WITH_VALUES;
    const texts = isFolded ? [describeMany(alike)] : alike.map(describeDrift);
    return texts.map((text): ReportFact => ({ kind: 'drift', text, place }));
  });
}

function describeDrift(drift: Drift): Text {
  const { kind, path, key, variants } = drift;
  const roles = drift.roles.join(', ');
  if (kind === 'duplicate')
    return msg`[report-duplicate] ${path} was unique to each ${roles} host, but is now the same on ${hostGroups(drift)}`;

  const values = joinTexts(
    variants.map((variant) => describeVariant(variant, key)),
    '; ',
  );
  return msg`[report-drift] ${key ?? path} differs between ${roles} hosts: ${values}`;
}

function describeMany(drifts: readonly Drift[]): Text {
  const names = drifts.map(({ key, path }) => key ?? baseName(path)).join(', ');
  return msg`[report-drifts] these differ between hosts (${hostGroups(drifts[0]!)}): ${names}`;
}

function hostGroups({ variants }: Drift): string {
  return variants.map(({ hosts }) => formatHosts(hosts)).join('; ');
}

function describeVariant({ hosts, state, value }: DriftVariant, key: string | undefined): Text {
  const where = formatHosts(hosts);
  if (value !== undefined && value.length <= MAX_VALUE_LENGTH && !value.includes('\n'))
    return msg`[report-drift-value] \`${value}\` on ${where}`;

  switch (state) {
    case 'absent':
      return key
        ? msg`[report-drift-unset] not set on ${where}`
        : msg`[report-drift-missing] missing on ${where}`;
    case 'empty':
      return msg`[report-drift-empty] empty on ${where}`;
    case 'changed':
      return msg`[report-drift-changed] changed on ${where}`;
    case 'unchanged':
      return msg`[report-drift-unchanged] unchanged on ${where}`;
  }
}
