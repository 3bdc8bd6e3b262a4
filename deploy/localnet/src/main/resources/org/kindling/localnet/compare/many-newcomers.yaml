title: Twenty members come at once
seconds: 90
events:
  - {at: 20, newcomers: 20}
  - {at: 50, invited: 20}
