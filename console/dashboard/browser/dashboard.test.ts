// The tests share one cluster and run in this order, because the last ones break it.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test, type TestContext } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { Cluster } from './cluster';
import {
  launchChromium,
  loaded,
  logInAsAdmin,
  longestPauseMillis,
  newAdmin,
  newVisitor,
  WAIT_LIMIT_MILLIS,
} from './visitor';

const MARKUP = '<img src=x onerror=alert(1)>';

describe('the dashboard in Chromium', () => {
  const cluster = new Cluster();
  let browser: Browser;
  let page: Page;
  let problems: string[] = [];

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  const shows = (text: string | RegExp) => page.locator('main').getByText(text).first().waitFor();

  async function logIn(token: string) {
    await page.getByLabel('Token', { exact: true }).fill(token);
    await button('Log in').click();
    await button('Log out').waitFor();
    // Requests between a logout and the login are refused.
    problems.push(...problems.splice(0).filter((problem) => !problem.includes('status of 401')));
  }

  before(async () => {
    for (const signal of ['SIGINT', 'SIGTERM'])
      process.once(signal, () => {
        cluster.remove();
        process.exit(130);
      });
    browser = await launchChromium();
    cluster.start();
    ({ page, problems } = await newVisitor(browser, cluster.url));
  });

  afterEach(() => assert.deepEqual(problems.splice(0), []));

  after(async () => {
    await browser?.close();
    cluster.remove();
  });

  test('a viewer reads and cannot change anything', async () => {
    await page.goto('/jobs');
    await logIn(cluster.mobula('token', 'create', 'guest', '--role', 'viewer').trim());
    await shows('No jobs');
    assert.equal(await button('Submit a job').isDisabled(), true);
    assert.equal(await page.getByRole('link', { name: 'Tokens' }).count(), 0);
    await page.goto('/audit');
    await shows('Admins see all changes');
  });

  test('an admin submits a jar, and follows and searches its log', async () => {
    await page.goto('/jobs');
    await button('Log out').click();
    await logIn(cluster.token);
    await button('Submit a job').click();
    await page.getByLabel('Jar').setInputFiles(cluster.buildJar('Workload'));
    await page.getByLabel('Name', { exact: true }).fill('workload');
    await confirm('Submit a job');
    await page.getByRole('tab', { name: 'Log', exact: true }).click();
    await shows(/^tick 2$/);
    assert.ok((await page.locator('.log > div > div').count()) < 100, 'only the visible lines are rendered');
    await page.keyboard.press('/');
    await page.keyboard.type('line 99');
    await shows('11 matches');
  });

  test('names and messages with markup stay text', async () => {
    for (const path of [
      '/',
      '/tasks',
      '/actors',
      '/groups',
      '/jobs/workload?tab=log&find=img',
      '/jobs/workload?tab=output',
      `/${encodeURIComponent(MARKUP)}`,
    ]) {
      await page.goto(path);
      await shows(path.startsWith('/%') ? 'There is no page at this address' : MARKUP);
      assert.equal(await page.locator('main img').count(), 0, path);
    }
  });

  test('a failed run shows its cause, and a run is started and answered from the page', async () => {
    await page.goto('/runs/fails-1');
    await page.getByRole('alert').getByText(MARKUP).first().waitFor();
    await page.getByRole('alert').getByRole('button', { name: 'throw' }).click();
    await page.getByRole('dialog').getByRole('log').getByText(MARKUP).first().waitFor();
    assert.equal(await page.locator('main img, dialog img').count(), 0);

    await page.goto('/runs');
    await button('Start a run').click();
    await page.getByLabel('Input', { exact: true }).fill('from the page');
    await confirm('Start a run');
    await button('Approve').click();
    await page.locator('.page-header').getByText('Succeeded').waitFor();
    await page.getByRole('tab', { name: 'Logs' }).click();
    await shows('from the page');
    await page.getByRole('tab', { name: 'History' }).click();
    await shows('Signal run');
  });

  test('a step that waits for its next attempt runs now, and a cancel by a command is in the history', async () => {
    await page.goto('/runs/retries-1');
    await shows('waits for attempt 2 of 3');
    await button('Run now').click();
    await shows('waits for attempt 3 of 3');

    cluster.mobula('runs', 'cancel', 'retries-1');
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByRole('table', { name: 'Requests' }).getByText('Cancel run').waitFor();
  });

  /** Moves the clock of the tab on, until it sends nothing but the long poll for ten seconds. */
  async function becomesQuiet(tab: Page) {
    const requests: string[] = [];
    tab.on('request', (request) => /run-changes|icon\.svg/.test(request.url()) || requests.push(request.url()));
    // The first cursor, or a run of an earlier test, may still cause a load.
    for (let tries = 0, before = -1; before !== requests.length; tries++) {
      assert.ok(tries < 12, `The page polls: ${requests.join(' ')}`);
      before = requests.length;
      await tab.clock.runFor(10_000);
      await tab.evaluate(() => fetch('/icon.svg').then((answer) => answer.text()));
    }
  }

  async function followingTab(path: string): Promise<Page> {
    const { page: tab } = await newAdmin(browser, cluster);
    await tab.clock.install();
    // The jumps of the clock must not end the long poll as too late.
    await tab.addInitScript(() => void (AbortSignal.timeout = () => new AbortController().signal));
    const following = tab.waitForRequest(/run-changes.*after=/);
    await tab.goto(path);
    await following;
    await loaded(tab);
    return tab;
  }

  test('a list with a waiting run loads only when a run changes', async () => {
    await page.goto('/jobs'); // The page of the run would report its deletion as an error.
    const tab = await followingTab('/runs');
    const row = tab.getByRole('link', { name: 'retries-1' });
    await row.waitFor();
    await tab.getByText('waits for signal approve').last().waitFor();
    await becomesQuiet(tab);
    cluster.mobula('runs', 'delete', 'retries-1');
    await row.waitFor({ state: 'detached' });
    await tab.close();
  });

  test('the page of a waiting run sends only the long poll, and its times count up', async () => {
    const tab = await followingTab('/runs/waits-1?tab=steps');
    const time = tab.getByRole('table', { name: 'Steps' }).getByRole('row', { name: /Waiting/ });
    await time.waitFor();
    await becomesQuiet(tab);
    await tab.clock.setSystemTime(Date.now() + 5.5 * 3_600_000);
    await time.getByText(/^5 h/).waitFor();
    await tab.close();
  });

  test('eight windows share one long poll, which another takes over', async () => {
    const windows = await browser.newContext({ baseURL: cluster.url });
    windows.setDefaultTimeout(WAIT_LIMIT_MILLIS);
    await logInAsAdmin(windows, cluster);
    for (let count = 0; count < 8; count++) {
      const tab = await windows.newPage();
      await tab.goto('/runs?workflow=waits');
      await tab.getByRole('link', { name: 'waits-2' }).waitFor();
      const { held = [], pending = [] } = await tab.evaluate(() => navigator.locks.query());
      assert.deepEqual([held.length, pending.length], [1, count]);
    }
    const [first, ...others] = windows.pages();
    await first?.close();
    cluster.mobula('runs', 'delete', 'waits-2');
    for (const tab of others) await tab.getByRole('link', { name: 'waits-2' }).waitFor({ state: 'detached' });
    await windows.close();
  });

  test("the list of actors leaves out Mobula's own until they are asked for", async () => {
    await page.goto('/actors');
    await shows(MARKUP);
    assert.equal(await page.getByText(/^(steps|decider)-/).count(), 0);
    await page.getByLabel("Show Mobula's own").check();
    await shows(/^decider-/);
  });

  test('a brush selects trials, a training run shows its ranks, and a route answers the form', async () => {
    await page.goto('/sweeps/sweep.rates-1');
    const rows = page.getByRole('table', { name: 'Trials' }).locator('tbody tr');
    await rows.nth(5).waitFor();
    const axis = page.locator('[data-axis="config.rate"]');
    await axis.dragTo(axis, { sourcePosition: { x: 16, y: 4 }, targetPosition: { x: 16, y: 140 } });
    await page.waitForURL(/where=config\.rate/);
    await rows.nth(5).waitFor({ state: 'detached' });
    await rows.first().click();
    await page.getByRole('dialog').getByText('Last report').waitFor();
    const trial = await page.getByRole('dialog').getByRole('heading').first().innerText();
    const output = page.getByRole('dialog').getByRole('log');
    await output.getByText(`output of ${trial}.`).waitFor();
    assert.equal(await output.getByText('output of').count(), 1, 'the lines of other trials are left out');

    await page.goto('/training/train.line-1');
    await page.getByRole('table', { name: 'Ranks' }).getByRole('img').waitFor();

    await page.goto('/serving/echo');
    await page.getByLabel('Body in JSON').fill(JSON.stringify({ text: MARKUP }));
    await button('Send').click();
    await page.locator('form pre').getByText(MARKUP).waitFor();
    assert.equal(await page.locator('main img').count(), 0);
  });

  test('a sweep has a plot for each parameter, in which a point leads to its trial', async () => {
    await page.goto('/sweeps/sweep.rates-1');
    await page.getByRole('img', { name: 'Best value after each trial' }).waitFor();
    const [best] = (await page.getByRole('cell', { name: / best$/ }).innerText()).split(/\s/);
    const plot = page.getByRole('img', { name: / by rate$/ });
    await plot.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await plot.boundingBox()) ?? assert.fail('The plot is hidden.');
    // The lowest loss lies on the bottom line of the plot.
    for (let left = 0; !(await plot.getAttribute('title'))?.startsWith(`${best}:`); left += 4) {
      assert.ok(left < width, `The plot has no point for ${best}.`);
      await page.mouse.move(x + left, y + height - 28);
    }
    await page.mouse.down();
    await page.mouse.up();
    await page.getByRole('dialog').getByRole('heading', { name: best }).waitFor();
  });

  test("the overview leads to a deployment, and from there to a replica's output", async () => {
    await page.goto('/');
    await page.getByRole('link', { name: 'echo', exact: true }).click();
    await page.getByRole('table', { name: 'Replicas' }).getByRole('link', { name: 'Output' }).first().click();
    await page.waitForURL(/\/logs\?job=driver-\d+&actor=/);
  });

  test('a program that is not in the list of jobs still has a page', async () => {
    const visitor = (await newAdmin(browser, cluster)).page; // Chromium reports the 404 of the job as an error.
    await visitor.goto('/jobs/driver-9999');
    await visitor.getByText('The program is not connected').waitFor();
    await visitor.getByRole('tab', { name: 'Task output' }).waitFor();
    await visitor.close();
  });

  test('every page and tab loads, also on a phone without scrolling sideways', async () => {
    async function check() {
      await loaded(page);
      assert.equal(await page.getByText('The dashboard could not show this part').count(), 0, page.url());
      assert.equal(await page.locator('main img').count(), 0, page.url());
      await page.setViewportSize({ width: 360, height: 740 });
      await page
        .waitForFunction(() => document.documentElement.scrollWidth <= 360, null, { timeout: 20_000 })
        .catch(() => problems.push(`${page.url()} is too wide`));
      await page.setViewportSize({ width: 1280, height: 800 });
    }

    async function checkWithTabs() {
      await check();
      for (const tab of (await page.getByRole('tab').all()).slice(1)) {
        await tab.click();
        await check();
      }
    }

    await page.goto('/');
    await loaded(page);
    const areas = await page.getByRole('navigation').getByRole('link').all();
    assert.ok(areas.length >= 11);
    for (const area of areas) {
      await area.click();
      await checkWithTabs();
      const firstRow = page.locator('main table .row-link').first();
      if ((await firstRow.count()) === 0) continue;
      await firstRow.click();
      await checkWithTabs();
    }
  });

  /** The time itself depends on the machine, so it is only reported. A page that stays small cannot stall. */
  async function checkPageStaysSmall(context: TestContext) {
    context.diagnostic(`The longest pause of the page was ${await longestPauseMillis(page)} ms.`);
    const elements = await page.locator('main *').count();
    assert.ok(elements < 3000, `The page has ${elements} elements.`);
  }

  test('5,000 trials are drawn, sorted, paged and selected', async (context) => {
    await page.goto('/sweeps');
    await page.getByRole('link', { name: /^sweep\.large/ }).click();
    await shows('1–15 of 5,000');
    await loaded(page);
    await button('Reports').click();
    await button('Next').click();
    await shows('16–30 of 5,000');
    await page.getByLabel('Axis', { exact: true }).selectOption('config.rate');
    await page.getByLabel('To', { exact: true }).fill('0.5');
    await button('Select').click();
    await shows(/^1–15 of 2,\d{3}$/);
    await checkPageStaysSmall(context);
  });

  test('50,000 tasks are paged, and filters survive a reload', async (context) => {
    await page.goto('/tasks');
    await page.getByLabel('State', { exact: true }).selectOption('BLOCKED');
    await shows('1–50 of 50,000');
    await button('Next').click();
    await shows('51–100 of 50,000');
    await checkPageStaysSmall(context);
    await page.reload();
    await shows('1–50 of 50,000');
  });

  test('the keyboard opens pages, rows and the help', async () => {
    await page.keyboard.type('gn');
    await page.getByRole('table', { name: 'Nodes' }).waitFor();
    await page.keyboard.type('jj');
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/nodes\/node-\d$/);
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });

  test('a node shows its threads and a profile', async () => {
    await page.goto('/nodes/node-1?tab=diagnosis');
    await button('Dump the threads').click();
    await shows(/^\d+ threads\./);
    await button('Record a flame graph').click();
    await shows(/Click a method to zoom in|The process was idle/);
  });

  test('a new token logs in with its role, and the audit log names it', async () => {
    await page.goto('/tokens');
    await button('Create token').click();
    await page.getByLabel('Name', { exact: true }).fill('nightly-ci');
    await page.getByRole('combobox', { name: 'Role' }).selectOption('runner');
    await confirm('Create token');
    const token = await page.locator('main pre').innerText();
    await page.goto('/jobs');
    await button('Log out').click();
    await logIn(token);
    await page.goto('/nodes/node-2');
    assert.equal(await button('Drain').isDisabled(), true);
    await page.goto('/jobs/workload');
    await button('Stop').click();
    await confirm('Stop');
    await shows(/^Stopped$/);
    await button('Log out').click();
    await logIn(cluster.token);
    await page.goto('/audit?user=nightly-ci');
    await shows('Stop job');
  });

  test('a secret is stored without its value in any page, and commands are in the audit log', async () => {
    await page.goto('/secrets');
    await button('Set a secret').click();
    await page.getByLabel('Name', { exact: true }).fill('db-password');
    await page.getByLabel('Value').fill('correct horse');
    await confirm('Set a secret');
    await page.getByRole('table', { name: 'Secrets' }).getByText('db-password').waitFor();
    assert.ok(!(await page.content()).includes('correct horse'));

    cluster.mobula('secret', 'remove', 'db-password');
    await page.goto('/audit?subject=db-password');
    await shows('Set secret');
    await shows('Remove secret');
  });

  test('a trigger shows its next times in its own zone, and is fired and paused', async () => {
    const triggers = `{leap: {cron: "0 0 29 2 *", zone: Asia/Tokyo}, in: {files: "/${MARKUP}"}}`;
    cluster.apply(`{name: timed, triggers: ${triggers}, steps: {wait: {sleep: 1s}}}`);
    await page.goto('/triggers');
    await shows(MARKUP);
    assert.equal(await page.locator('main img').count(), 0);
    await page.getByRole('link', { name: 'timed.leap' }).click();
    await shows(/\d+-02-29 00:00 \+09:00/);
    await button('Fire').click();
    await confirm('Fire');
    await page.getByRole('link', { name: 'timed-1' }).waitFor();
    await button('Pause').click();
    await button('Resume').waitFor();
  });

  test('an open page shows that a node was killed', async () => {
    await page.goto('/nodes');
    await loaded(page);
    const warnings = page.locator('section', { hasText: 'Warnings and errors' }).getByText(/node-2/);
    assert.equal(await warnings.count(), 0);
    cluster.kill('node-2');
    await warnings.first().waitFor();
  });

  test('an open page keeps its data while the server is away, and recovers', async () => {
    const banner = page.getByText('The server does not answer.').first();
    cluster.stop();
    await banner.waitFor();
    await page.getByRole('table', { name: 'Nodes' }).getByText('node-1').waitFor();
    cluster.start();
    await banner.waitFor({ state: 'detached' });
    await page.close();
    // Chromium reports each failed request as an error.
    assert.deepEqual(
      problems.splice(0).filter((problem) => !problem.includes('Failed to load resource')),
      [],
    );
  });

  test('a visitor without a token sees only the login, and then the page that was asked for', async () => {
    const guest = (await newVisitor(browser, cluster.url)).page;
    await guest.goto('/events');
    await guest.getByLabel('Token').fill('wrong');
    await guest.keyboard.press('Enter');
    await guest.getByRole('alert').waitFor();
    assert.equal(await guest.getByRole('navigation').count(), 0);
    await guest.getByLabel('Token').fill(cluster.token);
    await guest.keyboard.press('Enter');
    await guest.getByRole('table', { name: 'Events' }).waitFor();
  });

  test('without a cluster, the link of `mobula ui` logs in, and the pages of the cluster are hidden', () =>
    cluster.withEmbeddedServer(async (link) => {
      const { page: local, problems: seen } = await newVisitor(browser, new URL(link).origin);
      await local.goto(link);
      await local.getByRole('button', { name: 'Log out' }).waitFor();
      assert.equal(new URL(local.url()).hash, '');
      for (const area of await local.getByRole('navigation').getByRole('link').all()) {
        assert.notEqual(await area.innerText(), 'Nodes');
        await area.click();
        await loaded(local);
      }
      await local.goto('/nodes');
      await local.getByText('This page needs a cluster').waitFor();
      assert.deepEqual(seen, []);
    }));
});
