# A daily load. It waits for the export of the day before, loads each region, checks the total and publishes it.
# Try it, in this folder:
#   mobula workflow run sales.yaml "{\"exports\": \"$PWD\", \"day\": \"2026-03-01\", \"warehouse\": \"/tmp/sales.db\"}"
name: sales
zone: Europe/Berlin
inputs:
  day: {type: date, default: null}
  exports: {type: text, default: /data/exports}
  warehouse: {type: text, default: /data/warehouse.db}
  chat: {type: url, default: "http://localhost:8080/chat"}
vars:
  day: ${{ input.day ?? date(shift(run.scheduled, '-1d'), 'yyyy-MM-dd') }}
triggers:
  nightly: {cron: 30 2 * * *, missed: all}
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
on-failure:
  alert:
    http:
      url: ${{ input.chat }}
      json: {text: "${{ run.id }} has failed at ${{ failure.path }}: ${{ failure.message }}"}
