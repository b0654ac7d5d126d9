# Four hosts that boot systemd: three servers, and one host with a guest and the backups. The operator, ada, has uid 1000.
steps=(install_servers install_backups install_guest renew upgrade other_directory follower_as_root wrong_copies boot_without_majority nothing_lost)
certificates=/home/ada/certificates
export ACTORS_NODE=10.0.0.1:7100 ACTORS_TLS_CA=$certificates/ca.pem ACTORS_TLS_CERT=$certificates/ada.pem ACTORS_TLS_KEY=$certificates/ada.key

# "prepare" has run the manual's "dotnet publish".
as_ada() { runuser -u ada -- bash -ec "cd; dotnet() { :; }; $1"; }
on() { runuser -u ada -- ssh "root@10.0.0.$1" "${@:2}"; }
# On a busy host, the default of 3 s is too short.
actors() { command actors "$@" --connect-timeout 30; }
is_ready() { curl -sf -m 5 --cacert $ACTORS_TLS_CA "https://10.0.0.$1:5080/health/ready"; }
all_ready() { for n in 1 2 3; do await "n$n is ready" is_ready $n; done; }

host() {
  local shell=$BASHPID
  mkdir /sys/fs/cgroup/host-$shell
  echo $shell > /sys/fs/cgroup/host-$shell/cgroup.procs
  SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --boot --directory "/state/h$1/root" --machine "h$1" --register=no --keep-unit \
    --network-namespace-path "/run/netns/m$1" --drop-capability CAP_SYS_RESOURCE --console read-only --{resolv-conf,timezone}=off --link-journal no
}
switch_on() {
  for n; do daemon "h$n" host "$n"; done
  for n; do await "h$n has booted" on "$n" true; done
}
switch_off() {
  for n; do on "$n" systemctl poweroff || true; done
  for n; do await "h$n is off" not kill -0 "$(< "/run/h$n.pid")"; done
}

boot() {
  if [ ! -d /home/ada ]; then
    useradd --create-home --uid 1000 ada
    as_ada 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/id_ed25519'
    printf '%s\n' "StrictHostKeyChecking accept-new" "BatchMode yes" "LogLevel error" "KexAlgorithms curve25519-sha256" > /etc/ssh/ssh_config
  fi
  for n in 1 2 3 4; do
    connect $n
    overlay /lab/debian /state/h$n
    install -D /home/ada/.ssh/id_ed25519.pub h$n/root/root/.ssh/authorized_keys
    printf '%032d\n' $n > h$n/root/etc/machine-id
  done
  switch_on 1 2 3 4
  object_store
}

install_servers() {
  as_ada 'mkdir -p artifacts; cp -r /lab/programs/{tool,shop,node} artifacts; cp -r /repository/deploy .'
  as_ada "$(manual 'nologin actors;'); actors certificates operator ada" > /dev/null
  all_ready
  check "the operator's uid owns nothing on a server" test -z "$(on 1 find /etc /opt -uid 1000 -o -gid 1000)"
  check "the server's user cannot change its settings" test -z "$(on 1 env -C / runuser -u actors -- find /etc/actors /opt/actors -writable)"
}

install_backups() {
  install -o ada -m 600 rclone.conf /home/ada
  as_ada "$(manual 'nologin actors-backup')" > /dev/null
  check "the operator's uid owns nothing on the host" test -z "$(on 4 find /etc /opt -uid 1000 -o -gid 1000)"
  await "the follower has a full backup" on 4 'ls /var/lib/actors-backup/chain-*/full'
  on 4 systemctl start actors-copy
  await "a key that cannot create buckets copies the backup" prints /full rclone --config rclone.conf lsf -R offsite:
}

install_guest() {
  on 4 useradd --system shop
  as_ada 'actors certificates node guest > /dev/null
    rsync -a --chown root:root artifacts/shop root@10.0.0.4:/opt/
    rsync -a --chown shop:shop certificates/ca.pem certificates/guest.* root@10.0.0.4:/etc/shop/'
  sed 's/actors/shop/g; s/Actors\.Node/Shop/' /repository/deploy/systemd/actors.service > h4/root/etc/systemd/system/shop.service
  {
    sed -E '/__Node=|DataDirectory|^Urls/d; s#/actors/#/shop/#; s#/node\.#/guest.#' /repository/deploy/systemd/node.env
    printf '%s\n' Orleans__Clustering__Votes=false Urls=http://10.0.0.4:8080 DOTNET_CONTENTROOT=/opt/shop
  } > h4/root/etc/shop/node.env
  on 4 timeout 120 systemctl enable --now shop
  write_to http://10.0.0.4:8080/notes
  serves
  await "the status names the guest's host" prints 'guests: 1 .* on h4' actors status
}

