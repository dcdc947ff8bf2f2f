/** `init --compose`: converts a Compose project once, into the data of a cluster file. Writes nothing. */

import { dirname, join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { ComposeProject } from '../../compose/project.ts';
import { findNamedProject } from '../../compose/project-files.ts';
import type { ImportProblems } from '../../source-files/input.ts';
import { ImportInput } from '../../source-files/input.ts';
import { reportTooManyHosts } from '../../source-files/size.ts';
import { convertPrograms, freeName, type ProgramContext, type ProgramGroup } from './programs.ts';
import { readServices } from './read-services.ts';
import type { Remark } from './remarks.ts';
import { DotenvSecrets } from './secrets.ts';
import { type Plain, pathFrom, withoutEmpty } from './settings.ts';
import { convertStages, FORMING_STAGE } from './stages.ts';

export interface ConvertedProject {
  readonly files: readonly string[];
  /** The sections of the cluster file. */
  readonly cluster: Plain;
  /** The programs that run as members. */
  readonly members: readonly ProgramGroup[];
  /** The member whose workload the cluster has. */
  readonly loaded: ProgramGroup | undefined;
  readonly clientHost: string;
  readonly images: readonly string[];
  readonly remarks: readonly Remark[];
}

/**
 * @param path a Compose file, or a directory with the files that `docker compose` would use there
 * @param into the absolute path of the new project
 * @throws QuorateError import/no-such-path, import/no-compose-file
 */
export function convertCompose(
  path: string,
  into: string,
  { starter, roleNames }: Pick<ProgramContext, 'starter' | 'roleNames'>,
): ConvertedProject | ImportProblems {
  const input = new ImportInput(path);
  const { files, directory } = findNamedProject(input);
  const dotenv = join(dirname(files[0]!), '.env');
  const project = new ComposeProject(input, { files, directory });
  const secrets = new DotenvSecrets(dotenv);

  try {
    const converted = convert({
      project,
      secrets,
      remarks: [],
      places: { into, dotenv },
      starter,
      roleNames,
    });
    if (converted && input.problems.length === 0) return { ...converted, files };
  } catch (error) {
    reportTooManyHosts(error, input);
  }

  if (input.problems.length === 0) throw new QuorateError('import/no-compose-file', { path });
  return { problems: input.problems, sources: input.sources.texts };
}

function convert(context: ProgramContext): Omit<ConvertedProject, 'files'> | undefined {
  const { project, remarks } = context;
  const services = readServices(context);
  if (services.every(({ isJob }) => isJob)) return undefined;

  const { groups, clients } = convertPrograms(services, context);
  const members = groups.filter((group) => !group.services[0]!.isJob);
  const allHosts = services.flatMap(({ hosts }) => hosts);
  const clientHost = freeName(
    'client',
    allHosts.flatMap(({ name, aliases }) => [name, ...aliases]),
  );
  const stages = convertStages(groups, clientHost, context);

  const [loaded, ...unloaded] = members.filter(({ known }) => known?.workload);
  for (const {
    services: [first],
  } of unloaded)
    remarks.push({ code: 'other-workload', subject: first!.name, at: first!.at });
  remarks.push(...[...project.unset].map((subject): Remark => ({ code: 'unset', subject })));

  const isFormed = stages[FORMING_STAGE].length > 0;
  const programs = groups.map((group) => [
    group.name,
    {
      ...group.keys,
      ...(isFormed && 'states' in group.keys && { 'formed-by': FORMING_STAGE }),
      ...(group === loaded && { workload: group.known!.workload }),
    },
  ]);
  const hosts = groups.flatMap((group) =>
    group.services.flatMap((service) =>
      service.hosts.map(({ name, aliases, ip }) => [
        name,
        withoutEmpty({ roles: service.isJob ? undefined : group.name, aliases, ip }),
      ]),
    ),
  );

  const secretFiles = unique(services.flatMap((service) => service.secretFiles));
  const cluster = withoutEmpty({
    secrets: secretFiles.map((path) => ({ file: pathFrom(context.places.into, path) })),
    programs: { ...Object.fromEntries(programs), ...clients },
    hosts: { ...Object.fromEntries(hosts), [clientHost]: {} },
    stages: withoutEmpty(stages),
  });
  const images = unique(services.map(({ image }) => image));
  return { cluster, members, loaded, clientHost, images, remarks };
}
