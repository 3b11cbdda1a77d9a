import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { address, Link, path } from '../../app/router';
import { useSession } from '../../app/session';
import { Ago, Card, Code, Empty, Facts, Icon, Section, StateBadge, Table, type Column } from '../../components';
import { formatDateTime, formatWord } from '../../text/format';
import { formatRunDate, hasEnded, runLink, type RunDetails } from './run';
import { runColumns } from './RunTable';

const auditColumns: Column<Schemas['AuditEntry']>[] = [
  { header: 'When', cell: (entry) => <Ago time={entry.time} /> },
  { header: 'Who', cell: (entry) => entry.user },
  { header: 'Request', cell: (entry) => formatWord(entry.operation), grow: true },
  { header: 'Outcome', cell: (entry) => <StateBadge state={entry.status < 400 ? 'done' : 'refused'} /> },
];

/** Where the run comes from, who has steered it, and the other runs of its workflow. */
export function About({ details }: { details: RunDetails }) {
  const { run, build, registeredBuild } = details;
  const audit = useGet('/api/v1/audit', { query: { subject: run.id, limit: 50 } }, { everyMillis: 5000 });
  const others = useGet('/api/v1/runs', { query: { workflow: run.workflow, limit: 10 } });
  const exportLink = useSession().may('runner') && (
    <a
      className="button small"
      href={address(path`/api/v1/runs/${run.id}/export`)}
      download
      title="The records of the run, for a replay in a test"
    >
      <Icon name="download" size={12} /> Export
    </a>
  );
  return (
    <>
      <Card title="This run" actions={exportLink}>
        <Facts
          facts={{
            Workflow: run.workflow,
            Version: run.version,

            Started: formatDateTime(run.startedAt),
            Ended: hasEnded(run.state) && formatDateTime(run.since),
            'Scheduled for': run.date
              ? formatRunDate(run.date)
              : details.scheduledFor && formatDateTime(details.scheduledFor),
            'Defined in': details.definedIn && <code className="wrap">{details.definedIn}</code>,
            Build: !run.version && build && <code>{build}</code>,
            'Registered build':
              !run.version &&
              registeredBuild &&
              (registeredBuild === build ? 'The same' : <code>{registeredBuild}</code>),
          }}
        />
        {!run.version && registeredBuild && registeredBuild !== build && (
          <>
            <p className="muted">
              The run keeps its own build, unless you retry it with new code. This command tells whether other code fits
              it:
            </p>
            <Code text={`mobula runs upgrade ${run.id} --dry-run --jar JAR --workflow CLASS.FIELD`} />
          </>
        )}
      </Card>
      <Section title="Who did what" hint="Through the dashboard, the API and the command line" of={audit} flush>
        {({ items }) => (
          <Table label="Requests" columns={auditColumns} rows={items} empty={<Empty title="No requests" />} />
        )}
      </Section>
      <Section
        title={`Newest runs of ${run.workflow}`}
        actions={<Link to={`/runs?${new URLSearchParams({ workflow: run.workflow }).toString()}`}>All</Link>}
        of={others}
        flush
      >
        {({ items }) => (
          <Table
            label="Runs of this workflow"
            columns={runColumns}
            rows={items}
            rowLink={runLink}
            isSelected={(other) => other.id === run.id}
          />
        )}
      </Section>
    </>
  );
}
