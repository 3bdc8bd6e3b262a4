title: Nothing fails
seconds: 60
events: []
