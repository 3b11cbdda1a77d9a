import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { Cluster } from './cluster';
import { launchChromium, newAdmin } from './visitor';

const MARKUP = '<img src=x onerror=alert(1)>';

describe('the page of a program', () => {
  const cluster = new Cluster();
  let browser: Browser;
  let page: Page;
  let problems: string[] = [];
  let jar = '';

  const stat = (label: string, text: string | RegExp) =>
    page.locator('.stat', { hasText: label }).filter({ hasText: text }).waitFor();

  async function open(program: string) {
    cluster.mobula('submit', '--detach', '--name', program, jar, program);
    await page.goto(`/jobs/${program}`);
  }

  before(async () => {
    browser = await launchChromium();
    cluster.start();
    jar = cluster.buildJar('SlowPrograms');
    ({ page, problems } = await newAdmin(browser, cluster));
  });

  afterEach(() => assert.deepEqual(problems.splice(0), []));

  after(async () => {
    await browser?.close();
    cluster.remove();
  });

  test('the first screen shows how far a job is, what has failed, and its straggler', async () => {
    await open('straggler');
    await stat('Tasks ended', '21 of 22');
    await stat('Failed', /^Failed3 SlowPrograms.java:\d+: IllegalStateException: <img/);
    await page.getByText(`One task holds up the job: ${MARKUP} on node-`).waitFor();
    await stat('Time left', 'The last tasks take longer than the others');
    const stream = await page.locator('.stream').boundingBox();
    assert.ok(stream && stream.y + stream.height < 800, 'the stream needs no scrolling');
    for (const kind of ['computing', 'moving', 'waiting', 'failed'])
      await page.locator(`.stream rect.stream-${kind}`).first().waitFor({ state: 'attached' });
    await page
      .getByText(/^CPU <?\d+%$/)
      .first()
      .waitFor();
    await page.getByRole('table', { name: 'Slowest tasks' }).getByRole('row').nth(1).getByText('Running').waitFor();
    assert.equal(await page.locator('main img').count(), 0);
  });

  test('errors with one cause share a row, which leads to their tasks', async () => {
    const rows = page.getByRole('list', { name: 'Errors by cause' }).getByRole('listitem');
    assert.equal(await rows.count(), 1);
    await rows.getByRole('button', { name: '3 times' }).click();
    await page.getByRole('table', { name: 'Tasks', exact: true }).getByText('in row 2').waitFor();
  });

  test('the figures of a stopped job stay', async () => {
    cluster.mobula('stop', 'straggler');
    await page.getByRole('tab', { name: 'Progress' }).click();
    await stat('Tasks ended', /21 of 22.*1 cancelled or never run/);
    await page.getByRole('img', { name: '18 finished, 3 failed, 1 cancelled' }).waitFor();
  });

  for (const [program, sentence] of [
    ['repeated', /^The same value is sent again and again: [\d,]+ further tasks of look up have each brought 30.5 MiB/],
    ['serial', /^CPUs are idle: the job keeps [\d.]+ of 4 busy/],
  ] as const)
    test(`the page names the limit of the program ${program}`, async () => {
      await open(program);
      await page.getByText(sentence).waitFor();
      cluster.mobula('stop', program);
    });

  test('a million tasks are counted while they run, and the page stays small', async () => {
    await open('million');
    await stat('Tasks ended', /^Tasks ended[1-9]\d{0,2},\d{3} of/);
    await stat('Tasks ended', '1,000,000 of 1,000,000');
    await stat('Failed', /^Failed1 SlowPrograms.java:\d+: ArithmeticException/);
    await page.locator('.stream path.stream-computing').first().waitFor({ state: 'attached' });
    await page.getByRole('button', { name: 'Single tasks' }).click();
    await page.locator('.stream rect').first().waitFor({ state: 'attached' });
    assert.ok((await page.locator('.stream g').count()) <= 1_500);
    const answer = await page.request.get('/api/v1/jobs/million/progress');
    assert.ok((await answer.body()).length < 400_000);
  });

  test('a program from outside the cluster keeps its name and its page after its end', async () => {
    cluster.run('browser/SlowPrograms.java', 'short');
    await page.goto('/jobs?state=ENDED');
    await page.getByRole('table', { name: 'Jobs' }).getByText('SlowPrograms', { exact: true }).click();
    await page.getByRole('heading', { name: 'SlowPrograms' }).waitFor();
    await page.getByText('The program has ended').waitFor();
    await stat('Tasks ended', '3 of 3');
  });

  test('a Python program that fails in two places and is killed shows both lines, and that it was lost', async () => {
    const program = await cluster.startPython('failing.py');
    try {
      await page.goto('/jobs');
      await page.getByRole('table', { name: 'Jobs' }).getByText('failing').click();
      await stat('Failed', /^Failed4 failing.py:12: KeyError: 'age'/);
      const causes = page.getByRole('list', { name: 'Errors by cause' }).getByRole('listitem');
      await causes.filter({ hasText: 'failing.py:12' }).getByText('return row["age"]').waitFor();
      await causes.filter({ hasText: 'failing.py:16' }).getByText('return json.loads(text)').waitFor();
      assert.doesNotMatch((await causes.allInnerTexts()).join(), /mobula\/_|io\.mobula|java\./);
      await causes.getByRole('button', { name: '3 times' }).click();
      await page.getByRole('link', { name: 'Traceback' }).first().click();
      await page.getByText('return row["age"]').waitFor();
    } finally {
      program.kill('SIGKILL');
    }
    await page.getByText('The program was lost: its Python process was killed').waitFor();
    await page.goto('/');
    await page.getByText('The program was lost').waitFor();
    await page.getByRole('link', { name: 'failing.py' }).first().click();
    await page.getByText('The program was lost').waitFor();
    await stat('Tasks ended', '1 cancelled or never run');
    for (const line of ['return row["age"]', 'return json.loads(text)']) await page.getByText(line).waitFor();
  });

  test('the page says that the counts of a dead node are missing', async () => {
    cluster.kill('node-2');
    await page.getByText('Since this program began, node-2 has died or left').waitFor();
  });
});
