apiVersion: v2
name: kindling
description: Replicated trackers, validators and further peers of one Kindling network
version: 1.0.0
appVersion: 1.0.0
# For pods that are numbered from 1, as the key files are.
kubeVersion: ">=1.27.0-0"
