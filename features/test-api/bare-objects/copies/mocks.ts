/** The mock functions of test libraries, which are the only functions of a library that are copied. */

import { types } from 'node:util';
import type { Inspector } from './inspector.ts';
import type { Recipe } from './recipe.ts';

type Implementation = (...args: unknown[]) => unknown;

interface Mock {
  readonly mock?: object;
  readonly getMockImplementation?: () => Implementation | undefined;
}

/**
 * The closure variables that hold a mock's `mockReturnValueOnce` queue: `mocker` in Jest, the other two in Vitest 3.
 */
interface MockVariables {
  readonly mocker?: { _ensureMockConfig?(mock: object): { specificMockImpls?: Implementation[] } };
  readonly implementation?: Implementation;
  readonly onceImplementations?: readonly Implementation[];
}

/** Vitest 4 and Sinon keep a mock's state in its closure and properties, so it is copied like a user's function. */
export function isSelfContainedMock(target: object): boolean {
  const isOfVitest = Object.getOwnPropertyDescriptor(target, 'mock')?.value !== undefined;
  // Sinon's `functionStub` selects the answer of a stub.
  const isOfSinon =
    Object.hasOwn(target, 'isSinonProxy') || (target as Implementation).name === 'functionStub';
  return isOfVitest || isOfSinon;
}

/** A stand-in for a mock of node:test, Jest or Vitest 3, which gives the same answers and records nothing. */
export function mockRecipe(target: object, inspector: Inspector): Recipe | undefined {
  if (types.isProxy(target)) return nodeMockRecipe(target, inspector);

  const getMockImplementation = inspector.peek(
    target,
    'getMockImplementation',
  ) as Mock['getMockImplementation'];
  if (!getMockImplementation || isSelfContainedMock(target)) return undefined;

  const { mocker, implementation, onceImplementations } = mockVariables(
    getMockImplementation,
    inspector,
  );
  if (onceImplementations?.length)
    return standIn(implementation, new Map(onceImplementations.entries()));

  const once = mocker?._ensureMockConfig?.(target).specificMockImpls ?? [];
  return standIn(getMockImplementation(), new Map(once.entries()));
}

/** The variables in all scopes of the method's closure. An inner variable hides an outer one of the same name. */
function mockVariables(method: object, inspector: Inspector): MockVariables {
  const { scopes } = inspector.closureOf(method);
  return Object.assign({}, ...scopes.map(({ variables }) => variables).reverse());
}

function nodeMockRecipe(proxy: Mock, inspector: Inspector): Recipe | undefined {
  const [handler] = inspector.slotsOf<[object]>(proxy, ['Handler']);
  const trap = handler && inspector.peek(handler, 'get');
  // Reading `mock` calls the trap, which must therefore be Node's own.
  if (!trap || !inspector.urlOf(trap)?.startsWith('node:')) return undefined;
  const { mock } = proxy;
  const fields = mock && inspector.privateFieldsOf(mock);
  if (!fields?.has('#implementation')) return undefined;
  return standIn(
    fields.get('#implementation') as Implementation,
    fields.get('#mocks') as Map<number, Implementation> | undefined,
    (fields.get('#calls') as unknown[] | undefined)?.length,
  );
}

/** `byCall` has the implementations for single calls, by the number of calls before them. */
function standIn(
  usual: Implementation | undefined,
  byCall?: ReadonlyMap<number, Implementation>,
  earlierCalls = 0,
): Recipe {
  const saved = new Map(byCall);
  return {
    parts: [usual, ...saved.values()],
    create(copyOf) {
      let calls = earlierCalls;
      return function (this: unknown, ...args: unknown[]) {
        return copyOf(saved.get(calls++) ?? usual)?.apply(this, args);
      };
    },
  };
}
