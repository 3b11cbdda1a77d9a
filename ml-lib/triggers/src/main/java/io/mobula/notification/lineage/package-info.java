/**
 * Reports runs, their steps and their assets to an <a href="https://openlineage.io">OpenLineage</a> server or to a file.
 *
 * {@snippet :
 * OpenLineage.on(mobula).sendTo(LineageTarget.http(URI.create("https://lineage.example.com")).apiKey("lineage-key"));
 * }
 *
 * <p>A cluster, or a Mobula folder, has one target. Events are made from the journal, so runs never wait for the
 * target. {@code docs/assets.md#openlineage} lists the events and their facets.
 */
@NullMarked
package io.mobula.notification.lineage;

import org.jspecify.annotations.NullMarked;
