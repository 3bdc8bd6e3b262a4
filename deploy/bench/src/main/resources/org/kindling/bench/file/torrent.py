"""One end of a transfer with libtorrent 2.0; runs until it is ended.

seed SOURCE TORRENT        writes a torrent of version 2, and prints its port when it has checked the files
fetch FOLDER TORRENT PORT  prints 'connected', and 'whole' when every piece is verified
"""

import os
import sys

import libtorrent

role, path, torrent = sys.argv[1:4]
kinds = libtorrent.alert.category_t
session = libtorrent.session(
    {
        **libtorrent.high_performance_seed(),
        "listen_interfaces": "127.0.0.1:0",
        "enable_dht": False,
        "enable_lsd": False,
        "enable_upnp": False,
        "enable_natpmp": False,
        "enable_outgoing_utp": False,
        "enable_incoming_utp": False,
        "in_enc_policy": int(libtorrent.enc_policy.forced),
        "out_enc_policy": int(libtorrent.enc_policy.forced),
        "allowed_enc_level": int(libtorrent.enc_level.rc4),
        "alert_mask": kinds.status_notification | kinds.error_notification | kinds.connect_notification,
    }
)
# Not wait_for_alert: it can crash the process, because it returns an alert that another thread may move.
wakeups, alert_fd = os.pipe()
session.set_alert_fd(alert_fd)
alerts = []


def await_alert(kind):
    while True:
        while alerts:
            alert = alerts.pop(0)
            if isinstance(alert, (libtorrent.torrent_error_alert, libtorrent.file_error_alert)):
                sys.exit(alert.message())
            if isinstance(alert, kind):
                return
        os.read(wakeups, 1)
        alerts.extend(session.pop_alerts())


def add(parent):
    parameters = libtorrent.add_torrent_params()
    parameters.ti = libtorrent.torrent_info(torrent)
    parameters.save_path = parent
    parameters.flags &= ~(libtorrent.torrent_flags.auto_managed | libtorrent.torrent_flags.paused)
    handle = session.add_torrent(parameters)
    await_alert(libtorrent.torrent_checked_alert)
    return handle


if role == "seed":
    files = libtorrent.file_storage()
    libtorrent.add_files(files, path)
    made = libtorrent.create_torrent(files, 0, libtorrent.create_torrent.v2_only)
    libtorrent.set_piece_hashes(made, os.path.dirname(path))
    with open(torrent, "wb") as out:
        out.write(libtorrent.bencode(made.generate()))
    if not add(os.path.dirname(path)).status().is_seeding:
        sys.exit("libtorrent does not find the files of its torrent")
    print(session.listen_port(), flush=True)
else:
    add(path).connect_peer(("127.0.0.1", int(sys.argv[4])))
    await_alert(libtorrent.peer_connect_alert)
    print("connected", flush=True)
    await_alert(libtorrent.torrent_finished_alert)
    print("whole", flush=True)
await_alert(())
