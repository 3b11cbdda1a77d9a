import { Link, path } from '../../app/router';
import { Ago, StateBadge, type Column } from '../../components';
import { formatShare } from '../../text/format';
import { TONES, type State, type Version } from './asset';
import './assets.css';

export function AssetState({ state }: { state: State }) {
  return <StateBadge state={state} tone={TONES[state]} />;
}

/** Shortens a hash. A version that a user has named stays whole. */
export function VersionText({ text }: { text: string }) {
  return <code title={text}>{/^[\da-f]{17,}$/.test(text) ? text.slice(0, 16) : text}</code>;
}

/** A link to the step that has made a version. */
export function MadeBy({ version: { producer } }: { version: Version }) {
  if (!producer) return <span className="muted">outside a run</span>;
  const step = new URLSearchParams({ step: producer.path }).toString();
  return (
    <Link to={`${path`/runs/${producer.run}`}?${step}`} title={`Step ${producer.path}`}>
      {producer.run}
    </Link>
  );
}

function Checks({ version: { checks } }: { version: Version }) {
  const failed = checks.filter((check) => !check.passed);
  const tone = failed.some((check) => check.level === 'block') ? 'bad' : 'warn';
  return (
    <span
      className={failed.length > 0 ? `toned tone-${tone}` : undefined}
      title={failed.map((check) => `Failed: ${check.name}`).join('\n')}
    >
      {formatShare(checks.length - failed.length, checks.length)} passed
    </span>
  );
}

/** The columns of each table whose rows have a version. */
export function versionColumns<T>(versionOf: (row: T) => Version | undefined) {
  const column = (header: string, cell: Column<Version>['cell'], wideOnly = false): Column<T> => ({
    header,
    wideOnly,
    cell: (row) => {
      const version = versionOf(row);
      return version && cell(version);
    },
  });
  return {
    version: column('Version', ({ version }) => <VersionText text={version} />),
    made: column('Made', ({ recordedAt }) => <Ago time={recordedAt} />),
    run: column('By', (version) => <MadeBy version={version} />, true),
    checks: column('Checks', (version) => (version.checks.length > 0 ? <Checks version={version} /> : undefined), true),
  };
}
