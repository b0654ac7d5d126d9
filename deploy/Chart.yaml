# This folder is the chart, so that its templates can read kubernetes/ and monitoring/ instead of repeating them.
apiVersion: v2
name: actors
description: Servers that keep the state, membership, reminders and streams of an Orleans application
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.30.0-0"
