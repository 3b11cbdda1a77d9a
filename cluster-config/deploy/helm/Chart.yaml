apiVersion: v2
name: mobula
description: A Mobula cluster with control nodes and workers
type: application
version: 0.2.0
kubeVersion: ">=1.27.0-0"
