import type { ReactNode } from 'react';
import { route, type Area } from '../../app/area';
import { Page } from '../../components';
import { WithJobNames } from '../cluster/links';
import { ActorTable } from './ActorTable';
import { ExplanationDialog } from './Explanation';
import { GroupTable } from './GroupTable';
import { JobPage } from './JobPage';
import { JobsPage } from './JobsPage';
import { ObjectTable } from './ObjectTable';
import { TaskCounts, TaskTable } from './TaskTable';

/** Adds what all lists of tasks, actors, objects and groups need. */
export function withLists(page: ReactNode): ReactNode {
  return (
    <WithJobNames>
      {page}
      <ExplanationDialog />
    </WithJobNames>
  );
}

function listArea(
  area: Pick<Area, 'label' | 'icon' | 'key'>,
  pattern: string,
  content: ReactNode,
  subtitle?: string,
): Area {
  return {
    ...area,
    needs: ['cluster'],
    routes: [
      route(pattern, () =>
        withLists(
          <Page title={area.label} subtitle={subtitle}>
            {content}
          </Page>,
        ),
      ),
    ],
  };
}

export const jobs: Area = {
  label: 'Jobs',
  icon: 'jobs',
  key: 'j',
  needs: ['cluster'],
  routes: [route('/jobs', () => <JobsPage />), route('/jobs/:id', ({ id }) => withLists(<JobPage id={id} />))],
};

export const tasks = listArea(
  { label: 'Tasks', icon: 'tasks', key: 'x' },
  '/tasks',
  <>
    <TaskCounts />
    <TaskTable scope={{}} />
  </>,
);

export const actors = listArea({ label: 'Actors', icon: 'actors', key: 'a' }, '/actors', <ActorTable scope={{}} />);

export const objects = listArea(
  { label: 'Objects', icon: 'objects', key: 'b' },
  '/objects',
  <ObjectTable scope={{}} />,
  'Large values in the stores of the nodes. A primary was made on its node, and a copy was brought there.',
);

export const groups = listArea(
  { label: 'Placement groups', icon: 'groups', key: 'p' },
  '/groups',
  <GroupTable scope={{}} />,
);
