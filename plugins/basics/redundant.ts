/** `cluster: redundant`: asks the plugin of each system whether the daemons of a whole cluster are in sync. */

import type { CheckWorld, ProcessView, Truth, Verdict } from '../../core/plugin/index.ts';
import type { DamagedFile, Peer } from '../../core/plugin/internal.ts';
import { isHeavyLoss, msg, render, type Text, withRemark } from '../../core/plugin/internal.ts';
import { countVotes } from '../../core/plugin/zookeeper-engine.ts';
import { isMajority } from './peers.ts';
import type { AnswerOf, FurtherAnswerOf } from './system-views.ts';

/** The verdict of a plugin's part, given what is missing, if anything. */
export function redundantUnless(missing: Text | undefined): Verdict<Truth> {
  return render({ holds: missing === undefined, saw: missing ?? '' });
}

/** Names a member that a quorum cannot lose, as when it has only two. A single daemon is not meant to be redundant. */
export function indispensableMember(role: string, peers: readonly Peer[] = []): Text | undefined {
  if (peers.length < 2) return undefined;
  const needed = peers.find((peer) => !isMajority(peers, (other) => other !== peer));
  if (!needed) return undefined;
  const what = msg`[quorum-has-no-spare] there is no quorum without the ${role} on ${needed.host}: there are too few voters to be redundant, even with all running`;
  const count = msg`[quorum-needs]  (a quorum needs ${countVotes(peers, () => true).needs})`;
  return withRemark(what, count);
}

/** Says so if decommissioning has left a role with fewer than two workers. A single one is not meant to be redundant. */
export function lastWorker(role: string, world: CheckWorld): Text | undefined {
  const { hosts } = world.cluster;
  const planned = hosts.filter(({ roles }) => roles.includes(role));
  const inService = hosts.filter((host) => world.daemonsOn(host).includes(role));
  if (inService.length >= Math.min(2, planned.length)) return undefined;
  const out = planned.filter((host) => !inService.includes(host)).map(({ name }) => name);
  return msg`[no-spare-worker] no spare ${role} is available while those on ${out.join(', ')} are decommissioned`;
}

/** Nothing is known about the files on a faulty disk, which leaves the whole check unknown. */
export function damageOf(
  { host, published }: ProcessView,
  world: CheckWorld,
): readonly DamagedFile[] {
  return published.damagedFiles === undefined || hasFaultyDisk(host, world)
    ? []
    : published.damagedFiles;
}

export function describeFlaw({ path, flaw }: Pick<DamagedFile, 'path' | 'flaw'>): Text {
  if (flaw === 'missing') return msg`[file-is-missing] ${path} is missing`;
  if (flaw === 'read-only') return msg`[directory-is-read-only] it may not write to ${path}`;
  return msg`[file-is-unreadable] ${path} is corrupt or unreadable`;
}

export function checkRedundant(
  world: CheckWorld,
  answerOf: AnswerOf,
  furtherAnswerOf: FurtherAnswerOf,
  except: readonly string[] | undefined,
): Verdict<Truth> {
  if (world.systems.length === 0) return unknown(msg`[no-system] no host runs a daemon`);

  const servers = new Set(
    world.cluster.hosts.filter((host) => world.daemonsOn(host).length > 0).map(({ name }) => name),
  );
  const verdicts = [
    ...world.systems.map(
      ({ name, redundancy }) =>
        redundancy?.check(world, answerOf, furtherAnswerOf, except) ?? undeclared(name),
    ),
    ...faultyLinks(servers, world),
    ...faultyHosts(servers, world),
  ];

  const { doubt } = verdicts.find((verdict) => verdict.doubt) ?? {};

  return (
    verdicts.find(({ holds }) => holds === false) ??
    verdicts.find(({ holds }) => holds !== true) ??
    render({
      holds: true,
      saw: msg`[saw-cluster] the cluster is ${'redundant'}`,
      doubt,
    })
  );
}

function undeclared(name: string): Verdict<Truth> {
  return unknown(
    msg`[plugin-cannot-tell-redundancy] the plugin \`${name}\` does not declare \`redundancy\`, so this check cannot pass. Use \`cluster: whole\` and your own checks instead`,
  );
}

/** Daemons notice a bad link only after a timeout, or when a failover needs it. */
function faultyLinks(servers: ReadonlySet<string>, world: CheckWorld): Verdict<Truth>[] {
  return world.linkRules().flatMap((rule) => {
    const targets = rule.to.filter((host) => servers.has(host));
    const from = rule.from.find((host) => servers.has(host) && targets.some((to) => to !== host));
    const to = targets.find((host) => host !== from);
    if (from === undefined || to === undefined) return [];
    const saw = msg`[link-has-fault] the link from ${from} to ${to} has a fault`;
    if (!world.reaches(from, to)) return redundantUnless(saw);
    const mayBlock =
      rule.cut || rule.blocksNew || isHeavyLoss([rule], from, to, rule.ports[0] ?? 0);
    return mayBlock ? unknown(saw) : [];
  });
}

function faultyHosts(servers: ReadonlySet<string>, world: CheckWorld): Verdict<Truth>[] {
  return [...servers].flatMap((host) => {
    if (!world.isResolvable(host))
      return unknown(msg`[name-has-fault] the name ${host} does not resolve`);
    return hasFaultyDisk(host, world)
      ? unknown(msg`[disk-has-fault] a disk of ${host} has a fault`)
      : [];
  });
}

function hasFaultyDisk(host: string, world: CheckWorld): boolean {
  return world.diskFaults(host).some(({ kind }) => kind !== 'slow');
}

function unknown(saw: Text): Verdict<Truth> {
  return render({ holds: 'unknown' as const, saw });
}
