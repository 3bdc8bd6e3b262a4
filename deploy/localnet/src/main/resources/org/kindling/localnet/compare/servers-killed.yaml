title: Server and tracker die for good
seconds: 90
events:
  - {at: 30, kill: servers}
