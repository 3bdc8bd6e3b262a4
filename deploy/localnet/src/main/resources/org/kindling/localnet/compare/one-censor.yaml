title: The server and one validator leave out one payer
seconds: 60
events:
  - {at: 10, censor: 1%}
