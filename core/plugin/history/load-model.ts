/** Loads the model that a cluster file names. */

import { QuorateError } from '../../base/errors/quorate-error.ts';
import { importUserModule } from '../user-module.ts';
import type { Model } from './model.ts';
import { MODELS, type ModelName } from './models.ts';

/** Loads a built-in model by name, or a script by absolute path. @throws QuorateError history/model-threw */
export async function loadModel(name: string): Promise<Model> {
  if (Object.hasOwn(MODELS, name)) return MODELS[name as ModelName];
  try {
    const { exports } = await importUserModule(name);
    return (exports.default ?? exports) as Model;
  } catch (error) {
    throw new QuorateError(
      'history/model-threw',
      { workload: name, why: String(error) },
      (error as Error)?.stack,
    );
  }
}
