"""Runs many calls of pcs on one CIB in one process: starting pcs anew for each takes most of the time.

Arguments: the CIB, and the SBD configuration if the hosts have one.
Standard input: for each call the number of its words, then its words, all ended by NUL.
"""

import re
import sys

from pcs import app, settings
from pcs.lib import sbd


def for_installed_pcs(words: list[str]) -> list[str]:
    """Rewrites the syntax of newer target systems if the installed pcs predates it."""
    version = tuple(int(number) for number in re.findall(r"\d+", settings.pcs_version)[:3])
    if version < (0, 11, 7) and "--future" in words:
        words = [word for word in words if word != "--future"]
        at = max(at for at, word in enumerate(words) if word in ("meta", "group"))
        words[at : at + 1] = ["--group"] if words[at] == "group" else []
    if version < (0, 12) and words[:2] == ["constraint", "colocation"]:
        return [word.removeprefix("score=") for word in words]
    if version < (0, 12) and words[:2] == ["constraint", "location"]:
        return [part for word in words for part in word.split(" ")]
    return words


def main() -> None:
    cib, fields = sys.argv[1], sys.stdin.buffer.read().decode().split("\0")[:-1]
    if len(sys.argv) > 2:
        # pcs checks stonith-watchdog-timeout against the local SBD, which the runbook enables before it loads the CIB.
        settings.sbd_config = sys.argv[2]
        sbd.is_sbd_enabled = lambda _service_manager: True
    while fields:
        count = int(fields.pop(0))
        words, fields = fields[:count], fields[count:]
        try:
            app.main(["-f", cib, *for_installed_pcs(words)])
        except SystemExit as end:
            if end.code:
                sys.exit(f"pcs {' '.join(words)}: exit {end.code}")


main()
