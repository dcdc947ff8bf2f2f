/** Tests and reporters can both name the parts of a result. One type stands for each file that declares them. */

import type * as reporter from 'quorate/reporter';
import type * as testApi from 'quorate/test';
import { expectTypeOf } from 'vitest';

expectTypeOf<testApi.ScenarioResult>().toExtend<reporter.ScenarioResult>();
expectTypeOf<testApi.Failure>().toExtend<reporter.Failure>();
expectTypeOf<testApi.CauseLink>().toExtend<reporter.CauseLink>();
expectTypeOf<testApi.OutageResult>().toExtend<reporter.OutageResult>();
expectTypeOf<testApi.StepResult>().toExtend<reporter.StepResult>();
