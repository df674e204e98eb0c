# shellcheck shell=bash disable=SC2317 # the guide's script calls the functions
# Replaces given.sh for the guide, whose pages run as one script. The finished
# shop stands in for the program of each page.
site=${here:?}/../../config/site
dropdb --if-exists --force shop 2>/dev/null

cmake() { :; } # the test tutorial_build builds from the pages

fails() { if "$@"; then false; fi; }

# A reader types the next command when the worker has nothing left to do.
is_idle() {
  [[ ${#services[@]} -eq 0 || -z $(sql "SELECT 1 FROM inbox_jobs
    WHERE status = 'running' OR (status = 'pending' AND run_at <= now())") ]]
}

build/shop() {
  case $* in
    work*)
      stop_services
      guide_shop "$@" &
      services=("$!") ;;
    serve*)
      [[ $2 != 4711 ]] || stop_services
      guide_shop "$@" &
      services+=("$!") ;;
    'order bob pony') fails guide_shop "$@" ;;
    checkout*)
      await grep -q 'items in your cart' output.log
      guide_shop "$@" ;;
    *) guide_shop "$@" ;;
  esac
  await is_idle
}

build/front() { guide_front "$@"; }

inboxctl() {
  case $* in
    'enqueue charges '*) fails command inboxctl "$@" ;;
    *) command inboxctl "$@" ;;
  esac
  await is_idle
}

python3() {
  awk '/^```$/ { inside = 0 } inside; /^```python$/ { inside = 1 }' \
    "$site/guide-7-event.md" >"$1"
  command python3 "$1" &
  await grep -q '^event {"order_id":3}' output.log
}

curl() { await command curl --fail "$@"; }

# The shop must have printed what the pages show, and each line as often.
after_blocks() {
  local shown='^(mail to [abp].*|label for .*|charged [0-9]+|order.[0-9]+$|reserved, .*'
  shown+='|sold out|[0-9]+ in stock|result   .*|redrove .*|  1 \| ada .*)'
  diff <(grep -ohE "$shown" "$site"/guide-[1-7]-*.md | sort) \
    <(grep -oE "$shown" output.log | grep -vxE 'mail to bob: you ordered a desk|9 in stock' | sort)
  diff <(grep -E '^(sold,|mailed)' "$site"/guide-10-*.md) <(grep -E '^(sold,|mailed)' output.log)
}
