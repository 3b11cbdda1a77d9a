name: nightly
zone: Europe/Berlin
triggers:
  nights: {cron: "30 2 * * *"}
steps:
  sales:
    workflow: nightly:nightly # module:function
    input: {day: "${{ date(shift(run.scheduled, '-1d'), 'yyyy-MM-dd') }}"}
