title: The tracker names only peers that do not exist
seconds: 90
events:
  - {at: 10, lie: tracker}
  - {at: 30, newcomers: 3}
  - {at: 55, invited: 3}
