title: New members come while server and tracker are dead
seconds: 90
events:
  - {at: 10, kill: servers}
  - {at: 30, newcomers: 5}
  - {at: 60, invited: 5}
