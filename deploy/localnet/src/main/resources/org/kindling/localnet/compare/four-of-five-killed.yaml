title: Four of five members die
seconds: 120
events:
  - {at: 30, kill: 80%}
  - {at: 80, restore: all}
