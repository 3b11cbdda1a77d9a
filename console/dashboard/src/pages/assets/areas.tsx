import { route, type Area } from '../../app/area';
import { AssetPage } from './AssetPage';
import { AssetsPage } from './AssetsPage';

/** The server keeps `/assets/` for the dashboard's own files. A name is in the query, because it may be a path. */
export const assets: Area = {
  label: 'Assets',
  icon: 'assets',
  key: 'f',
  routes: [route('/data', () => <AssetsPage />), route('/data/asset', () => <AssetPage />)],
};
