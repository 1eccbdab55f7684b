# lun_health NAME DEVICE [WWID PATHS]: the last two are for a LUN with multipath.
lun_health() {
  local paths
  if [ ! -b "$2" ]; then
    broken "the LUN $1 is missing"
  elif [ $# -gt 2 ]; then
    paths=$(multipathd show paths raw format '%w %t %T' | grep -cE "^$3 +active +(ready|ghost) *\$")
    if [ "$paths" -eq 0 ]; then
      broken "the LUN $1 has no working path"
    elif [ "$paths" -lt "$4" ]; then
      degraded "the LUN $1 has $paths of $4 paths"
    fi
  fi
}
