import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Cluster } from './cluster';
import { CLIENT_SECRET, listen, provide, proxy } from './loginServers';
import { launchChromium, loaded, newVisitor } from './visitor';

test('people log in with a provider, below the path of a proxy, and work in their projects', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'mobula-login-'));
  const [provider, front] = [await listen(), await listen()];
  t.after(() => {
    for (const { server } of [provider, front]) server.close().closeAllConnections();
    rmSync(folder, { recursive: true, force: true });
  });
  const issuer = `http://localhost:${provider.port}`; // For the browser, this is another site.
  const url = `http://127.0.0.1:${front.port}/tools/mobula`;
  provide(provider.server, issuer, url);
  writeFileSync(join(folder, 'secret'), `${CLIENT_SECRET}\n`);
  const cluster = new Cluster(1);
  t.after(() => cluster.remove());
  cluster.start([
    `api.public-url="${url}"`,
    `login.issuer="${issuer}"`,
    'login.client-id=mobula',
    `login.client-secret-file=${join(folder, 'secret')}`,
    'login.roles=["platform=admin", "analysts=sales:runner", "analysts=ads:viewer"]',
  ]);
  t.after(proxy(front.server, cluster.url, folder));
  const browser = await launchChromium();
  t.after(() => browser.close());
  const { page, problems } = await newVisitor(browser, url);
  const button = (name: string) => page.getByRole('button', { name }).last();

  async function logIn(account: string, path: string) {
    await page.goto('about:blank');
    await page.context().clearCookies();
    await page.goto(url + path);
    await button('single sign-on').click();
    await page.getByLabel('Account').fill(account);
    await page.keyboard.press('Enter');
  }

  await logIn('platform', '/projects');
  for (const name of ['sales', 'ads']) {
    await button('Create project').click();
    await page.getByLabel('Name', { exact: true }).fill(name);
    await page.getByLabel('Description').fill('<b>A team</b>');
    await page.getByLabel('Quota of GPUs').fill('0');
    await button('Create project').click();
    await page.getByRole('row', { name: new RegExp(`${name} <b>A team</b>.*0 of 0`) }).waitFor();
  }

  await logIn('analysts', '/');
  await page.waitForURL(`${url}/p/ads/`);
  await page.getByRole('combobox', { name: 'Project' }).selectOption('sales');
  await page.waitForURL(`${url}/p/sales/`);
  await loaded(page);
  for (const area of await page.getByRole('navigation').getByRole('link').all()) {
    await area.click();
    await loaded(page);
  }
  await page.getByRole('link', { name: 'Your account' }).click();
  await button('Get a token').click();
  const token = (await page.locator('main pre').innerText()).split('=').at(-1);
  const status = async (project: string) =>
    (await fetch(`${url}/api/v1/runs?project=${project}`, { headers: { Authorization: `Bearer ${token}` } })).status;
  assert.deepEqual([await status('sales'), await status('default')], [200, 403]);
  const unexpected = problems.filter((problem) => !problem.includes(issuer));

  // The token works for commands, and the server fires the schedules of every project.
  await page.goto('about:blank');
  const file = join(folder, 'timed.yaml');
  writeFileSync(file, '{name: timed, triggers: {often: {every: 5s}}, steps: {wait: {sleep: 1s}}}');
  cluster.mobulaWith({ MOBULA_TOKEN: token, MOBULA_PROJECT: 'sales' }, 'workflow', 'apply', file);
  await page.goto(`${url}/p/sales/runs`);
  await page
    .getByRole('row', { name: /timed-1\b/ })
    .filter({ hasText: 'Succeeded' })
    .waitFor();

  await logIn('guests', '/');
  await page.getByText('None of the groups of guests@example.org has a role').waitFor();
  provider.server.close().closeAllConnections();
  await button('single sign-on').click();
  await page.getByText('Try again later, or log in with a token').waitFor();
  assert.deepEqual(unexpected, []);
});
