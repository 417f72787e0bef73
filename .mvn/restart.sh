# Read by mvnw: "-Prun verify" starts the last build again without Maven, if no source has changed since.
checkout="$(cd "$(dirname "$0")" && pwd)"
class_paths="$checkout/platform-ear/run/target/class-path"
application="$checkout/platform-ear/micro/target/jitrace"

only_starts() {
  words=""
  for argument in "$@"; do
    case "$argument" in
      -D?* | -B) ;;
      *) words="$words $argument" ;;
    esac
  done
  [ "$words" = " -Prun verify" ] || [ "$words" = " verify -Prun" ]
}

# over the names and contents of all that the build reads
checksum_of_sources() (
  cd "$checkout"
  find pom.xml mvnw .mvn LICENSE docs chain-ejb customization-plugins platform-ear sql tenant-web \
    \( -name target -o -name node_modules \) -prune -o -type f -exec cksum {} + | LC_ALL=C sort | cksum | tr ' ' -
)

# the file with the launcher's class path, which platform-ear/run writes at the end of a build
is_intact() {
  [ -f "$1" ] && [ -d "$application" ] && [ -z "$(find "$application" -newer "$1")" ] &&
    tr : '\0' < "$1" | xargs -0 ls > /dev/null 2>&1
}

if only_starts "$@"; then
  sources="$(checksum_of_sources)"
  if is_intact "$class_paths/$sources"; then
    for argument in "$@"; do
      shift
      case "$argument" in -D?*) set -- "$@" "$argument" ;; esac
    done
    echo "[jitrace] no source has changed: starting the last build"
    exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms32m -Djitrace.root="$checkout" \
      -Djitrace.demo.default=true "$@" -cp "$(cat "$class_paths/$sources")" com.jitrace.launcher.Launcher
  fi
  set -- "$@" --no-transfer-progress -Dsources.checksum="$sources"
fi
# any build may replace a part of the last one
rm -rf "$class_paths"
