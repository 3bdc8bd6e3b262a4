title: The server and three quarters of the validators leave out one payer
seconds: 60
events:
  - {at: 10, censor: 75%}
