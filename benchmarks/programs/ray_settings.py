"""Keeps Ray on this machine and turns its telemetry off. Import this module before Ray."""

import os
import tempfile

os.environ["RAY_USAGE_STATS_ENABLED"] = "0"
os.environ["RAY_SERVE_PROXY_READY_CHECK_TIMEOUT_S"] = "60"  # its 5 s are too short for a slow machine
os.environ["RAY_DATA_PARQUET_FOOTER_NUM_ACTORS"] = "1"  # otherwise each read starts eight processes
os.environ["RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"] = "0"  # keeps Ray on the loopback address, also on Linux

WITHOUT_MONITORING = {
    "RAY_enable_metrics_collection": "0",
    "RAY_enable_timeline": "0",
    "RAY_event_stats": "0",
    "RAY_task_events_report_interval_ms": "0",
}

# The programs on a running cluster share its home folder, where Ray keeps its token.
if "BENCH_RAY_HOME" in os.environ:
    os.environ["HOME"] = os.environ["BENCH_RAY_HOME"]
    os.environ.update(WITHOUT_MONITORING)
else:
    _home = tempfile.TemporaryDirectory(prefix="ray-home")
    os.environ["HOME"] = _home.name

# Without this file in the home folder, Ray asks the metadata services of clouds where it runs, even if statistics are off.
with open(os.path.join(os.environ["HOME"], "ray_bootstrap_config.yaml"), "w", encoding="utf-8") as config:
    config.write("{}")
