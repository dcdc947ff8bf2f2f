/** Recognises the services for which Quorate has states or a workload, by their images and commands. */

import { join, posix } from 'node:path';
import { unique } from '../../../../core/base/util/lists.ts';
import type { RemarkCode } from '../remarks.ts';
import { argvOfService, type PlannedService, type Reading, repositoryName } from '../service.ts';
import { ETCD } from './etcd.ts';
import { MONGODB } from './mongodb.ts';
import { REDIS, SENTINEL } from './redis.ts';
import { type KnownService, type KnownSetup, type Members, mentions } from './setup.ts';
import { MYSQL, POSTGRES } from './sql.ts';

/** A Sentinel's command may match Redis's pattern too, so it comes first. */
const KNOWN_SERVICES = [ETCD, SENTINEL, REDIS, POSTGRES, MYSQL, MONGODB];

export function findKnownService(service: PlannedService, text: string): KnownService | undefined {
  const repository = repositoryName(service.image);
  const argv = argvOfService(service);
  const isDefaultServer = argv.length === 0 || argv[0]!.startsWith('-');
  const candidates = KNOWN_SERVICES.filter(({ image }) => image.test(repository));

  const started = candidates.find(({ server }) => server.test(text));
  return started ?? (isDefaultServer ? candidates.at(-1) : undefined);
}

export function setUpKnownService(kind: KnownService, members: Members): KnownSetup | RemarkCode {
  if (unique(members.services.map(({ image }) => image)).length > 1) return 'several-images';

  const [obstacle] =
    Object.entries(kind.obstacles).find(([, sign]) => mentions(members.texts, sign)) ?? [];
  return (obstacle as RemarkCode | undefined) ?? kind.setUp(members);
}

/** A service's command, its variables, and the mounted files that they name. It is only searched, never written. */
export function describingText(service: PlannedService, { project }: Reading): string {
  const { healthcheck, volumes, workdir = '/', variables } = service.settings;
  const line = [...argvOfService(service), ...(healthcheck?.test?.slice(1) ?? [])].join(' ');
  const words = line.split(/[\s"';=]+/);

  const files = volumes.flatMap(({ source, target, inline, store }) =>
    words.flatMap((word) => {
      const inside = posix.relative(target, posix.resolve(workdir, word));
      if (word !== posix.basename(target) && inside.startsWith('..')) return [];

      const path =
        source && join(source, store?.subpath ?? '', inside.startsWith('..') ? '' : inside);
      return inline?.content ?? (path && project.input.text(path)) ?? [];
    }),
  );
  const assignments = Object.entries(variables).flatMap((pair) =>
    pair[1] === null ? [] : pair.join('='),
  );
  return [line, ...assignments, ...unique(files).map(withoutComments)].join('\n');
}

function withoutComments(text: string): string {
  return text.replace(/^\s*#.*/gm, '');
}
