"""Joins the swarm of a magnet link with libtorrent and prints its alerts until it is stopped. Arguments: MAGNET FOLDER."""

import os
import sys

import libtorrent

magnet, folder = sys.argv[1:]
session = libtorrent.session(
    {
        "listen_interfaces": "127.0.0.1:0",
        "enable_dht": False,
        "enable_lsd": False,
        "enable_upnp": False,
        "enable_natpmp": False,
        "allow_multiple_connections_per_ip": True,
        "alert_mask": libtorrent.alert.category_t.all_categories,
    }
)
swarm = libtorrent.parse_magnet_uri(magnet)
swarm.save_path = folder
session.add_torrent(swarm)
# Not wait_for_alert: it can crash the process, because it returns an alert that another thread may move.
wakeups, alert_fd = os.pipe()
session.set_alert_fd(alert_fd)
while True:
    os.read(wakeups, 1)
    for alert in session.pop_alerts():
        print(alert.message(), flush=True)
