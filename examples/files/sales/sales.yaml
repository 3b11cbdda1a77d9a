# A daily load. It waits for the export of the day before, loads each region, and checks the total.
# `apply` needs the secret chat-url. To run it once, in this folder:
#   mobula workflow run sales.yaml "{\"exports\": \"$PWD\", \"day\": \"2026-03-01\", \"warehouse\": \"/tmp/sales.db\"}"
name: sales
zone: Europe/Berlin
inputs:
  day: {type: date, default: null}
  exports: {type: text, default: /data/exports}
  warehouse: {type: text, default: /data/warehouse.db}
vars:
  day: ${{ input.day ?? date(shift(run.scheduled, '-1d'), 'yyyy-MM-dd') }}
triggers:
  nightly: {cron: "30 2 * * *", missed: all}
notify:
  team: {slack: chat-url, on: failed, slow-after: 5h}
defaults:
  retry: {times: 2, delay: 5m}
  timeout: 30m
steps:
  arrived:
    command: [ls, "${{ input.exports }}/sales-${{ vars.day }}.csv"]
    retry: {times: 360, delay: 1m, factor: 1}
  regions:
    script: [etl.py, regions, "${{ steps.arrived }}"]
  load:
    for-each: ${{ steps.regions.lines }}
    steps:
      region:
        script: [etl.py, load, "${{ steps.arrived }}", "${{ item }}", "${{ input.warehouse }}"]
        pool: {name: warehouse, slots: 4}
  total:
    after: load
    script: [etl.py, total, "${{ vars.day }}", "${{ input.warehouse }}"]
    produces: warehouse.sales
  enough-rows:
    assert: ${{ steps.total.json.rows >= 3 }}
    message: Only ${{ steps.total.json.rows }} rows for ${{ vars.day }}
    checks: warehouse.sales
result: ${{ steps.total.json }}
