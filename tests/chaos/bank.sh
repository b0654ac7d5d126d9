# Customers of the sample Bank, and the check of its books; sourced by the scripts beside this file. They work in the folder $work, which is also that of
# the nodes, and say where a node answers (at NODE) and which one to ask (any).
ready() { curl -sf -m 5 -o /dev/null "$(at "$1")/health/ready"; }
answers() { curl -sf -m 10 "${@:2}" "$(at "$(any)")/$1"; }
# Asks any node until one answers.
ask() { await "a node answers $1" answers "$@"; }

# Makes payments, each under one id until it is confirmed, and so many seconds apart. Each tenth is one for later. Prints receipts, which have no id: a
# failed one is not repeated.
customer() {
  local i from to amount number
  for ((i = 1; ; i++)); do
    if [ -e stop ]; then return; fi
    read -r from to <<< "$(shuf -n 2 -e ada bob cleo dan | paste -sd' ')"
    amount=$((RANDOM % 9 + 1))
    until answers "payments/$1-$i$( ((i % 10)) || echo /later)?from=$from&to=$to&amount=$amount" -X PUT > /dev/null; do sleep 0.2; done
    printf '%s\n' "$from $1-$i -$amount" "$to $1-$i $amount" >> paid
    if ! ((i % 5)) && number=$(answers "receipts/$1-$i" -X POST -m 20); then echo "$number $1-$i" >> printed; fi
    sleep "$2"
  done
}
# Begins a standing order, and so many customers with their pause.
open_bank() {
  ask "payments/rent/often?from=dan&to=bob&amount=1" -X PUT > /dev/null
  for i in $(seq "$1"); do customer "c$i" "$2" & customers+=($!); done
  token=0
}

rents() { ask accounts/dan | jq '[.payments | keys[] | select(startswith("rent"))] | length'; }
audits() { cat ./*.log | grep -c 'Term [0-9]*: the customers have' || true; }
is_led() { leader=$(ask auditor); [ "$leader" != null ]; }
# Waits until everything has happened again.
goes_on() {
  local paid printed rents audits leader
  paid=$(lines paid) printed=$(lines printed) rents=$(rents) audits=$(audits)
  await "payments go on" more $((paid + 40)) lines paid
  await "the printer goes on" more $((printed + 2)) lines printed
  await "the standing order goes on" more $((rents + 1)) rents
  await "the auditor goes on" more $((audits + 1)) audits
  [ "$(ask sum)" = 400 ] || fail "the sum is no longer 400"
  await "the auditor has a leader" is_led
  [ "$(jq .token <<< "$leader")" -ge "$token" ] || fail "the token of the leader was $token, and now $leader leads"
  token=$(jq .token <<< "$leader")
  note "$1: $(($(lines paid) / 2)) payments, $(lines printed) receipts, $(rents) rents, the leader is $leader"
}

# What the accounts have, in the form of the file of confirmed payments.
booked() {
  for customer in ada bob cleo dan; do
    ask "accounts/$customer" | jq -r --arg customer $customer '.payments | to_entries[] | "\($customer) \(.key) \(.value)"'
  done
}
are_booked() { booked | sort > booked; [ -z "$(comm -23 <(sort "$1") booked)" ]; }
# Demands that the accounts have all payments of such a file.
check_accounts() {
  await "all confirmed payments are in the accounts" are_booked "$1"
  verdict_of_lines bookings "$1" booked
  [ "$(ask sum)" = 400 ] || fail "the sum is no longer 400"
}
# Ends the customers, and checks all that they were told.
close_bank() {
  touch stop
  wait "${customers[@]}"
  check_accounts paid
  sort -c -n -k1,1 -s data/receipts.txt || fail "an older activation has printed after a newer one"
  sort -c -n -k2,2 -u data/receipts.txt || fail "receipts are out of order"
  verdict_of_lines receipts printed <(cut -d' ' -f2- data/receipts.txt)
  note "tokens of the printer: $(cut -d' ' -f1 data/receipts.txt | uniq | paste -sd' ')"
}
