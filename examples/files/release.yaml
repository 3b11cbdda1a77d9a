# Builds an archive, tests it for several platforms, checks its size, and publishes it.
# Only one release runs at a time. The commands are placeholders that run anywhere.
name: release
inputs:
  version: {type: text, default: "1.0"}
pool: release
deadline: 1h
steps:
  build:
    shell: echo "$VERSION" > VERSION && tar cf app.tar VERSION
    env: {VERSION: "${{ input.version }}"}
    outputs: app.tar
  test:
    for-each:
      - {os: debian, jdk: 25}
      - {os: alpine, jdk: 25}
      - {os: debian, jdk: 26}
    concurrency: 2
    steps:
      unpack:
        shell: tar xf app.tar && echo "$(cat VERSION) works on $PLATFORM"
        env: {PLATFORM: "${{ item.os }}-${{ item.jdk }}"}
        write: &archive {app.tar: "${{ steps.build.files['app.tar'] }}"}
        retry: {times: 2, delay: 10s, factor: 2}
  size:
    shell: test "$(wc -c < app.tar)" -lt 1000000
    write: *archive
  publish:
    after: [test, size]
    command: [echo, "published ${{ input.version }}"]
    at-most-once: true
on-failure:
  alert: {command: [echo, "${{ failure.path }} has failed"]}
finally:
  clean-up: {command: [echo, "cleaned up after ${{ run.id }}"]}
