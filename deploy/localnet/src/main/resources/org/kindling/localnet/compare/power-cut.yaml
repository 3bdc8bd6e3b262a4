title: Everything dies at once and comes back
seconds: 90
events:
  - {at: 30, kill: servers}
  - {at: 30, kill: 100%}
  - {at: 45, restore: all}
