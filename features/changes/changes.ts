/** Lists the differences between the old and the new cluster, each with what it means. */

import { QuorateError, throwAll } from '../../core/base/errors/quorate-error.ts';
import { groupBy, uniqueBy } from '../../core/base/util/lists.ts';
import { keyCatalogue } from '../../core/plugin/keys/key-catalogue.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { OTHER_WORDS_NAME } from '../trials/identifiers.ts';
import { ignoredKeys } from '../trials/user-keys.ts';
import {
  type ChangedSetting,
  type Changes,
  type ConfigDifference,
  type DifferenceJudgement,
  reasonFor,
} from './account.ts';
import { listCorrectionChanges } from './corrections.ts';
import { listOtherDifferences } from './differences.ts';
import { judgeSetting, worstJudgement } from './judge-settings.ts';
import type { Roles } from './roles.ts';
import { changesBetween } from './settings.ts';
import { daemonChanges, hostNamed, type RolloutClusters } from './subject.ts';

const NO_READER: DifferenceJudgement = {
  is: 'unknown',
  why: 'no daemon in this cluster reads it from this file, so it will not have the intended effect',
  check: "check that it is in the intended daemon's file",
};

/** Returns each setting change on each host, with the roles that the host has both before and after. */
export function changesOnHosts({ cluster, target, opaqueFiles }: RolloutClusters) {
  return target.hosts.flatMap((next) => {
    const host = hostNamed(cluster.model.hosts, next.name)!;
    const staying = host.roles.filter((role) => next.roles.includes(role));
    const changes = changesBetween(host.conf, next.conf, cluster.registry).filter(
      ({ file }) => !opaqueFiles.has(file),
    );
    return changes.map((change) => ({ change, host, next, staying }));
  });
}

/**
 * @param accepted the user's reason for each unknown difference that is accepted, by its name
 * @throws QuorateError rehearse/nothing-to-accept
 */
export function listRolloutChanges(
  subject: RolloutClusters,
  roles: Roles,
  accepted: Readonly<Record<string, string>>,
): Changes {
  const { target, next } = subject;
  const unused = new Set(Object.keys(accepted).filter((name) => !isInChangedScript(name, subject)));
  const unknownNames: string[] = [];
  const withAcceptance = (
    names: Pick<ConfigDifference, 'name' | 'paths'>,
    account: DifferenceJudgement,
  ): DifferenceJudgement => {
    const all = [names.name, ...(names.paths ?? [])];
    // `--accept` may still name a difference that an earlier release reported as unknown, so that is no error.
    if (account.is !== 'fatal' && account.is !== 'must-agree')
      for (const name of all) unused.delete(name);
    if (account.is !== 'unknown') return account;

    unknownNames.push(...all);
    const reason = reasonFor(names, accepted);
    return reason === undefined ? account : { ...account, accepted: reason };
  };

  const ofRecovery = next ? ignoredKeys(next.cluster).ofRecovery.map(({ key }) => key) : [];
  const groups = groupBy(changesOnHosts(subject), ({ change }) => JSON.stringify(change));
  const settings = groups.map((group): ChangedSetting => {
    const { change } = group[0]!;
    const readers = group.flatMap(({ next: host, staying }) =>
      staying
        .filter((role) => roles.reads(role, change, host))
        .map((role) => ({
          role,
          refreshes:
            !subject.pods.has(host.name) &&
            Boolean(roles.procedureOf(role)?.refreshedWith?.(change, host, target)),
        })),
    );

    const rolesThat = (refreshes: boolean) =>
      roles.order.filter((name) =>
        readers.some((reader) => reader.role === name && reader.refreshes === refreshes),
      );

    const unread = ofRecovery.includes(change.key ?? '') ? 'bears-on-recovery' : 'harmless';
    const account = worstJudgement(
      group.map(({ host }) => judgeSetting(change, host, subject, roles)),
    );
    const { readers: by, restart } = keyCatalogue(roles.registry).readers(change, target);
    const isUnread = account.is === 'simulated' && by === 'daemons' && restart?.length === 0;

    return {
      ...change,
      // A change without a key replaces the whole file. Omit the file's contents.
      ...(change.key === undefined && { before: undefined, after: undefined }),
      hosts: group.length === target.hosts.length ? [] : group.map(({ host }) => host.name),
      restart: rolesThat(false),
      refresh: rolesThat(true),
      notSimulated:
        keyCatalogue(roles.registry).isSimulated(change) && unread === 'harmless'
          ? undefined
          : unread,
      account: withAcceptance({ name: change.key ?? change.file }, isUnread ? NO_READER : account),
    };
  });

  const { added, removed } = daemonChanges(subject);
  const others = [
    ...listOtherDifferences(subject, roles, settings),
    ...listCorrectionChanges(subject.old, next),
  ].map((other) => ({
    ...other,
    account: withAcceptance(other, other.account),
  }));

  throwAll(
    [...unused].map(
      (name) =>
        new QuorateError('rehearse/nothing-to-accept', { name }, didYouMean(name, unknownNames)),
    ),
  );
  return { settings, others, added: roles.sorted(added), removed: roles.sorted(removed) };
}

/**
 * Whether `name` occurs in a changed script. Earlier releases reported more names, such as intermediate variables, and
 * `--accept` must still allow them.
 */
function isInChangedScript(name: string, { sourceChanges }: RolloutClusters): boolean {
  return sourceChanges.values.some(
    ({ script, before, after }) =>
      script !== undefined &&
      (name === OTHER_WORDS_NAME || `${before} ${after}`.split(/[\s"'=]/).includes(name)),
  );
}

/** Returns the name and the judgement (`account`) of each difference. */
export function listJudgements({
  settings,
  others,
}: Changes): Pick<ConfigDifference, 'name' | 'paths' | 'account'>[] {
  const all: Pick<ConfigDifference, 'name' | 'paths' | 'account'>[] = [
    ...settings.map(({ key, file, account }) => ({ name: key ?? file, account })),
    ...others,
  ];
  return uniqueBy(all, ({ name, paths, account }) => `${name} ${paths} ${account.why}`);
}
