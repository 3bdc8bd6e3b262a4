title: The server and a third of the validators withhold their votes
seconds: 60
events:
  - {at: 10, withhold: 33%}
  - {at: 40, restore: all}
