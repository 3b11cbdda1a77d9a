/**
 * The side of the attach plane that dials a node: a driver's {@link io.mobula.attach.client.Attachment}, an executor's
 * {@link io.mobula.attach.client.ExecutorControl}, and a client for each kind of question that commands ask.
 */
@NullMarked
package io.mobula.attach.client;

import org.jspecify.annotations.NullMarked;
