import { api, body } from './client';
import { concernsList, concernsRun, type ListFilter, type RunChanges } from './runFeed';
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

/** For an answer that no change of a single run concerns. */
const never = () => false;

type Follows<P extends GetPath> = (changes: RunChanges, answer: Answer<P> | undefined, query: ListFilter) => boolean;

const listOf =
  (kind: string): Follows<'/api/v1/training'> =>
  (changes, page) =>
    concernsList(
      changes,
      { kind },
      page?.items.map(({ run }) => run),
    );

/** The changes that concern a path. Other paths below a run follow all changes of that run. */
const FOLLOWED: { [P in GetPath]?: Follows<P> } = {
  '/api/v1/run-counts': (changes, _, query) => concernsList(changes, query),
  // The note of a workflow's run says what its steps wait for.
  '/api/v1/runs': (changes, page, query) =>
    concernsList(
      changes,
      query,
      page?.items.filter(({ kind }) => kind === 'workflow'),
    ),
  // The run of a workflow becomes a sweep with its first trials.
  '/api/v1/sweeps': ({ runs, progress }) => runs.length > 0 || progress.length > 0,
  '/api/v1/training': listOf('training'),
  '/api/v1/workflows': never,
  '/api/v1/runs/{id}/value': never,
  '/api/v1/runs/{id}/lineage': never,
};

function follows<P extends GetPath>(path: P, params: Params<P>): PollOptions<Answer<P>>['follows'] {
  const given = params as { path?: { id?: string }; query?: ListFilter };
  const rule: Follows<P> | undefined = FOLLOWED[path];
  if (rule) return (changes, answer) => rule(changes, answer, given.query ?? {});
  const id = /^\/api\/v1\/(runs|sweeps|training)\//.test(path) ? given.path?.id : undefined;
  return id === undefined ? undefined : (changes) => concernsRun(changes, id);
}

/**
 * Keeps the answer to a GET request current: `useGet('/api/v1/jobs/{id}', { path: { id } })`. An answer about runs
 * loads when they change, and any other is polled.
 */
export function useGet<P extends GetPath>(
  path: P,
  params: Params<P>,
  options?: PollOptions<Answer<P>>,
): Polled<Answer<P>> {
  return usePoll(path + JSON.stringify(params), (signal) => get(path, params, signal), {
    follows: follows(path, params),
    ...options,
  });
}
