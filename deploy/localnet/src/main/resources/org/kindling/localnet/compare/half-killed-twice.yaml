title: Half of the members die, then half of the rest
seconds: 120
events:
  - {at: 20, kill: 50%}
  - {at: 50, kill: 50%}
  - {at: 90, restore: all}
