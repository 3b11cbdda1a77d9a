name: boxed
steps:
  where:
    image: { name: "localhost/busybox:1", pull: never }
    shell: echo in $(grep search /etc/resolv.conf | cut -d ' ' -f 2)
result: ${{ steps.where.text }}
