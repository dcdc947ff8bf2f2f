/** What was assessed: the hosts and daemons, the files that were used or not, and the failures without a row. */

import {
  type Block,
  list,
  pairsBlock,
  type Section,
  section,
} from '../../../report/document/document.ts';
import { capitalized, joinNames } from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { SourceFile } from '../../import/index.ts';
import type { DetectedCluster } from '../../trials/target.ts';
import type { Assessment, PriorAccount, UntriedFailure } from '../assessment.ts';

const MAX_NAMED_HOSTS = 3;
const MAX_NAMED_FILES = 12;
const REASONS: Readonly<Record<SourceFile['use'], string | undefined>> = {
  used: undefined,
  'other-version': 'another file with that name is used',
  'left-out': 'not applied to any simulated host',
  unread: 'not read by the simulation',
  empty: 'empty',
  skipped: 'not searched',
};

export function accountSection(cluster: DetectedCluster & Pick<Assessment, 'account'>): Section[] {
  const { files = [], notTried = [] } = cluster.account ?? {};
  return section('What was assessed', [
    ...clusterBlocks(cluster),
    ...pairsBlock(fileLines(files)),
    ...(notTried.length > 0 ? [{ text: 'Not tested:' }] : []),
    ...list(notTried.map(describeUntried)),
  ]);
}

/** Names each file, if they are too many for {@link accountSection}. */
export function allFilesSection(account: PriorAccount | undefined): Section[] {
  const { files = [] } = account ?? {};
  if (files.length <= MAX_NAMED_FILES) return [];
  const lines = files.map(
    ({ path, use }) => `\`${path}\`: ${use === 'used' ? use : `not used (${REASONS[use]})`}`,
  );
  return section('All source files', list(lines), 'appendix');
}

/** The parts of {@link accountSection} that limit the verdict. */
export function describeOmissions(account: PriorAccount | undefined): string[] {
  const { files = [], notTried = [] } = account ?? {};
  const unused = fileLines(files.filter(({ use }) => use !== 'used'));
  // The report lists the needed failures as unknowns.
  const untried = notTried.flatMap(({ what, isNeeded }) => (isNeeded ? [] : what));
  return [
    ...unused.map(([label, text]) => `${label}: ${text}.`),
    ...(untried.length > 0 ? [`Not tested: ${untried.join('; ')}.`] : []),
  ];
}

export function describeUntried({ what, why }: UntriedFailure): string {
  return `${capitalized(what)}: ${why}.`;
}

function fileLines(files: readonly SourceFile[]): [string, string][] {
  const lines: [string, string][] = [];
  for (const [use, reason] of Object.entries(REASONS)) {
    const paths = files.filter((file) => file.use === use).map(({ path }) => `\`${path}\``);
    if (paths.length === 0) continue;
    const names = joinNames(paths, MAX_NAMED_FILES);
    lines.push(reason ? ['Not used', `${names} (${reason})`] : ['Used', names]);
  }
  return lines;
}

function clusterBlocks({ path, source, hosts }: DetectedCluster): Block[] {
  const markIfGuessed = (name: string, isGuessed: boolean) => (isGuessed ? `${name}?` : name);
  const hostsByDescription = new Map<string, string[]>();
  for (const { name, rack, site, isGuessed, daemons } of hosts) {
    const roles =
      daemons.map((daemon) => markIfGuessed(daemon.role, daemon.isGuessed)).join(', ') ||
      'no daemons';
    const place = [rack, site].filter(Boolean).join(', ');
    const description = place === '' ? roles : `${roles}; in ${place}`;
    hostsByDescription.set(description, [
      ...(hostsByDescription.get(description) ?? []),
      markIfGuessed(name, isGuessed && daemons.length > 0),
    ]);
  }

  const pairs = [...hostsByDescription].map(
    ([description, names]) => [joinNames(names, MAX_NAMED_HOSTS), description] as const,
  );
  const hasGuess = hosts.some((host) =>
    host.daemons.some((daemon) => daemon.isGuessed || host.isGuessed),
  );
  const legend = hasGuess ? ' A `?` marks a guess.' : '';

  return [
    { text: `\`${path}\` is ${source} and describes ${pluralize(hosts.length, 'host')}.${legend}` },
    { pairs },
  ];
}
