"""Shares a torrent with libtorrent until the process is ended; finds peers only through the tracker. Arguments: TORRENT FOLDER HOST:PORT[,HOST:PORT...]."""

import os
import sys

import libtorrent

torrent, folder, listen = sys.argv[1:]
session = libtorrent.session(
    {
        "listen_interfaces": listen,
        "enable_dht": False,
        "enable_lsd": False,
        "enable_upnp": False,
        "enable_natpmp": False,
        "alert_mask": libtorrent.alert.category_t.tracker_notification | libtorrent.alert.category_t.error_notification,
    }
)
session.add_torrent({"ti": libtorrent.torrent_info(torrent), "save_path": folder})
# Not wait_for_alert: it can crash the process, because it returns an alert that another thread may move.
wakeups, alert_fd = os.pipe()
session.set_alert_fd(alert_fd)
while True:
    os.read(wakeups, 1)
    for alert in session.pop_alerts():
        print(alert.message(), flush=True)
