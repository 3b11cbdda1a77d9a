name: nightly
zone: Europe/Berlin
triggers:
  nights: {cron: "30 2 * * *"}
vars:
  day: ${{ date(shift(run.scheduled, '-1d'), 'yyyy-MM-dd') }}
steps:
  list:
    command: [find, "/tmp/sales/${{ vars.day }}", -name, "*.csv"]
  shop:
    for-each: ${{ steps.list.lines }}
    steps:
      add:
        script: [add_up.py, "${{ item }}"] # prints the sum of a file
        retry: 0 # another attempt cannot repair a wrong number
    result: ${{ number(steps.add) }}
  report:
    shell: |
      echo "$DAY: $TOTAL" > "/tmp/sales/$DAY/total.txt"
      cat "/tmp/sales/$DAY/total.txt"
    env: {DAY: "${{ vars.day }}", TOTAL: "${{ sum(steps.shop) }}"}
result: ${{ steps.report }}
