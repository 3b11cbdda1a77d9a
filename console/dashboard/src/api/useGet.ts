import { api, body, type Schemas } from './client';
import type { paths } from './schema';
import { usePoll, type Polled, type PollOptions } from './usePoll';

/** The JSON body of the answer to a GET request. */
export type Answer<P extends keyof paths> = paths[P] extends {
  get: { responses: { 200: { content: { 'application/json': infer Body } } } };
}
  ? Body
  : never;

/** The paths that answer a GET request with JSON. */
export type GetPath = { [P in keyof paths]: [Answer<P>] extends [never] ? never : P }[keyof paths];

/** The `path` and `query` parameters of a GET request. */
export type Params<P extends keyof paths> = paths[P] extends { get: { parameters: infer Given } } ? Given : never;

/** Sends one GET request. */
export function get<P extends GetPath>(path: P, params: Params<P>, signal?: AbortSignal): Promise<Answer<P>> {
  const untyped = api.GET as (path: string, init: object) => Promise<{ data?: Answer<P> }>;
  return body(untyped(path, { params, signal }));
}

/** Whether only an event of the feed can change the run. The feed does not carry the progress of steps and trials. */
export function isAtRest({ state }: Schemas['Run']): boolean {
  return state !== 'running' && state !== 'cancelling';
}

/** The paths that follow the feed of run events. Each has the condition on which an answer needs no polling. */
const FOLLOWED: { [P in GetPath]?: (answer: Answer<P>) => boolean } = {
  '/api/v1/run-counts': () => true,
  '/api/v1/runs': ({ items }) => items.every(isAtRest),
  '/api/v1/runs/{id}': ({ run }) => isAtRest(run),
  '/api/v1/sweeps': ({ items }) => items.every(({ run }) => isAtRest(run)),
  '/api/v1/training': ({ items }) => items.every(({ run }) => isAtRest(run)),
};

/** Keeps the answer to a GET request current: `useGet('/api/v1/jobs/{id}', { path: { id } })`. */
export function useGet<P extends GetPath>(
  path: P,
  params: Params<P>,
  options?: PollOptions<Answer<P>>,
): Polled<Answer<P>> {
  const until = FOLLOWED[path] as ((answer: Answer<P>) => boolean) | undefined;
  return usePoll(path + JSON.stringify(params), (signal) => get(path, params, signal), {
    followsRuns: until !== undefined,
    until,
    ...options,
  });
}
