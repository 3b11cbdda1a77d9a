/** The autoscaler's provider for Kubernetes, and the chart's operator. They need few requests, so they use no client library. */
@NullMarked
package io.mobula.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