renew() {
  served() { openssl s_client -connect 10.0.0.1:5080 | openssl x509 -noout -serial; }
  as_ada "$(manual 'rm certificates/n1' | sed 's/--host/--days 30 &/')" > /dev/null
  await "n1 serves the new certificate" prints "$(openssl x509 -noout -serial -in $certificates/n1.pem)" served
  check "n1 restarts with it" on 1 timeout 120 systemctl restart actors
  all_ready
  actors status > status
  check "a new certificate for 30 days is no problem" not grep certificate-expiring status
  actors sync --wait 2m
}

upgrade() {
  as_ada "$(manual 'systemctl stop actors')" > upgrade.log
  check "each node has restarted and caught up" test "$(grep -c 'in sync: Every' upgrade.log)" = 3
  no_write_failed
}

other_directory() {
  on 3 'systemctl stop actors; mv /var/lib/actors/data /srv/actors; sed -i s#/var/lib/actors/data#/srv/actors# /etc/actors/node.env
    systemctl start --no-block actors'
  await "the journal names the unit's setting" prints ReadWritePaths on 3 journalctl -u actors
  on 3 'sed -i s/^#ReadWritePaths/ReadWritePaths/ /etc/systemd/system/actors.service; systemctl daemon-reload'
  all_ready
}

follower_as_root() {
  local backups=/var/lib/actors-backup
  on 4 systemctl stop actors-backup
  on 4 "systemd-run -u by-hand env \$(systemctl show actors-backup -P Environment) /opt/actors-backup/Actors.Tool backup $backups --follow"
  await "root has written an increment" prints 'increment-[0-9]+$' on 4 find $backups -user root
  on 4 'systemctl stop by-hand; systemctl start actors-backup'
  await "the status advises chown" prints 'Correct the owner' actors status --json
  check "the copy fails" not on 4 systemctl -q start actors-copy
  await "the copy advises chown" prints chown on 4 journalctl -u actors-copy
  on 4 "chown -R actors-backup $backups; systemctl restart actors-backup"
  await "chown ends the problem" eval 'actors status > status && ! grep backup-damaged status'
  check "the copy works again" on 4 systemctl start actors-copy
}

wrong_copies() {
  local copy=/repository/deploy/kubernetes/continuous/copy-backups backups=h4/root/var/lib/actors-backup
  export RCLONE_CONFIG=/state/rclone.conf
  check "the folder above the backups is refused" refuses "not the follower's" $copy $backups/.. offsite: 7d
  check "another password is refused" \
    refuses "another password" env RCLONE_CONFIG_OFFSITE_PASSWORD="$(rclone obscure other)" $copy $backups offsite: 7d
  check "a new directory is no error" $copy "$(mktemp -d)" offsite: 7d
  mkdir -p unused && touch -d '2 hours ago' unused
  check "a directory that stays empty is refused" refuses "has had no backup" $copy unused offsite: 7d
  rclone touch --s3-no-check-bucket store:shop-backups/notes/readme
  $copy $backups offsite: 7d 2> warnings
  check "a foreign name only causes a warning" grep -q warning warnings
}

boot_without_majority() {
  switch_off 4 3 2 1
  switch_on 1 4
  for n in 1 4; do await "h$n reaches multi-user.target" on $n systemctl is-active multi-user.target; done
  await "systemctl status says what n1 waits for" prints 'Status: .*waits for' on 1 systemctl status actors
  # Longer than an application's default StartTimeout.
  check "systemctl start waits for a majority" prints 124 on 1 'timeout 70 systemctl start actors; echo $?'
  check "the guest waits without a restart" prints '^0$' on 4 systemctl show shop -P NRestarts
  check "the follower logs a few lines a minute" test "$(on 4 journalctl -q -u actors-backup --since -60s | wc -l)" -le 6
  switch_on 2 3
  all_ready
  serves
}
