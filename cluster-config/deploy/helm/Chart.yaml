apiVersion: v2
name: mobula
description: A Mobula cluster with control nodes and workers
type: application
version: 0.6.0-SNAPSHOT
appVersion: 0.6.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
