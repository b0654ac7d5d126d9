# What keeps the lab, and each of its machines, apart from the host.

skip() { echo "SKIPPED, which is no pass: $*"; exit 77; }

# The directories of this process's cgroups, one for each hierarchy that is mounted.
own_cgroups() {
  local hierarchy path
  while IFS=: read -r _ hierarchy path; do
    hierarchy=${hierarchy#name=}
    path=/sys/fs/cgroup/${hierarchy:-unified}${path%/}
    [ ! -d "$path" ] || echo "$path"
  done < /proc/self/cgroup
}

# Moves this shell into new cgroups of this name. They lie below the present ones, whose limits therefore still hold.
descend() {
  local parent shell=$BASHPID
  for parent in $(own_cgroups); do
    mkdir -p "$parent/$1" || return
    [ ! -e "$parent/cpuset.cpus" ] || cp "$parent"/cpuset.{cpus,mems} "$parent/$1"
    # By default, a whole cgroup gets as much of a busy host as one thread does, and its calls time out.
    [ ! -e "$parent/cpu.shares" ] || echo $((16 * 1024)) > "$parent/$1/cpu.shares"
    echo $shell > "$parent/$1/cgroup.procs" || return
  done
}

# overlay BASE FOLDER: FOLDER/root becomes a copy of BASE that keeps its changes in FOLDER.
overlay() {
  mkdir -p "$2"/{root,changes,work}
  mount -t overlay -o "lowerdir=$1,upperdir=$2/changes,workdir=$2/work" overlay "$2/root"
}

# mount_kernel v1|v2: /proc and /sys, in which only this namespace's network settings and cgroups can be changed.
mount_kernel() {
  local hierarchy
  mount -t proc proc /proc
  mount --bind /proc/sys/net /proc/sys/net
  mount --rbind /proc/sys /proc/sys
  mount -o remount,bind,ro /proc/sys
  mount -t sysfs sysfs /sys
  mount -o remount,bind,ro /sys
  if [ "$1" = v2 ]; then
    mount -t cgroup2 cgroup /sys/fs/cgroup
    return
  fi
  mount -t tmpfs cgroups /sys/fs/cgroup
  for hierarchy in $(cut -d: -f2 /proc/self/cgroup); do
    mount --mkdir -t cgroup -o "${hierarchy/name=/none,name=}" cgroup "/sys/fs/cgroup/${hierarchy#name=}"
  done
}
