title: Newcomers, dead servers, dead members
seconds: 120
events:
  - {at: 12, newcomers: 3}
  - {at: 32, kill: servers}
  - {at: 44, newcomers: 3}
  - {at: 54, invited: 3}
  - {at: 72, kill: 80%}
  - {at: 98, restore: all}
