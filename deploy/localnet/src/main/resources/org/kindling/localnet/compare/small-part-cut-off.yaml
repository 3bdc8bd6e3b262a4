title: A fifth of the members is cut off
seconds: 120
events:
  - {at: 30, split: 20%}
  - {at: 80, restore: all}
