title: Members die one after the other, then the servers
seconds: 120
events:
  - {at: 10, kill: 10%}
  - {at: 20, kill: 10%}
  - {at: 30, kill: 10%}
  - {at: 40, kill: 10%}
  - {at: 50, kill: 10%}
  - {at: 60, kill: 10%}
  - {at: 70, kill: servers}
  - {at: 100, restore: all}
