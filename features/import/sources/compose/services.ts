/** Finds the services that a Compose project starts, with their names and daemons. */

import { outside } from '../../../../core/plugin/declarations/assumption.ts';
import type { ComposeProject } from '../../../compose/project.ts';
import type { ComposeService } from '../../../compose/service.ts';
import type { PluginCatalog } from '../../systems.ts';
import { detectContainerDaemons } from '../container.ts';
import { assume } from '../wordings.ts';
import { ComposeContainer } from './container.ts';

/** Variables for accounts, passwords, memory and the time zone, none of which is simulated. */
const HARMLESS_VARIABLE = /(^|_)(TZ|UID|GID|USER|PASSWORD|SECRET|HEAP\w*|MEMORY|REGISTRY)$/;

const DOES_NOTHING = /^(\/usr)?(\/bin\/)?true$/;

export interface Service {
  readonly definition: ComposeService;
  readonly container: ComposeContainer;
  readonly daemons: ReturnType<typeof detectContainerDaemons>;
  /** True if the service uses a variable without a value that may change its daemon. */
  readonly usesUnset: boolean;
}

/** Returns the services that `COMPOSE_PROFILES` enables, or all services if those include no daemon. */
export function startedServices(project: ComposeProject, systems: PluginCatalog) {
  const read = (definition: ComposeService): Service => {
    const { value: container, unset } = project.withUnset(
      () => new ComposeContainer(project, systems, definition),
    );
    const usesUnset = unset.some((variable) => !HARMLESS_VARIABLE.test(variable));
    const daemons = detectContainerDaemons(container.spec, systems);
    return { definition, container, daemons, usesUnset };
  };
  const readAll = (services: ComposeService[]) =>
    project.input.onlyStarted ? withIdleVolumeHolders(services.map(read)) : services.map(read);

  const defined = project.services.filter(({ isWellFormed }) => isWellFormed);
  const started = readAll(defined.filter(({ isActive }) => isActive));
  const inactive = defined.filter(({ isActive }) => !isActive);
  if (inactive.length === 0) return { started, remarks: [] };

  const services = inactive.map(({ name }) => name);
  if (started.some(hasDaemon))
    return { started, remarks: [outside(assume('inactive-services', { services }))] };

  const allProfiles = { ...assume('all-profiles'), supply: '`COMPOSE_PROFILES` in `.env`' };
  return { started: readAll(defined), remarks: [allProfiles] };
}

/** A container that exits at once only holds volumes for the others. If all do, their images' daemons are assumed. */
function withIdleVolumeHolders(services: Service[]): Service[] {
  const exitsAtOnce = ({ container: { spec } }: Service) =>
    spec.replacesEntrypoint && DOES_NOTHING.test(spec.command.join(' '));
  if (services.filter(hasDaemon).every(exitsAtOnce)) return services;

  return services.map((service) =>
    exitsAtOnce(service) ? { ...service, daemons: { roles: [], isExact: true } } : service,
  );
}

export function hasDaemon({ daemons: { roles, likely = [] }, container }: Service): boolean {
  return roles.length + likely.length + container.spec.mounted.length > 0;
}
