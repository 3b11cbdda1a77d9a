// The everyday tasks of a team, without a mouse. Each test continues with the runs of the one before it.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import type { Browser, Locator, Page } from 'playwright-core';
import { Cluster } from './cluster';
import { launchChromium, loaded, newVisitor } from './visitor';

const MARKUP = '<img src=x onerror=alert(1)>';
const MAX_TAB_STOPS = 150;

const sales = (exitCode: number) => `
name: sales
description: "${MARKUP}"
labels: {team: data}
owners: [data-team]
inputs:
  rows: {type: integer, default: 0, description: "${MARKUP}"}
  remark: {type: text, default: null}
triggers:
  nightly: {cron: "0 0 * * *", zone: Asia/Tokyo, start-paused: true}
notify:
  pager: {command: ["true"], on: failed}
steps:
  load:
    shell: seq 30 >&2; echo connecting >&2; echo no such table >&2; exit ${exitCode}
    retry: {times: 0}
  review:
    after: load
    when: \${{ input.rows > 0 }}
    pool: reviewers
    steps:
      approve:
        signal: {type: boolean, question: "Publish \${{ input.rows }} rows? \${{ input.remark }}"}
`;

const longForm = `
name: survey
inputs:
  text: text
${Array.from({ length: 20 }, (_, index) => `  n${index}: {type: integer, default: 0}`).join('\n')}
steps:
  confirm: {signal: {type: boolean, question: "Is this right?"}}
`;

