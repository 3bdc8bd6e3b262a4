title: The same money is paid twice while half of the members are cut off
seconds: 90
events:
  - {at: 20, split: 50%}
  - {at: 30, spend: twice}
  - {at: 50, restore: all}
