title: Half of the members are cut off
seconds: 120
events:
  - {at: 30, split: 50%}
  - {at: 80, restore: all}
