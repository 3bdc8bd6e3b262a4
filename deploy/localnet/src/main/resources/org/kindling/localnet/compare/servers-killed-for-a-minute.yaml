title: Server and tracker are gone for a minute
seconds: 120
events:
  - {at: 30, kill: servers}
  - {at: 90, restore: all}
