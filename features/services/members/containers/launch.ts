/** Turns the launch of a program into one inside its image. */

import { mapValues } from '../../../../core/base/util/records.ts';
import { containerLayers } from '../../../../core/plugin/declarations/containers.ts';
import { hasHealth, startSettings } from '../../../../core/plugin/declarations/programs.ts';
import type { ImageProgram } from '../../../../core/scenario/real-members.ts';
import type { StartRequest } from '../../../../core/simulator/host/outside/stand-ins.ts';
import { withoutRemovedVariables } from '../../../../core/simulator/host/process/start-changes.ts';
import type { Launch } from '../../../machine/keeper/protocol.ts';
import { launchOf, type Member, placeholderFiller, withTypedVariables } from '../member.ts';
import type { HostedImage } from './container.ts';
import { healthOf } from './health.ts';
import { readDotenv, readEnvFiles, type Variables } from './variable-files.ts';

interface ImageStart {
  readonly hosted: HostedImage;
  readonly request: StartRequest;
  readonly member: Member;
  readonly runDirectory: string;
  readonly dataDirectoryOf: (host: string) => string;
  /** Whether the process is a role of its host, rather than a client. */
  readonly isMember: boolean;
  /** Whether it is a member, or a one-shot job of a Compose file. */
  readonly isMain: boolean;
}

export function launchInImage(program: ImageProgram, start: ImageStart): Launch {
  const { hosted, request, member, runDirectory, dataDirectoryOf, isMember, isMain } = start;
  const { image, stop = 'main-process' } = program.command;
  const dotenv = readDotenv(image);
  const fill = placeholderFiller(member, dotenv);
  const launch = launchOf(program, member, request, { inheritedEnv: {}, fill });

  const args = [...hosted.argv(fill), ...launch.args];
  const env = withTypedVariables(variablesOf(program, start), request);
  const pollArgs = image.pollCommand?.map(fill);
  const poll = pollArgs ? { ...launch.poll!, command: '', args: pollArgs } : launch.poll;

  const texts = [args, pollArgs ?? [], Object.values(env), Object.values(launch.files)].flat();
  const lent = [member.directory, member.dataDirectory].filter((directory) =>
    texts.some((text) => text.includes(directory)),
  );

  const { service } = hosted;
  const isInputOpen = isMain && service?.process?.keepsInputOpen;
  const health = isMember && hasHealth(program) && healthOf(hosted.image.config, service, args);

  return {
    ...launch,
    ...(isInputOpen && { input: { bytes: '', isLast: false } }),
    ...(health && { health: { ...health, servedPorts: member.servedPorts } }),
    command: '',
    args,
    env,
    poll,
    stopsMainProcessOnly: stop === 'main-process',
    container: hosted.container({ runDirectory, dataDirectoryOf, lent, isMain }),
  };
}

/** By rising precedence: the variables of the image and of a Compose service, those of the member that a client joins, and the program's own. */
function variablesOf(program: ImageProgram, { hosted, request, member }: ImageStart): Variables {
  const declaredBy = (owner: ImageProgram, change: StartRequest['change']) => {
    const { image } = owner.command;
    const dotenv = readDotenv(image);
    const fill = placeholderFiller(member, dotenv);
    const { env } = startSettings(owner, member.host, change);
    const written = mapValues(env, (value) => value && fill(value));

    const files = containerLayers(image, member.host).flatMap(({ envFiles }) => envFiles);
    return {
      ...readEnvFiles(files, (name) => dotenv[name] ?? written[name] ?? undefined),
      ...written,
    };
  };

  return withoutRemovedVariables({
    ...hosted.defaultVariables,
    ...(hosted.placement.member && declaredBy(hosted.placement.member, undefined)),
    ...declaredBy(program, request.change),
  });
}
