#!/bin/bash
# A machine for tests, made of namespaces. Its network has no route out, and its state is in the current folder.
# It prints "ready", and lives until its input ends. Then the kernel ends all of its processes.
set -euo pipefail

# Prints the type, the options and the folder of each hierarchy of control groups.
hierarchies() { findmnt --raw --noheadings --types cgroup,cgroup2 --output FSTYPE,FS-OPTIONS,TARGET; }

# The machine's groups lie below those of the caller, so the caller's limits hold for it too.
make_groups() {
  local type options folder controller parent
  while read -r type options folder; do
    controller=$(tr , '\n' <<<"$options" | grep -vx 'rw\|xattr' | head -n 1 || true)
    [[ $type == cgroup ]] || controller=
    parent=$folder$(sed -nE "s/^[0-9]+:$controller(,[^:]*)?://p" /proc/self/cgroup)
    mkdir "$parent/mobula-test-$$"
    groups+=("$parent/mobula-test-$$")
    [[ $controller != cpuset ]] || cp "$parent"/cpuset.{cpus,mems} "${groups[-1]}"
    # By default, all processes of a group together would get the CPU time of one thread on a busy host.
    [[ $controller != cpu ]] || echo 8192 >"${groups[-1]}/cpu.shares"
  done < <(hierarchies)
}

if (($$ != 1)); then
  [[ -d /sys/fs/cgroup/memory ]] || { echo 'These tests need a host with cgroup v1.' && exit 1; }
  groups=()
  trap 'for group in "${groups[@]}"; do find "$group" -depth -type d -delete; done; rm -rf disk' EXIT
  make_groups
  (
    for group in "${groups[@]}"; do echo 0 >"$group/cgroup.procs"; done
    exec unshare --cgroup --ipc --mount --net --pid --uts --kill-child bash "$0"
  )
  exit
fi

read -r pid _ </proc/self/stat
cat >enter <<END
#!/bin/sh
exec nsenter --target $pid --all --wd sh -ec \\
  'for group in /sys/fs/cgroup/*/; do echo 0 >\$group/cgroup.procs; done; exec "\$@"' sh "\$@"
END
chmod +x enter

mounts=$(hierarchies)
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /sys/fs/cgroup
while read -r type options folder; do mount --mkdir -t "$type" -o "$options" cgroup "$folder"; done <<<"$mounts"

# Only the settings of the network belong to a namespace. The kubelet writes some others, and gets copies of them.
mount --bind /proc/sys/net /proc/sys/net
mount --rbind /proc/sys /proc/sys
mount -o remount,bind,ro /proc/sys
for setting in /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}}; do
  install -D "$setting" ".$setting"
  mount --bind ".$setting" "$setting"
done

for folder in /run /dev/shm; do mount -t tmpfs tmpfs $folder; done
for folder in /var/lib /var/log; do mkdir -p disk$folder && mount --bind disk$folder $folder; done
echo 'nameserver 10.77.0.1' >resolv.conf
printf '127.0.0.1 localhost\n10.77.0.1 machine\n' >hosts
for file in resolv.conf hosts; do mount --bind $file /etc/$file; done
mount --make-rshared /

hostname machine
ip link set lo up
ip link add pods address 02:00:00:00:00:01 type bridge
ip address add 10.77.0.1/24 dev pods
ip link set pods up
mkdir /run/networks
cat >/run/networks/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{
  "type": "bridge", "bridge": "pods", "isGateway": true, "hairpinMode": true, "capabilities": {"ips": true},
  "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.77.0.0/24"}]], "routes": [{"dst": "10.96.0.0/24"}]}}]}
END

echo ready
cat >/dev/null
