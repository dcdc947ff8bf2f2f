/** Parts that the reports of `assess`, `rehearse` and `explore` share. */

import { compact, groupBy } from '../../core/base/util/lists.ts';
import { pluginNames } from '../../core/plugin/loading/registry.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import {
  type Block,
  type DocumentCheck,
  list,
  type ReplayFiles,
  type Section,
  section,
} from '../../report/document/document.ts';
import { capitalized, joinNames } from '../../report/document/wording.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { pluralize } from '../../report/text/units.ts';
import { collectUserPlugins } from '../../report/web/own-plugins.ts';
import { describeHarm } from './harm.ts';
import type { UserCluster } from './target.ts';
import type { OtherHarm } from './verdict.ts';
import type { BrokenService } from './working-services.ts';

const MAX_NAMED_HOSTS = 3;

export function collectReplayFiles(
  files: ReadonlyMap<string, string>,
  { model, registry }: LoadedCluster,
  root: string,
): ReplayFiles {
  return {
    files,
    plugins: pluginNames([registry]),
    ownPlugins: collectUserPlugins([model], root),
    mask: new SecretMask(model),
  };
}

/** Returns a display name. For an imported cluster, derives it from the configuration or the host names. */
export function clusterName({ cluster: { model, registry } }: UserCluster): string {
  if (model.name !== 'cluster') return model.name;
  const servers = model.hosts.filter(({ roles }) => roles.length > 0);
  const names = registry.plugins.flatMap(
    ({ importing }) => importing?.clusterName?.(servers[0]!) ?? [],
  );
  const hosts = servers.map(({ name }) => name);
  return names[0] ?? `on ${joinNames(hosts, MAX_NAMED_HOSTS)}`;
}

/** Returns the phrase that follows a broken service's name in a report. */
export function brokenState({ isNotSimulated }: BrokenService): string {
  return isNotSimulated ? 'could not be simulated' : 'does not work';
}

/** The clauses of a verdict on broken services. `when` follows "does not work". */
export function brokenClauses(broken: readonly BrokenService[], when: string): string[] {
  return groupBy(broken, brokenState).map((group) => {
    const names = joinNames(group.map(({ service }) => service));
    if (group[0]!.isNotSimulated) return `${names} could not be simulated`;
    return `${names} ${group.length > 1 ? 'do' : 'does'} not work ${when}`;
  });
}

export function describeBrokenService(broken: BrokenService): Block[] {
  const { why, log, keys, standIn, isNotSimulated, blockingKeys = [] } = broken;
  const notes = compact([
    ...blockingKeys.map(
      ({ key, file, place = file }) =>
        `The simulation gets past this error without \`${key}\` (${place}).`,
    ),
    standIn
      ? `The cause may be a simulated substitute rather than your cluster: ${standIn.why}`
      : isNotSimulated &&
        'No known behaviour of the real software explains this, so your cluster may well work.',
    blockingKeys.length > 0 && 'If it does, assess a copy of your files without that property.',
  ]);

  return [
    { text: `${capitalized(why)}.` },
    ...(log.length > 0 ? [{ quote: log }] : []),
    ...list(keys),
    ...notes.map((text) => ({ text })),
  ];
}

const SUBJECTS = { judged: '', old: 'In OLD, ', changed: 'With the changes that were tested, ' };

export function describeOtherHarm(harm: OtherHarm): string {
  const { run, seed, subject, runs } = harm;
  const more = runs > 1 ? `, and ${pluralize(runs - 1, 'other run')}` : '';
  return `${SUBJECTS[subject]}${describeHarm(harm)} (in the run "${run}" with seed ${seed}${more})`;
}

/** Lists the harm that the rest of a report does not show. */
export function otherHarmsSection(harms: readonly OtherHarm[] = []): Section[] {
  const texts = harms.map((harm) => `${capitalized(describeOtherHarm(harm))}.`);
  return section('Damage in other runs', list(texts));
}

export function otherHarmChecks(harms: readonly OtherHarm[] = []): DocumentCheck[] {
  return harms
    .filter(({ fails }) => fails)
    .map((harm) => ({
      name: `no damage in other runs: ${harm.of}`,
      failure: { message: describeOtherHarm(harm), blocks: [] },
    }));
}
