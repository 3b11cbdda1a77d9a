import { useGet } from '../../api/useGet';
import { address, path } from '../../app/router';
import { Code, Icon, Loaded } from '../../components';
import { formatBytes } from '../../text/format';
import { indentJson } from '../../text/json';

/** The preview of an input or a result, with a link to all of it. */
export function Value({ id, query }: { id: string; query: { of?: 'input'; step?: string } }) {
  const preview = useGet('/api/v1/runs/{id}/value', { path: { id }, query });
  return (
    <Loaded of={preview}>
      {({ type, sizeBytes, complete, json }) =>
        type === 'null' || json === 'null' ? (
          <p className="muted">None</p>
        ) : query.of === 'input' && type === 'json' && json.trim() === '{}' ? (
          <p className="muted">None was given, so the defaults of the workflow apply.</p>
        ) : (
          <div className="stack tight">
            <div className="row">
              <span className="muted grow wrap">
                {!/^(io\.mobula|java)\./.test(type) && (
                  <>
                    <code>{type}</code> ·{' '}
                  </>
                )}{' '}
                {formatBytes(sizeBytes)}
                {query.of === 'input' &&
                  type === 'json' &&
                  json.startsWith('{') &&
                  ' · other inputs have their defaults'}
                {!complete && ' · parts marked … are left out'}
              </span>
              <a
                className="button small"
                href={address(`${path`/api/v1/runs/${id}/value/download`}?${new URLSearchParams(query).toString()}`)}
                download
              >
                <Icon name="download" size={12} /> Download
              </a>
            </div>
            <Code text={type === 'json' ? indentJson(json) : json} />
          </div>
        )
      }
    </Loaded>
  );
}
