import type { Schemas } from '../../api/client';
import { Tag } from '../../components';

/** A role in the whole cluster, and roles in single projects. */
export function Roles({ role, projects = {} }: Pick<Schemas['Token'], 'role' | 'projects'>) {
  return (
    <div className="row">
      {role && <Tag>{role} in the whole cluster</Tag>}
      {Object.entries(projects).map(([project, there]) => (
        <Tag key={project}>
          {there} in the project “{project}”
        </Tag>
      ))}
    </div>
  );
}
