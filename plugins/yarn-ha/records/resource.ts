/** Memory and cores of containers and nodes. */

export interface Resource {
  readonly memoryMb: number;
  readonly vcores: number;
}

export const NO_RESOURCES: Resource = { memoryMb: 0, vcores: 0 };

export function resourceText({ memoryMb, vcores }: Resource): string {
  return `<memory:${memoryMb}, vCores:${vcores}>`;
}

export function addResources(a: Resource, b: Resource): Resource {
  return { memoryMb: a.memoryMb + b.memoryMb, vcores: a.vcores + b.vcores };
}

export function subtractResources(a: Resource, b: Resource): Resource {
  return { memoryMb: a.memoryMb - b.memoryMb, vcores: a.vcores - b.vcores };
}

export function sumResources(all: Iterable<Resource>): Resource {
  let result = NO_RESOURCES;
  for (const resource of all) result = addResources(result, resource);
  return result;
}
