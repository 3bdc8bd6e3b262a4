title: The server and more and more validators leave out one payer
seconds: 150
events:
  - {at: 10, censor: 1%}
  - {at: 45, censor: 75%}
  - {at: 100, censor: 100%}
  - {at: 135, restore: all}
