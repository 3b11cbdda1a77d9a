import { route, type Area } from '../../app/area';
import { KeyPage } from './KeyPage';
import { KeysPage, NamesPage } from './KeysPage';

/** Names and keys are in the query, because they may be any text. */
export const keys: Area = {
  label: 'Actors by key',
  icon: 'tag',
  key: 'h',
  routes: [
    route('/keys', () => <NamesPage />),
    route('/keys/list', () => <KeysPage />),
    route('/keys/key', () => <KeyPage />),
  ],
};
