#!/bin/sh
# container.sh ROOT USER:GROUP CAPABILITIES [SOURCE TARGET OPTIONS]... -- COMMAND...
# Runs a command on a read-only root with this machine's programs and these mounts. Needs a mount namespace of its own.
set -eu
root=$1 user=$2 capabilities=$3
shift 3
umask 022
mount -t tmpfs -o mode=755 root "$root"
for directory in /bin /sbin /lib /lib64 /usr /etc /dev /proc /sys "$JAVA_HOME"; do
    [ -e "$directory" ] || continue
    mkdir -p "$root$directory"
    mount --rbind "$directory" "$root$directory"
done
while [ "$1" != -- ]; do
    # resolv.conf may be a link to a directory that is not mounted.
    target=$root$(chroot "$root" readlink -m "$2")
    if [ "$1" = tmpfs ]; then
        mkdir -p "$target"
        mount -t tmpfs -o "$3" tmpfs "$target"
    else
        if [ -d "$1" ]; then mkdir -p "$target"; elif [ ! -e "$target" ]; then install -D /dev/null "$target"; fi
        mount --bind -o "$3" "$1" "$target"
    fi
    shift 3
done
shift
mount -o remount,ro "$root"
exec chroot "$root" setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups --no-new-privs \
    --inh-caps -all --bounding-set "-all$capabilities" --pdeathsig KILL "$@"
