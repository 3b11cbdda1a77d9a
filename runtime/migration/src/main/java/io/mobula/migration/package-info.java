/**
 * Turns the stored records of earlier releases into today's (ADR 97). Nothing imports this package: {@link
 * io.mobula.api.spi.Migration} finds it as a service when it meets old data.
 *
 * <table>
 *   <caption>The first byte of a record</caption>
 *   <tr><td>1, or plain text<td>The releases up to {@code f9ca2fbd} wrote fields by their position, and no kind. {@link
 *       io.mobula.migration.StreamKinds} knows the kind, and a {@link io.mobula.migration.Layout} maps the positions to
 *       the numbers of today's fields. Later releases still wrote this format into saved values.
 *   <tr><td>2<td>{@code bab90e384} and 0.5.0 wrote numbered fields, but had some facts in other fields ({@link
 *       io.mobula.migration.MovedFacts}).
 * </table>
 *
 * <p>May depend on the api alone. No class of a record is used here, so this package stays as it is when records gain
 * fields. {@code docs/records.proto} has the names that belong to the numbers.
 *
 * <p>Concurrency: all functions are pure, so each replica of a journal gets the same bytes.
 */
@NullMarked
package io.mobula.migration;

import org.jspecify.annotations.NullMarked;
