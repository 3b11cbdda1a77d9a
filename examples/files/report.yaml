name: report
inputs:
  regions: {type: list, items: text, default: [north, south]}
steps:
  count:
    for-each: ${{ input.regions }}
    steps:
      letters:
        shell: printf %s "$REGION" | wc -c
        env: {REGION: "${{ item }}"}
    result: ${{ number(steps.letters) }}
  publish:
    command: [echo, "${{ date(run.scheduled, 'yyyy-MM-dd') }}:", "${{ steps.count }}"]
    retry: {times: 5, delay: 10s}