describe('pipelines by keyboard', () => {
  const cluster = new Cluster(1);
  let browser: Browser;
  let page: Page;
  let problems: string[] = [];

  const dialog = () => page.getByRole('dialog').last();
  const button = (name: string, within: Page | Locator = page) => within.getByRole('button', { name, exact: true });
  const shows = (text: string | RegExp, within = page.locator('main')) =>
    within.getByText(text).filter({ visible: true }).first().waitFor();
  const focusIsInPage = () => page.locator('main:focus-within').waitFor();
  const succeeds = () => shows('Succeeded', page.locator('.page-header'));

  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key);
  }

  /** Fails unless the Tab key reaches the control. */
  async function tabTo(control: Locator) {
    for (let stops = 0; stops < MAX_TAB_STOPS; stops++) {
      const key = await control.evaluate((element) => {
        const focused = document.activeElement ?? document.body;
        if (focused === element) return undefined;
        return focused.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING ? 'Shift+Tab' : 'Tab';
      });
      if (!key) return;
      await press(key);
    }
    assert.fail('The Tab key does not reach the control.');
  }

  async function activate(control: Locator) {
    await tabTo(control);
    await press('Enter');
  }

  async function confirm(label: string) {
    await activate(button(label));
    await activate(button(label, page.locator('dialog form')));
  }

  async function type(label: string, text: string) {
    await tabTo(page.getByLabel(label, { exact: true }));
    await page.locator(':focus').fill(text); // The keys for a date would depend on the machine's language.
  }

  async function openFirstRow(key: string, table: string) {
    await press('g', key);
    await page.getByRole('table', { name: table }).waitFor();
    await press('j', 'Enter');
  }

  async function openWorkflow(tab: string) {
    await openFirstRow('g', 'Workflows');
    await button('New run').waitFor();
    await tabTo(page.getByRole('tab', { name: 'Grid' }));
    for (const label of await page.getByRole('tab').allInnerTexts()) {
      if (label.startsWith(tab)) break;
      await press('ArrowRight');
    }
    await loaded(page);
  }

  /** Opens the step `load` of the earliest date. */
  async function openFirstSquare() {
    await openWorkflow('Grid');
    await tabTo(page.getByRole('grid').locator('[tabindex="0"]'));
    await press('Home', 'ArrowDown', 'Enter');
    await page.getByRole('table', { name: 'Attempts' }).waitFor();
  }

  before(async () => {
    browser = await launchChromium();
    cluster.start();
    cluster.apply(sales(1));
    ({ page, problems } = await newVisitor(browser, cluster.url));
    await page.goto('/workflows');
    await type('Token', cluster.token);
    await press('Enter');
    await button('Log out').waitFor();
  });

  afterEach(async () => {
    assert.deepEqual(problems.splice(0), []);
    assert.equal(await page.locator('main img, dialog img').count(), 0);
    assert.doesNotMatch(
      await page.locator('body').innerText(),
      /ProgramLoader|IOException|!when|[\da-f]{8}(-[\da-f]{4}){3}-/,
    );
  });

  after(async () => {
    await browser?.close();
    cluster.remove();
  });

  test('a pool is listed before its first use', async () => {
    await press('g', 'q');
    await page.getByRole('row', { name: /^reviewers 1 slot .*sales$/ }).waitFor();
  });

  test('a backfill lists its dates, and then runs them', async () => {
    await openWorkflow('Grid');
    await shows(MARKUP);
    await activate(button('Backfill'));
    await type('From', '2025-03-01');
    await type('To, included', '2025-03-03');
    await activate(button('List the dates'));
    await shows('3 of 3 would run', dialog());
    await activate(button('Backfill', dialog()));
    await shows('3 of 3', page.getByRole('table', { name: 'Backfills' }));
    await shows('To repeat the failed dates');
    assert.doesNotMatch(await page.getByRole('table', { name: 'Backfills' }).innerText(), /cron|`/);
    assert.match(await page.locator('.facts').innerText(), /^Paused\s+daily at 00:00/);
  });

  test('the grid leads to the error, the version and the timed log of a step', async () => {
    await openFirstSquare();
    await shows(/^no such table$/, dialog().getByRole('alert'));
    const output = dialog().getByRole('alert').locator('pre');
    assert.ok(
      await output.evaluate((box) => box.scrollTop > 0 && box.scrollHeight - box.scrollTop - box.clientHeight < 1),
    );
    await shows('v1', dialog().getByRole('table', { name: 'Attempts' }));
    await shows(/^\d\d:\d\d:\d\d connecting$/, dialog().getByRole('log'));
    assert.doesNotMatch(await dialog().innerText(), /io\.mobula/);
    await press('Escape');
    await shows(/^sales-1 · 2025-03-01 · load failed/);
  });

  test('selected runs are retried with the newest code', async () => {
    cluster.apply(sales(0));
    await openWorkflow('Runs');
    await shows('step load: no such table');
    await press('j', 'Space', 'j', 'Space');
    await confirm('Retry');
    for (const day of [2, 3]) await page.getByRole('row', { name: `Succeeded 2025-03-0${day} v2` }).waitFor();
    await page.getByRole('row', { name: 'Failed 2025-03-01 v1' }).waitFor();
    await focusIsInPage();
  });

  test('two runs are compared, with the changes of their source', async () => {
    await openWorkflow('Runs');
    await press('j', 'j', 'j', 'Space', 'k', 'Space');
    await activate(page.getByRole('link', { name: 'Compare' }));
    await page.getByRole('row', { name: /^load Failed.*Succeeded/ }).waitFor();
    await shows(/^\+ +shell: .*exit 0$/);
    await shows('the defaults of the workflow apply');
  });

  test('a failed step is replayed in a new run, and marked in the old one', async () => {
    await openFirstSquare();
    await confirm('Replay as a new run');
    await succeeds();
    assert.doesNotMatch(await page.locator('.page-heading').innerText(), /continued/);
    assert.deepEqual(await page.getByLabel('Execution').locator('option').allInnerTexts(), ['sales-1', 'Replay']);
    await activate(page.getByRole('link', { name: 'sales-1' }));
    await shows('by backfill-1');
    await activate(button('load', page.getByRole('alert')));
    await activate(button('Mark'));
    await type('Reason, for the audit log', MARKUP);
    await press('Enter');
    await page.locator('dialog form').waitFor({ state: 'detached' });
    await press('Escape');
    await shows('Marked as done');
    await succeeds();
    await shows('marked as done', page.getByRole('table', { name: 'Progress by step' }));
    await openWorkflow('Grid');
    await page.getByRole('button', { name: /^sales-1 .* load marked as done/ }).waitFor();
  });

  test('the graph of a workflow names the kinds of its steps', async () => {
    await openWorkflow('Graph');
    await shows(/^shell$/);
  });

  test('runs are filtered by the day of their date, and by label', async () => {
    await press('g', 'r');
    await type('From', '2025-03-02');
    await type('To', '2025-03-02');
    await page.getByLabel('Label', { exact: true }).selectOption('team=data');
    await page.getByRole('row', { name: /sales-3/ }).waitFor({ state: 'detached' });
    await page.getByRole('row', { name: /sales-2/ }).waitFor();
    assert.match(page.url(), /from=2025-03-02&to=2025-03-02&label=team/);
    await page.getByRole('heading', { name: 'Runs' }).click();
  });

  test('a form starts a run with exact values, which holds a pool until it is approved', async () => {
    await openWorkflow('Grid');
    await activate(button('New run'));
    assert.deepEqual(await dialog().locator('label strong').allInnerTexts(), ['rows', 'remark']);
    await type('remark', MARKUP);
    await type('rows', '1,5');
    await press('Enter');
    await shows('rows must be a whole number', dialog());
    await type('rows', '9007199254740993');
    await press('Enter');
    await shows(`Publish 9007199254740993 rows? ${MARKUP}`);

    await openFirstRow('q', 'Pools');
    await shows('Holding');
    await press('j', 'Enter');
    await button('Reject').waitFor();
    await activate(button('Approve'));
    await succeeds();
    await shows('Approved');
    await tabTo(page.getByRole('tab', { name: 'Timeline' }));
    await press('ArrowLeft');
    await shows('workflow.yaml');
  });

  test('a version is rolled back, a trigger is resumed, and a notification shows its messages', async () => {
    await openWorkflow('Versions');
    await confirm('Roll back');
    await page.getByRole('row', { name: /^v1.*Current/ }).waitFor();
    await openWorkflow('Source');
    await shows('exit 1');
    await openWorkflow('Triggers');
    await activate(button('Resume'));
    await button('Pause').waitFor();
    await openFirstRow('m', 'Notifications');
    await shows('Delivered');
  });

  test('a schedule is paused in the list, and resumed on the page of its workflow', async () => {
    await press('g', 'g');
    await shows('daily at 00:00 (Asia/Tokyo)');
    await activate(button('Pause trigger'));
    await shows('Paused', page.getByRole('table', { name: 'Workflows' }));
    await activate(page.getByRole('link', { name: 'sales', exact: true }));
    await button('New run').waitFor();
    await activate(button('Resume trigger'));
    await button('Pause trigger').waitFor();
  });

  test('a long form keeps pasted lines, and shows its refusal without scrolling', async () => {
    cluster.apply(longForm);
    await page.goto('/workflows/survey');
    await activate(button('New run'));
    await type('text', 'replaced');
    await page.context().grantPermissions(['clipboard-write']);
    await page.evaluate(() => navigator.clipboard.writeText('select 1 -- one\nfrom t'));
    await press('ControlOrMeta+a', 'ControlOrMeta+v', '2');
    await type('n0', 'x');
    await press('Enter');
    await dialog().getByRole('alert').waitFor();
    assert.ok(
      await dialog()
        .getByRole('alert')
        .evaluate((alert) => alert.getBoundingClientRect().bottom < innerHeight),
    );
    await type('n0', '1');
    await press('Enter');
    await shows('Is this right?');
    await page.goto('/runs/survey-1?tab=values');
    await shows('"text": "select 1 -- one\\nfrom t2"');
  });

  test('the overview shows an old approval behind newer runs', async () => {
    for (let started = 0; started < 6; started++) {
      const headers = { Authorization: `Bearer ${cluster.token}`, 'Content-Type': 'application/json' };
      const body = '{"input": {"text": ""}}';
      assert.ok((await fetch(`${cluster.url}/api/v1/workflows/survey/runs`, { method: 'POST', headers, body })).ok);
    }
    await press('g', 'o');
    await shows('survey-7');
    await page
      .getByRole('listitem')
      .filter({ hasText: /^survey-1 .*Is this right/ })
      .waitFor();
  });

  test('a rejected approval shows its answer in the run and in the grid, and keeps the focus in the page', async () => {
    await page.goto('/runs/survey-1');
    await activate(button('Reject'));
    await shows('Rejected', page.getByRole('table', { name: 'Progress by step' }));
    await focusIsInPage();
    await page.goto('/workflows/survey');
    await page.getByRole('button', { name: /^survey-1 .* confirm rejected/ }).waitFor();
  });

  test('the buttons for selected runs stay in view', async () => {
    await page.goto('/runs');
    await loaded(page);
    await page.setViewportSize({ width: 1280, height: 300 });
    await press(...Array<string>(12).fill('j'), 'Space');
    assert.ok(await button('Retry').evaluate((retry) => scrollY > 0 && retry.getBoundingClientRect().top >= 0));
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  test('a long name pushes no button out of view', async () => {
    const triggers = '{early: {cron: "0 6 1 * *", start-paused: true}, late: {cron: "0 6 15 * *"}}';
    cluster.apply(`{name: ${'very-long-'.repeat(6)}name, triggers: ${triggers}, steps: {one: {value: 1}}}`);
    for (const list of ['/triggers', '/workflows']) {
      await page.goto(list);
      await shows('day 15 of the month');
      assert.ok(await page.locator('.table-scroll').evaluate((table) => table.scrollWidth <= table.clientWidth));
    }
  });

  test('the overview and the events leave out the actors of the engine, and commands', async () => {
    await press('g', 'o');
    await shows('Latest events');
    await loaded(page);
    assert.doesNotMatch(await page.locator('main').innerText(), /StepHost|Decider|job mobula/);
    await activate(page.getByRole('link', { name: 'All events' }));
    assert.doesNotMatch(await page.getByRole('table', { name: 'Events' }).innerText(), /StepHost|Decider/);
    await tabTo(page.getByLabel("Show Mobula's own"));
    await press('Space');
    await shows('Decider');
  });

  test('a wait is one step that names its workflow, and its timeout is one failure', async () => {
    const wait = (name: string, limit: string) =>
      `{name: ${name}, steps: {w: {wait-for: {workflow: extract, every: 200ms}, timeout: ${limit}}}}`;
    cluster.apply(wait('waiting', '1h'));
    cluster.mobula('runs', 'start', 'waiting');
    await page.goto('/runs/waiting-1');
    await shows('w waits for a run of extract');
    await shows(/After \d+ checks: Workflow extract is not registered/);
    await shows('1 step begun, 0 ended');
    cluster.mobula('runs', 'kill', 'waiting-1');

    cluster.apply(wait('late', '1s'));
    cluster.mobula('runs', 'start', 'late');
    await page.goto('/runs/late-1');
    await shows('Step w timed out');
    await loaded(page);
    assert.equal(await page.getByText('did not end within').count(), 1);
    assert.doesNotMatch(await page.locator('main').innerText(), /!timeout/);
    await activate(button('w', page.getByRole('alert')));
    await shows('wait-for', dialog());
    await press('Escape');
  });

  test('a project without workflows links to the others', async () => {
    cluster.mobula('project', 'create', 'empty');
    await page.goto('/p/empty/workflows');
    await activate(page.getByRole('link', { name: 'default', exact: true }));
    await shows('survey');
  });
});
